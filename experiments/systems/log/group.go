package log

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/policies"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/messaging/log"
)

// group are the parameters of a group of consumers.
type group struct {
	protocol.Group
	consumers, places []experiments.Site // as given, and with the default
	calls             []param.Named[call]
}

func (g *group) Params() []param.Param {
	calls := param.Unless(func() bool { return len(g.calls) > 0 }, "the consumers call no system")
	return []param.Param{
		{Name: "consumers", Value: param.Places(&g.consumers), Doc: "further machines, which share the partitions. Each handles one record at a time; default: one, at the first site of the brokers"},
		{Name: "calls", Value: param.Systems(&g.calls), Doc: "the system that each record is handed to, and the policies around the call; default: none"},
		{Name: "service", Value: param.Times(&g.Service), Doc: "how long a consumer works on a record itself, before any call; default: no time"},
		{Name: "commit", Value: param.Choice(&g.Commit, "auto after before", protocol.CommitAuto, protocol.CommitAfter, protocol.CommitBefore), Default: "auto",
			Doc: "when offsets are committed; auto: what was handled, at the first poll after each commit-interval; after: when the records of a poll are handled. With both, a crash repeats records. before: ahead of the work, so a crash loses records"},
		{Name: "commit-interval", Value: span(&g.CommitInterval), Default: "5s", Idle: param.Unless(func() bool { return g.Commit == protocol.CommitAuto }, "commit is not auto"),
			Doc: "auto.commit.interval.ms: how often a consumer commits what it has handled"},
		{Name: "poll-records", Value: param.Int(&g.PollRecords, 1, 1_000_000), Default: "500", Doc: "max.poll.records: how many records one poll returns at most"},
		{Name: "poll-interval", Value: span(&g.PollInterval), Default: "5m",
			Doc: "max.poll.interval.ms: a consumer that needs longer for the records of a poll leaves the group. It still handles them, but cannot commit them"},
		{Name: "session", Value: span(&g.Session), Default: "45s", Doc: "session.timeout.ms: the partitions of a silent consumer go to others after this time"},
		{Name: "heartbeat", Value: span(&g.Heartbeat), Default: "3s", Doc: "heartbeat.interval.ms: how often a consumer renews its session, and can hear of a rebalance"},
		{Name: "initial-delay", Value: param.Duration(&g.InitialDelay, 0, param.Day), Default: "3s",
			Doc: "group.initial.rebalance.delay.ms: how long an empty group waits for further consumers when the first has joined"},
		{Name: "offset-reset", Value: param.Choice(&g.Latest, "earliest latest", false, true),
			Doc: "auto.offset.reset: where a consumer goes on if its next record has expired, or the committed offsets are lost; earliest: at the oldest record that is kept; latest: at the end, which loses its whole backlog. A group always begins with the first record of the run; default: earliest"},
		{Name: "on-failure", Value: param.Choice(&g.Skip, "retry skip", false, true), Default: "retry", Idle: calls,
			Doc: "what follows a call that has not succeeded; retry: the record is polled again, for ever, and its partition waits; skip: the record is lost to the group"},
		{Name: "backoff", Value: span(&g.Backoff), Default: "1s", Idle: param.Unless(func() bool { return len(g.calls) > 0 && !g.Skip }, "no record is polled again after a failed call"),
			Doc: "how long a consumer rests after a failed call, before it polls again"},
	}
}

// call is how a system is asked.
type call struct {
	policies.Policies
	verb string // empty: the usual one
}

func (c *call) Params() []param.Param {
	return append([]param.Param{
		{Name: "do", Value: param.Text(&c.verb), Doc: "the operation or endpoint that a consumer asks for with each record; default: write; if the system has no write, the first of its operations"},
	}, c.Policies.Params()...)
}

// check returns what is wrong, and the rest of the path to it.
func (g *group) check(s *experiments.Scenario, name string) (string, error) {
	_, number := experiments.SplitNumber(name)
	switch {
	case number > 0 || strings.HasSuffix(name, "0") || slices.Contains([]string{broker, controller, partition, offsets, "leader", "balancer"}, name):
		return "", fmt.Errorf("selectors could not tell the group %s from other machines: choose another name, without a number at its end", name)
	case count(g.places) == 0:
		return ".consumers", fmt.Errorf("the group %s has no consumer", name)
	case g.Heartbeat >= g.Session:
		return ".session", fmt.Errorf("a session of %v ends between two heartbeats, which are %v apart: set a shorter heartbeat", g.Session, g.Heartbeat)
	case len(g.calls) > 1:
		return ".calls", fmt.Errorf("a group hands its records to one system, and here are %d: use a group for each", len(g.calls))
	case len(g.calls) == 0:
		return "", nil
	}
	c, path := &g.calls[0], ".calls."+g.calls[0].Name+"."
	c.Options.NoteBackground()
	if key, err := c.Options.Check(s, c.Name, count(g.places)); err != nil {
		return path + key, err
	}
	switch err := shared.CheckJob(s, c.Name, c.Options.verb); {
	case err != nil:
		return path + "do", err
	case c.Options.Settings().Fallback:
		return path + "fallback", fmt.Errorf("a fallback would hide records that nobody has handled: say on-failure: skip")
	}
	return "", nil
}

// Orders names what the groups ask for.
func (o *options) Orders(each func(system, verb string)) {
	for _, g := range o.groups {
		for _, c := range g.Options.calls {
			each(c.Name, c.Options.verb)
		}
	}
}

// Hops returns the calls of the groups.
func (o *options) Hops(s *experiments.Scenario, _ string) (all []experiments.Hop) {
	for _, g := range o.groups {
		for _, c := range g.Options.calls {
			key, endpoint := "groups."+g.Name+".calls."+c.Name, shared.JobEndpoint(s, c.Name, c.Options.verb)
			all = append(all, experiments.Hop{Key: key, System: c.Name, Fallback: c.Options.Settings().Backup, Endpoint: endpoint})
		}
	}
	return all
}

// dial returns the groups as the protocol knows them. Each has its own share of a record's identities.
func (o *options) dial(w *experiments.World, name string) (groups []protocol.Group) {
	beside, ways := uint64(0), w.HopWays(name, "")
	for i := range o.groups {
		g := &o.groups[i].Options
		settings := g.Group
		for _, c := range g.calls {
			around := c.Options.Settings()
			settings.Verb, settings.Endpoint = shared.Job(w.Scenario, c.Name, c.Options.verb)
			settings.Beside = beside
			settings.Dial = func(env *nodes.Env) *ask.Caller { return w.Caller(env, name, c.Name, around) }
			beside, ways = beside+ways[0], ways[1:]
		}
		groups = append(groups, settings)
	}
	return groups
}
