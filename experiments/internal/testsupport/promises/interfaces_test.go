package promises

import (
	"cmp"
	"fmt"
	"go/types"
	"maps"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"nines/experiments/internal/scenarios/traits"
	"nines/sim/golden"
	"nines/sim/tier"
)

const (
	moduleRoot    = "../../../.."
	traitsPackage = "nines/experiments/internal/scenarios/traits"
)

// TestInterfacesOfKinds keeps the table of optional interfaces current. They are found by type
// assertions, so the compiler does not notice when a kind loses one. The flag -rewrite records
// nothing while a kind lacks an interface that the page gives it.
func TestInterfacesOfKinds(t *testing.T) {
	tier.Middle(t)
	const page, start, end = moduleRoot + "/docs/reference/interfaces.md", "<!-- interfaces -->\n", "<!-- end -->\n"
	raw, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, _ := strings.Cut(string(raw), start)
	recorded, after, found := strings.Cut(rest, end)
	if !found {
		t.Fatalf("%s has no region from %s to %s", page, start, end)
	}
	s := loadSource(t)
	tables := keepMeanings(recorded, s.tables(s.hooks(t, madeTypes(t))))
	for _, loss := range losses(recorded, tables) {
		t.Errorf("%s. Mend its methods, or if that is meant, take it out of docs/reference/interfaces.md by hand", loss)
	}
	if !t.Failed() {
		golden.Equal(t, page, before+start+tables+"\n"+end+after)
	}
}

// traitRow matches a row of the table of traits. Its group is the name of the field.
var traitRow = regexp.MustCompile("(?m)^\\| `(\\w+)` \\|")

func TestThePageListsEveryTrait(t *testing.T) {
	page, err := os.ReadFile(moduleRoot + "/docs/reference/interfaces.md")
	if err != nil {
		t.Fatal(err)
	}
	var listed, fields []string
	for _, row := range traitRow.FindAllStringSubmatch(string(page), -1) {
		listed = append(listed, row[1])
	}
	for field := range reflect.TypeFor[traits.Traits]().Fields() {
		fields = append(fields, field.Name)
	}
	if !slices.Equal(listed, fields) {
		t.Errorf("docs/reference/interfaces.md lists the traits %q, want %q", listed, fields)
	}
}

// meaningCell matches the start of a table row. Its groups are the text before the column "meaning",
// the name of the interface, and the meaning.
var meaningCell = regexp.MustCompile(`(?m)^(\| \[(\S+)\]\S+ \| [^|]+ \| )(.*?) \|`)

// keepMeanings copies the hand-written column "meaning" from the recorded tables into the generated
// ones. An interface that is new to the page starts with the first sentence of its doc comment.
func keepMeanings(recorded, tables string) string {
	meanings := map[string]string{}
	for _, m := range meaningCell.FindAllStringSubmatch(recorded, -1) {
		meanings[m[2]] = m[3]
	}
	return meaningCell.ReplaceAllStringFunc(tables, func(row string) string {
		m := meaningCell.FindStringSubmatch(row)
		return m[1] + cmp.Or(meanings[m[2]], m[3]) + " |"
	})
}

// hook is an interface that one receiver is asked for.
type hook struct {
	receiver string
	of       types.Type
	askers   []string
	kinds    []string
	comment  string
}

func (s *source) hooks(t *testing.T, m made) (all []*hook) {
	for _, a := range s.asked {
		for _, receiver := range s.receivers(a) {
			i := slices.IndexFunc(all, func(h *hook) bool { return h.receiver == receiver && types.Identical(h.of, a.to) })
			if i < 0 {
				i, all = len(all), append(all, &hook{receiver: receiver, of: a.to})
			}
			all[i].askers = append(all[i].askers, asker(a.in))
		}
	}
	for _, h := range all {
		if named, ok := h.of.(*types.Named); ok {
			h.comment = s.comments[named.Obj().Pos()]
		}
		s.findKinds(t, h, m)
	}
	return all
}

// findKinds notes who implements a hook. A kind with several such types gets their number, so
// that none of them can lose a method unnoticed.
func (s *source) findKinds(t *testing.T, h *hook, m made) {
	methods := h.of.Underlying().(*types.Interface)
	var comments []string
	for _, kind := range slices.Sorted(maps.Keys(m[h.receiver])) {
		n := 0
		for running := range m[h.receiver][kind] {
			switch of := s.typeOf(running); {
			case of == nil && running.NumMethod() > 0 && h.receiver != onPart:
				t.Fatalf("%s of %s is a %v, which is no type at the top of a package", h.receiver, kind, running)
			case of != nil && types.Implements(of, methods) && hasMethods(running, methods):
				n++
				method, _, _ := types.LookupFieldOrMethod(of, false, nil, methods.Method(0).Name())
				comments = append(comments, s.comments[method.Pos()])
			}
		}
		if n > 1 {
			h.kinds = append(h.kinds, kind+" ×"+strconv.Itoa(n))
		} else if n == 1 {
			h.kinds = append(h.kinds, kind)
		}
	}
	if h.comment == "" && comments != nil { // an interface without a name has none
		h.comment = slices.Max(comments)
	}
}

// asker names a package by what it does for the user, where that is clear.
func asker(pkg string) string {
	name := path.Base(pkg)
	switch {
	case pkg == "nines/nodes/view" || strings.Contains(pkg, "/internal/lab"):
		return "the lab"
	case strings.Contains(pkg, "/systems/"):
		return "kinds"
	case slices.Contains([]string{"run", "year", "spof", "hunt", "find", "trace"}, name):
		return "`" + name + "`"
	}
	return cmp.Or(map[string]string{
		"experiments": "core", "decode": "loading", "policies": "loading",
		"judge": "verdicts", "contract": "verdicts", "fates": "verdicts", "traits": "all",
		"cli": "output", "present": "output", "report": "output",
	}[name], name)
}

func (s *source) tables(hooks []*hook) (text string) {
	order := []string{onOptions, onInstance, onProtocol, onPart, onAccount, onFault}
	var others []string
	for _, h := range hooks {
		if !slices.Contains(order, h.receiver) {
			others = append(others, h.receiver)
		}
	}
	for _, receiver := range order {
		text += "\n## On " + receiver + "\n\n| interface | methods | meaning | used by | implemented by |\n|---|---|---|---|---|\n"
		text += s.rows(hooks, receiver, func(h *hook) string { return strings.Join(h.kinds, ", ") })
	}
	text += "\n## On other values\n\n| interface | methods | meaning | used by | type of the value |\n|---|---|---|---|---|\n"
	for _, receiver := range slices.Compact(slices.Sorted(slices.Values(others))) {
		text += s.rows(hooks, receiver, func(*hook) string { return "`" + strings.TrimPrefix(receiver, "a ") + "`" })
	}
	text += "\n## Required by signatures\n\nThe compiler checks these.\n\n| interface | methods | meaning |\n|---|---|---|\n"
	core := s.packages["nines/experiments"].Scope()
	for _, name := range core.Names() {
		declared, isType := core.Lookup(name).(*types.TypeName)
		if isType && declared.Exported() && isOpen(declared.Type()) &&
			!slices.ContainsFunc(hooks, func(h *hook) bool { return types.Identical(h.of, declared.Type()) }) {
			text += s.firstCells(types.Unalias(declared.Type()), s.comments[declared.Pos()]) + "\n"
		}
	}
	return text
}

func (s *source) rows(hooks []*hook, receiver string, last func(*hook) string) string {
	var rows []string
	for _, h := range hooks {
		if h.receiver == receiver {
			askers := slices.Compact(slices.Sorted(slices.Values(h.askers)))
			rows = append(rows, fmt.Sprintf("%s %s | %s |\n", s.firstCells(h.of, h.comment), strings.Join(askers, ", "), last(h)))
		}
	}
	slices.Sort(rows)
	return strings.Join(rows, "")
}

// firstCells returns an interface with a link to its file, its methods, and its first sentence.
// An interface without a name is called by its first method.
func (s *source) firstCells(of types.Type, comment string) string {
	methods := of.Underlying().(*types.Interface)
	name, at := methods.Method(0).Name()+"()", methods.Method(0).Pos()
	if named, ok := of.(*types.Named); ok {
		name, at = strings.TrimPrefix(types.TypeString(of, (*types.Package).Name), "experiments."), named.Obj().Pos()
	}
	var names []string
	for method := range methods.Methods() {
		names = append(names, "`"+method.Name()+"`")
	}
	root, _ := filepath.Abs(moduleRoot)
	file := filepath.ToSlash(strings.TrimPrefix(s.files.Position(at).Filename, root))
	sentence, _, _ := strings.Cut(strings.Join(strings.Fields(comment), " ")+" ", ". ")
	sentence = strings.NewReplacer("*", `\*`, "|", `\|`, "<", `\<`).Replace(strings.TrimSpace(sentence))
	return fmt.Sprintf("| [%s](../..%s) | %s | %s |", name, file, strings.Join(names, ", "), sentence)
}

var hookRow = regexp.MustCompile(`^\| \[(\S+)\]\S+ \|.* \|.* \|.* \| ([^` + "`" + `|]+) \|$`)

// claims returns what tables say of kinds, each with the number of types that it holds for.
func claims(tables string) map[[3]string]int {
	all, receiver := map[[3]string]int{}, ""
	for line := range strings.SplitSeq(tables, "\n") {
		if heading, ok := strings.CutPrefix(line, "## On "); ok {
			receiver = heading
		}
		if m := hookRow.FindStringSubmatch(line); m != nil {
			for entry := range strings.SplitSeq(m[2], ", ") {
				kind, number, _ := strings.Cut(entry, " ×")
				all[[3]string{kind, m[1], receiver}], _ = strconv.Atoi(cmp.Or(number, "1"))
			}
		}
	}
	return all
}

func losses(recorded, tables string) (all []string) {
	found := claims(tables)
	for claim, n := range claims(recorded) {
		if found[claim] < n {
			all = append(all, fmt.Sprintf("%s has lost the interface %s on %s", claim[0], claim[1], claim[2]))
		}
	}
	slices.Sort(all)
	return all
}

func TestALostInterfaceIsNamed(t *testing.T) {
	table := func(kinds string) string {
		return "## On a protocol\n| [Leader](x.go) | `Leader` | It leads | core | " + kinds + " |\n"
	}
	got := losses(table("etcd, hdfs ×2, paxos, raft"), table("hdfs, log, paxos ×2, raft"))
	want := []string{"etcd has lost the interface Leader on a protocol", "hdfs has lost the interface Leader on a protocol"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
