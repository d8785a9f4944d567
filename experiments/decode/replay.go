package decode

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/outages"
	"nines/experiments/internal/scenarios/playback"
	"nines/experiments/param"
	"nines/sim"
	"nines/sim/words"
)

const replayName = "replay"

// replayKey describes the key of a fault that plays a log.
func replayKey() param.Param {
	return param.Param{
		Name: replayName, Label: "replayed log", Yields: true, Value: param.Group(new(logKeys), "file"),
		Doc: "with each(): a log of outages that is played as it was recorded; replaces the other keys that say when the fault occurs; " +
			"if the log does not name the targets, each run draws their histories from the fleet",
	}
}

// hasReplay tells whether a fault has our key replay. A user's own word wins.
func hasReplay(fault *experiments.Fault, f *document.Fields) bool {
	isOwnWord := fault.Kind.Name == replayName || len(param.Only(fault.Harm.Params(), replayName)) > 0
	return !isOwnWord && f.Get(replayName) != nil
}

// replay reads the schedule of a fault that plays a log. others are the keys of other schedules.
func (d *decoder) replay(s *experiments.Scenario, fault *experiments.Fault, f *document.Fields, others []param.Param) {
	written := f.Get(replayName)
	keys := written
	if written.Kind == document.Text {
		keys = &document.Node{Kind: document.Map, Pos: written.Pos, Entries: []document.Entry{document.NewEntry("file", written)}}
	}
	suits := d.suitsReplay(fault, f, others)
	o, right := d.logOptions(keys)
	if !suits || !right {
		return
	}
	log, err := d.recorded.playable(o)
	if err != nil {
		d.Errorf(keys.Get("file"), "%w", err)
		return
	}
	fault.Replay = &playback.Plan{Log: log, Fleet: max(o.Fleet, int64(len(log.Machines))), Written: written}
	if d.sited && d.wrong == nil && len(s.Systems) == len(d.named.systems) {
		d.cast(s, fault, o)
		d.compareLengths(s, o.File, log.Length)
	}
}

// suitsReplay reports what a fault with replay cannot have.
func (d *decoder) suitsReplay(fault *experiments.Fault, f *document.Fields, others []param.Param) bool {
	before, kind, t := d.Reports(), fault.Kind, &fault.Target
	_, isMonkey := fault.Harm.(experiments.Monkey)
	switch {
	case isMonkey || kind.Instant || kind.Path || kind.Whole:
		d.Errorf(f.Get(replayName), "%q does not apply to %s, which does not take machines down one by one for a while", replayName, kind.Name)
	case t.Groups == nil: // a wrong target has its own error
	case !t.Each || !t.Groups[t.Side].Fixed():
		d.Report(f.Get(kind.Name), `with "replay", each target has a history of its own, so the target needs each() of machines that stay the same`,
			"write a target such as each(db), each(disk) or each-site()")
	}
	for _, p := range others {
		if other := f.Get(p.Name); other != nil {
			d.Report(other, fmt.Sprintf("%q and %q exclude each other: the log decides when the fault occurs, and for how long", replayName, d.word(fault, p.Name)),
				"remove one of them; in --set or a variant, the value ~ removes a key")
		}
	}
	return d.Reports() == before && t.Groups != nil
}

// cast decides which history each target gets, and says so.
func (d *decoder) cast(s *experiments.Scenario, fault *experiments.Fault, o outages.Options) {
	plan, targets := fault.Replay, targetsOf(s, fault.Target)
	if (o.Fleet == 0 || o.Fleet == targets.count) && targets.include(plan.Machines) {
		plan.ByName, plan.Fleet = true, targets.count
		d.recorded.remark(fmt.Sprintf("%s: it names targets of fault %q, so each has its own recorded outages in every run", o.File, fault.Name))
		return
	}
	fleet := words.Count(words.Grouped(plan.Fleet), "machine")
	switch {
	case plan.Fleet < targets.count:
		d.Report(plan.Written, fmt.Sprintf("the fault has %d targets, but the fleet of the log has only %s", targets.count, fleet),
			"set `fleet` to the number of all machines, including those that never failed; or name the machines in the log as selectors do, such as "+targets.example)
	case o.Fleet == 0:
		d.recorded.warn(fmt.Sprintf("%s: each run draws the targets of fault %q from the %s of the log; if others never failed, "+
			"this overstates the outages, so say how many there were with `fleet`", o.File, fault.Name, fleet))
	default:
		d.recorded.remark(fmt.Sprintf("%s: each run draws the targets of fault %q from the fleet of %s", o.File, fault.Name, fleet))
	}
}

// replayTargets are the machines, sites or components of a fault.
type replayTargets struct {
	count   int64
	example string                   // of a name
	meantBy func(name string) string // the target that a name means, or "" unless it means exactly one
}

func targetsOf(s *experiments.Scenario, t experiments.Target) replayTargets {
	var all []string
	list := s.Machines
	switch {
	case t.Sites != nil:
		all, list = s.SitesOf(*t.Sites), func(experiments.Selector) []string { return nil }
	case t.Components:
		all, list = s.Components(t.Groups[0]), s.Components
	default:
		all = s.Machines(t.Groups[t.Side])
	}
	isTarget := make(map[string]bool)
	for _, name := range all {
		isTarget[name] = true
	}
	meantBy := func(name string) string {
		if isTarget[name] {
			return name
		}
		selector := experiments.Selector{Name: name}
		if !t.Components && !s.Knows(name) || !selector.Fixed() {
			return ""
		}
		if meant := list(selector); len(meant) == 1 && isTarget[meant[0]] {
			return meant[0]
		}
		return ""
	}
	return replayTargets{count: int64(len(all)), example: strconv.Quote(append(all, "db.1")[0]), meantBy: meantBy}
}

// include tells whether each machine of a log is another one of the targets.
func (t replayTargets) include(machines []playback.Machine) bool {
	taken := map[string]bool{"": true}
	return !slices.ContainsFunc(machines, func(m playback.Machine) bool {
		target := t.meantBy(m.Name)
		isStranger := taken[target]
		taken[target] = true
		return isStranger
	})
}

// compareLengths warns if a run measures another time than its log covers.
func (d *decoder) compareLengths(s *experiments.Scenario, file string, length time.Duration) {
	const tolerance = 100 // parts of the log, because nobody writes its length to the second
	run := s.Window.To.Sub(sim.Start)
	whole := sim.FormatDuration(length)
	switch {
	case run < length-length/tolerance:
		d.recorded.warn(fmt.Sprintf("%s: the run plays only the first %s of the log; to play all of it, set measure.to to %s, or choose a part with `from` and `to`",
			file, sim.FormatDuration(run), whole))
	case run > length+length/tolerance:
		d.recorded.warn(fmt.Sprintf("%s: the log ends after %s, and nothing of it fails in the rest of the run; if the fleet was watched for longer, say so with `to`, or else shorten measure.to",
			file, whole))
	}
}

// playable returns a log by machines. It always passes through its text, so a stored one gives the same runs.
func (s *recorded) playable(o outages.Options) (*playback.Log, error) {
	key := o.String()
	if log := s.logs.playable[key]; log != nil {
		return log, nil
	}
	text, err := s.logSummary(o, replayName, func(log *outages.Log) (string, error) {
		text := byMachine(log).String()
		if len(text) > document.FilesMax {
			const tooLarge = "%s: its %s outages are too many to be stored with the results, which have room for about a million: choose a part with `from`, `to` or `where`"
			return "", fmt.Errorf(tooLarge, o.File, words.Grouped(len(log.Outages)))
		}
		return text, nil
	})
	if err != nil {
		return nil, err
	}
	log, err := playback.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", o.File, err)
	}
	s.logs.playable[key] = log
	return log, nil
}

func byMachine(log *outages.Log) *playback.Log {
	machines := make([]playback.Machine, len(log.Machines))
	for _, o := range log.Outages {
		m := &machines[o.Machine]
		m.Name, m.Outages = log.Machines[o.Machine], append(m.Outages, playback.Outage{Down: o.Down, Up: o.Up})
	}
	return playback.NewLog(machines, log.Length)
}
