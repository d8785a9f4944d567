package method

import "strings"

// The phrases in this file are those of the releases up to 1.0.0. They stay as they are when
// today's are reworded.

// detailStarts are the phrases with which the details of a method began.
var detailStarts = []string{
	"few samples", "few ended", "inverted", "relative error", "no failure", "only", "skewed",
	"adjusted for skewness", "batches may", "none in", "all of",
}

// FromText parses the stored description of how a confidence interval was computed. "may cover less"
// marks one that may be too narrow, and Lacks says what was missing if none could be computed.
func FromText(text string) Method {
	head, notes, _ := strings.Cut(text, "; ")
	m := Method{Name: head, Notes: notes, MayCoverLess: strings.Contains(text, "may cover less")}
	for _, start := range detailStarts {
		m.Name, _, _ = strings.Cut(m.Name, ", "+start)
	}
	m.Details = strings.TrimPrefix(head[len(m.Name):], ", ")
	switch {
	case strings.Contains(head, "no variation"):
		m.Lacks = Variation
	case strings.Contains(head, "no interval"):
		m.Lacks = Samples
	case strings.HasPrefix(head, "no"): // no failure, nothing to divide by
		m.Lacks = Data
	}
	return m
}
