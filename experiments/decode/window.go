package decode

import (
	"fmt"
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/param"
	"nines/sim"
)

// window is how long a run is and what of it is measured, as it is read.
type window struct {
	experiments.Window
	steady                      bool
	from, warmup, drain, report *document.Node
}

const (
	steadyDefault = "600s"
	batchesMax    = 1000

	// mser5 is what a warm-up is that is found, not given.
	mser5 = "mser5"

	// drainDefault is how long a run goes on for its last answers, or longer where
	// the loads wait longer.
	drainDefault = 2 * time.Second
)

// Params returns the keys under measure; warmup and batches belong to steady
// runs.
func (w *window) Params() []param.Param {
	to := param.Param{Name: "to", Label: "measurement end", Synonyms: []param.Synonym{{Name: "duration"}}, Value: param.Duration((*time.Duration)(&w.To), 1), Needed: true, Doc: "end of the measurement; later operations are not measured. Required, except with `run: steady`, where the default is " + steadyDefault}
	if w.steady {
		to.Needed, to.Default = false, steadyDefault
	}
	return []param.Param{
		{Name: "run", Label: "simulation type", Value: param.Choice(&w.Steady, "terminating steady", false, true), Default: "terminating", Doc: "the type of simulation; `terminating`: measures a period with a defined start and end; `steady`: estimates the long-run (steady-state) behaviour, after a warm-up"},
		{Name: "from", Label: "measurement start", Value: param.Node(&w.from, "time"), Doc: "start of the measurement; earlier operations are not measured; default: 0s"},
		{Name: "warmup", Label: "warm-up time", Value: param.Node(&w.warmup, "time, or "+mser5, mser5), Default: mser5, Doc: "steady runs only: the warm-up time, which is excluded from the measurement; give a time, or let the MSER-5 rule detect it for each measure separately"},
		to,
		{Name: "batches", Value: param.Int(&w.Batches, 2, batchesMax), Default: "30", Doc: "steady runs only: how many batches a run is divided into; if there is only one run, the confidence interval is computed from the batch means"},
		{Name: "drain", Label: "drain time", Value: param.Node(&w.drain, "time"), Doc: "how long the run continues after the measurement, so that requests in flight can finish; default: the longest deadline, and at least " + sim.FormatDuration(drainDefault)},
		{Name: "report", Label: "reported measures", Value: param.Node(&w.report, "list of measures"), Doc: "the measures to report; default: the standard measures of the workloads and systems"},
		{Name: "budget", Label: "checker step limit", Value: param.Int(&w.Budget, 1, math.MaxInt64), Default: "10000000", Doc: "the most search steps that a consistency check of a history may take; a check that reaches this limit is undecided"},
	}
}

// window reads how long the run is and what of it is measured.
func (d *decoder) window(s *experiments.Scenario, n *document.Node) *window {
	w, f := new(window), d.Map(n)
	if n == nil {
		return w
	}
	run := n.Get("run")
	w.steady = run != nil && run.Text == "steady"
	table := w.Params()
	switch {
	case !w.steady:
		table = param.Without(table, "warmup", "batches")
	case n.Get("from") != nil:
		table = param.Without(table, "warmup")
		if warmup := f.Get("warmup"); warmup != nil {
			d.Report(n.Get("from"), "the warm-up is given twice", "`from` and `warmup` set the same time: remove one of them")
		}
	}
	d.Read(f, table, "measure")
	f.Done()
	if w.FindWarmup = w.warmup != nil && w.warmup.Text == mser5; w.warmup != nil && !w.FindWarmup {
		w.from = w.warmup
	}
	w.From = sim.Time(d.Duration(w.from))
	if w.from != nil && w.To <= w.From && w.To > 0 {
		d.Errorf(w.from, "the measurement would begin after the run, which ends at %s", seconds(w.To))
	}
	s.Window = w.Window
	return w
}

// drain reads how long the run goes on for the last answers: what has not
// ended by then would be missing from both sides of every ratio.
func (d *decoder) drain(s *experiments.Scenario, w *window) {
	longest, patient := time.Duration(0), ""
	for _, l := range s.Loads {
		if l.Pace == 0 { // a schedule ends within the measurement
			l.Deadline += l.Longest()
		}
		if l.Deadline > longest {
			longest, patient = l.Deadline, l.Name
		}
	}
	if w.drain == nil {
		w.drain = d.note(s, "measure", "drain", sim.FormatDuration(max(longest, drainDefault)))
	}
	if s.Window.Drain = d.Duration(w.drain); s.Window.Drain < longest {
		d.Report(w.drain, fmt.Sprintf("the run ends while clients of workload %q are still waiting: their deadline is %s", patient, sim.FormatDuration(longest)),
			"set `drain` to at least that long, or remove it")
	}
}

// report reads which measures a scenario reports. Those that its expectations
// speak of are added; without a list, the usual ones of its loads and systems.
func (d *decoder) report(s *experiments.Scenario, n *document.Node) {
	for _, item := range d.List(n) {
		if e := d.measured(s, item); e.Measure != nil {
			s.Asked = append(s.Asked, e)
		}
	}
	if n == nil {
		long := s.Long()
		for _, text := range usualMeasures(s) {
			if e, err := d.expression(s, text); err == nil && long && !e.Gatherable() {
				s.LeftOut = append(s.LeftOut, e.Text)
			} else if err == nil {
				s.AddMeasure(e)
			}
		}
	}
	for _, p := range s.Systems {
		if a, ok := p.Options.(experiments.Autonomous); ok {
			if e, err := d.expression(s, a.Autonomous()+"("+p.Name+")"); err == nil {
				s.AddMeasure(e)
			}
		}
	}
}

// measured reads a measure that is to be reported.
func (d *decoder) measured(s *experiments.Scenario, n *document.Node) experiments.Expression {
	e := document.Read(d.Reader.Reader, n, "a measure such as yield(left)", func(text string) (experiments.Expression, error) {
		return d.expression(s, text)
	})
	if e.Measure != nil {
		s.AddMeasure(e)
	}
	return e
}

// usualFaults is up to how many faults the usual measures go by their phases.
const usualFaults = 3

// usualMeasures are what a scenario without a report list reports.
func usualMeasures(s *experiments.Scenario) []string {
	var once []*experiments.Fault
	for i := range s.Faults {
		if f := &s.Faults[i]; f.Life == nil && f.Every == nil && f.Replay == nil && !f.Kind.Instant && !f.IsAlways(s.Window) {
			once = append(once, f)
		}
	}
	if len(once) > usualFaults {
		once = nil
	}
	var texts []string
	for _, l := range s.Loads {
		if len(l.Script) > 0 || l.Flood {
			continue
		}
		texts = append(texts, "yield("+l.Name+")")
		for _, fault := range once {
			for _, when := range phases {
				brief := fault.Lasts && fault.Mend == nil && fault.For <= l.Deadline // no operation is over in this time for certain
				if when == "after" && fault.Outlasts(s.Window) || when == "during" && brief {
					continue
				}
				texts = append(texts, "yield("+l.Name+", "+when+" "+fault.Name+")")
			}
		}
		texts = append(texts, "latency("+l.Name+", p50)", "latency("+l.Name+", p99)")
		if texts = append(texts, endpointYields(&l)...); l.Policies.Pool != nil {
			texts = append(texts, "pool-wait("+l.Name+", "+l.Calls+")")
		}
	}
	// The answer is about the first measure, and a job matters more than the files that it reads.
	systems := slices.Clone(s.Systems)
	slices.SortStableFunc(systems, func(a, b experiments.Placed) int { return autonomous(b) - autonomous(a) })
	for _, p := range systems {
		if len(texts) >= measuresMax {
			break
		}
		texts = append(append(texts, contract.Usual(s, &p)...), usualOfConnections(&p)...)
	}
	return texts[:min(len(texts), measuresMax)]
}

func autonomous(p experiments.Placed) int {
	if _, ok := p.Options.(experiments.Autonomous); ok {
		return 1
	}
	return 0
}

// usualOfConnections returns the measures of a system's pools, and of its limit.
func usualOfConnections(p *experiments.Placed) (texts []string) {
	if pooling, ok := p.Options.(experiments.Pooling); ok {
		for _, callee := range p.Uses() {
			if text := "pool-wait(" + p.Name + ", " + callee + ")"; pooling.Pool(callee) != nil && !slices.Contains(texts, text) {
				texts = append(texts, text)
			}
		}
	}
	if p.Options.Places().Listener() != nil {
		texts = append(texts, "connections("+p.Name+")")
	}
	return texts
}
