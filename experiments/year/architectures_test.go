package year_test

import (
	"fmt"
	"math"
	"strings"
	"sync"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim"
)

const (
	architectureCount = 40
	defaultBudget     = 30 * year.WorkPerSecond
)

// Whole production systems pass the same gates as the single kinds of TestDifferential.
func TestDifferentialOfArchitectures(t *testing.T) {
	long(t)
	// Repairs take five minutes here instead of an hour, and the rescue is scaled alike.
	agreed := agreement{budget: defaultBudget, rescue: 30 * time.Minute / 12, casesForBias: architectureCount, poolsRough: true}
	var oneRun sync.Mutex // a plain run takes much memory
	truthOf := func(t *testing.T, a architecture) stats.Interval {
		oneRun.Lock()
		defer oneRun.Unlock()
		return a.truth(t)
	}
	t.Run("each", func(t *testing.T) {
		for n := range uint64(architectureCount) {
			a := randomArchitecture(n)
			t.Run(a.name, func(t *testing.T) {
				focus.Text(t, a.text()+"measure: {to: 1m}")
				t.Parallel()
				agreed.compare(t, a.text(), a.seed, a.of, truthOf(t, a))
			})
		}
	})
	agreed.check(t)
}

// backend is what stands behind the service web. One of its systems is called db.
type backend struct {
	name    string
	systems []string
	web     string // the keys with which web uses it
	load    string // further keys of the load
	outage  string // a fault that users notice
	of      year.Subject
}

const (
	sqlDatabase       = "db: {kind: <postgres|postgres|mysql>, replicas: 3}"
	cassandraDatabase = "db: {kind: cassandra, replicas: 3, settings: {consistency: QUORUM}}"
	sqlCall           = "db: {query: exponential(<3ms|10ms>), timeout: <500ms|1s><|, retry: 1>}"
	sqlPool           = "pools: {db: <5|10>}, "
	leaderOutage      = "<crash|crash|kill>: db.leader"
	mostlyReads       = "reads: <80%|95%>"
	// podTimers are short, so that most faults outlast them, as real ones outlast the defaults.
	podTimers = "start: <5s|10s>, readiness: {period: 5s, probe: connect}, pre-stop: 2s, node-grace: <15s|25s>, toleration: <30s|1m>"
)

// The number of backends is no multiple of three, so that each is also tried near capacity.
var backends = []backend{
	{
		name: "sql", systems: []string{sqlDatabase},
		web:  sqlPool + "calls: {" + sqlCall + "}",
		load: mostlyReads, outage: leaderOutage, of: year.Yield,
	},
	{
		name: "sessions", systems: []string{"db: {kind: mongodb, replicas: 3}", "sessions: {kind: redis, replicas: 3, settings: {down-after-milliseconds: <5000|15000>}}"},
		web:  "calls: {sessions: {do: read, timeout: 200ms<|, retry: 1>}, db: {timeout: 1s<|, retry: 1>}}",
		load: mostlyReads, outage: "crash: <db|sessions>.leader", of: year.Yield,
	},
	{
		name: "lamp", systems: []string{"db: {kind: mysql, replicas: {c: 1}}", "cache: {kind: memcached, machines: 2, settings: {exptime: <20|60>}, calls: {db: {timeout: 250ms}}}"},
		web:  "calls: {cache: {timeout: 300ms, fallback: db}}",
		load: mostlyReads, outage: "<crash|kill>: db", of: year.Yield,
	},
	{
		name: "feed", systems: []string{cassandraDatabase, "cache: {kind: memcached, machines: 3, settings: {exptime: 30}, calls: {db: {timeout: 300ms, retry: 1}}}"},
		web:  "calls: {cache: {timeout: 700ms<|, fallback: db>}}",
		load: mostlyReads, outage: "<crash|kill>: db.a+db.b", of: year.Yield,
	},
	{
		name: "mesh", systems: []string{sqlDatabase, "auth: {kind: service, machines: 3, cores: 2, service: exponential(5ms), balancer: caller<|, proxy: envoy>, deploy: {" + podTimers + "}}"},
		web:  sqlPool + "calls: {auth: {timeout: 200ms, retry: <1|2>}, " + sqlCall + "}",
		load: mostlyReads, outage: "<crash: db.leader|release: auth, errors: 60%>", of: year.Yield,
	},
	{
		name: "checkout", systems: []string{sqlDatabase, `provider: {kind: service, machines: {c: 1}, cores: 1000, service: "lognormal(200ms, 0.3)"}`},
		web: sqlPool + "endpoints: {browse: {do: read, calls: {" + sqlCall + "}}, " +
			"pay: {do: write, calls: {provider: {timeout: 1s<|, retry: 1|, breaker: {preset: gobreaker, wait: 20s}>}, db: {timeout: 1s}}}}",
		load: "asks: {browse: 75%, pay: 25%}", outage: "<crash: provider|slow: provider, factor: 6>", of: year.Yield,
	},
	{
		name: "jobs", systems: []string{
			sqlDatabase,
			"worker: {kind: service, machines: 3, cores: 4, service: exponential(100ms), balancer: caller, check: {interval: 5s}, calls: {db: {do: write, timeout: 1s}}}",
			"jobs: {kind: sqs, settings: {VisibilityTimeout: <10|20>, maxReceiveCount: 5}, calls: {worker: {}}}",
		},
		web:  sqlPool + "endpoints: {view: {do: read, calls: {" + sqlCall + "}}, submit: {do: write, calls: {jobs: {do: publish, timeout: 1s}}}}",
		load: "fulfil-within: 1m, asks: {view: 80%, submit: 20%}", outage: "<crash: db.leader|kill: worker>", of: year.Fulfilled,
	},
	{
		name: "ingest", systems: []string{
			cassandraDatabase,
			"events: {kind: kafka, brokers: 3, settings: {num.partitions: 3, min.insync.replicas: 2}, groups: {writer: {consumers: 2, calls: {db: {timeout: 1s}}}}}",
		},
		web:  "endpoints: {view: {do: read, calls: {db: {timeout: 500ms, retry: 1}}}, track: {do: write, calls: {events: {timeout: 1s}}}}",
		load: "fulfil-within: 90s, asks: {view: 75%, track: 25%}", outage: "<crash: events.partition1.leader|kill: db>", of: year.Fulfilled,
	},
}

// architecture is a random production system in three zones.
type architecture struct {
	name                  string
	seed                  uint64
	of                    year.Subject
	systems               []string
	load                  string // its keys, without the rate
	peakPerSecond         int
	daily                 bool   // the load is a wave between its peak and half of it
	zoneOutage, mainFault string // without their schedules
	faults                []string
}

// randomArchitecture goes round the backends. Every third architecture is near capacity when degraded.
func randomArchitecture(n uint64) architecture {
	c, b := &chooser{sim.NewKey(n, 0, "architecture", 0).At(0, 0)}, backends[n%uint64(len(backends))]
	rates := []int{15, 15, 20, 20, 25, 30, 40, 50, 80}
	a := architecture{
		name:          fmt.Sprint(n, "-", b.name),
		seed:          n,
		of:            b.of,
		load:          c.fill(`deadline: <2s|3s>, users: <10|30>, keys: "<uniform(500)|zipf(1000, 1)>", ` + b.load),
		peakPerSecond: rates[c.Below(uint64(len(rates)))],
		daily:         c.Below(4) == 0,
		zoneOutage:    c.fill("crash: <a|b>"),
	}
	deployed := c.Below(5) < 3
	busyPercent, mainFaults := 15+c.Below(26), []string{b.outage, b.outage, a.zoneOutage}
	if nearCapacity := n%3 == 0; nearCapacity {
		busyPercent, mainFaults = 75+c.Below(36), []string{a.zoneOutage, "crash: web.b"}
		a.name += fmt.Sprint("-busy", busyPercent)
	} else if deployed {
		mainFaults = []string{b.outage, "release: web, errors: <20%|50%>"}
	}
	for _, system := range b.systems {
		a.systems = append(a.systems, c.fill(system))
	}
	a.systems = append(a.systems, c.fill(fmt.Sprintf("web: {kind: service, %s, %s}", c.webTier(a.peakPerSecond, busyPercent, deployed), b.web)))
	a.mainFault = c.fill(c.of(mainFaults...))
	a.faults = c.faultsOf(a, deployed)
	return a
}

// webTier returns the keys of a service that is so busy at the peak while one of its three zones is down.
func (c *chooser) webTier(peakPerSecond int, busyPercent uint64, deployed bool) string {
	perZone := 1
	if peakPerSecond >= 30 { // at lower rates more cores would mean service times near the deadline
		perZone = 2
	}
	cores, machines := 1+peakPerSecond/50, 3*perZone
	service := time.Duration(2*perZone*cores) * time.Second / time.Duration(peakPerSecond) * time.Duration(busyPercent) / 100
	keys := fmt.Sprintf("machines: %d, cores: %d, service: exponential(%dus)<|, queue: 20|, shed: 1s|, cancel: true>", machines, cores, service.Microseconds())
	if !deployed {
		return keys + "<|, proxy: haproxy, redispatch: true|, proxy: envoy|, proxy: nginx>, check: {interval: <2s|5s>, probe: connect}"
	}
	keys += "<|, proxy: envoy|, balance: least-connections>, deploy: {" + podTimers + "<||, rollback: {}>}"
	if c.Below(3) > 0 { // the target is above the use with all zones up, so the service starts at its usual size
		keys += fmt.Sprintf(", autoscale: {min: %d, max: %d, target: %d%%, behavior: {scale-down: {window: 1m}}}", machines, 2*machines, busyPercent*2/3+10)
	}
	return keys
}

// pace is how many times longer and rarer faults can be, because the plain run of a low rate covers more hours.
func (a architecture) pace() int { return 1 + count(a.peakPerSecond < 50) }

// repair is the mean length of a fault.
func (a architecture) repair() time.Duration { return time.Duration(a.pace()) * 150 * time.Second }

// faultsOf returns faults that are in force for about a fifth of the time. The main one is frequent
// and fairly regular, because a plain run of some hours could not measure its cost otherwise.
func (c *chooser) faultsOf(a architecture, deployed bool) []string {
	pace := a.pace()
	repair := fmt.Sprintf(`repair: "<%ds|uniform(%dm, %dm)|lognormal(%ds, 0.3)>"`, a.repair()/time.Second, 2*pace, 3*pace, 140*pace)
	faults := []string{
		fmt.Sprintf(`main: {%s, life: "<uniform(%dm, %dm)|weibull(3, %dm)>", %s}`, a.mainFault, 10*pace, 26*pace, 20*pace, repair),
		fmt.Sprintf("machines: {crash: each(all), mtbf: <%dh|%dh>, %s}", 16*pace, 24*pace, repair),
	}
	if a.mainFault != a.zoneOutage {
		faults = append(faults, fmt.Sprintf("zone: {%s, mtbf: %dh, %s}", a.zoneOutage, 3*pace, repair))
	}
	if deployed {
		faults = append(faults, "release: {release: web, every: <97m|131m>, for: 2m}")
	} else {
		faults = append(faults, "restart: {kill: rolling(web), every: <97m|131m>, stagger: 20s, for: 10s}")
	}
	for i := range faults {
		faults[i] = c.fill(faults[i])
	}
	return faults
}

func (a architecture) text() string {
	rate := fmt.Sprint(a.peakPerSecond, "/s")
	if a.daily { // a day of an hour, so that the plain run has several whole ones
		rate = "{peak: " + rate + ", trough: 50%, period: 1h}"
	}
	return fmt.Sprintf(`
sites: {a: 1, b: 1, c: 1}
systems:
  %s
load: {users: {calls: web, rate: %s, %s}}
faults:
  %s
`, strings.Join(a.systems, "\n  "), rate, a.load, strings.Join(a.faults, "\n  "))
}

// truth returns the bad minutes of a year by plain runs. The length is divided among several runs,
// because one keeps only so many requests. Where the result is too rough, there are four times as many.
func (a architecture) truth(t *testing.T) stats.Interval {
	const hoursAround = 3 // for the warm-up, for late work, and to spare
	hours, hoursMax := int(a.plainLength(t)/time.Hour), experiments.OperationsMax/(3600*a.peakPerSecond)-hoursAround
	runs := (hours + hoursMax - 1) / hoursMax
	length := time.Duration((hours+runs-1)/runs) * time.Hour
	var results []stats.Interval
	truthOf := func(total int) stats.Interval {
		for i := len(results); i < total; i++ {
			results = append(results, plainRun(t, a.text(), a.seed+uint64(i)*architectureCount, length, a.of))
		}
		// Runs that have met no rare outage look precise, although they could well have met one.
		mean, oneOutage := meanOfRuns(results), year.Minutes*a.repair().Hours()/float64(hours*total/runs)
		mean.High = max(mean.High, mean.Value+oneOutage)
		return mean
	}
	truth := truthOf(runs)
	if tooRough(truth) {
		truth = truthOf(4 * runs)
	}
	if math.IsNaN(truth.Value) || truth.Value == 0 {
		t.Fatalf("the plain runs measure %v bad minutes in %s", truth.Value, a.text())
	}
	return truth
}

// meanOfRuns pools independent runs of equal length, whose variances add up.
func meanOfRuns(results []stats.Interval) stats.Interval {
	var sum, margin float64
	for _, r := range results {
		sum, margin = sum+r.Value, math.Hypot(margin, r.High-r.Value)
	}
	runs := float64(len(results))
	return stats.Interval{Value: sum / runs, Low: (sum - margin) / runs, High: (sum + margin) / runs}
}

// plainLength returns the whole hours that take about a CPU minute, by the events of a short run at
// the peak load. That run also checks that the architecture heals after its two largest faults.
func (a architecture) plainLength(t *testing.T) time.Duration {
	const (
		eventsPerRun  = 35e6
		healedBy, end = 7 * time.Minute, 8 * time.Minute
		failingMax    = 0.05 // a busy service misses a few deadlines without any fault
		meanOfWave    = 0.75
	)
	pilot := a
	pilot.daily = false
	pilot.faults = []string{"main: {" + a.mainFault + ", at: 30s, for: 3m}", "zone: {" + a.zoneOutage + ", at: 90s, for: 2m}"}
	o := observed(t, scenario(t, pilot.text()+"measure: {report: [], to: "+sim.FormatDuration(end)+"}"), a.seed)
	var failed, offered int
	for _, e := range o.Load("users").Operations {
		if time.Duration(e.Invoke) >= healedBy {
			failed, offered = failed+count(!e.Succeeded()), offered+1
		}
	}
	if float64(failed) >= failingMax*float64(offered) {
		t.Fatalf("%d of %d requests still fail after the faults of %s", failed, offered, pilot.text())
	}
	events := float64(o.Events)
	if a.daily {
		events *= meanOfWave
	}
	return time.Duration(eventsPerRun / events * float64(end)).Round(time.Hour)
}

func observed(t *testing.T, s *experiments.Scenario, seed uint64) *experiments.Observation {
	t.Helper()
	s.Series = nil
	o, err := s.Run(sim.Options{Seed: seed})
	if err != nil {
		t.Fatal(err)
	}
	return o
}
