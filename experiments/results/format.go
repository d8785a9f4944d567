package results

import (
	"bytes"
	"fmt"
	"html"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/report"
	"nines/experiments/run"
)

// The formats of a results folder. Each stays readable for ever, and reading never
// rewrites a folder. A new layout needs a new number here, and frozen folders in the
// tests of package cli.
const (
	// formatFirst has two layouts. In that of 6678434, runs.csv has no "count" columns: a
	// mean time stands alone, and all recoveries of a run share one cell. That of e627590
	// has the counts, and recoveries.csv. In both, only the page tells a changed lesson.
	formatFirst = 1
	// formatShortTrails, since v0.3.0, continues a long trail over several rows of
	// digests.csv, and its manifest tells a changed lesson.
	formatShortTrails = 2
	// formatGaps, since v0.14.0, has gaps.csv if a run has left something unseen. A reader that
	// ignored it would judge the runs too well.
	formatGaps = 3
	// formatProducts, since v0.17.0, has the products in scenario.yaml, and rows of gaps.csv for
	// the differences from them that a run has met.
	formatProducts = 4
	// formatCaveats, after 1.0.0, has these differences as values, and their ids and directions in scenario.yaml.
	// It also has "methods" in summary.json, and the rows "obstacle" of gaps.csv.
	formatCaveats = formatProducts + 1
	// formatPoints, from 1.2.0, has points.csv in the folder of a sweep. Variants may have axes of their
	// own, so the cell of an axis may be empty, and coordinates may lack an axis.
	formatPoints = formatCaveats + 1

	format = formatPoints // what this version writes
)

// checkFormat refuses a folder of a format that this version does not know.
func (r Request) checkFormat(dir string) error {
	switch {
	case r.Format > format:
		return fmt.Errorf("%s has the format %d, and %s reads formats up to %d: open it with a newer version", dir, r.Format, tool.Name, format)
	case r.Format < formatFirst:
		return fmt.Errorf("%s has the format %d, which no version of nines writes", dir, r.Format)
	}
	return nil
}

// isUncounted tells whether the header of runs.csv has the first layout of formatFirst.
func isUncounted(header []string) bool {
	return !slices.ContainsFunc(header, func(heading string) bool { return strings.HasSuffix(heading, " count") })
}

// uncountedQuantity reads a mean time, or the recoveries of a run, in the first layout.
// Each run's mean had the same weight then.
func uncountedQuantity(unit experiments.Unit, cell string) (experiments.Quantity, error) {
	if unit == experiments.Average {
		return quantity(unit, []string{cell, "1"})
	}
	q := experiments.Quantity{Unit: unit}
	for word := range strings.FieldsSeq(cell) {
		seconds, lasting := strings.CutSuffix(word, "+")
		length, err := nanoseconds(seconds)
		if err != nil {
			return q, err
		}
		q.Spells = append(q.Spells, experiments.Spell{Length: time.Duration(length), Ended: !lasting})
	}
	q.Num = int64(len(q.Spells))
	return q, nil
}

// formatRemarks tell where a folder of formatFirst can mislead.
func (s *Stored) formatRemarks() (remarks []string) {
	if s.Manifest.Format != formatFirst || s.summary == nil {
		return nil
	}
	hasRecoveries := func(p experiments.Point) bool {
		return slices.ContainsFunc(p.Scenario.Measures, func(e experiments.Expression) bool { return e.Unit() == experiments.Recovery })
	}
	if isUncounted(s.header) && slices.ContainsFunc(s.Plan.Points, hasRecoveries) {
		remarks = append(remarks, "the stored confidence intervals of recovery times treat the clients of a run as independent, and may be too narrow; nines compare uses wider ones")
	}
	hasFailed := func(x report.Expectation) bool { return x.Status == run.Failed.String() }
	if !s.isIntact(PageFile) && slices.ContainsFunc(s.summary.Expectations, hasFailed) {
		remarks = append(remarks, filepath.Join(s.Dir, PageFile)+` is gone or was changed: if this was a lesson with changes, "failed" stands for "different"`)
	}
	return remarks
}

// restoreLesson tells a scenario what was known of it and the shipped lesson of its name.
// Today's lesson cannot tell, because it may have changed since.
func (s *Stored) restoreLesson(file *experiments.File) {
	changed, withheld := s.Manifest.ChangedLesson, s.Manifest.ConclusionWithheld
	if s.Manifest.Format == formatFirst {
		changed, withheld = s.lessonOnPage(file.Conclusion)
	}
	if changed {
		file.Changed = []document.Change{{}}
	}
	if withheld {
		file.Conclusion = nil
	}
}

var conclusionOnPage = regexp.MustCompile(`<p class="conclusion">[^<]*`)

// lessonOnPage reads from the page of formatFirst what later manifests say. Without a
// page to trust, a failed expectation is shown as failed, under a neutral conclusion.
func (s *Stored) lessonOnPage(conclusion []experiments.Passage) (changed, withheld bool) {
	if !s.isIntact(PageFile) {
		return false, true
	}
	page, _ := read(s.folder, PageFile) // an empty one says neither
	shown := html.UnescapeString(string(conclusionOnPage.Find(page)))
	withheld = slices.ContainsFunc(conclusion, func(p experiments.Passage) bool {
		return !strings.Contains(shown, strings.Join(strings.Fields(p.Words), " "))
	})
	return bytes.Contains(page, []byte(`<li class="different">`)), withheld
}

// methodFromText reads from the text of a metric's method what summaries after release 1.0.0
// keep under "methods". The phrases are those of that release.
func methodFromText(m *run.Metric, s *experiments.Scenario) storedMethod {
	stored := storedMethod{Method: method.FromText(m.Interval.Method)}
	stored.Exact = strings.HasPrefix(stored.Name, "exact Markov chain")
	stored.Computed = stored.Exact || strings.HasPrefix(stored.Name, "importance sampling")
	if stored.Computed || strings.Contains(stored.Notes, "is counted, not computed") {
		stored.Caveat = strings.TrimRight(strings.TrimSuffix(stored.Notes, m.Expression.Remark(s)), "; ")
	}
	return stored
}

// obstacleFromText reads an obstacle from a reason in the words of the formats before formatCaveats.
func obstacleFromText(q experiments.Quantity) experiments.Obstacle {
	switch {
	case q.Reason == "nearly all was declined":
		return fates.AllDeclined
	case q.Reason == "work still waits":
		return fates.StillWaiting
	case isUndecided(q) && strings.Contains(q.Reason, "; "):
		return fates.OwnRemedy
	}
	return ""
}
