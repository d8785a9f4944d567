package steady_test

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/sim"
)

// settled returns the view from which each story begins. A fault began a minute ago, and lasts for another
// hour. The load is 100 requests a second, none of which fails, and no system has anything left to do.
func settled() *steady.View {
	good := steady.Window{Offered: 200, Latency: 2, Squares: 0.04}
	return &steady.View{
		Setting: steady.Setting{
			Lag: 2 * time.Second, WindowMin: 2 * time.Second, Turn: time.Second, Rescue: 30 * time.Minute, Rate: 100, Offering: 100,
			Baseline: steady.Baseline{Usual: good, Normal: good}, UsualBacklogs: []int64{10, 10}, Systems: []string{"db"},
		},
		Budget: steady.Budget{Spent: 60_000, Room: 10_000_000, WaitWork: 400_000, TimerWork: 100_000, GrowthWork: 600_000, Busy: 1000, Idle: 10},
		Phase:  steady.Phase{Left: time.Hour, Faulty: true},
		Reading: steady.Reading{
			Now: sim.Time(time.Minute), Reacting: named(`the timers of "db"`), Expiring: named(`pending expirations in "db"`), Utilisation: 0.3,
		},
		State: steady.State{Before: good, Latest: good, All: good, Since: time.Minute},
	}
}

type named string

func (n named) String() string { return string(n) }

func ExampleDecide() {
	v := settled()
	fmt.Println(steady.Decide(v).Action)
	v.Outlook.Until = v.Now.Add(5 * time.Minute)
	step := steady.Decide(v)
	fmt.Println(step.Action, "for", step.Length, "because of", step.Wait.Why)
	// Output:
	// skip
	// stride for 2m0s because of the timers of "db"
}

// TestStories runs the files in testdata. Their commands are:
//
//	case [last]      begins anew from the settled view, or from that view after the last repair
//	then             goes on from the view before
//
// Each line of their input is one of the following. Then the readings, the step and its charge are printed.
//
//	FIELD VALUE            sets a field of the view, such as Outlook.Until 5m
//	failing PERCENT        has so many fail in all windows so far
//	window PERCENT [MS]    takes in a further window, with that latency
//	backlogs A B           takes in the Backlog and the Queued of "db"; shared A B those of the last outlook
//	waiting N              takes in the length of the queue
//	stuck N LIMIT          takes in a level of "db" that is held for ever
//	timers                 takes in the outlook
//	after TIME             lets time go by at the real load
func TestStories(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		var v *steady.View
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			if d.Cmd == "case" {
				v = settled()
			}
			if d.HasArg("last") {
				v.Left, v.Faulty, v.Repairs = experiments.Endless, false, true
			}
			for line := range strings.Lines(d.Input) {
				apply(t, v, strings.Fields(line))
			}
			return tell(v)
		})
	})
}

func apply(t *testing.T, v *steady.View, words []string) {
	number := func(i int) float64 { return parse(t, words[i]) }
	switch words[0] {
	case "failing":
		v.Latest = window(number(1), 10)
		v.Before, v.All, v.LastBad = v.Latest, v.Latest, v.Since
		v.All.Again, v.All.BadAgain = v.All.Offered, v.All.Bad
	case "window":
		words = append(words, "10")
		v.Now = v.Now.Add(v.WindowMin)
		v.NoteWindow(window(number(1), number(2)), v.WindowMin, v.Setting, v.Last())
	case "backlogs", "shared":
		outlooks := []experiments.Outlook{{Backlog: int64(number(1)), Queued: int64(number(2))}, {}}
		if words[0] == "shared" {
			outlooks[0], outlooks[1] = outlooks[1], outlooks[0]
		}
		v.Backlogs.Note(v.Since, outlooks, v.Setting, v.Faulty && !v.CatchUp.Draining, v.Thinned)
	case "waiting":
		v.Queue.Note(int64(number(1)), v.Now)
	case "stuck":
		level := experiments.Level{Stuck: int64(number(1)), Limit: int64(number(2)), Holds: experiments.Endless}
		v.Levels = append(v.Levels, steady.LevelReading{Sent: v.Since.Seconds() * v.Offering, Levels: []experiments.Level{level}})
	case "timers":
		v.NoteTimers(v.Outlook, v.Now)
	case "after":
		v.Now, v.Since = v.Now.Add(time.Duration(number(1))), v.Since+time.Duration(number(1))
	default:
		set(t, v, words[0], words[1])
	}
}

// window returns 200 requests, of which a share fails, and whose latency is as exponential times have it.
func window(share, milliseconds float64) steady.Window {
	const requests = 200
	mean := milliseconds / 1000
	return steady.Window{Offered: requests, Bad: share * requests, Latency: mean * requests, Squares: 2 * mean * mean * requests}
}

var loads = map[string]steady.Load{"Transients": steady.Transients, "Throughout": steady.Throughout, "Always": steady.Always}

// parse reads a number, a percentage, a load, or a time as nanoseconds.
func parse(t *testing.T, text string) float64 {
	if load, ok := loads[text]; ok {
		return float64(load)
	}
	if percent, ok := strings.CutSuffix(text, "%"); ok {
		return parse(t, percent) / 100
	}
	if number, err := strconv.ParseFloat(text, 64); err == nil {
		return number
	}
	d, err := time.ParseDuration(text)
	if err != nil {
		t.Fatal(err)
	}
	return float64(d)
}

func set(t *testing.T, v *steady.View, path, text string) {
	field := reflect.ValueOf(v).Elem()
	for name := range strings.SplitSeq(path, ".") {
		field = field.FieldByName(name)
	}
	switch field.Kind() {
	case reflect.Invalid:
		t.Fatalf("a view has no field %s", path)
	case reflect.Bool:
		field.SetBool(text == "true")
	case reflect.String:
		field.SetString(text)
	case reflect.Float64:
		field.SetFloat(parse(t, text))
	default:
		field.SetInt(int64(parse(t, text)))
	}
}

// tell makes a decision as a trial does, and prints it.
func tell(v *steady.View) string {
	var text strings.Builder
	v.NoteSteady(steady.Await(v).Why == nil, v.Now)
	step := steady.Decide(v)
	fmt.Fprintf(&text, "readings: after %s, %.0f%% fail; %d of %d events are spent%s\n",
		sim.FormatDuration(v.Now.Sub(v.Changed)), 100*v.Latest.Share(), v.Spent, steady.Allowance(v, step.Wait), trends(v))
	fmt.Fprintf(&text, "step:     %s", step.Action)
	if step.Length > 0 {
		fmt.Fprintf(&text, " for %s", sim.FormatDuration(step.Length))
	}
	if step.Wait.Why != nil {
		fmt.Fprintf(&text, "; it awaits %s", step.Wait.Why)
	}
	text.WriteString("\nledger:   " + charged(v, step))
	return text.String()
}

func trends(v *steady.View) (text string) {
	if v.Backlogs.Grows != nil {
		text += fmt.Sprintf("; a backlog grows (sure: %t)", v.Backlogs.Sure)
	}
	if full := steady.FullAt(v); full != sim.Never {
		text += "; a level may be full in " + sim.FormatDuration(full.Sub(v.Now).Round(time.Second))
	}
	if v.CatchUp.Draining {
		text += fmt.Sprintf("; a backlog drains (harmlessly: %t)", steady.DrainsHarmlessly(v, v.Since))
	}
	return text
}

// charged returns the doubt that a step leaves. An operator who has not been called ends the fault halfway.
func charged(v *steady.View, step steady.Step) string {
	skipped := v.Left
	if v.Last() {
		skipped = 0
	} else if v.Alerts.Unpaged {
		skipped /= 2
	}
	if step.Action == steady.GiveUp {
		c := steady.Bound(v, step, skipped)
		c.At = v.Now.Sub(v.Changed)
		if l := (ledger.Ledger{}).With(c); len(l) > 0 {
			return fmt.Sprintf("%s          %d events would have shown it", l, c.Wants)
		}
	}
	return "no doubt"
}

func TestKeepsGrowing(t *testing.T) {
	for name, c := range map[string]struct {
		lengths []int64
		want    bool
	}{
		"an overload of a few per cent": {[]int64{90, 310, 280, 520, 490, 700, 910, 860, 1100, 1250}, true},
		"a queue near its limit":        {[]int64{5, 80, 12, 140, 260, 30, 190, 310, 8, 420}, false},
		"a full one":                    {[]int64{200, 199, 200, 200, 198, 200, 200, 199, 200, 200}, false},
		"a short one":                   {[]int64{1, 2, 3, 4, 5, 6, 7, 8, 9, 10}, false},
		"too few readings":              {[]int64{100, 200}, false},
	} {
		if got := steady.KeepsGrowing(c.lengths); got != c.want {
			t.Errorf("%s: %t", name, got)
		}
	}
}
