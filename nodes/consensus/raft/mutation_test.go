package raft_test

import (
	"strings"
	"testing"
	"time"

	"nines/nodes/consensus/raft"
)

func (g *group) mutateLeader(s *server) {
	switch {
	case s.Status().Role != raft.Leader:
	case g.bug == "old term counted":
		s.CommitAnyTerm()
	case g.bug == "read without a majority":
		s.ReleaseUnconfirmed()
	case g.bug == "read before the first commit":
		s.ReleaseUnestablished()
	case g.bug == "lease on a slow clock":
		s.SetClock(s.clock / 2)
	}
}

func (g *group) mutateEffects(s *server, e *raft.Effects) {
	switch {
	case g.bug == "answer before the sync":
		e.Messages, e.Promises = append(e.Messages, e.Promises...), nil
	case g.bug == "snapshot keeps a conflicting log" && e.Restore != nil:
		e.Save.Entries = s.disk.Entries[e.Restore.Index:]
	}
}

// Each script is harmless with the right rule, and breaks a guarantee without it.
// See group.play for the steps.
var mutations = []struct {
	bug, servers, want, script string
	options                    raft.Options
}{
	{bug: "vote not saved", servers: "123", want: "both led term 1",
		script: "timeout 1; trip 12; restart 2; timeout 3; trip 23"},
	{bug: "logs not compared", servers: "123", want: "led term 2 without entry 1",
		script: "timeout 1; run 12; timeout 3; timeout 3; trip 13"},
	{bug: "answer before the sync", servers: "123", want: "led term 2 without entry 2",
		script: "timeout 1; run 123; slow 2; propose 1; run 12; restart 2; timeout 3; run 23"},
	// Figure 8 of the paper. S1 copies its entry of term 1 to S3 in term 3. S2's log ends
	// in term 2, so S2 can still win and overwrite the entry.
	{bug: "old term counted", servers: "123", want: "contradicts what was committed", options: raft.Options{Batch: 1}, script: `
		timeout 1; trip 123; hop
		timeout 2; trip 23; hop
		restart 1; timeout 1; timeout 1; trip 13; trip 13; trip 13; hop
		restart 2; timeout 2; timeout 2; run 23`},
	// The erratum of 2015. S2 and S3 are a majority of 2, 3, 4. S1 and S4 are one of 1, 3, 4.
	{bug: "change before the first commit", servers: "1234", want: "led term 3 without entry 2", script: `
		timeout 1; trip 1234; voters 1 134; hop
		timeout 2; trip 234; voters 2 234; run 23
		restart 1; timeout 1; timeout 1; run 14`},
	{bug: "change of two voters", servers: "123", want: "led term 2 without entry 2",
		script: "timeout 1; run 123; voters 1 1; timeout 2; run 23"},
	{bug: "change during a change", servers: "123", want: "led term 2 without entry 3",
		script: "timeout 1; run 123; voters 1 12; voters 1 1; timeout 2; run 23"},
	{bug: "read without a majority", servers: "123", want: "stale read",
		script: "timeout 1; run 123; timeout 2; run 23; propose 2; run 23; read 1; run 123"},
	{bug: "lease on a slow clock", servers: "123", want: "stale read", options: raft.Options{Lease: 900 * time.Millisecond},
		script: "timeout 1; run 123; wait 123; timeout 2; run 23; propose 2; run 23; read 1; run 123"},
	// S2 has the write but does not know that S1 has committed it.
	{bug: "read before the first commit", servers: "123", want: "stale read",
		script: "timeout 1; run 123; propose 1; run 12; timeout 2; trip 23; read 2; run 23"},
	{bug: "snapshot keeps a conflicting log", servers: "123", want: "logs differ", script: `
		timeout 1; trip 123; propose 1; propose 1; hop
		timeout 2; run 23; compact 2; propose 2; run 23; compact 2; heartbeat 2; run 123`},
}

func TestMutations(t *testing.T) {
	for _, m := range mutations {
		t.Run(m.bug, func(t *testing.T) {
			play := func(bug string) *group {
				g := newGroup(set(m.servers), set(m.servers), m.options)
				g.bug = bug
				g.play(m.script)
				return g
			}
			if g := play(""); g.violations() != "" {
				t.Errorf("with the right rule: %s\n%v", g.violations(), g)
			}
			if g := play(m.bug); !strings.Contains(g.violations(), m.want) {
				t.Errorf("got %q, want %q\n%v", g.violations(), m.want, g)
			}
		})
	}
}
