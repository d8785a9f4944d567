package cli_test

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// usualTerms maps expressions that readers had to guess to the terms of the field. The reference is
// generated, so this covers the descriptions of commands, keys and measures too.
var usualTerms = map[string]string{
	"bad minutes":      "minutes of downtime",
	"95% interval":     "confidence interval",
	"95 % interval":    "confidence interval",
	"may cover less":   "may be too narrow",
	"time-out":         "timeout",
	" fail-over":       "failover", // with the space, because it is also a value of the key when-full
	"hand-off":         "handoff",
	"virtual time":     "simulated time",
	"the weather":      "random delays and faults",
	"same weather":     "common random numbers",
	"for good":         "permanently",
	"outdated":         "stale",
	"during the cut":   "partition",
	"an episode":       "trial",
	"faults that meet": "overlapping faults",
}

// literal finds code and quotations, which may hold a stored key or value that must keep its spelling.
var literal = regexp.MustCompile("(?m)`[^`\n]*`|\"[^\"\n]*\"|^    .*")

func TestManualUsesTheUsualTerms(t *testing.T) {
	t.Parallel()
	for _, page := range manualPages(t) {
		if page == "docs/reference/words.md" { // it explains the words of old results
			continue
		}
		prose := strings.ToLower(oneLine(literal.ReplaceAllString(fenced.ReplaceAllString(projectFile(t, page), ""), "")))
		for private, usual := range usualTerms {
			if strings.Contains(prose, private) {
				t.Errorf("%s says %q; the usual term is %q", page, private, usual)
			}
		}
	}
}

func TestManualGuidesAskAndShowTheOutput(t *testing.T) {
	t.Parallel()
	for _, page := range manualPages(t) {
		if folder := path.Dir(page); !slices.Contains([]string{"docs/manual", "docs/systems", "docs/questions"}, folder) {
			continue
		}
		text := projectFile(t, page)
		if opening, _, _ := strings.Cut(text, "```"); !strings.Contains(opening, "?") {
			t.Errorf("%s asks no question before its first example", page)
		}
		if !slices.ContainsFunc(codeBlocks(text), func(b codeBlock) bool { return b.language == "text" }) {
			t.Errorf("%s shows no output", page)
		}
	}
}
