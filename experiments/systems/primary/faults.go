package primary

import (
	"cmp"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/param"
	"nines/nodes"
)

const deleteName = "delete"

// Faults returns those that only a store with a primary has.
func Faults() []*experiments.FaultKind {
	return []*experiments.FaultKind{{
		Name: deleteName, Instant: true, Target: "a system of kind primary", Labels: experiments.FaultLabels{Occurrence: "deletion"},
		Traits: faultkind.Traits{Story: faultkind.Story{
			Whole: "data in %q is deleted by mistake", Details: []faultkind.Detail{{Param: "share", Format: "%s of the keys", IsShare: true}},
		}},
		Example: "{delete: store, share: 30%, at: 10s}",
		New:     func() param.Grouped { return new(deletion) },
		Doc: "Data is deleted by mistake. The primary executes the deletion, and replicates it to all standbys. Only a backup " +
			"(`archive`) or a delayed replica (`delayed`) can bring the data back. The fault does nothing if there is no primary at that time.",
	}}
}

type deletion struct {
	share  float64
	silent bool
}

func (d *deletion) Params() []param.Param {
	return []param.Param{
		{Name: "share", Label: "share of deleted keys", Value: param.Share(&d.share), Default: "100%", Doc: "the probability that each key is deleted"},
		{Name: "silent", Label: "silent deletion", Value: param.Bool(&d.silent), Default: "false",
			Doc: "whether the deletion causes no errors; `false`: operations on deleted keys fail until the restore, as after DROP " +
				"TABLE; `true`: they succeed and find the keys empty, as after DELETE without WHERE"},
	}
}

// Check refuses a deletion of nothing.
func (d *deletion) Check(*experiments.Scenario) (string, error) {
	if d.share == 0 {
		return "share", fmt.Errorf("a share of 0%% deletes nothing")
	}
	return "", nil
}

// CheckTarget refuses a name that is not that of a store with a primary.
func (*deletion) CheckTarget(s *experiments.Scenario, name string) error {
	for _, p := range s.Systems {
		if _, ok := p.Options.(*options); ok && (name == p.Name || name == p.Name+".leader") {
			return nil
		}
	}
	return fmt.Errorf("%q is not a system of kind primary: the fault delete must target a whole store", cmp.Or(name, "all"))
}

func (d *deletion) Strike(w *experiments.World, _ *experiments.Fault, targets [][]nodes.ID) experiments.Strike {
	hit := false
	for _, built := range w.Systems {
		if s, ok := built.Instance.(interface{ self() *store }); ok &&
			slices.ContainsFunc(built.Instance.Members(), func(id nodes.ID) bool { return slices.Contains(targets[0], id) }) {
			hit = s.self().delete(d) || hit
		}
	}
	if !hit {
		return experiments.Missed()
	}
	return experiments.Strike{}
}

// self returns the store, also from behind a route.
func (s *store) self() *store { return s }

// delete gives the command to the primary.
func (s *store) delete(d *deletion) bool {
	if s.exposed = true; !s.led() {
		return false
	}
	s.lookForDamage() // a store without backups has not been watched before its first deletion
	m, now := s.member(s.promoted), s.World.Engine.Now()
	held, isPending := m.Holds()
	if !s.World.Scenario.KeepsHistories() {
		held = nil // no measure will read it
	}
	// An earlier deletion may be in the log and not yet committed. The damage then begins with that one.
	if s.damage == nil && !m.Damaged() && !isPending {
		s.deleted, s.before = now, held
	}
	s.noteFurtherDamage()
	s.destructions = append(s.destructions, destruction{at: now, done: now, held: held})
	return m.Delete(d.share, d.silent)
}
