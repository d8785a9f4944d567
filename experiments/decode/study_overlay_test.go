package decode_test

import (
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/systems"
)

func TestSettingGivesAVariantARemoval(t *testing.T) {
	const scenario = `systems: {web: {kind: service}}
load: {users: {calls: web, open: 20/s}}
faults: {down: {crash: web, at: 1s}}
measure: {to: 3s}
`
	const removal = "study.variants={a: {faults.down: ~}}"
	for _, c := range []struct {
		study, setting string
		faults         int
	}{
		{"", removal, 0},
		{"", "study={variants: {a: {faults: {down: ~}}}}", 0},
		{"", "study.variants.a.faults.down=~", 0},
		{"study: {variants: {a: {faults.down: ~}}}", removal, 1},
		{"study: {variants: {a: {faults.down: {at: 2s}}}}", removal, 1},
	} {
		f, err := decode.File("a.yaml", []byte(scenario+c.study), []string{c.setting}, systems.Builtin())
		if err != nil {
			t.Errorf("%v: %v", c, err)
		} else if got := len(f.Variants[0].Faults); got != c.faults {
			t.Errorf("%v: %d faults", c, got)
		}
	}
	for _, typo := range []string{"study.variants={a: {faults.dwon: ~}}", "study.variants={a: ~}"} {
		_, err := decode.File("a.yaml", []byte(scenario), []string{typo}, systems.Builtin())
		if err == nil || !strings.Contains(err.Error(), "nothing to remove") {
			t.Errorf("%s: %v", typo, err)
		}
	}
}
