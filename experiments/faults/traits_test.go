package faults_test

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/param"
	"nines/experiments/systems"
)

// TestTraitsOfTheBuiltInFaults pins what the analyses take each fault for. A new fault may have any trait.
func TestTraitsOfTheBuiltInFaults(t *testing.T) {
	const pinned = "amnesia bridge clock-drift clock-jump crash dead-disk dead-path decommission degrade delete errors fail " +
		"full-disk join kill late-message latent-error leak leave lost-writes lying-sync maintenance misdirected-writes monkey " +
		"one-way partition pause release ring rot slow slow-disk stuck-disk transfer worn-disk"
	registry := systems.Builtin()
	for want, has := range map[string]func(*faultkind.Traits) bool{
		"crash":                    (*faultkind.Traits).IsPlainCrash,
		"amnesia crash kill":       (*faultkind.Traits).EndsProcess,
		"amnesia crash kill pause": (*faultkind.Traits).StopsProcess,
		"dead-disk fail worn-disk": (*faultkind.Traits).BreaksDisk,

		"amnesia bridge crash one-way partition ring":                (*faultkind.Traits).Silences,
		"latent-error lost-writes lying-sync misdirected-writes rot": (*faultkind.Traits).Corrupts,
	} {
		got := slices.DeleteFunc(strings.Fields(pinned), func(name string) bool { return !has(&registry.Fault(name).Traits) })
		if !slices.Equal(got, strings.Fields(want)) {
			t.Errorf("%q have the trait of %q", got, want)
		}
	}
}

// TestEveryFaultDescribesItself catches a declaration that was forgotten, or that contradicts the kind.
func TestEveryFaultDescribesItself(t *testing.T) {
	registry := systems.Builtin()
	for _, kind := range registry.Faults {
		traits := &kind.Traits
		hasStory := traits.Story.Whole+traits.Story.Hit.One+traits.Story.Between.One != ""
		isToldOtherwise := traits.Random || kind.OneMessage // by the faults that it injects, or by the message
		_, isRepaired := kind.New().(experiments.Repaired)
		switch {
		case !hasStory && !isToldOtherwise:
			t.Errorf("%s has no story", kind.Name)
		case traits.StopsProcess() && !kind.Downs:
			t.Errorf("%s stops a process, but does not set Downs", kind.Name)
		case (kind.Downs && kind.Machinewide) != (traits.Process == faultkind.Crashed):
			t.Errorf("%s: year takes a fault for a crash if it sets Downs and Machinewide, and its traits must agree", kind.Name)
		case traits.Links != 0 && !kind.Groups:
			t.Errorf("%s hits links, but does not set Groups", kind.Name)
		case traits.Disk == faultkind.DiskFailed && !isRepaired:
			t.Errorf("%s fails disks, but does not say how they are repaired", kind.Name)
		case traits.Like != "" && registry.Fault(traits.Like) == nil:
			t.Errorf("%s is like %q, which is no fault", kind.Name, traits.Like)
		}
		for _, d := range traits.Story.Details {
			if len(param.Only(kind.New().Params(), d.Param)) == 0 {
				t.Errorf("the story of %s tells %q, which is not its parameter", kind.Name, d.Param)
			}
		}
	}
}
