package network

import (
	"strings"
	"testing"
	"time"

	"nines/sim/dist"
	"nines/sim/golden"
)

// TestCloudRegions spot-checks the shipped table against its source, and every
// number against the speed of light: no two of these places are antipodes, and
// none is nearer to another than Ireland to the Netherlands.
func TestCloudRegions(t *testing.T) {
	m := CloudRegions()
	if len(m.regions) != 10 {
		t.Fatalf("%d regions", len(m.regions))
	}
	for _, pair := range []struct {
		a, b string
		ms   float64
	}{
		{"eastus", "westeurope", (84 + 86) / 2.}, {"us", "eu", (84 + 86) / 2.},
		{"jp", "brazilsouth", 271}, {"southafricanorth", "au", (382 + 385) / 2.}, {"eu", "eu", 0},
	} {
		if got, want := m.between(pair.a, pair.b), time.Duration(pair.ms*1e6); got != want {
			t.Errorf("%s to %s: %v, want %v", pair.a, pair.b, got, want)
		}
	}
	for i, a := range m.regions {
		for j, b := range m.regions {
			there, back := m.roundTrip[i][j], m.roundTrip[j][i]
			if i != j && (there < 10*time.Millisecond || there > 400*time.Millisecond) {
				t.Errorf("%s to %s takes %v", a.name, b.name, there)
			}
			if d := there - back; d < -8*time.Millisecond || d > 8*time.Millisecond {
				t.Errorf("%s to %s takes %v, but %v from the other end", a.name, b.name, there, back)
			}
		}
	}
	if !strings.Contains(cloudRegions, "https://") {
		t.Error("the source is not named")
	}
}

func TestSitesOfAMatrixAreHalfARoundTripApart(t *testing.T) {
	topology := &Topology{Local: Link{Latency: dist.Constant(time.Millisecond)}}
	jitter := Link{Jitter: dist.Uniform(0, time.Millisecond)}
	topology.SetMatrix(CloudRegions(), jitter, Place{"eu", "eu"}, Place{"store", "us"}, Place{"office", "us"})
	w := newWorld(topology, 1)
	eu, store, office := w.Attach("e", "eu"), w.Attach("s", "store"), w.Attach("o", "office")
	took := func(from, to ID) time.Duration {
		start := w.Now()
		w.send(from, to, 0)
		w.run(t)
		return w.Now().Sub(start)
	}
	for _, d := range []time.Duration{took(eu, store), took(store, eu), took(office, eu)} {
		if half := 42500 * time.Microsecond; d < half || d > half+time.Millisecond {
			t.Errorf("half a round trip took %v", d)
		}
	}
	if d := took(store, office); d != LatencyDefault {
		t.Errorf("two sites of one region are %v apart", d)
	}
}

func TestAnUnknownRegionIsNamed(t *testing.T) {
	for _, places := range [][]Place{{{"a", "mars"}, {"b", "eu"}}, {{"a", "eu"}, {"b", "mars"}}} {
		golden.Panics(t, `"mars" is not a region: there are ["eastus" "us" "westus"`, func() {
			NewTopology().SetMatrix(CloudRegions(), Link{}, places...)
		})
	}
}
