package experiments_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/param"
	"nines/sim"
	"nines/sim/dist"

	"pgregory.net/rapid"
)

// drawFault draws a fault of any kind, right in itself.
func drawFault(t *rapid.T, kinds []*experiments.FaultKind) *experiments.Fault {
	kinds = slices.DeleteFunc(slices.Clone(kinds), func(k *experiments.FaultKind) bool {
		_, monkey := k.New().(experiments.Monkey) // whose schedule has defaults
		return monkey
	})
	kind := rapid.SampledFrom(kinds).Draw(t, "kind")
	f := &experiments.Fault{Name: "f", Kind: kind, Harm: kind.New()}
	f.Schedule = drawSchedule(t, kind)
	if system := map[string]string{"release": "web", "maintenance": "web", "delete": "store"}[kind.Name]; system != "" {
		f.Target, _ = experiments.ParseTarget(system)
	} else if kind.Path {
		f.Target = experiments.Target{Text: "north", Path: "north"}
	} else {
		f.Target = drawTarget(t, f)
	}
	var entries []document.Entry
	for _, p := range f.Harm.Params() {
		switch given := rapid.Bool().Draw(t, p.Name+" given"); {
		case p.Name == "repair" && f.Mend != nil:
			entries = append(entries, document.NewEntry(p.Name, document.NewText(f.Mend.String())))
		case p.Name != "repair" && (given || p.Name == "delay"):
			entries = append(entries, document.NewEntry(p.Name, document.NewText(drawText(t, p))))
		}
	}
	r := &param.Reader{Reader: new(document.Reader)}
	if r.Read(r.Map(document.NewMap(entries...)), f.Harm.Params(), ""); r.Err() != nil {
		t.Fatal(r.Err())
	}
	return f
}

// drawText draws what may stand for a parameter.
func drawText(t *rapid.T, p param.Param) string {
	switch p.Name {
	case "broken":
		return "hangs"
	case "hold", "silent":
		return "false" // with `hold: true`, a partition holds all messages, so `loss` must be 100%
	case "loss", "duplicate", "reorder", "corrupt", "share", "errors":
		return fmt.Sprint(rapid.Float64Range(0.01, 1).Draw(t, p.Name))
	case "fast":
		return "true"
	case "kinds":
		return "crash"
	case "at-once":
		return fmt.Sprint(rapid.Int64Range(1, 1000).Draw(t, p.Name))
	case "sectors":
		return fmt.Sprint(rapid.Int64Range(1, 1e9).Draw(t, p.Name))
	case "after":
		return fmt.Sprintf("%dB", rapid.Int64Range(0, 1<<62).Draw(t, p.Name))
	case "by":
		return sim.FormatDuration(time.Duration(rapid.Int64Range(-1e18/4, 1e18/4).Draw(t, p.Name)))
	case "takes":
		return "1m"
	case "fills", "restart", "delay", "start":
		return dist.Exponential(time.Duration(rapid.Int64Range(1, 1e15).Draw(t, p.Name))).String()
	}
	return fmt.Sprint(rapid.Float64Range(1, 1e5).Draw(t, p.Name))
}

func drawTarget(t *rapid.T, f *experiments.Fault) experiments.Target {
	names := []string{"A1", "A2", "B1", "B2+B3", "random(1, store)", "minority(A)"}
	var target experiments.Target
	_, strikes := f.Harm.(experiments.Strikes)
	if _, breaks := f.Harm.(experiments.Breaks); breaks && !strikes {
		names[0] = rapid.SampledFrom([]string{"disk", "disk2", "store.disk1+disk3", "random(2, store.disk)"}).Draw(t, "component")
		target.Components = true
	}
	add := func(text string) {
		s, err := experiments.ParseSelector(text)
		if err != nil {
			t.Fatal(err)
		}
		target.Groups = append(target.Groups, s)
	}
	groups := int64(1)
	if kind := f.Kind; kind.Groups {
		most := kind.Most
		if most == 0 {
			most = 5
		}
		least := kind.Least
		if kind.Rest {
			least = 1
		}
		groups = rapid.Int64Range(least, most).Draw(t, "groups")
	}
	for i := range groups {
		add(names[i])
	}
	if !f.Kind.Groups {
		target.Each = !target.Components && rapid.Bool().Draw(t, "each")
		target.Rolling = !target.Each && f.Every != nil
	}
	target.Text = target.String()
	return target
}

func drawSchedule(t *rapid.T, kind *experiments.FaultKind) (s experiments.Schedule) {
	span := rapid.Custom(func(t *rapid.T) time.Duration {
		return time.Duration(rapid.Int64Range(int64(time.Second), int64(50*time.Second)).Draw(t, "ns"))
	})
	times := rapid.Custom(func(t *rapid.T) dist.Distribution {
		return rapid.SampledFrom([]func(time.Duration) dist.Distribution{
			func(d time.Duration) dist.Distribution { return dist.Constant(d) },
			func(d time.Duration) dist.Distribution { return dist.Exponential(d) },
		}).Draw(t, "law")(span.Draw(t, "mean"))
	})
	s.At = sim.Start.Add(span.Draw(t, "at"))
	if !kind.Instant {
		if rapid.Bool().Draw(t, "for") {
			s.For, s.Lasts = span.Draw(t, "for"), true
		} else {
			s.Mend = times.Draw(t, "repair")
		}
	}
	switch rapid.IntRange(0, 2).Draw(t, "series") {
	case 0:
		s.Every = times.Draw(t, "every")
	case 1:
		s.Life = times.Draw(t, "life")
	default:
		return s
	}
	if rapid.Bool().Draw(t, "until") {
		s.Until = s.At.Add(span.Draw(t, "until"))
	}
	return s
}

// systemsFor returns the systems without which a fault is refused, if there are such.
func systemsFor(k *experiments.FaultKind) string {
	switch {
	case strings.Contains(k.Target, "consensus group"):
		return "systems: {store: {kind: raft}}\n"
	case strings.Contains(k.Target, "hdfs"):
		return "systems: {store: {kind: hdfs, files: 1}}\n"
	case strings.Contains(k.Target, "kind primary"):
		return "systems: {store: {kind: primary}}\n"
	case k.Name == "errors":
		return "systems: {store: {kind: service}, web: {kind: service}}\n"
	case strings.Contains(k.Target, "deploy"):
		return "systems: {store: {kind: memory}, web: {kind: service, deploy: {}}}\n"
	}
	return ""
}

// A fault prints as the text that is read as the same fault.
func TestFaultsPrintAsTheyAreRead(t *testing.T) {
	reg := toys()
	rapid.Check(t, func(t *rapid.T) {
		f := drawFault(t, reg.Faults)
		text := "links: {A/B: {paths: {north: 1ms, south: 2ms}}}\nfaults: {f: " + f.String() + "}\n"
		text += systemsFor(f.Kind)
		file, err := decode.File("f.yaml", []byte(complete(text)), nil, reg)
		if err != nil {
			t.Fatalf("%s: %v", f, err)
		}
		read := file.Variants[0].Faults[0]
		if read.String() != f.String() || !reflect.DeepEqual(param.Print(read.Harm.Params()), param.Print(f.Harm.Params())) || read.At != f.At || read.For != f.For ||
			read.Lasts != f.Lasts || read.Until != f.Until || fmt.Sprint(read.Target) != fmt.Sprint(f.Target) {
			t.Fatalf("%s is read as\n%s", f, &read)
		}
	})
}

// Every kind of fault shows an example that is right, and does what it does to
// a running scenario without an error.
func TestExamplesOfFaultsRun(t *testing.T) {
	for _, kind := range toys().Faults {
		text := "links: {default: 1ms, A/B: {paths: {north: 1ms, south: 2ms}}}\nfaults: {f: " + kind.Example + "}\n"
		if kind.Doc == "" || kind.Target == "" || !strings.HasPrefix(kind.Example, "{"+kind.Name+": ") {
			t.Errorf("%s: the registry must tell what it does, whom it hits, and an example of it", kind.Name)
		}
		text += systemsFor(kind)
		w := build(t, text).at("62s")
		if len(w.Episodes) == 0 {
			t.Errorf("%s never struck", kind.Example)
		}
	}
}

// So does every measure.
func TestExamplesOfMeasures(t *testing.T) {
	for _, m := range toys().Measures {
		loads := "load: {left: {at: A, calls: store, open: 20/s}, right: {at: B, calls: store, open: 20/s}, probe: {calls: store, open: 2/s, users: 1, arrivals: 1s}}\n"
		if m.Name == "messages" {
			loads = strings.Replace(loads, ", probe", "}\n#", 1)
		}
		s := only(t, loads+"measure: {to: 60s, report: ['"+strings.TrimPrefix(m.Example, "not ")+"']}\n")
		e := s.Measures[0]
		if q := e.Measure.Evaluate(run(t, s), e.Args); q.Unit != m.Unit || m.Doc == "" {
			t.Errorf("%s is of unit %v, the registry says %v", m.Example, q.Unit, m.Unit)
		}
	}
}
