package present

import (
	"nines/experiments/internal/failure/remedy"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/year"
)

// The files of a review's folder, beside ScenarioFile and PageFile.
const (
	ReviewFile   = "review.json"
	ImprovedFile = "improved.yaml"
)

// Review is the answer of nines review for one design, and what it prints with --json.
// It has the keys of year --json, and more.
type Review struct {
	Stamp
	Scenario string      `json:"scenario"`
	Title    string      `json:"title,omitempty"`
	Hash     string      `json:"scenarioHash"`
	Seed     report.Seed `json:"seed"`
	OneYear

	Advice       remedy.Advice `json:"changes"`
	ImprovedFile string        `json:"improvedFile,omitempty"` // in the folder; empty without remedies

	Study *year.Study `json:"-"` // reused by the search for remedies; nil in a stored review

	Capacity   *Capacity `json:"capacity,omitempty"`   // of the design as it is; nil if it is not known
	Load       float64   `json:"load,omitempty"`       // the scenario's current value of Capacity.Path
	NoCapacity string    `json:"noCapacity,omitempty"` // why the capacity could not be determined

	// Unfinished means that remedies or the capacity are still missing. The verdict may already be final.
	Unfinished bool `json:"unfinished,omitempty"`

	Variants []*Review `json:"variants,omitempty"` // all that were reviewed, if there are several

	NeverCrash    []string    `json:"neverCrash,omitempty"`    // systems and lone balancers without a rate of crashes
	OtherVariants []string    `json:"otherVariants,omitempty"` // of the scenario, which this review is not about
	AxesLeftOut   []string    `json:"axesLeftOut,omitempty"`
	RankedCaveats caveat.List `json:"rankedCaveats,omitempty"`
	Results       string      `json:"results,omitempty"` // the folder; not in its own review.json
}
