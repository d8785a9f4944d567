package glance_test

import (
	"strings"
	"testing"
	"time"

	"nines/experiments/internal/lab/glance"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
)

// One operation looks at all machines of a system of 2,000.
func BenchmarkAt(b *testing.B) {
	for _, kind := range []string{"service, machines: {A: 1000, B: 1000}", "hdfs"} {
		b.Run(strings.Split(kind, ",")[0], func(b *testing.B) {
			f := scenariotest.Decode(b, systems.Builtin(), "sites: {A: 1000, B: 1000}\nsystems: {s: {kind: "+kind+"}}\n"+
				"load: {u: {calls: s, open: 1/s}}\nmeasure: {to: 2s}")
			w := f.Variants[0].Start(sim.Options{Seed: 1})
			defer w.Engine.Close()
			if err := w.Engine.Run(sim.Time(time.Second)); err != nil {
				b.Fatal(err)
			}
			b.ReportAllocs()
			for b.Loop() {
				for _, n := range w.Cluster.All() {
					glance.At(w, n.ID(), 1)
				}
			}
		})
	}
}
