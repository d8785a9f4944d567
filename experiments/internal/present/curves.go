package present

import (
	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/report"
)

// YearPoint is the year of one point of a study.
type YearPoint struct {
	OneYear
	Coordinates report.Coordinates `json:"coordinates"`
	Refused     string             `json:"refused,omitempty"` // why it has no Result
}

// Curves is what sweep --year --json prints.
type Curves struct {
	Stamp
	Scenario string      `json:"scenario"`
	Hash     string      `json:"scenarioHash"`
	Seed     report.Seed `json:"seed"`
	Points   []YearPoint `json:"points"`
	Results  string      `json:"results,omitempty"` // the folder; not in its own file
}

// CurvesFile holds the Curves in their folder.
const CurvesFile = "curves.json"

// NewCurves puts the years of all points of a file together, with all that text and figures need of it.
func NewCurves(file *experiments.File, points []YearPoint) *Curves { return &Curves{Points: points} }

// ReadCurves reads the folder of sweep --year.
func ReadCurves(folder Folder) (*Curves, error) {
	return parse[Curves](folder, CurvesFile, "seed", "points")
}

// Tell prints what sweep --year prints.
func (c *Curves) Tell(p *Page) { p.years([]OneYear{c.Points[0].OneYear}) }

// Figures returns all figures, the one with the answer first.
func (c *Curves) Figures() []figures.Drawn {
	return []figures.Drawn{(&AllYears{OneYear: c.Points[0].OneYear}).Figure()}
}

// Figure returns the first of Figures.
func (c *Curves) Figure() figures.Drawn { return c.Figures()[0] }
