package grade

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/scenarios/yamledit"
)

// handIn is a student's file beside the teacher's.
type handIn struct {
	challenge *course.Challenge
	file      *experiments.File // the teacher's
	warning   string            // about the encoding of the student's

	teacher, student *document.Node
	merged           *document.Node // the teacher's, with the student's values where these may differ

	exam func() (*experiments.File, error) // of the merged tree, which is what is run

	// The exams of both trees, for their defaults; nil if one cannot be decoded.
	ofTeacher, ofStudent func() *experiments.File
}

// read reads a student's file. The teacher's must have a challenge.
func read(file *experiments.File, name string, raw []byte, reg *experiments.Registry) (*handIn, error) {
	doc, err := document.Parse(name, raw)
	if err != nil {
		return nil, err
	}
	if doc.Root.Get("systems") == nil {
		return nil, errors.New("this is not a scenario: it has no systems")
	}
	student, _, err := decode.Respell(doc.Root, reg)
	if err != nil {
		return nil, err
	}
	h := newHandIn(course.ChallengeOf(file), file, student, reg)
	h.warning = doc.Warning
	h.exam = func() (*experiments.File, error) { return decode.Tree(name, h.challenge.Exam(h.merged), reg) }
	return h, nil
}

func newHandIn(c *course.Challenge, file *experiments.File, student *document.Node, reg *experiments.Registry) *handIn {
	teacher := written(file)
	if links := teacher.Get("links"); student.Get("links") == nil && links != nil && links.Pos == (document.Position{}) {
		student = course.With(student, "links", links) // the usual ones, which the decoder has added
	}
	alike(c, file, reg, &teacher, &student)
	exam := func(tree *document.Node) func() *experiments.File {
		return sync.OnceValue(func() *experiments.File {
			f, _ := decode.Tree("", c.Exam(course.With(tree, "files", teacher.Get("files"))), reg)
			return f
		})
	}
	h := &handIn{challenge: c, file: file, teacher: teacher, student: student, merged: teacher, ofTeacher: exam(teacher), ofStudent: exam(student)}
	for _, path := range c.May {
		h.merged = course.With(h.merged, path, course.At(student, path))
	}
	return h
}

// outside returns what was changed and may not be. exam is that of the merged tree, or nil.
func (h *handIn) outside(exam *experiments.File) (changes []change) {
	for _, c := range differences(h.normalised(h.merged), h.normalised(h.student), siteNames(h.teacher)) {
		switch {
		case c.After == nil && course.Below(c.Path, "files"): // they lie beside the student's file, as beside the teacher's
		case c.Before == nil && (isDefault(exam, c.Path, c.After) || isDefault(h.ofTeacher(), c.Path, c.After)):
		case c.After == nil && isDefault(h.ofStudent(), c.Path, c.Before):
		default:
			changes = append(changes, c)
		}
	}
	return changes
}

// Kept returns a student's text without the changes that the challenge does not allow. It is
// empty if there are none, or if no solution that can be run would be left.
func Kept(challenge *experiments.File, text string, reg *experiments.Registry) string {
	h, err := read(challenge, "", []byte(text), reg)
	if err != nil || len(h.allowed()) == 0 {
		return ""
	}
	exam, err := h.exam()
	if err != nil {
		return ""
	}
	tree := h.student
	for _, c := range h.outside(exam) {
		tree = yamledit.With(tree, c.keys, yamledit.At(h.merged, c.keys...))
	}
	if links := tree.Get("links"); links != nil && links == h.teacher.Get("links") && links.Pos == (document.Position{}) {
		tree = course.With(tree, "links", nil) // the usual ones, which nobody has written
	}
	kept, line, err := yamledit.Rewrite(text, tree)
	if err != nil || line == 0 {
		return ""
	}
	if h, err = read(challenge, "", []byte(kept), reg); err != nil || len(h.refusals(exam)) > 0 {
		return "" // a value is out of bounds, or keys are in another order
	}
	return kept
}

// refusals says what was changed and may not be, and which rules are broken.
func (h *handIn) refusals(exam *experiments.File) (reasons []string) {
	for _, c := range h.outside(exam) {
		reasons = append(reasons, where(c.After)+forbidden(c))
	}
	for _, rule := range h.challenge.Rules {
		if reason := h.breaks(rule); reason != "" {
			reasons = append(reasons, reason)
		}
	}
	return reasons
}

// ignored is what a student may change freely, because no run depends on it. The lab writes
// the seed, and translates the texts. A solution breaks the lesson's expectations, so students
// correct them.
var ignored = []string{"title", "lesson", "conclusion", "labels", "question", "tour", "figures", "expect", "reference", "challenge.task", "challenge.replications", "study.seed"}

// normalised returns what of a tree is compared.
func (h *handIn) normalised(tree *document.Node) *document.Node {
	kept := *tree
	kept.Entries = slices.DeleteFunc(slices.Clone(tree.Entries), func(e document.Entry) bool { return strings.HasPrefix(e.Key.Text, "x-") })
	tree = &kept
	for _, path := range ignored {
		tree = course.With(tree, path, nil)
	}
	if course.At(tree, "study.replications") == nil && course.At(h.teacher, "study.replications") == nil {
		tree = course.With(tree, "study.replications", document.NewText(strconv.FormatInt(h.file.Study.Replications, 10)))
	}
	return tree
}

// isDefault tells whether a value is what a scenario has at a path without saying so.
func isDefault(f *experiments.File, path string, value *document.Node) bool {
	return f != nil && slices.ContainsFunc(f.Variants, func(s *experiments.Scenario) bool {
		n := course.At(s.Resolved, path)
		return n != nil && n.Pos == document.Position{} && course.Same(n, value)
	})
}

// kept tells whether the student has left the value at a path as it was.
func (h *handIn) kept(path string) bool {
	before, after := course.At(h.teacher, path), course.At(h.student, path)
	return course.Same(before, after) || before == nil && isDefault(h.ofTeacher(), path, after) || after == nil && isDefault(h.ofStudent(), path, before)
}

// breaks says how the student's value breaks a rule; empty if it does not. The teacher's own
// value need not keep the rule: 0s may mean never where the bounds begin at 3s.
func (h *handIn) breaks(rule course.Rule) string {
	value := course.At(h.student, rule.Path)
	if above := h.hiding(rule); above != "" {
		return fmt.Sprintf("%swrite %s as a map without `like`, so that %s can be checked", where(course.At(h.student, above)), above, rule.Path)
	}
	switch {
	case rule.Admits(value) || h.kept(rule.Path):
		return ""
	case value == nil:
		return rule.Path + " was removed, but must be " + rule.Wants()
	case rule.Values == nil && isPlainNumber(value.Text) && !isPlainNumber(cmp.Or(rule.From, rule.To)):
		return fmt.Sprintf("%s%s is %s without a unit, but must be %s", where(value), rule.Path, value.Text, rule.Wants())
	}
	return fmt.Sprintf("%s%s is %s, but must be %s", where(value), rule.Path, brief(value), rule.Wants())
}

var isPlainNumber = regexp.MustCompile(`^[\d.]+$`).MatchString

// hiding returns the path of a changed value that may set that of a rule in another way: as
// retry: 99 sets retry.times, and as like brings the values of another part.
func (h *handIn) hiding(rule course.Rule) string {
	for i, c := range rule.Path {
		if c != '.' || rule.Free() || course.At(h.student, rule.Path) != nil {
			continue
		}
		above := rule.Path[:i]
		if n := course.At(h.student, above); n != nil && h.challenge.Allows(above) && (n.Kind == document.Text && !h.kept(above) || !h.kept(above+".like")) {
			return above
		}
	}
	return ""
}

// allowed returns what the student has changed at the paths that may be changed.
func (h *handIn) allowed() (changes []string) {
	for _, c := range differences(h.teacher, h.merged, siteNames(h.teacher)) {
		if c.reordered || !h.kept(c.Path) {
			changes = append(changes, c.Path+": "+brief(c.Before)+" → "+brief(c.After))
		}
	}
	return changes
}
