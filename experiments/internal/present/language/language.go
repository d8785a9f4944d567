package language

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/report"
	"nines/experiments/run"
)

// Language is the tag of a language. The zero value is English.
type Language string

// The languages of nines.
const (
	English Language = "en"
	Chinese Language = "zh" // simplified
)

// Parse reads the tag of a language.
func Parse(tag string) (Language, error) {
	switch strings.ReplaceAll(strings.ToLower(tag), "_", "-") {
	case "en":
		return English, nil
	case "zh", "zh-cn", "zh-hans":
		return Chinese, nil
	}
	return English, fmt.Errorf("%q is not a supported language; use en (English) or zh (Chinese)", tag)
}

// Tag returns the value for HTML's lang attribute.
func (l Language) Tag() string {
	if l == Chinese {
		return "zh-CN"
	}
	return string(English)
}

// Builtin returns the language itself. It tells the languages of nines from those of other programs.
func (l Language) Builtin() Language { return l }

// emptyLines matches the separator between paragraphs.
var emptyLines = regexp.MustCompile(`\n(?:[ \t]*\n)+`)

// Text translates a text. A paragraph that has no translation stays as it is.
func (l Language) Text(english string) string {
	text, _ := l.Lookup(english)
	return text
}

// Lookup is like Text, and also reports whether every paragraph was translated.
func (l Language) Lookup(english string) (text string, whole bool) {
	if l != Chinese || strings.TrimSpace(english) == "" {
		return english, true
	}
	body := strings.TrimRight(english, "\n")
	paragraphs, found := emptyLines.Split(body, -1), 0
	for i, paragraph := range paragraphs {
		if said, ok := chinese().translate(paragraph); ok {
			paragraphs[i] = said
			found++
		}
	}
	if found == 0 {
		return english, false
	}
	return strings.Join(paragraphs, "\n\n") + english[len(body):], found == len(paragraphs)
}

// Conclusion translates the summary of a result: the sentence that the scenario's author wrote, with the
// measured values filled in.
func (l Language) Conclusion(r *run.Result) string {
	passages, ok := l.Passages(r.File.Conclusion)
	if !ok || l != Chinese {
		return report.ConclusionIn(l, r)
	}
	// The report decides whether the author's sentence is true of these runs. If it is not,
	// a generated summary comes back, in English.
	result, file := *r, *r.File
	result.File, file.Conclusion = &file, passages
	return report.ConclusionIn(l, &result)
}

// numberedPlaceholder matches {1}, {2} and so on: a measure in a conclusion, or a value of Format.
var numberedPlaceholder = regexp.MustCompile(`\{(\d+)\}`)

// Passages translates an author's conclusion. The translation quotes the same measures,
// perhaps in another order.
func (l Language) Passages(english []experiments.Passage) (passages []experiments.Passage, ok bool) {
	if l != Chinese {
		return english, true
	}
	// The catalog key is the conclusion with a numbered placeholder for each measure.
	var key strings.Builder
	var quoted []experiments.Passage
	for _, p := range english {
		if numberedPlaceholder.MatchString(p.Words) {
			return english, false // it would be taken for a measure
		}
		key.WriteString(p.Words)
		if p.Measure != "" {
			quoted = append(quoted, p)
			fmt.Fprintf(&key, "{%d}", len(quoted))
		}
	}
	text, ok := chinese().exact[phrase{wholeTexts, singleSpaced(key.String())}]
	if !ok {
		return english, false
	}
	words := numberedPlaceholder.Split(text, -1)
	for i, place := range numberedPlaceholder.FindAllStringSubmatch(text, -1) {
		n, _ := strconv.Atoi(place[1]) // the catalog has been checked
		p := quoted[n-1]
		p.Words = words[i]
		passages = append(passages, p)
	}
	return append(passages, experiments.Passage{Words: words[len(words)-1]}), true
}

// singleSpaced normalizes white space, so that line breaks do not affect a lookup.
func singleSpaced(text string) string { return strings.Join(strings.Fields(text), " ") }
