package lab

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/report"
	"nines/experiments/year"
	"nines/sim/tier"
)

// The captions of tours quote numbers from the first run of a lesson. If this test fails after a
// change to a lesson or a model, update the caption and its translation.
func TestCaptionsQuoteTheirRuns(t *testing.T) {
	tier.Middle(t)
	for name, check := range captionChecks {
		t.Run(name, func(t *testing.T) {
			s := lesson(t, name)
			check(&tourist{student: s, Overview: s.survey(), tour: course.TourOf(s.file.Tree), whole: make(map[string]*experiments.Observation)})
		})
	}
}

// The panes of the two variants on screen.
const leftPane, rightPane = 0, 1

// captionChecks omits the numbers that only repeat a setting of the scenario.
var captionChecks = map[string]func(*tourist){
	"base": checkBase,
	"breaker": func(v *tourist) {
		v.at(0).says("%d of the last 100 calls", v.cells(rightPane, "calls that the breaker", "call failed"))
		v.at(4).says("Only %.0f calls", v.measure(rightPane, "calls(users, failed)"))
		v.means("instead of 30,000", v.measure(leftPane, "calls(users, failed)"), 30_000, 30_000)
	},
	"cap": func(v *tourist) {
		v.at(0).says("writes %s.", v.followed(leftPane).Value)
		v.at(2).says("new value %s,", v.followed(leftPane).Value)
		v.at(4).says("old value %s.", v.followed(rightPane).Value)
	},
	"cap-year": func(v *tourist) {
		y, err := AddUpYear(v.source, registry, func(YearInterim) {})
		if err != nil {
			v.Fatal(err)
		}
		failed, stale := y.Variants[leftPane].Failed, y.Variants[rightPane].Stale
		v.at(2).means("about half of all requests", failed.During, 0.4, 0.6)
		v.means("about half of all reads", stale.During, 0.4, 0.6)
		hour := slices.IndexFunc(y.Schedules, func(s YearSchedule) bool { return s.For == 3600e6 })
		v.at(3).says("between %.0f hours", failed.Yearly[hour]*year.Minutes/60)
		v.says("about %.1f%% stale", 100*stale.Yearly[hour])
	},
	"erasure": func(v *tourist) {
		const rs, lrc = leftPane, rightPane
		unreadable := func(pane int) (count float64) {
			for _, line := range v.panel(pane, "where some blocks are").Lines {
				if line.Heading.Bad {
					count++
				}
			}
			return count
		}
		saved := 1 - v.measure(lrc, "transferred(uplinks)")/v.measure(rs, "transferred(uplinks)")
		v.at(2).says("moved %.0f%% less", 100*saved)
		for _, pane := range []int{rs, lrc} {
			v.at(3).means("can still read every block", unreadable(pane), 0, 0)
		}
		for _, pane := range []int{rs, lrc} {
			v.at(4).means("are unreadable", unreadable(pane), 1, 7)
		}
	},
	"failover": func(v *tourist) {
		v.at(1).means("less than a second", v.measure(leftPane, "failover(store, crash, promotion)"), 0, 1)
		v.at(3).means("third health check", v.gauge(leftPane, "failed health checks")+1, 3, 3)
		v.at(4).means("about a minute", v.measure(leftPane, "rto(users, crash)"), 45, 75)
	},
	"flash-sale": func(v *tourist) {
		sold := func() string {
			count, _, _ := strings.Cut(v.panel(leftPane, "items really sold").Lines[0].Heading.Text.English, " ")
			return count
		}
		v.at(1).says("All %s items", sold())
		v.at(2).says("sold %s items, %.0f more", sold(), v.measure(leftPane, "oversold(shop)"))
	},
	"hdfs": func(v *tourist) {
		v.at(2).means("a few blocks", v.measure(rightPane, "lost(fs)"), 2, 9)
		v.at(4).means("nothing is lost", v.measure(leftPane, "lost(fs)"), 0, 0)
	},
	"heartbeat": func(v *tourist) {
		v.at(3).means("over 400 times", v.gauge(leftPane, "false suspicions"), 401, 499)
		v.means("over 400 times", v.gauge(rightPane, "false suspicions"), 401, 499)
		v.says("about %.1f s", float64(v.panel(rightPane, "heartbeat time").Lines[0].Gauge.Most)/1e9)
	},
	"locality": func(v *tourist) {
		v.at(2).means("After 20 seconds, all", v.measure(leftPane, "makespan(jobs)"), 0, 20)
		v.at(3).says("job took %.0f seconds", v.gauge(leftPane, "seconds that the job"))
		v.says("program took %.0f seconds", v.gauge(rightPane, "seconds that the job"))
		v.says("Moving %.0f GB", v.measure(rightPane, "moved(jobs, input)")/1000)
	},
	"raft": func(v *tourist) {
		newestTerm := func(machine string) (term string) {
			for _, line := range v.panel(leftPane, "log").Lines {
				for _, cell := range line.Cells {
					if _, err := strconv.Atoi(cell.Text); err == nil && line.Heading.Text.English == machine {
						term = cell.Text
					}
				}
			}
			return term
		}
		v.at(2).says("writes in term %s,", newestTerm("A1"))
		v.says("commits in term %s.", newestTerm("B2"))
		v.at(4).says("entries of term %s have", newestTerm("A1"))
	},
	"raid": func(v *tourist) {
		rebuild := v.at(4).panel(leftPane, "rebuild of").Lines[0].Gauge
		v.means("about half done", float64(rebuild.Value)/float64(rebuild.Most), 0.4, 0.6)
		v.at(1).means("four disk requests", v.measure(leftPane, "ios(array, writes, before dead)"), 4, 4)
		v.at(2).means("six requests", v.measure(rightPane, "ios(array, writes, before dead)"), 6, 6)
	},
	"sessions": func(v *tourist) {
		v.at(2).says("writes %s.", v.followed(rightPane).Value)
		v.at(4).says("only %.0f ms", 1000*v.measure(rightPane, "latency(b, reads)"))
		v.means("more than 200 ms", v.measure(rightPane, "staleness(b, p99)"), 0.2, 0.3)
	},
	"shop": func(v *tourist) {
		hops := v.follow(v.Stops[2], "")[leftPane].Hops
		lostHops := slices.DeleteFunc(slices.Clone(hops), func(h Hop) bool { return h.Fate != lost })
		v.at(2).means("All three attempts", float64(len(lostHops)), 3, 3)
		lines := slices.CompactFunc(hops, func(a, b Hop) bool { return a.Kind == b.Kind }) // request.js shows retries as one step
		v.says("(step %d)", 1+slices.IndexFunc(lines, func(h Hop) bool { return h.Kind.English == "release" }))
		v.at(5).says("sold %.0f of", v.gauge(leftPane, "sales of item"))
		v.says("stop at %.0f and", v.gauge(rightPane, "sales of item"))
		v.says("overcharged %.0f orders", v.measure(leftPane, "repeated(pay)"))
		v.means("nobody pays twice", v.measure(rightPane, "repeated(pay)"), 0, 0)
	},
}

// tourist is a student who takes the tour of a lesson, and compares its captions with the screen.
type tourist struct {
	*student
	Overview
	tour  []course.Moment
	stop  int                                 // the current one, from 0
	whole map[string]*experiments.Observation // the finished run of each variant, made on demand
}

// at puts the variants of a stop on screen.
func (v *tourist) at(stop int) *tourist {
	v.stop = stop
	if !slices.Equal(v.source.Shown, v.tour[stop].Show) {
		v.show(v.tour[stop].Show...)
	}
	return v
}

// says checks that the current caption contains the formatted phrase.
func (v *tourist) says(format string, values ...any) {
	v.Helper()
	if caption, want := v.tour[v.stop].Say, fmt.Sprintf(format, values...); !strings.Contains(caption, want) {
		v.Errorf("the caption %q lacks %q", caption, want)
	}
}

// means checks a number that the current caption gives in words, or only roughly.
func (v *tourist) means(phrase string, got, low, high float64) {
	v.Helper()
	v.says("%s", phrase)
	if isInRange := low <= got && got <= high; !isInRange {
		v.Errorf("the caption says %q, but the run gives %v, outside [%v, %v]", phrase, got, low, high)
	}
}

// claims checks a statement of the current caption.
func (v *tourist) claims(phrase string, isTrue bool) {
	v.Helper()
	v.says("%s", phrase)
	if !isTrue {
		v.Errorf("the caption says %q, but the run does not bear it out", phrase)
	}
}

// holds checks a statement of the current caption against the value on each replica.
func (v *tourist) holds(phrase string, pane int, want map[string]string) {
	v.Helper()
	v.says("%s", phrase)
	if got := v.copies(pane); !maps.Equal(got, want) {
		v.Errorf("the caption says %q, but the replicas hold %v, want %v", phrase, got, want)
	}
}

func (v *tourist) copies(pane int) map[string]string {
	values := make(map[string]string)
	for _, box := range v.scene(pane).Boxes {
		if box.Values != nil {
			values[box.Name] = box.Values[0]
		}
	}
	return values
}

// scene returns a pane at the current stop. It shows the key that the stop watches or follows, or else key 0.
func (v *tourist) scene(pane int) Scene {
	v.Helper()
	moment, stop := v.tour[v.stop], v.Stops[v.stop]
	move := Move{To: stop.At, Open: moment.Open}
	if move.Open == "" && !isConnected(v.panes[pane].calls) { // as in Session.Open
		move.Open = v.panes[pane].world.Scenario.Systems[0].Name
	}
	if moment.Key != nil {
		move.Key = *moment.Key
	} else if moment.Follow != nil && moment.Follow.Key != nil {
		move.Key = *moment.Follow.Key
	}
	v.reach(move)
	return v.panes[pane].scene(move, false)
}

func (v *tourist) followed(pane int) Operation { return v.Stops[v.stop].Requests[pane].Operation }

// panel returns a panel at the current stop, by the beginning of its title.
func (v *tourist) panel(pane int, title string) Panel {
	v.Helper()
	panels := v.scene(pane).Panels
	i := slices.IndexFunc(panels, func(p Panel) bool { return strings.HasPrefix(p.Key, title) })
	if i < 0 {
		v.Fatalf("there is no panel %q at stop %d", title, v.stop)
	}
	return panels[i]
}

func (v *tourist) gauge(pane int, title string) float64 {
	v.Helper()
	return float64(v.panel(pane, title).Lines[0].Gauge.Value)
}

// cells counts the cells with a given legend entry in the first line of a panel.
func (v *tourist) cells(pane int, title, meaning string) (count int) {
	v.Helper()
	p := v.panel(pane, title)
	for _, cell := range p.Lines[0].Cells {
		if cell.Meaning > 0 && p.Legend[cell.Meaning-1].Says.English == meaning {
			count++
		}
	}
	return count
}

// run returns the finished run of a pane.
func (v *tourist) run(pane int) *experiments.Observation {
	v.Helper()
	s := v.shown[pane]
	if v.whole[s.Name] == nil {
		seen, err := s.Run(firstRun(v.file))
		if err != nil {
			v.Fatal(err)
		}
		v.whole[s.Name] = seen
	}
	return v.whole[s.Name]
}

// measure returns one of the lesson's measures for the whole run, or the median if it has a value
// for each user. Times are in seconds.
func (v *tourist) measure(pane int, text string) float64 {
	v.Helper()
	s := v.shown[pane]
	i := slices.IndexFunc(s.Measures, func(e experiments.Expression) bool { return e.Text == text })
	if i < 0 {
		v.Fatalf("the lesson does not measure %s", text)
	}
	var values []float64
	for field := range strings.SplitSeq(report.Decimal(s.Evaluate(s.Measures[i], v.run(pane))), " ") {
		value, err := strconv.ParseFloat(field, 64)
		if err != nil {
			v.Fatalf("%s: %v", text, err)
		}
		values = append(values, value)
	}
	slices.Sort(values)
	return values[len(values)/2]
}
