package raft_test

import (
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"nines/nodes/consensus/raft"
)

// Each command of a story plays a script. "group" starts three new servers first, "trace"
// shows every message, and the others show the servers afterwards.
func TestStories(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		var g *group
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			if d.Cmd == "group" {
				o, voters := raft.Options{PreVote: d.HasArg("pre-vote"), CheckQuorum: d.HasArg("check-quorum")}, "123"
				if d.HasArg("lease") {
					o.Lease = 900 * time.Millisecond
				}
				d.MaybeScanArgs(t, "voters", &voters)
				g = newGroup(set("123"), set(voters), o)
			}
			g.story = new(strings.Builder)
			g.play(d.Input)
			if v := g.violations(); v != "" {
				t.Error(v)
			}
			if d.Cmd == "trace" {
				return g.story.String()
			}
			return g.String()
		})
	})
}
