package year_test

import (
	"strings"
	"testing"

	"nines/experiments/year"
)

// Both scenarios are valid, and easily mean something else than their author thinks.
func TestRemarksOnWhatIsEasilyMisread(t *testing.T) {
	const ofSites, ofClients = "each machine fails by itself", "100 clients of users asks only every 10 s"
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
	const design = "sites: {a: 2, b: 1}\nsystems: {db: {kind: register}, web: {kind: service, calls: {db: {}}}}\nload: {users: {calls: web, open: 2/s}}\nmeasure: {to: 10s}\n"
	for target, want := range map[string]string{
		"each(db)": "web", "db.a": "web", "web": "db", "b": "db and web", "b+random(1, db)": "web",
		"each(db+web)": "", "each(all)": "", "each(a)": "", "random(1, a)": "", "random(1)": "",
	} {
		s, err := year.New(scenario(t, design+"faults: {wear: {crash: '"+target+"', life: exponential(1y), repair: 1h}}"), year.Options{Seed: 1, Work: year.WorkMin})
		if err != nil {
			t.Fatal(err)
		}
		_, rest, _ := strings.Cut(strings.Join(s.Result(0.95).Remarks, " "), "Failures that begin in ")
		if named, _, _ := strings.Cut(rest, " are left out"); named != want {
			t.Errorf("%s spares %q, want %q", target, named, want)
		}
	}
}
