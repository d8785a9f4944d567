package cli

import (
	"cmp"
	_ "embed"
	"fmt"
	"sync"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/systems"
	"nines/sim"
)

//go:embed selftest.yaml
var selftest []byte

// selftestDigest is what a run of selftest.yaml gives, on every machine.
const selftestDigest = 0x82314f1aa2801cfd

// repeats finds out whether this machine repeats a run to the bit: it runs a
// small world twice, side by side, and compares the digests with the one that
// all machines get.
func repeats(want uint64) finding {
	f := finding{Name: "determinism"}
	file, err := decode.File("selftest.yaml", selftest, nil, systems.Builtin())
	if err != nil {
		return f.failed(err.Error(), "please report this bug: this program was not built from one version of nines")
	}
	var observations [2]*experiments.Observation
	var errs [2]error
	var runs sync.WaitGroup
	for i := range observations {
		runs.Go(func() { observations[i], errs[i] = file.Variants[0].Run(sim.Options{Seed: 1}) })
	}
	runs.Wait()
	if err := cmp.Or(errs[0], errs[1]); err != nil {
		return f.failed(err.Error(), "please report this bug: the self-test should always run to completion")
	}
	one, other := observations[0].Digest, observations[1].Digest
	switch {
	case one != other:
		return f.failed(fmt.Sprintf("two runs with the same seed differ: digests %016x and %016x", one, other),
			"do not trust results from this machine; test its memory, and please report this with the CPU model")
	case one != want:
		return f.failed(fmt.Sprintf("a run has digest %016x here and %016x on other machines", one, want),
			"do not trust results from this machine, and please report this with the CPU model; if you have changed nines, record the new digest in selftest.go")
	}
	return f.ok("two runs of %d events give digest %016x, as expected", observations[0].Events, one)
}
