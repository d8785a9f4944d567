package find

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim"
)

// Options say what to look for, and how long.
type Options struct {
	Registry *experiments.Registry
	Goals    []string // expectations, or a percentage for the yield and the fulfilled share of all open loads; nil: those of the file
	Vary     []string // each PATH=a,b,…; nil: the axes of the file's study
	Variant  string   // the only one to try; empty: all
	Cost     string   // a formula over paths and measures; empty: the number of machines
	Zone     float64  // of indifference, as a share of what a goal allows; 0: there is none
	Seed     uint64
	Rescue   time.Duration // as in year.Options
	Soak     time.Duration // as in year.Options

	// WithoutRisks lets Most leave out the faults that are rarer than once in a run.
	WithoutRisks bool
	// AssumeRates lets New give typical failure rates to the machines and zones of each design that
	// have none. Most does not use it.
	AssumeRates bool

	// Work is about how many events may be simulated. Candidates for which it does not
	// suffice stay untried. 0 means 8 seconds of two cores a candidate, and at least 48.
	Work int64

	Workers     int64                  // runs at a time; 0: one a core; changes no result
	Progress    func(done, most int64) // hears of the work, from any goroutine; may be nil
	Interrupted func() bool            // ends the search with sim.ErrInterrupted; asked from any goroutine; may be nil
}

// stopped returns sim.ErrInterrupted if the search is to end. A finished search asks once more,
// because its result takes a run of its own, without which a Caveat may be missing.
func (o Options) stopped() error {
	if o.Interrupted != nil && o.Interrupted() {
		return sim.ErrInterrupted
	}
	return nil
}

const candidatesMax = 1000

// design is a candidate before it is decoded.
type design struct {
	variant string
	changes []document.Entry
}

// New lays out the candidates. All its errors are the user's. A wrong candidate is an error
// only if all are wrong.
func New(file *experiments.File, o Options) (*Search, error) {
	s := &Search{options: o}
	goals, wrongGoal := o.goals(file, nil, year.HasRisks)
	designs, wrongDesign := o.designs(file)
	if err := cmp.Or(faultrate.CheckReplays(file.Scenarios()...), wrongGoal, wrongDesign); err != nil {
		return nil, err
	}
	// Only the designs themselves show whether a percentage stands for two goals.
	if more, _ := o.goals(file, s.decode(file, designs, goals), year.HasRisks); more.given > goals.given {
		goals = more
		s.decode(file, designs, goals)
	}
	if s.valid == nil {
		return nil, s.invalid[0].Err
	}
	s.options.Work = cmp.Or(o.Work, int64(max(6, len(s.valid)))*8*year.WorkPerSecond)
	risks := slices.ContainsFunc(s.valid, func(c *Candidate) bool { return year.HasRisks(c.File.Variants[0]) })
	for _, g := range goals.of(s.valid[0].File, o.Zone) {
		switch g.Yearly = risks && g.available(); {
		case g.Not:
			return nil, fmt.Errorf("%q cannot be a goal, because it expects a violation: use nines hunt to search for violations", g.Text)
		case g.Yearly && (g.Value <= 0 || g.Value >= 1):
			return nil, fmt.Errorf("%q cannot be verified over a year: want a percentage above 0%% and below 100%%", g.Text)
		}
		s.goals = append(s.goals, g)
	}
	for _, c := range s.valid {
		s.addTrials(c, goals.written)
	}
	return s, nil
}

// decode makes the candidates, and returns the scenarios of the valid ones.
func (s *Search) decode(file *experiments.File, designs []design, goals wanted) (valid []*experiments.Scenario) {
	s.valid, s.invalid, s.skipped = nil, nil, goals.skipped
	for _, d := range designs {
		if c := s.options.candidate(file, d, goals.written); c.Err == nil {
			s.valid, valid = append(s.valid, c), append(valid, c.File.Variants[0])
		} else {
			c.Status, s.invalid = Invalid, append(s.invalid, c)
		}
	}
	return valid
}

// addTrials chooses how each goal is judged.
func (s *Search) addTrials(c *Candidate, written []*document.Node) {
	simulated, kept := c.File, new([]run.Run)
	if m, ok := c.meter.(*byMeasures); ok {
		simulated, m.search, m.kept = m.file, s, kept
	}
	if scenario := simulated.Variants[0]; !scenario.Window.Steady {
		scenario.Series = nil // no figure shows them, and only steady runs need them for intervals
	}
	for i, yearly := range s.years(c.File.Variants[0]) {
		runs := &byRuns{search: s, file: simulated, kept: kept, drains: finite(simulated.Variants[0])}
		var t trial = runs
		if yearly != nil && hasQuota(c.File.Variants[0]) {
			yearly.quota = s.steadyLoad(c.File, s.goals[i], written[i])
		}
		g := s.goals[i]
		if simulated.Variants[0].Computed() { // there is no long run to check
			t = runs
		} else if g.Yearly {
			t = yearly
		} else if yearly != nil {
			t, runs.drains = &checked{byRuns: runs, longRun: yearly}, true
		} else if steady := s.steadyLoad(c.File, g, written[i]); steady != nil {
			t, runs.drains = &checked{byRuns: runs, longRun: steady}, true
		}
		c.trials = append(c.trials, t)
	}
}

// designs combines each variant with each value of each path.
func (o Options) designs(file *experiments.File) (all []design, err error) {
	if all, err = o.points(file); err != nil {
		return nil, err
	}
	for _, text := range o.Vary {
		path, values, _ := strings.Cut(text, "=")
		if path == "" || strings.TrimSpace(values) == "" {
			return nil, fmt.Errorf("--vary %s: want a path and its values, such as systems.db.replicas=3,5", text)
		}
		list, err := document.ParseFlag("--vary", path+"=["+values+"]")
		same := func(e document.Entry) bool {
			a, _ := o.meant(file.Written, e.Key.Text)
			b, _ := o.meant(file.Written, path)
			return a == b
		}
		switch {
		case err != nil:
			return nil, err
		case len(list.Value.Items) == 0:
			return nil, fmt.Errorf("--vary %s has no values", path)
		case slices.ContainsFunc(all[0].changes, same):
			return nil, fmt.Errorf("%s is varied twice: give all its values at once, with commas between them", path)
		case len(all)*len(list.Value.Items) > candidatesMax:
			return nil, fmt.Errorf("there are more than %d candidates: vary fewer values", candidatesMax)
		}
		var combined []design
		for _, d := range all {
			for _, value := range list.Value.Items {
				combined = append(combined, design{d.variant, append(slices.Clip(d.changes), document.Entry{Key: list.Key, Value: value})})
			}
		}
		all = combined
	}
	if len(all) == 1 && all[0].changes == nil {
		return nil, errors.New("there is nothing to choose from: add --vary with a path and its values, such as --vary systems.db.replicas=3,5")
	}
	return all, nil
}

// meant returns a path without synonyms, and whether it gives the mean of a distribution, as mttr does.
func (o Options) meant(tree *document.Node, path string) (meant string, isMean bool) {
	probe := document.NewEntry(path, document.NewText("1s"))
	_, changes, _ := decode.Respell(tree, o.Registry, probe) // the tree has been decoded
	return changes[0].Key.Text, changes[0].Value != probe.Value
}

// points returns the designs that the file itself has.
func (o Options) points(file *experiments.File) (all []design, err error) {
	points := file.Points
	if o.Vary != nil {
		points = file.Bases()
	}
	for _, p := range points {
		d := design{variant: p.Variant}
		for _, c := range axes.Applied(p.Coordinates) {
			change, err := document.ParseFlag("study.axes", c.String())
			if err != nil {
				return nil, err
			}
			d.changes = append(d.changes, change)
		}
		if o.Variant == "" || o.Variant == p.Variant {
			all = append(all, d)
		}
	}
	if all == nil {
		return nil, fmt.Errorf("%s has no variant %q", file.Name, o.Variant)
	}
	return all, nil
}

func (o Options) candidate(file *experiments.File, d design, goals []*document.Node) *Candidate {
	c := new(Candidate)
	if d.variant != "" {
		c.Settings = []experiments.Setting{{Path: "variant", Text: d.variant}}
	}
	for _, change := range d.changes {
		c.Settings = append(c.Settings, experiments.Setting{Path: change.Key.Text, Text: cmp.Or(change.Value.Text, change.Value.String())})
	}
	// The table has a column for each axis, also where only other variants have it.
	for i, axis := range file.Study.Axes {
		if o.Vary == nil && axis.Variants != nil && !slices.Contains(axis.Variants, d.variant) {
			c.Settings = slices.Insert(c.Settings, 1+i, experiments.Setting{Path: axis.Path})
		}
	}
	if c.File, c.Err = o.decoded(file, d, goals); c.Err != nil {
		return c
	}
	switch m, err := o.metered(file, c.File, d, goals); {
	case err != nil:
		c.Err = err
	case m != nil:
		c.Cost, c.Price, c.meter = math.Inf(-1), new(Price), m
	default:
		c.Cost, c.Err = o.cost(c.File)
	}
	return c
}

// decoded returns a design as a file. Rates are assumed after its changes, because these may add
// balancers, or put machines into another zone.
func (o Options) decoded(file *experiments.File, d design, goals []*document.Node) (*experiments.File, error) {
	changed, err := decode.Design(file, d.variant, d.changes, goals, o.Registry)
	if err != nil || !o.AssumeRates {
		return changed, err
	}
	return rates.Assume(changed, o.Registry)
}

func (o Options) cost(design *experiments.File) (float64, error) {
	if o.Cost == "" {
		return float64(machines(design.Variants[0])), nil
	}
	text, err := document.Parse("--cost", []byte(o.Cost))
	if err != nil {
		return 0, err
	}
	cost, err := decode.Number(design, text.Root, o.Registry)
	return stats.Round(cost), err // 0.1 + 0.2 ties with 0.3
}

// machines counts replicas, coordinators and the machines of other roles, but no guests.
func machines(s *experiments.Scenario) (n int64) {
	for _, system := range s.Systems {
		if system.On == "" {
			n += system.Options.Places().At("")
		}
		for _, role := range system.Roles() {
			if role.Beside == "" {
				n += (&experiments.Placement{Replicas: role.Places}).Machines()
			}
		}
	}
	return n
}

// Labels returns short names for the paths of the settings: as many of their last steps as
// tell them apart.
func (c *Candidate) Labels() (labels []string) {
	for _, s := range c.Settings {
		label := s.Path
		for {
			_, rest, ok := strings.Cut(label, ".")
			if !ok || slices.ContainsFunc(c.Settings, func(o experiments.Setting) bool { return o != s && strings.HasSuffix(o.Path, "."+rest) }) {
				break
			}
			label = rest
		}
		labels = append(labels, label)
	}
	return labels
}

// String names the candidate: "replicas=3, timeout=1s".
func (c *Candidate) String() string { return c.named(func(variant string) string { return variant }) }

// Quoted is like String, with the name of the variant in quotes, for use in a sentence.
func (c *Candidate) Quoted() string { return c.named(strconv.Quote) }

func (c *Candidate) named(variant func(string) string) string {
	var parts []string
	for i, label := range c.Labels() {
		switch text := c.Settings[i].Text; {
		case label == "variant":
			parts = append(parts, variant(text))
		case text != "":
			parts = append(parts, label+"="+text)
		}
	}
	return strings.Join(parts, ", ")
}
