package results

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/report"
	"nines/experiments/run"
)

// Verify demands that every file that the manifest lists is there and was not
// changed, also those that Read has no need of.
func (s *Stored) Verify() error {
	for _, name := range slices.Sorted(maps.Keys(s.Manifest.Files)) {
		if !filepath.IsLocal(filepath.FromSlash(name)) {
			return fmt.Errorf("%s lists %s, which is not in the folder", filepath.Join(s.Dir, "manifest.json"), name)
		}
		if err := s.verify(filepath.FromSlash(name)); err != nil {
			return err
		}
	}
	return nil
}

// Changed returns the files that are not, or no more, what the manifest lists. What
// is gone deceives nobody.
func (s *Stored) Changed() (names []string) {
	for _, name := range slices.Sorted(maps.Keys(s.Manifest.Files)) {
		local := filepath.FromSlash(name)
		if s.has(local) && s.verify(local) != nil {
			names = append(names, name)
		}
	}
	if _, listed := s.Manifest.Files[PageFile]; !listed && s.has(PageFile) {
		names = append(names, PageFile)
	}
	return names
}

func (s *Stored) has(name string) bool {
	_, err := s.folder.Lstat(name)
	return err == nil
}

// CheckSummary demands that summary.json says what the runs come to. Where it
// does not, the runs or the summary were changed, hashes and all, or another
// version of the program has summed them up. The wording may differ.
func (s *Stored) CheckSummary() error {
	if _, listed := s.Manifest.Files["summary.json"]; !listed {
		return nil
	}
	if err := s.verify("summary.json"); err != nil {
		return err
	}
	var stored, now any
	if err := parse(s.folder, summaryFile, &stored); err != nil {
		return err
	}
	if s.Plan.File.Unrepeatable == nil {
		if err := json.Unmarshal(report.Encode(newSummary(s.sumUp())), &now); err != nil {
			return err
		}
	}
	if !reflect.DeepEqual(withoutProse(stored), withoutProse(now)) {
		return fmt.Errorf("%s differs from the summary that this version computes from the stored runs", filepath.Join(s.Dir, "summary.json"))
	}
	return nil
}

// sumUp judges the runs anew, as strictly as they were judged.
func (s *Stored) sumUp() *run.Result {
	r := s.Plan.SumUp(s.Runs)
	if s.summary != nil && s.summary.Strict {
		r.Strictly()
	}
	return r
}

// Difference is something that two runs of the same world do not agree on.
type Difference struct {
	What string `json:"what"` // a measure, as runs.csv calls it, or a series
	Kept string `json:"kept"` // as the files say it; a series is too long
	Is   string `json:"is"`
}

// Differences holds what the files say of a run, the one with an index in Runs,
// against what is measured of it now.
func (s *Stored) Differences(i int, now run.Run) (found []Difference) {
	kept := s.Runs[i]
	add := func(what, kept, is string) {
		if kept != is {
			found = append(found, Difference{what, kept, is})
		}
	}
	add("events", strconv.FormatUint(kept.Events, 10), strconv.FormatUint(now.Events, 10))
	scenario := s.Plan.Points[kept.Point].Scenario
	for k, m := range scenario.Measures {
		was, is := kept.Quantities[k], now.Quantities[k]
		if s.Manifest.Format < formatGaps && !was.Defined() && contract.IsLoss(m) {
			continue // those versions could not see the disks of machines that were down
		}
		if cmp.Or(s.Manifest.Tool, tool.Name) != tool.Name || s.Manifest.Format != format {
			is.Reason = was.Reason // another version may have other words for the same witness
		}
		before := len(found)
		if add(m.Text, said(was), said(is)); len(found) == before {
			add("why "+m.Text+" is "+said(is), reasons(was), reasons(is))
		}
	}
	for k, series := range scenario.Series {
		if k < len(now.Series) && (k >= len(kept.Series) || !slices.Equal(kept.Series[k], now.Series[k])) {
			found = append(found, Difference{What: "the series " + series.Name})
		}
	}
	return found
}

// said is what the row of a run says of a measure: "0.5 (1 of 2)".
func said(q experiments.Quantity) string {
	if q.Unit == experiments.Recovery {
		return cmp.Or(report.Decimal(q), "none")
	}
	all := cells(q)
	if len(all) == 3 {
		return strings.TrimSpace(fmt.Sprintf("%s (%s of %s)", all[0], all[1], all[2]))
	}
	if all[0] == "" {
		return "none"
	}
	return all[0]
}

// reasons is what witnesses.csv says of a judgement.
func reasons(q experiments.Quantity) string {
	if q.Verdict != experiments.Violated {
		return ""
	}
	lines := []string{q.Reason}
	for _, op := range q.Witness {
		lines = append(lines, op.String())
	}
	return strings.Join(lines, "; ")
}

// proseKeys are the keys of summary.json that hold sentences, which any version may reword.
var proseKeys = []string{"method", "methods", "found", "reason", "source"}

// withoutProse removes the proseKeys from decoded JSON, in place.
func withoutProse(value any) any {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			withoutProse(item)
		}
	case map[string]any:
		for _, key := range proseKeys {
			delete(value, key)
		}
		for _, item := range value {
			withoutProse(item)
		}
	}
	return value
}
