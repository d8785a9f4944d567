package environments

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Stage is what an environment is meant for. An earlier one is preferred.
type Stage int

// The zero value is that of a name which tells none.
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

// ProductionNames are the spellings of that word, the full one first.
var ProductionNames = []string{"production", "prod", "prd"}

// Canonical gives the spellings of one environment one name.
func Canonical(name string) string {
	name = strings.ToLower(name)
	if slices.Contains(ProductionNames, name) {
		return ProductionNames[0]
	}
	return name
}

// IsUnambiguous tells that a word means an environment wherever it stands, unlike those of dev-portal and live-chat.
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

// OfLabel is Of for what can only be the name of an environment. So the start of a word suffices,
// as in devcluster, and prod-test is no production.
func OfLabel(label string) Stage {
	least := Of(label)
	for _, word := range Words(label) {
		for start, stage := range stages {
			if stage > Unmarked && strings.HasPrefix(word, start) && !ordinaryStarts[start] {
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

// Words returns those of a name in lower case. Pre-production is one, because it is no production.
func Words(name string) []string {
	name = notProduction.ReplaceAllString(strings.ToLower(name), "${1}prod")
	return strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}
