package lab

import (
	"slices"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/course"
	"nines/experiments/internal/present/language"
)

// bare names the scenario without the changes of any variant. A challenge that names no variant grades
// that, so the lab can show it as if it were one. An author's name cannot begin with an underscore.
const bare = "_bare"

func solutionLabel() Text {
	return inBoth(func(l language.Language) string { return l.Format("Your solution") })
}

// hasLostLabel tells whether edits have made the author's label of a variant untrue. Its name would be no better.
func hasLostLabel(file *experiments.File, trusted Labels, variant string) bool {
	_, isTrusted := trusted.Variants[variant]
	return !isTrusted && course.LabelsOf(file.Tree).Variants[variant] != ""
}

// graded returns the name under which the lab shows what a challenge grades.
func graded(file *experiments.File, c *course.Challenge) string {
	hasVariants := file.Variants[0].Name != ""
	if c.Variant == "" && hasVariants {
		return bare
	}
	return c.Variant
}

// watchable is runnable for the runs on screen. Its variants end with bare if that is to be shown.
func (s Source) watchable(reg *experiments.Registry) (*experiments.File, error) {
	file, err := s.runnable(reg)
	if err != nil || !slices.Contains(s.Shown, bare) {
		return file, err
	}
	design, err := decode.Design(file, "", nil, nil, reg)
	if err != nil {
		return file, nil // only its variants complete the scenario, so they are shown
	}
	design.Variants[0].Name = bare
	file.Variants = append(file.Variants, design.Variants[0])
	return file, checkMemory(file)
}
