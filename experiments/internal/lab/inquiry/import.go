package inquiry

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/importer"
	"nines/experiments/internal/importer/input"
	"nines/experiments/internal/present"
	"nines/experiments/internal/present/language"
	"nines/sim"
)

// Imported is a scenario made of traces and manifests, with what nines import says of it.
type Imported struct {
	Text     string          `json:"text"`
	Headline language.Both   `json:"headline"`
	Cautions []language.Both `json:"cautions"` // why it cannot be run, and files that were not read whole
	Doubts   []Doubt         `json:"doubts"`
	Notes    []language.Both `json:"notes"`
}

// Doubt says which description was read, or which question is open.
type Doubt struct {
	Text    language.Both `json:"text"`
	Command string        `json:"command"`
}

// Import does what nines import does with some files.
func Import(files []input.File, reg *experiments.Registry) (Imported, error) {
	var sources input.Sources
	if err := sources.ReadFiles(files); err != nil {
		return Imported{}, err
	}
	made, err := importer.New(&sources, importer.Options{Registry: reg, Name: "imported"})
	if err != nil {
		return Imported{}, err
	}
	refused := ""
	if err := made.Check(reg, sim.Options{Seed: seed}); err != nil {
		refused = err.Error()
	}
	answer := present.NewImported("", "", refused, made)
	cautions := slices.DeleteFunc(append(sources.Notes, strings.TrimSpace(refused)), func(note string) bool { return note == "" })
	notes := slices.DeleteFunc(slices.Concat(made.Warnings, answer.Gaps(), made.Notes), func(note string) bool { return slices.Contains(cautions, note) })
	var doubts []Doubt
	for _, d := range slices.Concat(answer.Doubts()...) {
		doubts = append(doubts, Doubt{language.Both(d.Text), d.Command})
	}
	return Imported{made.Scenario, language.Both(answer.Headline()), language.AllBoth(cautions), doubts, language.AllBoth(notes)}, nil
}
