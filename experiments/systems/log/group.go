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
		{Name: "consumers", Value: param.Places(&g.consumers), Doc: "the consumer machines, which divide the partitions among them. They are separate from the brokers, and each handles one record at a time; " +
			"default: one, at the first site of the brokers"},
		{Name: "calls", Value: param.Systems(&g.calls), Doc: "the system that a consumer calls for each record, and the policies for that call; default: none"},
		{Name: "service", Label: "service time", Value: param.Times(&g.Service), Doc: "how long a consumer takes to process a record, before it makes any call; default: no time"},
		{Name: "commit", Label: "offset commit mode", Value: param.Choice(&g.Commit, "auto after before", protocol.CommitAuto, protocol.CommitAfter, protocol.CommitBefore), Default: "auto",
			Doc: "when a consumer commits its offsets; auto: at the first poll after each `commit-interval`, for the records handled so far; " +
				"after: after handling the records of each poll; before: before handling them. " +
				"A consumer crash repeats records with `auto` and `after`, and loses records with `before`"},
		{Name: "commit-interval", Value: span(&g.CommitInterval), Default: "5s", Idle: param.Unless(func() bool { return g.Commit == protocol.CommitAuto }, "commit is not auto"),
			Doc: "auto.commit.interval.ms: how often a consumer commits the offsets of the records that it has handled"},
		{Name: "poll-records", Label: "records per poll", Value: param.Int(&g.PollRecords, 1, 1_000_000), Default: "500", Doc: "max.poll.records: how many records one poll returns at most"},
		{Name: "poll-interval", Label: "poll interval limit", Value: span(&g.PollInterval), Default: "5m",
			Doc: "max.poll.interval.ms: a consumer that takes longer than this to handle the records of one poll leaves the group. It finishes these records, but cannot commit their offsets"},
		{Name: "session", Label: "session timeout", Value: span(&g.Session), Default: "45s", Doc: "session.timeout.ms: how long a consumer can go without a heartbeat before its partitions are reassigned"},
		{Name: "heartbeat", Label: "heartbeat interval", Value: span(&g.Heartbeat), Default: "3s", Doc: "heartbeat.interval.ms: how often a consumer sends a heartbeat, which renews its session and tells it about any rebalance"},
		{Name: "initial-delay", Label: "initial rebalance delay", Value: param.Duration(&g.InitialDelay, 0, param.Day), Default: "3s",
			Doc: "group.initial.rebalance.delay.ms: after the first consumer joins an empty group, how long the group waits for more before it assigns partitions"},
		{Name: "offset-reset", Value: param.Choice(&g.Latest, "earliest latest", false, true),
			Doc: "auto.offset.reset: where a consumer resumes if its next record has expired, or the committed offsets are lost; earliest: at the oldest retained record; " +
				"latest: at the end of the log, which loses its whole backlog. With either value, a new group starts at the first record of the run; default: earliest"},
		{Name: "on-failure", Label: "action on failure", Value: param.Choice(&g.Skip, "retry skip", false, true), Default: "retry", Idle: calls,
			Doc: "what a consumer does when its call for a record fails; retry: it polls the record again, without limit, which blocks the partition; " +
				"skip: it moves on, and the group loses the record"},
		{Name: "backoff", Label: "consumer backoff", Value: span(&g.Backoff), Default: "1s", Idle: param.Unless(func() bool { return len(g.calls) > 0 && !g.Skip }, "no record is polled again after a failed call"),
			Doc: "how long a consumer waits after a failed call, before it polls again"},
	}
}

// call is how a system is asked.
type call struct {
	policies.Policies
	verb string // empty: the usual one
}

func (c *call) Params() []param.Param {
	return append([]param.Param{
		{Name: "do", Label: "operation", Value: param.Text(&c.verb), Doc: "the operation or endpoint that a consumer calls for each record; default: write; if the system has no `write`, its first operation"},
	}, c.Policies.Params()...)
}

// check returns what is wrong, and the rest of the path to it.
func (g *group) check(s *experiments.Scenario, name string) (string, error) {
	_, number := experiments.SplitNumber(name)
	switch {
	case number > 0 || strings.HasSuffix(name, "0") || slices.Contains([]string{broker, controller, partition, offsets, "leader", "balancer"}, name):
		return "", fmt.Errorf("the group name %q would be ambiguous in a fault's target: choose another name that does not end in a number", name)
	case count(g.places) == 0:
		return ".consumers", fmt.Errorf("group %q has no consumer", name)
	case g.Heartbeat >= g.Session:
		return ".session", fmt.Errorf("a session timeout of %v expires between two heartbeats, which are %v apart: set a shorter heartbeat", g.Session, g.Heartbeat)
	case len(g.calls) > 1:
		return ".calls", fmt.Errorf("a consumer group calls one system, not %d: use a group for each", len(g.calls))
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
		return path + "fallback", fmt.Errorf("a fallback would hide records that nobody has handled: set on-failure: skip")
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
