package grade_test

import (
	"fmt"
	"testing"

	"nines/experiments/internal/course/grade"
)

func TestASettingIsJudgedInItsUnitUnderAnyName(t *testing.T) {
	const exercise = `systems: {db: {kind: mysql, replicas: 3, settings: {%s}}}
load: {users: {calls: db, open: 5/s}}
measure: {to: 2s}
challenge:
  task: Choose.
  goal: [yield(users) >= 50%%]
  replications: 1
  may: {systems.db.settings: any, systems.db.settings.slave_net_timeout: {from: 5s, to: 1m}}
`
	f := teachers(t, fmt.Sprintf(exercise, "slave_net_timeout: 30"), registry)
	for settings, want := range map[string]string{
		"slave_net_timeout: 6":                          grade.Passed,
		"slave_net_timeout: 6000ms":                     grade.Passed,
		"mysqld: {replica-net-timeout: 60}":             grade.Passed,
		"slave_net_timeout: 61":                         grade.Refused,
		"slave_net_timeout: 4000ms":                     grade.Refused,
		"replica_net_timeout: 1, slave_net_timeout: 30": grade.Refused,
	} {
		if g := judge(f, fmt.Sprintf(exercise, settings)); g.Status != want {
			t.Errorf("%s: want %s, got %+v", settings, want, g)
		}
	}
}
