package cli

import (
	"cmp"
	"fmt"
	"math"
	"runtime"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/run"
	"nines/sim"
	"nines/sim/words"
)

// compact lets the runs of a plan pack their histories: no command reads the lists of them.
func compact(p run.Plan) {
	for _, point := range p.Points {
		point.Scenario.Compact = true
	}
}

// memoryNeed is the memory that some runs take, in bytes.
type memoryNeed struct {
	largest *experiments.Scenario
	each    int64   // of a run of it
	firsts  []int64 // of the first runs that are held for the answer
	runs    int64
	page    int64 // of making a run again for its story, with the garbage
}

// programBytes is what the program takes besides its heap, as measured.
const programBytes = 22e6

func needOf(plan run.Plan) (n memoryNeed) {
	for i, p := range plan.Points {
		bytes := p.Scenario.Memory()
		if bytes >= n.each {
			n.largest, n.each = p.Scenario, bytes
		}
		if plan.Holds(i) {
			n.firsts = append(n.firsts, p.Scenario.Observed())
		}
	}
	n.runs, n.page = plan.Most()*int64(len(plan.Points)), storyBytes(plan.Points[0].Scenario)
	return n
}

// storyBytes is what the page takes to trace a run, which it does unless that has too many events.
func storyBytes(s *experiments.Scenario) int64 {
	const toldMax, perEvent = 1e6, 310
	if events := s.Work(); events < toldMax {
		return int64(events * perEvent)
	}
	return 0
}

// together is how many runs are to be made at a time.
func (r *running) together() int64 {
	return min(cmp.Or(r.workers, int64(runtime.GOMAXPROCS(0))), r.plan.Most()*int64(len(r.plan.Points)))
}

// live is what is in use at most with so many runs at a time.
func (n memoryNeed) live(together int64) int64 {
	var held int64
	for i, bytes := range n.firsts {
		if int64(i) < n.runs-together {
			held += bytes
		}
	}
	return held + together*n.each
}

// peak adds the program and the garbage, and the page.
func (n memoryNeed) peak(together int64) int64 {
	const idle = 3.5e6 // is live without a run
	live := n.live(together) + idle
	page := programBytes + 5*idle + n.page
	for _, bytes := range n.firsts {
		page += bytes
	}
	return max(page, programBytes+live+live/10+max(live/10, min(4*live, n.garbage()))) // a tenth is lost between objects
}

// garbage is how much of it may pile up.
func (n memoryNeed) garbage() int64 {
	if n.largest.Gathers() {
		return gatherGarbage
	}
	return runGarbage
}

// fitting returns how many runs at a time fit, of so many at most. Near the limit the collector
// leaves little garbage. One that may just fit is tried.
func (n memoryNeed) fitting(most int64) int64 {
	for together := most; together > 1; together-- {
		if n.live(together) <= memory()/4*3 {
			return together
		}
	}
	if n.live(1) > memory()/10*9 && n.live(1) > programBytes {
		return 0
	}
	return 1
}

// refusal is the error for runs that do not fit.
func (n memoryNeed) refusal() error { return misused("%s", strings.Join(n.shortage(), "\n")) }

// shortage says in a few clauses how much memory is missing, and what would fit.
func (n memoryNeed) shortage() []string {
	s := n.largest
	clauses := []string{fmt.Sprintf("even one run at a time needs about %s of memory, but only %s is available", inBytes(n.peak(1)), inBytes(memory()))}
	if needs := s.Ungathered(); needs != nil && s.Cap == 0 {
		clauses = append(clauses, fmt.Sprintf("%s needs every operation to be recorded; without such measures a run takes much less memory", needs[0].Text))
	}
	idle := *s
	idle.Loads = nil
	fixed, seconds := float64(idle.Memory())/float64(n.each), s.Window.To.Sub(sim.Start).Seconds()
	share := (0.6*float64(memory())/float64(n.live(1)) - fixed) / (1 - fixed)
	if !(share > 0) || s.Operations() == 0 {
		return append(clauses, "fewer machines or less data would fit")
	}
	return append(clauses, fmt.Sprintf("what would fit: %s operations a second in total instead of %s, or a run of %ss instead of %s",
		roughly(share*s.Operations()/seconds), strconv.FormatFloat(s.Operations()/seconds, 'f', 0, 64), roughly(share*seconds), sim.FormatDuration(s.Window.To.Sub(sim.Start))))
}

// roughly prints a positive number rounded down to two digits.
func roughly(x float64) string {
	digits := int(math.Floor(math.Log10(x))) - 1
	return strconv.FormatFloat(math.Floor(x/math.Pow10(digits))*math.Pow10(digits), 'f', max(0, -digits), 64)
}

// inBytes prints an amount of memory to two digits.
func inBytes(bytes int64) string {
	switch {
	case bytes < 995e6:
		return strconv.FormatInt((bytes+5e6)/1e7*10, 10) + " MB"
	case bytes >= 10e9:
		return roughly(float64(bytes)/1e9) + " GB"
	}
	return strconv.FormatFloat(float64(bytes)/1e9, 'f', 1, 64) + " GB"
}

// weigh makes fewer runs at a time if there is no memory for more, and refuses if there is none for one.
func (r *running) weigh() error {
	n, wanted := needOf(r.plan), r.together()
	together := n.fitting(wanted)
	switch {
	case together == 0:
		return n.refusal()
	case together < wanted:
		r.say("%s at a time would need %s of memory, but only %s is available: continuing with -j %d", words.Count(wanted, "run"), inBytes(n.peak(wanted)), inBytes(memory()), together)
		r.workers, r.options.Workers = together, together
	}
	return nil
}

// weighKept refuses scenarios for a command that keeps every operation of a run, if there is no
// memory for one run. With traced it keeps them in full.
func weighKept(all []*experiments.Scenario, traced bool) error {
	const keepsAll = "this command keeps every operation of a run"
	for _, s := range all {
		kept := *s
		kept.Cap, kept.Traced = math.MaxInt64, traced
		if operations := s.Operations(); operations > experiments.KeptMax {
			why := fmt.Sprintf(keepsAll+", and about %.3g operations exceed the limit of %d; lower the rate or the duration", operations, int64(experiments.KeptMax))
			return tooLarge{misused("%s", why), why}
		}
		if n := (memoryNeed{largest: &kept, each: kept.Memory(), runs: 1}); n.fitting(1) == 0 {
			return tooLarge{misused(keepsAll+"\n%w", n.refusal()), keepsAll}
		}
	}
	return nil
}
