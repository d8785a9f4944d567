package course_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments/internal/course"
)

func hasTour(lesson string) bool { return slices.Contains(course.Lessons, lesson) }

func TestAUnitBeginsWithATourIfItHasOne(t *testing.T) {
	for _, unit := range course.Units {
		if slices.IndexFunc(unit.Lessons, hasTour) > 0 {
			t.Errorf("%s begins with %s, which has no tour", unit.Title, unit.Lessons[0])
		}
	}
}

// The last stop of a tour leads to the next lesson of the units that has one.
func TestToursLeadAlongThePath(t *testing.T) {
	var toured []string
	for _, unit := range course.Units {
		toured = append(toured, slices.DeleteFunc(slices.Clone(unit.Lessons), func(name string) bool { return !hasTour(name) })...)
	}
	first := slices.Index(toured, course.Path[0])
	if got := toured[first:][:len(course.Path)]; !slices.Equal(got, course.Path) {
		t.Errorf("the tours lead through %q, and the path is %q", got, course.Path)
	}
}

func TestTheManualGivesThePath(t *testing.T) {
	quoted := regexp.MustCompile("`([a-z-]+)`")
	for page, passage := range map[string]string{
		"start/lab.md":           `\| lesson \| shows \|.*?\n\n`,
		"teaching/course.md":     `guided path.*?\.\s`,
		"manual/cap-and-base.md": `The lab answers.*?\.\s`,
	} {
		raw, err := os.ReadFile("../../../docs/" + page)
		if err != nil {
			t.Fatal(err)
		}
		text := regexp.MustCompile("(?s)" + passage).FindString(strings.ReplaceAll(string(raw), "\r", ""))
		var named []string
		for _, found := range quoted.FindAllStringSubmatch(text, -1) {
			named = append(named, found[1])
		}
		if !slices.Equal(named, course.Path) {
			t.Errorf("docs/%s names %q at %s, and Path in lessons.go is %q", page, named, passage, course.Path)
		}
	}
}
