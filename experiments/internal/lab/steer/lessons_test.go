package steer_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/internal/lab/steer"
	"nines/experiments/library"
	"nines/sim"
)

func lessons() []string {
	if os.Getenv("NINES_LONG") == "" {
		return []string{"raft", "breaker"}
	}
	return library.Names()
}

var comment = regexp.MustCompile(`(?m)(^| )#.*$`)

// refusal matches the errors that an action on a machine or site in the picture may get.
var refusal = regexp.MustCompile(`already|not isolated|there is no partition|is not partitioned|does not support the operation|several times|monkey|not stopped by a fault|cannot be called`)

func pick[T any](r *rand.Rand, list []T) T { return list[r.IntN(len(list))] }

func randomAction(r *rand.Rand, w *experiments.World) steer.Action {
	system, sites := pick(r, w.Systems), w.Scenario.SiteNames()
	a := steer.Action{Do: pick(r, strings.Fields("crash pause restart restart cut cut heal read write")), System: system.Name, Site: pick(r, sites), Key: 1}
	if link := []string{pick(r, sites), pick(r, sites)}; link[0] != link[1] && (a.Do == "cut" || a.Do == "heal") {
		a.Sites = link
	} else if members := system.Instance.Members(); len(members) > 0 {
		a.Machines = []string{w.MachineName(pick(r, members[:min(2, len(members))]))}
	} else {
		a.Do = "heal"
	}
	return a
}

// past tells what the lesson's own clients have met so far.
func past(w *experiments.World) string {
	var b strings.Builder
	for _, g := range w.Groups {
		for _, e := range g.Journal().Entries {
			if !steer.ByHand(g.Name()) {
				fmt.Fprintln(&b, e.Invoke, e.Return, e.Outcome)
			}
		}
	}
	return b.String()
}

func TestRandomActionsOnLessons(t *testing.T) {
	for _, name := range lessons() {
		t.Run(name, func(t *testing.T) {
			l, r := open(t, lesson(t, name)), rand.New(rand.NewPCG(1, sim.HashString(name)))
			comments := comment.FindAllString(l.text, -1)
			l.run(min(l.worlds[0].Scenario.Window.To.Sub(sim.Start)/10, 2*time.Second))
			for range 12 {
				a, before := randomAction(r, l.worlds[0]), past(l.worlds[0])
				edit, err := l.try(a)
				if err != nil {
					if !refusal.MatchString(err.Error()) {
						t.Errorf("%+v: %v", a, err)
					}
					continue
				}
				if past(l.worlds[0]) != before {
					t.Errorf("%s changes the past", line(edit))
				}
				if edit.At <= l.now {
					t.Errorf("%s takes effect at %v", line(edit), edit.At)
				}
				l.run(edit.At.Sub(sim.Start))
				if a.Do == "crash" && l.node(a.Machines[0]).Up() {
					t.Errorf("%s leaves the machine up", line(edit))
				}
			}
			if !slices.Equal(comments, comment.FindAllString(l.text, -1)) {
				t.Errorf("the comments have changed\n%s", l.text)
			}
		})
	}
}

func TestSlidersOfLessonsKeepTheirScales(t *testing.T) {
	for _, name := range lessons() {
		t.Run(name, func(t *testing.T) {
			l := open(t, lesson(t, name))
			sliders := steer.Sliders(l.file, l.shown)
			t.Log(sliders)
			if len(sliders) < 2 || len(sliders) > 6 {
				t.Errorf("%d sliders", len(sliders))
			}
			for _, s := range sliders {
				for _, value := range []string{s.Values[0], s.Values[len(s.Values)-1]} {
					_, file, err := steer.Apply(l.text, l.file, l.worlds, set(s.Path, value), registry)
					if err != nil {
						t.Logf("%s=%s is refused: %v", s.Path, value, err) // it may conflict with another value
						continue
					}
					after := steer.Sliders(file, l.shown)
					i := slices.IndexFunc(after, func(a steer.Slider) bool { return a.Path == s.Path })
					if i < 0 || after[i].Values[after[i].Index] != value {
						t.Errorf("%s=%s: %v", s.Path, value, after)
					} else if rest := slices.Delete(slices.Clone(s.Values), int(s.Index), int(s.Index)+1); len(after[i].Values) != len(s.Values) && !slices.Equal(after[i].Values, rest) {
						t.Errorf("%v becomes %v", s, after[i])
					}
				}
			}
		})
	}
}

// The measures and expectations of a lesson speak of its faults, and must still decode when those end early.
func TestTheFaultsOfLessonsCanBeEnded(t *testing.T) {
	for _, name := range lessons() {
		t.Run(name, func(t *testing.T) {
			l := open(t, lesson(t, name))
			for _, f := range l.worlds[0].Scenario.Faults {
				if f.Off() || f.At < l.now || !f.Kind.Downs && !f.Kind.Cuts || f.Life != nil || f.Unphased {
					continue
				}
				w := l.run(f.At.Sub(sim.Start)).worlds[0]
				i := slices.IndexFunc(w.Episodes, func(p *experiments.Episode) bool { return p.Fault == f.Name && !p.Missed })
				if i < 0 || f.Kind.Gradual {
					continue
				}
				a := link("heal")
				if f.Kind.Downs {
					a = on("restart", w.MachineName(w.Episodes[i].Targets[0][0]))
				}
				if edit := l.do(a); l.worlds[0].Episodes[i].To > edit.At {
					t.Errorf("%s does not end by %v", line(edit), edit.At)
				}
			}
		})
	}
}
