package year_test

import (
	"fmt"
	"math"
	"time"

	"nines/experiments/year"
	"nines/sim"
)

// grayFamily is a way in which a system looks steady for seconds, and is not for hours.
// Its numbers were chosen from plain runs alone, and must never be fitted to what year answers.
type grayFamily struct {
	name  string
	of    year.Subject
	rates []int // requests a second
	draw  func(d grayDraw) string
}

var grayFamilies = []grayFamily{
	{"overloaded-member", year.Yield, []int{5, 6, 8}, overloadedMember},
	{"busy-member", year.Yield, []int{6, 8, 10}, busyMember},
	{"stalling-volume", year.Yield, []int{10, 15, 25}, stallingVolume},
	{"overloaded-volume", year.Fulfilled, []int{5, 8, 10}, overloadedVolume},
	{"lossy-call", year.Yield, []int{15, 25, 40}, lossyCall},
	{"lossy-replication", year.Yield, []int{10, 15, 20}, lossyReplication},
	{"poison-message", year.Fulfilled, []int{5, 8, 10}, poisonMessage},
	{"poison-request", year.Yield, []int{10, 15, 25}, poisonRequest},
	{"long-record", year.Fulfilled, []int{5, 6, 8}, longRecord},
	{"heavy-tail", year.Yield, []int{15, 20, 30}, heavyTail},
	{"nervous-breaker", year.Yield, []int{10, 15, 20}, nervousBreaker},
	{"strained-breaker", year.Yield, []int{10, 15, 20}, strainedBreaker},
}

// grayArchitecture is a small random system whose downtime comes in rare episodes.
type grayArchitecture struct {
	name, text string
	seed       uint64
	of         year.Subject
	perSecond  int
}

// randomGrayArchitecture goes round the families.
func randomGrayArchitecture(n uint64) grayArchitecture {
	c, family := &chooser{sim.NewKey(n, 0, "gray", 0).At(0, 0)}, grayFamilies[n%uint64(len(grayFamilies))]
	d := grayDraw{chooser: c, perSecond: family.rates[c.Below(uint64(len(family.rates)))]}
	return grayArchitecture{
		name:      fmt.Sprint(n, "-", family.name),
		text:      c.fill(family.draw(d)),
		seed:      n,
		of:        family.of,
		perSecond: d.perSecond,
	}
}

const (
	// blip is the only fault of a design whose episodes need none, because year refuses a scenario without a risk.
	blip = "life: exponential(12h), repair: 3s"
	// lasting faults are in force for a third of the time, and each is long enough for year to skip most of it.
	lasting = `life: "<uniform(40m, 80m)|weibull(3, 70m)>", repair: "<30m|uniform(20m, 40m)|lognormal(28m, 0.3)>"`
	// passing faults let a queue grow past a timeout, and end before it is so long that a plain run slows down.
	passing = `life: "<uniform(30m, 60m)|weibull(3, 50m)>", repair: "<5m|uniform(4m, 6m)>"`

	graySites = "\nsites: {a: 1, b: 1, c: 1}"
)

// grayDraw has the random choices of one architecture.
type grayDraw struct {
	*chooser
	perSecond int
}

func (d grayDraw) between(low, high float64) float64 {
	const steps = 100
	return low + float64((high-low)*float64(d.Below(steps+1)))/steps
}

// onceIn returns the share of the requests that comes once in a random number of minutes.
func (d grayDraw) onceIn(minutesMin, minutesMax float64) float64 {
	return 1 / (60 * d.between(minutesMin, minutesMax) * float64(d.perSecond))
}

// timeAt returns the time per request at which one server has a utilisation.
func (d grayDraw) timeAt(utilisation float64) time.Duration {
	return time.Duration(utilisation / float64(d.perSecond) * float64(time.Second)).Round(100 * time.Microsecond)
}

func (d grayDraw) load(keys string) string {
	return fmt.Sprintf("load: {users: {at: a, rate: %d/s, %s}}", d.perSecond, keys)
}

func rarely(share float64, rare, usual string) string {
	return fmt.Sprintf(`"mixture(%.8f: %s, %.8f: %s)"`, 1-share, usual, share, rare)
}

// limpingArray returns an array of which one disk is at times so slow that it has about this utilisation.
func (d grayDraw) limpingArray(utilisation float64, call, schedule string) string {
	const access = 7 * time.Millisecond
	layouts := []struct {
		keys     string
		accesses float64 // of one disk per request, of which a fifth are writes
	}{
		{"level: 5, disks: 4", 1.6 / 4},
		{"level: 6, disks: 6", 2.0 / 6},
		{"level: 0, disks: 3", 1.0 / 3},
	}
	layout := layouts[d.Below(uint64(len(layouts)))]
	return graySites + fmt.Sprintf(`
systems:
  array: {kind: raid, %s, disk: hdd, capacity: 4MiB, chunk: 4KiB}
  web: {kind: service, cores: 4, service: <2ms|exponential(5ms)>, calls: {array: {%s}}}
%s
faults: {limping: {slow-disk: array.disk<1|2|3>, factor: %.1f, %s}}
`, layout.keys, call, d.load("calls: web, deadline: 30s, reads: 80%, keys: uniform(2000)"),
		d.timeAt(utilisation).Seconds()/access.Seconds()/layout.accesses, schedule)
}

// The queue of a disk grows slowly, so that calls time out only after minutes.
func overloadedMember(d grayDraw) string {
	return d.limpingArray(d.between(1.15, 1.35), "timeout: <15s|20s|25s>", passing)
}

// A disk keeps up on average, but now and then its queue is long enough to open a breaker.
func busyMember(d grayDraw) string {
	return d.limpingArray(d.between(0.7, 0.8), "timeout: <3s|3500ms>, breaker: {window: 10, minimum-calls: 10, failure-rate: <20%|30%>, wait: <20s|40s>}", lasting)
}

// A rare sync is slow. Either it outlasts the timeouts by itself, or only on a throttled volume.
func stallingVolume(d grayDraw) string {
	const writes = 0.5
	disk := rarely(d.onceIn(10, 40)/writes, "<15s|uniform(10s, 40s)|lognormal(15s, 0.5)>", "1ms")
	fault := "blip: {kill: web, " + blip + "}"
	if d.Below(3) > 0 {
		disk = rarely(d.onceIn(4, 12)/writes, "<800ms|uniform(500ms, 900ms)>", "<500us|1ms>")
		fault = "throttled: {slow-disk: db, factor: <15|25|40>, " + lasting + "}"
	}
	return graySites + fmt.Sprintf(`
systems:
  db: {kind: primary, replicas: 1, heartbeat: 5s, disk: %s}
  web: {kind: service, cores: 4, service: 2ms, <|pools: {db: 5}, |threads: 8, >calls: {db: {timeout: <1s|1500ms><|, retry: 1>}}}
%s
faults: {%s}
`, disk, d.load("calls: web, deadline: 3s, reads: 50%, keys: uniform(1000)"), fault)
}

// A consumer writes one message at a time to a throttled volume, and falls behind until its work is late.
func overloadedVolume(d grayDraw) string {
	const sync = 5 * time.Millisecond
	return graySites + fmt.Sprintf(`
systems:
  db: {kind: primary, replicas: 1, heartbeat: 5s, disk: "<%[1]v|exponential(%[1]v)>"}
  jobs: {kind: queue, prefetch: 1, calls: {db: {timeout: 5s}}}
%s
faults: {throttled: {slow-disk: db, factor: %.1f, %s}}
`, sync, d.load("calls: jobs, deadline: 2s, fulfil-within: <90s|2m>, keys: uniform(1000)"),
		d.timeAt(d.between(1.09, 1.14)).Seconds()/sync.Seconds(), lasting)
}

// A packet that is lost several times holds up all calls on its connection, and these open a breaker.
func lossyCall(d grayDraw) string {
	// Each call has two packets, and two losses in a row outlast its timeout.
	lossPercent := func(share float64) float64 { return 100 * math.Sqrt(share/2) }
	link, fault := "", fmt.Sprintf("lossy: {degrade: [a, b], loss: %.2f%%, %s}", lossPercent(d.onceIn(5, 15)), lasting)
	if d.Below(3) == 0 {
		link, fault = fmt.Sprintf(", loss: %.2f%%", lossPercent(d.onceIn(15, 45))), "blip: {kill: web, "+blip+"}"
	}
	return graySites + fmt.Sprintf(`
links: {a/b: {latency: "<5ms|lognormal(15ms, 0.2)>", session: true, retransmit: 300ms%s}}
systems:
  partner: {kind: service, machines: {b: 1}, cores: 8, service: exponential(<5ms|10ms>)}
  web: {kind: service, machines: {a: 1}, cores: 4, calls: {partner: {timeout: <500ms|600ms>, breaker: {<preset: gobreaker, failures: 4|window: 8, minimum-calls: 8>, wait: <20s|45s>}}}}
%s
faults: {%s}
`, link, d.load("calls: web, deadline: 2s"), fault)
}

// The retransmissions to a synchronous standby back off for seconds, and the waiting writes take all threads.
func lossyReplication(d grayDraw) string {
	return graySites + fmt.Sprintf(`
links: {a/b: {latency: <1ms|3ms>, session: true, retransmit: 400ms}}
systems:
  db: {kind: primary, replicas: {a: 1, b: 1}, ack: all, failover: false, heartbeat: 2s}
  web: {kind: service, machines: {a: 1}, <threads: 8|pools: {db: 5}>, calls: {db: {<|timeout: 4s|timeout: 4s, breaker: {preset: gobreaker, wait: 20s}>}}}
%s
faults: {lossy: {degrade: [db.a, db.b], loss: %.1f%%, %s}}
`, d.load("calls: web, deadline: 5s, reads: <50%|70%>, keys: uniform(1000)"), d.between(12, 14), lasting)
}

// A message that always fails holds up those with its key until the queue gives up on it.
func poisonMessage(d grayDraw) string {
	return graySites + fmt.Sprintf(`
systems:
  worker: {kind: service, cores: 4, service: <20ms|exponential(30ms)>}
  jobs: {kind: queue, ordered: true, poison: %.6f%%, <visibility: 30s, deliveries: 5|visibility: 1m, deliveries: 3|requeue: 10s, deliveries: 12>, calls: {worker: {}}}
%s
faults: {blip: {kill: worker, %s}}
`, 100*d.onceIn(10, 40), d.load(`calls: jobs, deadline: 2s, fulfil-within: <30s|1m>, keys: "<uniform(3)|uniform(8)|zipf(20, 1)>"`), blip)
}

// A rare request starts queries that take all of a database, and go on after their caller has left.
func poisonRequest(d grayDraw) string {
	share := 100 * d.onceIn(10, 45)
	return graySites + fmt.Sprintf(`
systems:
  db: {kind: primary, replicas: 1, heartbeat: 5s, connections: {active: <2|4>}}
  web:
    kind: service
    cores: 4
    endpoints:
      view: {do: read, calls: {db: {query: exponential(<5ms|15ms>), timeout: 1s<|, retry: 1|, breaker: {preset: gobreaker, wait: 15s}>}}}
      report: {do: read, calls: {db: {query: "<12s|uniform(10s, 30s)>", timeout: 500ms, <times: 4, parallel: true|retry: {times: 3, backoff: none}>}}}
%s
faults: {blip: {kill: web, %s}}
`, d.load(fmt.Sprintf("calls: web, deadline: 3s, keys: uniform(1000), asks: {view: %.6f%%, report: %.6f%%}", 100-share, share)), blip)
}

// A record that takes minutes makes those behind it late. In some designs it does so only on a slow consumer.
func longRecord(d grayDraw) string {
	service := rarely(d.onceIn(15, 45), "<90s|uniform(1m, 3m)|pareto(1m, 3)>", "<10ms|exponential(20ms)>")
	fault := "blip: {kill: events.export, " + blip + "}"
	if d.Below(3) == 0 {
		service = rarely(d.onceIn(6, 15), "<20s|uniform(15s, 25s)>", "10ms")
		fault = "noisy: {slow: events.export, factor: <4|6>, " + lasting + "}"
	}
	return graySites + fmt.Sprintf(`
systems:
  events: {kind: log, brokers: 1, replicas: 1, election: 6s, partitions: <2|4>, groups: {export: {consumers: <1|2>, service: %s}}}
%s
faults: {%s}
`, service, d.load("calls: events, deadline: 5s, fulfil-within: <30s|45s>, keys: uniform(1000)"), fault)
}

// One long draw of a service time or a query time blocks a server, with all that wait for it.
func heavyTail(d grayDraw) string {
	// With a still heavier tail, most downtime would come from draws that are too rare for the plain runs.
	tail := d.of("pareto(7ms, 1.5)", "pareto(9ms, 1.6)", "lognormal(500us, 2.3)", "lognormal(200us, 2.6)")
	systems := fmt.Sprintf(`web: {kind: service, cores: 1, service: "%s"<|, cancel: true|, queue: 100>}`, tail)
	if d.Below(2) == 0 {
		systems = fmt.Sprintf(`db: {kind: primary, replicas: 1, heartbeat: 5s, connections: {active: 1}}
  web: {kind: service, cores: 4, calls: {db: {query: "%s", timeout: 3s}}}`, tail)
	}
	return graySites + fmt.Sprintf(`
systems:
  %s
%s
faults: {blip: {kill: web, %s}}
`, systems, d.load("calls: web, deadline: <3s|5s>, reads: 100%"), blip)
}

// guardedCall returns a service that calls a dependency through a breaker.
func (d grayDraw) guardedCall(dependency, call, fault string) string {
	return graySites + fmt.Sprintf(`
systems:
  stock: {kind: service, cores: 50, %s}
  web: {kind: service, cores: 4, calls: {stock: {%s}}}
%s
faults: {%s}
`, dependency, call, d.load("calls: web, deadline: 3s"), fault)
}

// slowCallBreaker opens about once in 20,000 calls whose times are exponential with a mean of 100 ms,
// although none of them fails.
const slowCallBreaker = "breaker: {window: 20, minimum-calls: 20, slow-rate: 50%, slow-after: <192ms|196ms|200ms>, wait: <15s|30s|60s>}"

// errorBreaker opens once in some 10,000 calls of which nearly a tenth fail. Until then the retries hide the errors.
const errorBreaker = "retry: {times: 5, base: 10ms}, breaker: {<preset: gobreaker, failures: 4|window: 10, minimum-calls: 10, failure-rate: 60%>, wait: <15s|30s|60s>}"

// A breaker opens by chance, without any fault.
func nervousBreaker(d grayDraw) string {
	fault := "blip: {kill: web, " + blip + "}"
	if d.Below(2) == 0 {
		return d.guardedCall("service: exponential(100ms)", slowCallBreaker, fault)
	}
	return d.guardedCall(fmt.Sprintf("service: 10ms, errors: %.1f%%", d.between(7.5, 9)), errorBreaker, fault)
}

// A gray fault, which by itself fails hardly any request, brings a breaker near its threshold.
func strainedBreaker(d grayDraw) string {
	if d.Below(2) == 0 {
		return d.guardedCall("service: exponential(25ms)", slowCallBreaker, fmt.Sprintf("noisy: {slow: stock, factor: %.2f, %s}", d.between(4.2, 4.4), lasting))
	}
	return d.guardedCall("service: 10ms", errorBreaker, fmt.Sprintf("flaky: {errors: stock, share: %.1f%%, %s}", d.between(9.5, 11.5), lasting))
}
