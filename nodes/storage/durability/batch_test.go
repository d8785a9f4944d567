package durability_test

import (
	"testing"
	"time"

	"nines/nodes/storage/durability"
	"nines/nodes/storage/raid"
	"nines/sim"
)

func begun(o durability.Options) *durability.Mission {
	o.Shape, o.Length = durability.Of(raid.Layout{Level: raid.Level6, Disks: 6}), time.Hour
	m := durability.New(o)
	m.Begin(func(purpose string) sim.Key { return sim.NewKey(1, 0, purpose, sim.NoEntity) })
	return m
}

func TestBatchEndsOnlyItsOwnFailures(t *testing.T) {
	m := begun(durability.Options{})
	first := m.Strike(1, []int64{0})
	second := m.Strike(2, []int64{0, 1})
	m.Relieve(3, second)
	if r := m.Result(); r.Failures != 2 || r.Repairs != 1 {
		t.Errorf("the first disk was missing already, and must stay so: %+v", r)
	}
	m.Relieve(4, first)
	if r := m.Result(); r.Repairs != 2 || r.Repairing != 3+1 {
		t.Errorf("both disks must be back: %+v", r)
	}
}

func TestBatchGivesBackTheSpareThatItHasUsed(t *testing.T) {
	m := begun(durability.Options{Spares: 1, Rebuild: time.Second})
	batch := m.Strike(0, []int64{2, 3})
	m.Step() // the first is rebuilt on the spare
	m.Relieve(time.Minute, batch)
	if r := m.Result(); r.Repairs != 2 || m.Spares(0) != 1 {
		t.Errorf("got %+v with %d spares, want a whole array with one", r, m.Spares(0))
	}
}
