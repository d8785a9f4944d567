package steer_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/lab/steer"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

var registry = systems.Builtin()

// lab replays a text after each action, as the page does.
type lab struct {
	*testing.T
	text   string
	file   *experiments.File
	shown  []string
	worlds []*experiments.World
	now    sim.Time
}

// open shows some variants of a text, or the first that is simulated.
func open(t *testing.T, text string, shown ...string) *lab {
	t.Helper()
	file, err := decode.File("test.yaml", []byte(text), nil, registry)
	if err != nil {
		t.Fatal(err)
	}
	if shown == nil {
		first := slices.IndexFunc(file.Variants, func(s *experiments.Scenario) bool { return !s.Computed() })
		shown = []string{file.Variants[first].Name}
	}
	l := &lab{T: t, text: text, file: file, shown: shown}
	t.Cleanup(l.close)
	l.replay()
	return l
}

func lesson(t *testing.T, name string) string {
	raw, ok := registry.Open(experiments.Lessons, name)
	if !ok {
		t.Fatal("no lesson " + name)
	}
	return string(raw)
}

func (l *lab) close() {
	for _, w := range l.worlds {
		w.Engine.Close()
	}
	l.worlds = nil
}

func (l *lab) replay() {
	l.close()
	for _, s := range l.file.Variants {
		if slices.Contains(l.shown, s.Name) {
			traced := *s
			traced.Traced = !s.Long()
			l.worlds = append(l.worlds, traced.Build(sim.Options{Seed: l.file.Study.Seed}))
		}
	}
	l.run(l.now.Sub(sim.Start))
}

// run goes to an instant, also back.
func (l *lab) run(to time.Duration) *lab {
	l.Helper()
	back := sim.Time(to) < l.now
	if l.now = sim.Time(to); back {
		l.replay()
	}
	for _, w := range l.worlds {
		if err := w.Engine.Run(l.now); err != nil {
			l.Fatalf("%v\n%s", err, l.text)
		}
	}
	return l
}

// try does an action, and stays at the instant.
func (l *lab) try(a steer.Action) (steer.Edit, error) {
	edit, file, err := steer.Apply(l.text, l.file, l.worlds, a, registry)
	if err == nil {
		l.text, l.file = edit.Text, file
		l.replay()
	}
	return edit, err
}

func (l *lab) click(a steer.Action) steer.Edit {
	l.Helper()
	edit, err := l.try(a)
	if err != nil {
		l.Fatalf("%+v: %v", a, err)
	}
	return edit
}

// do does an action, and runs until it has taken effect.
func (l *lab) do(a steer.Action) steer.Edit {
	l.Helper()
	edit := l.click(a)
	l.run(edit.At.Sub(sim.Start))
	return edit
}

// node returns a machine of the first world.
func (l *lab) node(name string) *nodes.Node {
	w := l.worlds[0]
	all := w.Cluster.All()
	return all[slices.IndexFunc(all, func(n *nodes.Node) bool { return w.MachineName(n.ID()) == name })]
}

func (l *lab) connected(a, b string) bool {
	return l.worlds[0].Network.Connected(l.node(a).ID(), l.node(b).ID())
}

// byHand returns the operations by hand in a world, in the order of their beginnings.
func (l *lab) byHand(world int) (records []ask.Record) {
	for _, g := range l.worlds[world].Groups {
		if steer.ByHand(g.Name()) {
			records = append(records, g.Journal().Records...)
		}
	}
	slices.SortFunc(records, func(a, b ask.Record) int { return int(a.Invoke - b.Invoke) })
	return records
}

func line(e steer.Edit) string { return strings.TrimSpace(strings.Split(e.Text, "\n")[e.Line-1]) }

func on(do string, machines ...string) steer.Action { return steer.Action{Do: do, Machines: machines} }

func link(do string, sites ...string) steer.Action { return steer.Action{Do: do, Sites: sites} }

func asks(do, site string) steer.Action {
	return steer.Action{Do: do, System: "store", Site: site, Key: 77}
}

func set(path, value string) steer.Action { return steer.Action{Do: "set", Path: path, Value: value} }
