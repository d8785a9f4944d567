package decode_test

import (
	"errors"
	"math"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/param"
	"nines/experiments/systems"
)

func providerWith(reg *experiments.Registry, fault string) (*experiments.Fault, error) {
	text := "systems: {psp: {kind: service}}\nload: {users: {calls: psp, open: 1/s}}\nmeasure: {to: 1m}\nfaults:\n  sla: " + fault
	file, err := decode.File("sla.yaml", []byte(text), nil, reg)
	if err != nil {
		return nil, err
	}
	return &file.Variants[0].Faults[0], nil
}

func TestAvailabilityIsTheShareOfTimeUp(t *testing.T) {
	reg := systems.Builtin()
	for keys, want := range map[string]float64{
		"availability: 99.9%, mttr: 43m":                  0.999,
		"availability: 0.5, repair: 1h":                   0.5,
		"availability: 99.999%, for: 5m, until: 1y":       0.99999,
		`availability: 90%, repair: "lognormal(1h, 1.5)"`: 0.9,
		"availability: 99%..99.8%, mttr: 1h..3h":          0.994,
	} {
		f, err := providerWith(reg, "{crash: psp, "+keys+"}")
		if err != nil {
			t.Fatal(err)
		}
		repair, _ := f.Length()
		if got := f.Life.Mean() / (f.Life.Mean() + repair); math.Abs(got-want) > 1e-12 {
			t.Errorf("%s: up for %v of the time, want %v", keys, got, want)
		}
		if again, err := providerWith(reg, f.String()); err != nil || again.Life.Mean() != f.Life.Mean() {
			t.Errorf("%v is read as %v: %v", f, again, err)
		}
	}
}

func TestAWrongAvailabilityGetsOneError(t *testing.T) {
	reg := systems.Builtin()
	for keys, want := range map[string]string{
		"99.9%, mttr: 1h, mtbf: 30d":       `"availability" and "mtbf" exclude`,
		"99.9%, mttr: 1h, every: 30d":      `"availability" and "every" exclude`,
		"99.9%, mttr: 1h, together: 1%":    `"availability" and "together" exclude`,
		"99.9%":                            "how long an outage lasts",
		"0%, mttr: 1h":                     "above 0% and below 100%",
		"100%, mttr: 1h":                   "above 0% and below 100%",
		"99.9, mttr: 1h":                   "write 99.9%",
		"99.9%, repair: 0s":                "above 0s and finite",
		`99.9%, repair: "pareto(1h, 0.5)"`: "above 0s and finite",
		"99.999999999%, mttr: 1y":          "a billion years",
	} {
		_, err := providerWith(reg, "{crash: each(psp), availability: "+keys+"}")
		all, ok := errors.AsType[*document.Errors](err)
		if !ok || len(all.List) != 1 || all.List[0].Line != 5 || !strings.Contains(all.List[0].Message, want) {
			t.Errorf("%s: got %v, want %s", keys, err, want)
		}
	}
}

// brownout is a fault of a user's program that has a key of that name.
type brownout struct {
	experiments.Strikes
	availability float64
}

func (b *brownout) Params() []param.Param {
	return []param.Param{{Name: "availability", Value: param.Share(&b.availability), Doc: "what is left"}}
}

func TestAKindOfFaultKeepsItsOwnAvailability(t *testing.T) {
	reg := systems.Builtin()
	kind := *reg.Fault("crash")
	kind.Name, kind.New = "brownout", func() param.Grouped { return new(brownout) }
	reg.Faults = append(reg.Faults, &kind)
	if err := reg.Check(); err != nil {
		t.Fatal(err)
	}
	f, err := providerWith(reg, "{brownout: psp, availability: 50%, at: 1s}")
	if err != nil || f.Life != nil || f.Harm.(*brownout).availability != 0.5 {
		t.Errorf("got %v: %v", f, err)
	}
}
