package report_test

import (
	"regexp"
	"testing"
)

func TestConclusionBeginsWithTheWorstNews(t *testing.T) {
	const twoFaults = `
systems: {web: {kind: service}, idle: {kind: service}}
load: {users: {calls: web, open: 20/s}}
faults: {mild: {crash: idle, at: 1s, for: 2s}, severe: {crash: web, at: 4s, for: 6s}}
study: {replications: 2}
`
	const skew = `
systems: {db: {kind: sharded, isolation: snapshot}}
load: {users: {calls: db, schedule: r1(x) r2(y) w1(y) w2(x) c1 c2}}
measure: {to: 10s, report: [aborts(db), serializable(db)]}
study: {replications: 1}
`
	const backlog = `
systems: {jobs: {kind: queue, calls: [worker]}, worker: {kind: service}}
load: {users: {calls: jobs, open: 20/s}}
faults: {down: {crash: jobs, at: 2s, for: 3s}, stuck: {crash: worker, at: 7s}}
measure: {to: 10s}
study: {replications: 2}
`
	for _, c := range []struct{ scenario, want string }{
		{twoFaults + "measure: {to: 10s}", `, and 0% during "severe"\.$`},
		{twoFaults + `measure: {to: 10s, report: ["yield(users, during mild)", "yield(users, during severe)"]}`, `^0% .* during "severe"\.$`},
		{skew, `^serializable\(db\) was violated in 1 of 1 run\. .* 0 aborts\.$`},
		{backlog, `, but .*\. 0% of requests [^%]* during "down"\.$`},
	} {
		if got := conclude(t, c.scenario, false); !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s\ndoes not match %s", got, c.want)
		}
	}
}

func TestConclusionOfASweepNamesTheExtremes(t *testing.T) {
	const sweep = `
systems: {web: {kind: service}}
load: {users: {calls: web, open: 20/s}}
faults: {down: {crash: web, at: 1s, for: 1s}}
measure: {to: 6s, report: [yield(users)]}
study: {replications: 2, axes: {faults.down.for: [1s, 2s, 20s, 30s]}}
`
	want := regexp.MustCompile(`with down.for=20s and 1 other configuration, and .* with down.for=1s; all other results lie between these two\.$`)
	if got := conclude(t, sweep, true); !want.MatchString(got) {
		t.Error(got)
	}
}
