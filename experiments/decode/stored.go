package decode

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
)

// Contents says what a results folder holds of its scenario. It replaces what this
// version would measure and draw by default.
type Contents struct {
	Study         bool                             // the points were run, not the variants
	Measures      func(experiments.Point) []string // the measures that are stored of a point
	Series        []string                         // the names of the stored series
	TimelineFirst bool                             // figure 1 is a time line
	// TimelinesByDefault says that a figure without a kind and without x is a time line, even if the study has an axis.
	TimelinesByDefault bool
}

// Stored reads the scenario of a results folder. File.Tree is the stored tree, without
// the defaults of this version. Systems, loads and faults that this version refuses are
// no error, because the runs are over: File.Unrepeatable says what is wrong with them.
func Stored(name string, tree *document.Node, c Contents, reg *experiments.Registry) (*experiments.File, error) {
	d := newDecoder(reg)
	d.stored, d.recorded.lenient = &stored{Contents: c}, true
	if tree.Kind != document.Map {
		return Tree(name, tree, reg) // says what is wrong
	}
	d.forRunning(func() { d.files(nil, at(tree, "files")) })
	d.forRunning(func() { d.readProducts(tree) })
	file := d.file(name, tree)
	if err := d.Err(); err != nil {
		return nil, d.shorten(err)
	}
	file.Tree = tree
	points := file.Bases()
	if c.Study {
		points = file.Points
	}
	for _, p := range points {
		if err := d.measureAsStored(p.Scenario, c.Measures(p)); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	file.Figures = d.storedFigures(points)
	if file.Unrepeatable = d.shorten(d.stored.refused.Err()); file.Unrepeatable == nil {
		d.advise(file, nil)
	}
	d.recorded.tell(file)
	return file, nil
}

// stored is what a decoder knows of the results folder whose scenario it reads.
type stored struct {
	Contents
	refused document.Reader // errors that only prevent another run
}

// forRunning reads parts that must be right for a run, but not to show stored numbers.
func (d *decoder) forRunning(read func()) {
	if d.stored != nil {
		strict := d.Reader.Reader
		defer func() { d.Reader.Reader = strict }()
		d.stored.refused.Scope, d.Reader.Reader = strict.Scope, &d.stored.refused
	}
	read()
}

// tolerateMeasure returns nil for the error of a measure that a folder's scenario names, and notes
// that it cannot be run. Other errors are returned as they are.
func (d *decoder) tolerateMeasure(s *experiments.Scenario, e *experiments.Expression, err error) error {
	if err == nil || d.stored == nil {
		return err
	}
	isOf := func(series string) bool { return strings.HasPrefix(series, e.Text+" by ") }
	if !slices.ContainsFunc(d.stored.Series, isOf) && !slices.Contains(d.stored.Measures(experiments.Point{Variant: s.Name}), e.Text) {
		return err
	}
	d.stored.refused.Errorf(nil, "%s: %v", e.Text, err)
	return nil
}

// measureAsStored gives a scenario exactly the measures that are stored of it.
func (d *decoder) measureAsStored(s *experiments.Scenario, texts []string) error {
	tree := s.Resolved
	d.named = names{keys(tree.Get("sites")), keys(tree.Get("systems")), keys(tree.Get("load")), keys(tree.Get("faults"))}
	for _, fit := range s.Fits {
		if fit.Shock != "" {
			d.named.faults = append(d.named.faults, fit.Shock)
		}
	}
	if len(s.Loads) != len(d.named.loads) {
		return d.stored.refused.Err()
	}
	isAbsent := func(e experiments.Expression) bool { return !slices.Contains(texts, e.Text) }
	for _, x := range s.Expectations {
		if isAbsent(x.Expression) {
			return fmt.Errorf("%s is expected, but its measure is not stored", x.Text)
		}
	}
	s.Measures = slices.DeleteFunc(s.Measures, isAbsent)
	for _, text := range texts {
		e, err := d.expression(s, text)
		if err != nil {
			return fmt.Errorf("the stored measure %s: %w", text, err)
		}
		// Another kind's measure of the same name may have another unit.
		if system := e.Args["system"]; system != "" && s.System(system) == nil && !slices.Contains(d.registry.Measures, e.Measure) {
			return fmt.Errorf("the stored measure %s belongs to a kind of system that this program does not have", text)
		}
		e.Text = text
		s.AddMeasure(e)
	}
	s.Series = slices.DeleteFunc(s.Series, func(v experiments.Series) bool { return v.Batches > 0 || v.Of != nil && !v.First })
	s.AddBehind()
	return nil
}

// asStored adapts the usual figures to those of the version that made the folder.
func (d *decoder) asStored(s *draft) {
	for i, k := range d.drawn {
		if d.stored == nil || !k.usual || k.Kind != experiments.FigureTimeline {
			continue
		}
		isOfOneLoad := func(series string) bool {
			measure, by, _ := strings.Cut(series, " by ")
			return strings.ContainsAny(by, "0123456789") && !strings.Contains(measure, "+")
		}
		lines := slices.DeleteFunc(slices.Clone(d.stored.Series), func(series string) bool { return !isOfOneLoad(series) })
		if len(s.loads) > 1 && len(lines) > 1 {
			k.By = "load"
		}
		if d.stored.TimelineFirst {
			d.drawn[0], d.drawn[i] = k, d.drawn[0]
		}
	}
}

// storedFigures leaves out usual figures of a measure that is not stored.
func (d *decoder) storedFigures(points []experiments.Point) []experiments.Figure {
	d.drawn = slices.DeleteFunc(d.drawn, func(k *sketch) bool {
		isDrawn := func(e experiments.Expression) bool { return slices.Contains(k.Y, e.Text) }
		has := func(p experiments.Point) bool { return slices.ContainsFunc(p.Scenario.Measures, isDrawn) }
		return k.usual && k.Kind != experiments.FigureTimeline && !slices.ContainsFunc(points, has)
	})
	return d.figures()
}
