package cli

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"

	"nines/experiments/report"
	"nines/sim"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/text"
)

// Nothing is said in the first second; without a terminal a line follows after
// two seconds, four, eight and so on.
const (
	barAfter  = time.Second
	barEvery  = 200 * time.Millisecond
	lineAfter = 2 * time.Second
)

// progress tells how far the runs are: a bar on a terminal, ever rarer lines
// otherwise.
type progress struct {
	mutex       sync.Mutex
	app         *app
	started     time.Time
	pause       time.Duration // until the next line
	timer       *time.Timer
	shown       bool // a bar is on the terminal
	done, total int64
	what        string // is counted
	unit        progressUnit
	step        string // whose budget it is, if there are several
}

// progressUnit is what the numbers of a progress mean.
type progressUnit int

const (
	asCount          progressUnit = iota
	asPercentOfWork               // the size of the work is not known at its start
	asPercentOfLimit              // the work ends when its answer is clear, so it seldom reaches the limit
)

func (a *app) newProgress(what string, total int64) *progress {
	return a.startProgress(what, total, asCount)
}

func (a *app) newPercentProgress(what string) *progress {
	return a.startProgress(what, 100, asPercentOfWork)
}

func (a *app) newBudgetProgress() *progress {
	return a.startProgress("trials", 100, asPercentOfLimit)
}

func (a *app) startProgress(what string, total int64, unit progressUnit) *progress {
	p := &progress{app: a, started: time.Now(), pause: lineAfter, total: total, what: what, unit: unit}
	_, live := terminal(a.err)
	p.mutex.Lock() // a timer may be due before it is noted
	defer p.mutex.Unlock()
	switch {
	case a.quiet:
	case live && os.Getenv("TERM") != "dumb":
		p.timer = time.AfterFunc(barAfter, p.show)
	default:
		p.timer = time.AfterFunc(lineAfter, p.line)
	}
	return p
}

// update is told after each run.
func (p *progress) update(done, total int64) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.done, p.total = done, total
}

// advance is update for work in steps, each with a budget of its own.
func (p *progress) advance(step string, share float64) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.step, p.done = step, int64(max(0, min(99, 100*share)))
}

// interject says something on lines of its own. The bar comes back below them.
func (p *progress) interject(text string) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.erase()
	p.app.say("%s", text)
}

// interrupted returns the error that says how far it has come, with so many things done before it began.
func (p *progress) interrupted(before int64, thing string) error {
	p.end()
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return fmt.Errorf("%w after %d of %s", sim.ErrInterrupted, before+p.done, words.Count(before+p.total, thing))
}

// show draws the bar over the last one.
func (p *progress) show() {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.timer == nil {
		return
	}
	// A terminal that went away shows no bar; the runs go on.
	fmt.Fprint(p.app.err, "\r", p.bar(styleOf(p.app.err), time.Since(p.started)), eraseRest)
	p.shown = true
	p.timer.Reset(barEvery)
}

// eraseRest clears a terminal's line from the cursor on.
const eraseRest = "\x1b[K"

// Widths of a progress line, in columns. The text gets room for its usual length, so that the bar keeps
// its width as it fills. Only a longer text, such as a step with a long name, takes more from the bar.
const (
	barMin, barMax = 5, 30
	barFrame       = len("|| ") + 1 // the last column stays empty
	countRoom      = barFrame + len("1000000 of 1000000 runs, about 10h15m10s to go")
	limitRoom      = barFrame + len("10% of the simulation limit (--budget), up to 1h15m10s to go")
)

// bar stays narrower than the terminal, because a line that wraps cannot be drawn over.
func (p *progress) bar(s report.Style, elapsed time.Duration) string {
	block := "="
	if s.Unicode {
		block = "█"
	}
	columns := cmp.Or(s.Width, 80)
	told, room := p.tell(elapsed), countRoom
	if p.unit == asPercentOfLimit {
		room = limitRoom
	}
	room = max(room, barFrame+text.StringWidth(told))
	width := max(barMin, min(barMax, columns-room))
	full := int(int64(width) * min(p.done, p.total) / max(1, p.total))
	line := fmt.Sprintf("|%-*s| %s", width, strings.Repeat(block, full), told)
	return text.Trim(line, columns-1)
}

// line says how far it is, and when it will say so again.
func (p *progress) line() {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.timer == nil {
		return
	}
	elapsed := time.Since(p.started)
	p.app.say("%s", p.tell(elapsed))
	p.pause *= 2
	p.timer.Reset(p.pause)
}

// tell puts progress in words.
func (p *progress) tell(elapsed time.Duration) string {
	done, total, what := p.done, p.total, p.what
	if p.step != "" { // it comes last, where a narrow terminal cuts the line
		return fmt.Sprintf("%d%% of the simulation limit: %s", done, p.step)
	}
	if done == 0 {
		return "working on the first " + what
	}
	if total < done { // it is not known
		return fmt.Sprintf("%d %s so far", done, what)
	}
	left := time.Duration(float64(elapsed) / float64(done) * float64(total-done))
	switch p.unit {
	case asPercentOfLimit:
		if atLimit := done >= total-1; atLimit { // a soak comes on top of the limit, so no time can be given
			return "finishing the last trials and any soak test"
		}
		return fmt.Sprintf("%d%% of the simulation limit (--budget), up to %v to go", 100*done/total, left.Round(time.Second))
	case asPercentOfWork:
		return fmt.Sprintf("%d%% of the %s, about %v to go", done, what, left.Round(time.Second))
	}
	return fmt.Sprintf("%d of %d %s, about %v to go", done, total, what, left.Round(time.Second))
}

// end takes the bar away, and says nothing more.
func (p *progress) end() {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.timer != nil {
		p.timer.Stop()
		p.timer = nil
	}
	p.erase()
}

// erase takes the bar away. The caller holds the mutex.
func (p *progress) erase() {
	if p.shown {
		fmt.Fprint(p.app.err, "\r", eraseRest)
		p.shown = false
	}
}
