package environments

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Stage is the purpose of an environment. Lower values are closer to production, and are preferred.
type Stage int

// The zero value, Unmarked, is the stage of a name without a stage word.
const (
	Production Stage = iota - 1
	Unmarked
	Staging
	Acceptance
	Development
	Local
	Test
)

var stages = map[string]Stage{
	"prod": Production, "production": Production, "prd": Production, "live": Production,
	"staging": Staging, "stage": Staging, "stag": Staging, "stg": Staging, "preprod": Staging, "nonprod": Staging,
	"qa": Acceptance, "uat": Acceptance, "sandbox": Acceptance, "preview": Acceptance,
	"dev": Development, "devel": Development, "develop": Development, "development": Development, "debug": Development,
	"local": Local, "localhost": Local, "minikube": Local, "kind": Local,
	"test": Test, "tests": Test, "testing": Test, "ci": Test, "e2e": Test,
}

// ProductionNames lists the spellings of "production", the canonical one first.
var ProductionNames = []string{"production", "prod", "prd"}

// Canonical gives the spellings of one environment one name.
func Canonical(name string) string {
	name = strings.ToLower(name)
	if slices.Contains(ProductionNames, name) {
		return ProductionNames[0]
	}
	return name
}

// IsUnambiguous reports whether a word always names an environment, unlike "dev" in dev-portal or "live" in
// live-chat.
func IsUnambiguous(word string) bool {
	return word == "staging" || slices.Contains(ProductionNames, word)
}

// OfWord returns the stage of a word in lower case, such as qa or qa2.
func OfWord(word string) Stage { return stages[strings.TrimRight(word, "0123456789")] }

// Of returns the last stage that a name or a path mentions.
func Of(name string) Stage {
	for _, word := range slices.Backward(Words(name)) {
		if stage := OfWord(word); stage != Unmarked {
			return stage
		}
	}
	return Unmarked
}

// OfLabel is like Of, for a label that is known to name an environment. A prefix of a word is enough, as in
// devcluster, and the stage furthest from production wins, as in prod-test.
func OfLabel(label string) Stage {
	least := Of(label)
	for _, word := range Words(label) {
		for start, stage := range stages {
			startsWithStage := strings.HasPrefix(word, start) && !ordinaryStarts[start]
			if stage > Unmarked && startsWithStage {
				least = max(least, stage)
			}
		}
	}
	return least
}

// ordinaryStarts begin too many other words, such as city.
var ordinaryStarts = map[string]bool{"ci": true, "kind": true}

// Stem returns a name without its stage: web for web-dev.
func Stem(name string) string {
	isStage := func(word string) bool { return OfWord(word) != Unmarked }
	return strings.Join(slices.DeleteFunc(Words(name), isStage), "-")
}

var notProduction = regexp.MustCompile(`(pre|non)[-_. ]?prod(uction)?`)

// Words splits a name into lower-case words. "pre-production" becomes "preprod", so that it is not mistaken for
// production.
func Words(name string) []string {
	name = notProduction.ReplaceAllString(strings.ToLower(name), "${1}prod")
	return strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}
