package primary_test

import (
	"math/bits"
	"testing"

	"nines/nodes"
	"nines/nodes/replication/primary"
)

// Of five members in any two groups, voters may elect exactly if they are a majority and meet
// every set that can have acknowledged a write. Sets are bit masks.
func TestVotersMeetEveryWrite(t *testing.T) {
	ids := func(set uint) (all []nodes.ID) {
		for id := range nodes.ID(5) {
			if set>>id&1 == 1 {
				all = append(all, id)
			}
		}
		return all
	}
	count := bits.OnesCount
	for i := range uint(32 * 32 * 32) {
		a, b, voters := i&31, i>>5&31, i>>10
		want := count(voters) >= 3
		for holders := range uint(32) {
			for p := uint(1); p < 32; p <<= 1 {
				reaches := func(group uint, backups int) bool { return count(group&holders&^p) >= min(backups, count(group&^p)) }
				want = want && !(holders&voters == 0 && holders&p != 0 && holders != p && reaches(a, 1) && reaches(b, 2))
			}
		}
		o := primary.Options{Groups: []primary.Group{{Members: ids(a), Backups: 1}, {Members: ids(b), Backups: 2}}}
		if got := o.Elects(ids(voters), ids(31)); got != want {
			t.Fatalf("%v, voters %v: %v", o.Groups, ids(voters), got)
		}
	}
}
