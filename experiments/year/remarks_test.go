package year_test

import (
	"cmp"
	"strings"
	"testing"

	"nines/experiments/year"
	"nines/sim/tier"
)

// Both scenarios are valid, and easily mean something else than their author thinks.
func TestRemarksOnWhatIsEasilyMisread(t *testing.T) {
	tier.Middle(t)
	const ofSites, ofClients = "each machine fails independently", "100 clients of workload \"users\" sends a request only every 10 s"
	for _, c := range []struct{ system, load, target, want string }{
		{"raft", "users: 1", "each(a+b+c)", ofSites},
		{"raft", "users: 1", "each(db)", ""},
		{"raft", "users: 1", "a", ""},
		{"raft", "users: 100", "each(db)", ofClients},
		{"service, machines: 3, check: {interval: 1s}", "users: 100", "each(db)", ""}, // a balancer finds out for all
	} {
		text := "sites: {a: 1, b: 1, c: 1}\nsystems: {db: {kind: " + c.system + "}}\nload: {users: {calls: db, open: 10/s, " + c.load + "}}\n" +
			"faults: {wear: {crash: " + c.target + ", life: exponential(1y), repair: 1h}}\nmeasure: {to: 10s}"
		s, err := year.New(scenario(t, text), year.Options{Seed: 1, Work: year.WorkMin})
		if err != nil {
			t.Fatal(err)
		}
		remarks := strings.Join(s.Result(0.95).Remarks, "\n")
		for _, remark := range []string{ofSites, ofClients} {
			if strings.Contains(remarks, remark) != (remark == c.want) {
				t.Errorf("%v has the remarks %q", c, remarks)
			}
		}
	}
}

func TestSystemsWithoutRisksAreNamed(t *testing.T) {
	tier.Middle(t)
	const design = `
sites: {east: {a: 2, b: 1}, west: {c: 1}}
systems: {web: {kind: service, calls: {db: {}}}, db: {kind: register}}
load: {users: {calls: web, open: 2/s}}
faults: {wear: {life: exponential(1y), repair: 1h}}
measure: {to: 10s}`
	const guest, array = "systems.db.on=web", "systems.db={kind: raid, disks: 3, capacity: 64KiB, chunk: 4KiB}"
	for _, c := range []struct{ fault, other, want string }{
		{"crash=each(db)", "", "web"},
		{"crash=db.a", "", "web"},
		{"crash=web", "", "db"},
		{"crash=b", "", "web and db"},
		{"crash=east", "", "web and db"},
		{"crash=b+random(1, db)", "", "web"},
		{"crash=each(db+web)", "", ""},
		{"crash=each(db+web)", "systems.web.machines={a: 2}", "web.balancer"},
		{"crash=each(db+web+web.balancer)", "systems.web.machines={a: 2}", ""},
		{"crash=each(all)", "", ""},
		{"crash=each(a)", "", ""},
		{"crash=random(1, a)", "", ""},
		{"crash=each(web)", guest, ""},
		{"crash=each(db)", guest, ""},
		{"kill=each(web)", guest, "db"},
		{"partition=[users, web]", guest, ""},
		{"dead-path=north", "links={a/b: {paths: {north: 1ms, south: 2ms}}}", "web and db"},
		{"crash=db.leader", "systems.db={kind: raft, on: web}", ""},
		{"crash=db.leader", "systems.db={kind: raft, replicas: 3}", "web"},
		{"crash=each(db)", "systems.agent={kind: service, on: web}", "web and agent"},
		{"crash=each(agent)", "systems.agent={kind: service, on: web}", "db"},
		{"crash=each(all)", "systems.db.kind=sqs", "db"},
		{"crash=db", "systems.db.kind=sqs", "web"},
		{"crash=each(a)", "systems.db.replicas={b: 1}", "db"},
		{"crash=a1", "systems.db.replicas={b: 1}", "db"},
		{"crash=web+random(1, d)", "sites.west.d=0", "db"},
		{"kill=b", "systems.db.replicas={b: 1}", "web"},
		{"fail=disk5", "systems={db: {kind: raid, disks: 3, capacity: 64KiB, chunk: 4KiB}, twin: {like: db, disks: 5}}", "web and db"},
		{"fail=each(disk)", array, "web"},
		{"partition=[users, web]", "", "db"},
		{"crash=each(db)", "faults.next={crash: web, follows: wear, for: 5s}", ""},
		{"crash=each(db)", "faults.rescue={crash: web, follows: wear, wait: 30m, for: 5s, if: failing}", "web"},
	} {
		s, err := year.New(scenario(t, design, "faults.wear."+c.fault, cmp.Or(c.other, "title=As written")), year.Options{Seed: 1, Work: year.WorkMin})
		if err != nil {
			t.Fatal(c, err)
		}
		_, rest, _ := strings.Cut(strings.Join(s.Result(0.95).Remarks, " "), "Failures that begin in ")
		if named, _, _ := strings.Cut(rest, " are not counted"); strings.ReplaceAll(named, `"`, "") != c.want {
			t.Errorf("%v spares %q", c, named)
		}
	}
}

// The catalog of caveats words the remark, and programs find it by this prefix.
func TestUnknownRemarkBeginsWithUnknownNote(t *testing.T) {
	var r year.Result
	r.Unknown.What = "a backlog"
	if got := r.UnknownRemark(); !strings.HasPrefix(got, year.UnknownNote+r.Unknown.What) {
		t.Errorf("the remark is %q", got)
	}
}

func TestContainersWithoutARestartPolicyAreNamed(t *testing.T) {
	tier.Middle(t)
	const design = `
systems:
  host: {kind: node-pool, machines: 1}
  cluster: {kind: node-pool, machines: 1}
  web: {kind: service, on: host, machines: 1}
  pods: {kind: service, on: cluster, machines: 1, deploy: {}}
load: {users: {calls: web, open: 2/s}}
faults: {wear: {life: exponential(1y), repair: 1h}}
measure: {to: 10s}`
	for _, c := range []struct {
		fault, key string
		want       bool
	}{
		{"crash=each(host)", "machines=1", true},
		{"crash=each(host)", "supervisor={start: 1s}", false},
		{"crash=each(host)", "deploy={}", false},
		{"crash=each(cluster)", "on=cluster", false},
		{"kill=web", "machines=1", false},
	} {
		s, err := year.New(scenario(t, design, "faults.wear."+c.fault, "systems.web."+c.key), year.Options{Seed: 1, Work: year.WorkMin})
		if err != nil {
			t.Fatal(c, err)
		}
		if remarks := strings.Join(s.Result(0.95).Remarks, " "); strings.Contains(remarks, `"web" starts again`) != c.want {
			t.Errorf("%v has the remarks %q", c, remarks)
		}
	}
}
