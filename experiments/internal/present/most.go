package present

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/find"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/present/chart"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/stats"
	"nines/plots"
	"nines/sim"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file presents find --most, which searches for the highest value of a setting (Path) that meets the
// goals (Demands). A probe is one value that was tried. Best is the highest value that meets the goals, and
// Next the lowest that misses them or cannot be run. Busy lists resources, the most utilised first. Yield
// is availability. Doubt says why a verdict from short runs could not be confirmed for the long term.

// MostFile holds the answer of find --most.
const MostFile = "most.json"

// Capacity is the answer of find --most, and what it prints with --json.
type Capacity struct {
	Stamp
	Scenario    string      `json:"scenario"`
	Seed        report.Seed `json:"seed"`
	Zone        float64     `json:"zone"` // the tolerance for values too close to a goal to decide
	limit                   // of the variant with the highest capacity
	Variants    []limit     `json:"variants,omitempty"` // if there are several
	Interrupted bool        `json:"interrupted,omitempty"`
	Results     string      `json:"results,omitempty"`
	Label       string      `json:"label,omitempty"` // the path in words, for the figure

	Assumed       []rates.Assumption `json:"assumedRates,omitempty"`
	RankedCaveats caveat.List        `json:"rankedCaveats,omitempty"`
}

// limit is the JSON form of a find.Limit. Text is always made from this form, so that a stored
// result prints like a fresh one.
type limit struct {
	Variant    string         `json:"variant,omitempty"`
	Goal       string         `json:"goal"`
	Status     find.Status    `json:"status"`
	Path       string         `json:"path"`
	Unit       string         `json:"unit"`
	Most       *float64       `json:"most"` // of Best, in the unit
	Bottleneck *find.Resource `json:"bottleneck"`
	Best       *probe         `json:"best"`
	Next       *probe         `json:"next"`
	Tried      int            `json:"tried"`
	Candidates []*probe       `json:"candidates"`
	Demands    []storedGoal   `json:"demands"`
	LeftOut    []string       `json:"faultsLeftOut,omitempty"`
	Remarks    []string       `json:"remarks,omitempty"`
	Guesses    []string       `json:"guesses,omitempty"`
	Doubt      string         `json:"doubt,omitempty"`
	Why        string         `json:"why,omitempty"`
	Remedy     find.Remedy    `json:"remedy,omitempty"`
	Skipped    []string       `json:"rulesSkipped,omitempty"`

	remarks caveat.List // Remarks as values
}

// probe is the JSON form of a find.Probe.
type probe struct {
	candidate
	At         float64         `json:"at"`
	Busy       []find.Resource `json:"busy,omitempty"`
	Yield      stats.Number    `json:"yield"`
	Overloaded bool            `json:"overloaded,omitempty"`
	BacklogIn  string          `json:"backlogIn,omitempty"`
	Runs       int64           `json:"runs"`
	Seconds    stats.Number    `json:"seconds"`
}

// Utilisations that decide how a resource is described. Both are heuristics.
const (
	notableUtilisation    = 0.05 // below this, it is not mentioned
	bottleneckUtilisation = 0.5  // from this on, it is called a bottleneck
)

// Take stores the limits of all variants, and returns the highest. If c is Interrupted, it first
// marks them, and every value that met the goals, as undecided.
func (c *Capacity) Take(all []*find.Limit) *find.Limit {
	height := func(l *find.Limit) float64 { return cmp.Or(l.Best, new(find.Probe)).Value }
	highest := slices.MaxFunc(all, func(a, b *find.Limit) int { return cmp.Compare(height(a), height(b)) })
	for _, l := range all {
		if c.Interrupted {
			l.Status = find.Undecided
			for _, p := range l.Probes {
				withdrawMet(p.Candidate)
			}
		}
		if len(all) > 1 {
			c.Variants = append(c.Variants, limitOf(l))
		}
	}
	c.limit = limitOf(highest)
	return highest
}

// limitOf converts the result of a search to its JSON form, and picks its bottleneck.
func limitOf(l *find.Limit) limit {
	out := limit{
		Variant: l.Variant, Goal: goalsText(l.Goals), Status: l.Status, Path: l.Path, Unit: l.Unit,
		Tried: len(l.Probes), Demands: storedGoals(l.Goals), LeftOut: l.LeftOut, Remarks: l.Remarks,
		Doubt: l.Doubt, Why: l.Why, Remedy: l.Remedy, Skipped: l.Skipped, Guesses: l.Guesses, remarks: l.Caveats,
	}
	for _, p := range l.Probes {
		one := &probe{*candidateOf(p.Candidate, l.Goals), p.Value, p.Busy, stats.Number(p.Yield), p.Overloaded, p.BacklogIn(), p.Runs, stats.Number(p.Length.Seconds())}
		if out.Candidates = append(out.Candidates, one); p == l.Next {
			out.Next = one
		} else if p == l.Best {
			out.Best, out.Most = one, &one.At
		}
	}
	b := out.Best
	hasResources := b != nil && len(b.Busy) > 0
	if hasResources && b.Busy[0].Utilisation >= notableUtilisation {
		out.Bottleneck = &b.Busy[0]
	}
	return out
}

// ReadMost reads the folder of find --most.
func ReadMost(folder Folder) (*Capacity, error) {
	c, err := parse[Capacity](folder, MostFile, "seed", "goal", "status", "path", "candidates", "demands")
	if err != nil {
		return nil, err
	}
	for _, l := range append(c.Variants, c.limit) {
		wrong := func(p *probe) bool { return p == nil || !p.fitsGoals(len(l.Demands)) }
		bestNotMet := l.Best != nil && l.Best.Status != find.Met && !c.Interrupted
		lacksBest := l.Status == find.Met && l.Best == nil
		lacksNext := l.Status != find.Undecided && l.Next == nil
		switch {
		case len(l.Demands) == 0 || slices.ContainsFunc(l.Demands, func(x storedGoal) bool { return !slices.Contains(unitNames, x.Unit) }):
			return nil, damaged(MostFile, "a goal has no unit")
		case len(l.Candidates) == 0 || slices.ContainsFunc(l.Candidates, wrong):
			return nil, damaged(MostFile, "a candidate does not have one value for each goal")
		case bestNotMet, lacksBest, lacksNext:
			return nil, damaged(MostFile, "its verdict does not agree with its candidates")
		}
	}
	c.upgradeOldFormat()
	if c.RankedCaveats == nil {
		c.Qualify(new(experiments.File)) // rebuilds them from the result
	}
	return c, nil
}

// restored returns as much of the limit as its table and its figure need.
func (l *limit) restored() *find.Limit {
	out, reader := &find.Limit{Variant: l.Variant, Path: l.Path, Unit: l.Unit, Status: l.Status}, Searched{storedAnswer: storedAnswer{Demands: l.Demands}}
	for _, x := range l.Demands {
		out.Goals = append(out.Goals, x.goal())
	}
	for _, p := range l.Candidates {
		one := &find.Probe{Candidate: reader.restore(&p.candidate), Value: p.At}
		out.Probes = append(out.Probes, one)
		if l.Best != nil && l.Best.At == p.At {
			out.Best = one
		}
		if l.Next != nil && l.Next.At == p.At {
			out.Next = one
		}
	}
	return out
}

// shownGoals returns the goals to display, and their indexes. It omits a goal on completed asynchronous
// work (fulfilled) that has the same results as the goal on yield.
func (l *limit) shownGoals() ([]find.Goal, []int) {
	restored, tried := l.restored(), []*find.Candidate(nil)
	for _, p := range restored.Probes {
		tried = append(tried, p.Candidate)
	}
	return shownGoals(restored.Goals, tried)
}

func (l *limit) valueLabel(p *probe) string { return p.Settings[l.Path] }

// Headline is the answer in a sentence or two.
func (c *Capacity) Headline() string {
	text := c.answer()
	for _, p := range []*probe{c.Best, c.Next} {
		if p != nil && p.Collapse != "" {
			text += " " + p.NamedCollapse // a sentence on the overload collapse at this value
			if p == c.Next && c.Best != nil {
				text += " In longer runs, this may happen at " + c.valueLabel(c.Best) + " too."
			}
			break
		}
	}
	if c.LeftOut != nil {
		text += " This result excludes the " + words.Agree(len(c.LeftOut), "fault ", "faults ") + listUpTo(words.Quoted(c.LeftOut), namesInSentence) + "."
	}
	if c.Variant != "" {
		text = fmt.Sprintf("Variant %q. %s", c.Variant, text)
	}
	if c.Interrupted {
		text = interruptedNote + " " + text
	}
	return strings.TrimSpace(text + " " + c.bottleneck())
}

// answer returns the first sentence of the output: the verdict, and what is known of the limit.
func (l *limit) answer() string {
	shown, _ := l.shownGoals()
	goal := goalsText(shown)
	bracketed := l.Best != nil && l.Next != nil && l.Next.Status == find.Missed
	switch {
	case l.Status == find.Met:
		return fmt.Sprintf("The highest %s that meets %s is %s; %s misses it.", l.Path, goal, l.valueLabel(l.Best), l.valueLabel(l.Next))
	case l.Status == find.Missed:
		return fmt.Sprintf("No %s that was tried meets %s, not even %s.", l.Path, goal, l.valueLabel(l.Next))
	case l.missingCallsSentence() != "":
		return fmt.Sprintf("%s Without these calls, %s can reach %s.", l.missingCallsSentence(), l.Path, l.valueLabel(l.Best))
	case l.Best != nil && l.Best.Status != find.Met: // the search was interrupted
		text := fmt.Sprintf("Undecided: %s of %s may meet %s", l.Path, l.valueLabel(l.Best), goal)
		if bracketed {
			text += "; " + l.valueLabel(l.Next) + " misses it"
		}
		return text + "."
	case l.Doubt != "" && bracketed:
		return fmt.Sprintf("Undecided: in short runs the highest %s that meets %s lies between %s and %s, but long-term behaviour is unknown. %s", l.Path, goal, l.valueLabel(l.Best), l.valueLabel(l.Next), l.Doubt)
	case l.Doubt != "" && l.Best != nil:
		return fmt.Sprintf("Undecided: %s of %s meets %s in short runs, but long-term behaviour is unknown. %s", l.Path, l.valueLabel(l.Best), goal, l.Doubt)
	case l.Doubt != "":
		return fmt.Sprintf("Undecided: no %s meets %s in short runs, but long-term behaviour is unknown. %s", l.Path, goal, l.Doubt)
	case l.Best == nil:
		return fmt.Sprintf("Undecided: no %s is known to meet %s.", l.Path, goal)
	case !bracketed:
		return fmt.Sprintf("No limit found: %s of %s still meets %s, and no higher value is known to miss it.", l.Path, l.valueLabel(l.Best), goal)
	}
	return fmt.Sprintf("Undecided: the highest %s that meets %s lies between %s, which meets it, and %s.", l.Path, goal, l.valueLabel(l.Best), l.valueLabel(l.Next))
}

// missingCallsSentence explains why a value that met the goals gets no verdict: its imported scenario may lack
// calls. It returns "" in every other case.
func (l *limit) missingCallsSentence() string {
	if l.Best == nil {
		return ""
	}
	return undecidedBecause(judge.NoAllClearWith(l.Best.caveats()))
}

func resourceName(r find.Resource) string { return r.Kind + " of " + cmp.Or(r.Machine, r.System) }
func busy(r find.Resource) string {
	return fmt.Sprintf("%s, %.0f%%", resourceName(r), 100*r.Utilisation)
}

// quotedResource is resourceName for use in a sentence, where the name of a system is quoted.
func quotedResource(r find.Resource) string {
	if r.Tenant != "" { // the busiest of the systems that share a host
		return fmt.Sprintf("shared cores of %q on %q", r.Tenant, r.System)
	}
	r.System = judge.QuotedSystem(r.System)
	return resourceName(r)
}

// bottleneck returns the sentence about the busiest resource at the highest value that meets the
// goals.
func (l *limit) bottleneck() string {
	switch b := l.Bottleneck; {
	case l.Best == nil:
		return ""
	case b == nil:
		return "No core, thread or disk is busy at " + l.valueLabel(l.Best) + "."
	case b.Utilisation < bottleneckUtilisation:
		return fmt.Sprintf("No resource is near saturation at that value; busiest: the %s, %.0f%% utilised.", quotedResource(*b), 100*b.Utilisation)
	default:
		return fmt.Sprintf("Bottleneck: the %s, busy %.0f%% of the time.", quotedResource(*b), 100*b.Utilisation)
	}
}

// Tell prints what find --most prints.
func (c *Capacity) Tell(p *Page) {
	p.Heading(p.Wrap(withLeadingCaveats(c.Headline(), c.RankedCaveats), p.Style.Width))
	var variants []table.Row
	for _, l := range c.Variants {
		row := table.Row{l.Variant, "none", "none", l.bottleneck()}
		if l.Best != nil {
			row[1] = l.valueLabel(l.Best)
		}
		if l.Next != nil && l.Next.Status == find.Missed {
			row[2] = l.valueLabel(l.Next)
		}
		variants = append(variants, row)
	}
	if variants != nil {
		p.Line("")
		header := table.Row{"variant", "meets", "misses", ""}
		if c.Interrupted {
			header[1] = "may meet"
		}
		p.Table(header, variants)
	}
	p.Line("")
	p.probes(&c.limit)
	p.Line("")
	notes := slices.Concat(c.notes(c.hasUnmeasuredBottleneck()), assumedNotes(c.Assumed), caveatsBelowTable(c.RankedCaveats))
	hadShorterRuns := func(other *probe) bool { return other.Runs > 0 && other.Seconds < c.Best.Seconds }
	if c.Best != nil && slices.ContainsFunc(c.Candidates, hadShorterRuns) {
		notes = append(notes, "Some other values were measured in shorter runs, so their results may be optimistic.")
	}
	p.Verbatim(p.Wrap(strings.Join(append(notes, "Ranges are 95% confidence intervals. More: nines explain most"), " "), p.Style.Width))
}

// probes prints the values around the limit.
func (p *Page) probes(l *limit) {
	const shown = 8
	t, restored, header := report.NewTable(), l.restored(), table.Row{l.Path[strings.LastIndex(l.Path, ".")+1:]}
	goals, places := l.shownGoals()
	for _, g := range goals {
		header = append(header, columnOf(g, goals))
	}
	t.AppendHeader(append(header, "busiest", "goal"))
	from := max(0, min(slices.Index(restored.Probes, restored.Best)+1-shown/2, len(l.Candidates)-shown))
	for i, one := range l.Candidates {
		row := table.Row{l.valueLabel(one)}
		for _, j := range places {
			if row = append(row, ""); restored.Probes[i].Estimates != nil {
				row[len(row)-1] = estimateCell(restored.Goals[j], restored.Probes[i].Estimates[j])
			}
		}
		if row = append(row, "", one.Status); len(one.Busy) > 0 {
			row[len(row)-2] = busy(one.Busy[0])
		}
		if one.Overloaded {
			row[len(row)-1] = "overloaded"
		}
		if i >= from && i < from+shown {
			t.AppendRow(row)
		}
	}
	p.Verbatim(t.Render())
	if more := len(l.Candidates) - t.Length(); more > 0 {
		p.Line("and %d more in %s", more, MostFile)
	}
}

const unmeasuredResourceNote = "The limit may also come from a resource whose utilisation is not measured, such as the consumers of a log or the prefetch limit of a queue."

// hasUnmeasuredBottleneck reports whether the design is overloaded just above a value at which no measured
// resource is near saturation. The real bottleneck is then probably one that is not measured.
func (l *limit) hasUnmeasuredBottleneck() bool {
	// Heuristic: 20% more load takes a utilisation of 70% only to 84%, which is no overload.
	const justAbove, spareCapacity = 1.2, 0.7
	if l.Best == nil || l.Next == nil {
		return false
	}
	overloadIsNear := l.Next.Overloaded && l.Next.At < justAbove*l.Best.At
	nothingSaturated := l.Bottleneck == nil || l.Bottleneck.Utilisation < spareCapacity
	return overloadIsNear && nothingSaturated
}

// notes returns the sentences below the table. withUnmeasuredNote adds the one about unmeasured
// resources.
func (l *limit) notes(withUnmeasuredNote bool) (notes []string) {
	_, shown := l.shownGoals()
	if l.Why != "" {
		notes = append(notes, l.Why)
	}
	if b := l.Best; b != nil {
		if len(b.Busy) > 1 && b.Busy[1].Utilisation >= notableUtilisation {
			notes = append(notes, fmt.Sprintf("Next busiest: %s, %.0f%%.", quotedResource(b.Busy[1]), 100*b.Busy[1].Utilisation))
		}
		if withUnmeasuredNote {
			notes = append(notes, unmeasuredResourceNote)
		}
		onYield := func(x storedGoal) bool { return strings.Contains(x.Measure, "yield(") }
		const suggestedYield = 0.99 // the goal that the note recommends
		if b.Yield < suggestedYield && !slices.ContainsFunc(l.Demands, onYield) {
			notes = append(notes, fmt.Sprintf("At %s only %s%% of the requests succeed, and latency is measured only for those: add --goal 99%%.", l.valueLabel(b), percentBeside(float64(b.Yield), suggestedYield)))
		}
		length := time.Duration(float64(b.Seconds) * 1e9)
		notes = append(notes, fmt.Sprintf("%s was measured in %s of %s.", l.valueLabel(b), words.Count(b.Runs, "run"), sim.FormatDuration(length.Round(time.Microsecond))))
	}
	hasOtherAdvice := l.Doubt != "" || l.Remedy == find.LongerRuns || l.missingCallsSentence() != ""
	switch {
	case l.Next != nil && l.Next.Why != "":
		notes = append(notes, l.valueLabel(l.Next)+" cannot be run: "+l.Next.Why+".")
	case l.Status == find.Undecided && !hasOtherAdvice:
		notes = append(notes, "A larger --budget may decide it.")
	case l.Status == find.Missed:
		notes = append(notes, "The search assumes that a higher value never performs better than a lower one.")
	}
	return append(notes, hiddenGoalsNote(l.restored().Goals, shown)...)
}

// percentBeside formats a share in percent, with enough decimals to keep it on its side of limit.
func percentBeside(share, limit float64) string {
	const decimalsMin = 1
	return digits.Percent(share, digits.ForPercent(decimalsMin, []float64{limit}, share))
}

// Figure draws the goal that decides against the values that were tried.
func (c *Capacity) Figure() figures.Drawn {
	file := experiments.File{Name: c.Scenario}
	f := c.restored().Figure(c.Headline(), plots.Provenance{Method: "95% confidence intervals", Seed: uint64(c.Seed), Scenario: file.BaseName()})
	if c.Label != "" {
		f.X.TableLabel, f.X.Label = f.X.Label, chart.Capital(c.Label)+strings.Replace(strings.TrimPrefix(f.X.Label, c.Path), "/s", "per second", 1)
	}
	f.Title, f.Provenance.Caveat = addTopCaveat(c.RankedCaveats, f.Title)
	return figures.Drawn{Name: "capacity", Figure: f}
}

// capacitySearchHint returns a hint to use --most if the search varies the amount of load, and otherwise
// "".
func capacitySearchHint(r *find.Result) string {
	if r.Candidates[0].Price != nil { // a measured cost may grow with the load
		return ""
	}
	for _, s := range r.Candidates[0].Settings {
		// An open-loop request rate, or a number of closed-loop clients.
		isAmount := strings.HasSuffix(s.Path, ".open") || strings.HasSuffix(s.Path, ".clients")
		if strings.HasPrefix(s.Path, "load.") && isAmount {
			return "This search minimises cost; it does not maximise load. To find the highest load, use --most " + s.Path + " instead of --vary."
		}
	}
	return ""
}
