package present

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"
	"nines/experiments/systems"
	"nines/sim/golden"
	"nines/sim/tier"
)

// reference is what the manual's reference is made from. Its pages say what explain says, but
// keys that many tables have in common stand once, and the other tables link there.
type reference struct {
	Catalog
	subjects                    []Subject
	policies, connections, raft keyGroup
}

func newReference() reference {
	c := Catalog{Registry: systems.Builtin()}
	keysOf := func(kind string) []param.Param { return c.Registry.System(kind).New().Params() }
	return reference{
		Catalog:     c,
		subjects:    c.Subjects(),
		policies:    keyGroup{keyRows(param.Find(keysOf("cache"), "calls").Value.Inner), 3, "see [the policies of a call](policies.md#calls)"},
		connections: keyGroup{keyRows(param.Only(keysOf("cache"), "connections")), 1, "see [the limits of a server](policies.md#connections)"},
		raft:        keyGroup{keyRows(param.Without(keysOf("raft"), "connections")), 5, "as in [raft](raft.md#keys), with the same defaults"},
	}
}

// keyRow is a row of a table of keys, in Markdown.
type keyRow struct{ path, value, meaning string }

func keyRows(params []param.Param) (rows []keyRow) {
	for _, row := range paramRows("", params) {
		cells := escapedCells(row)
		rows = append(rows, keyRow{cells[0], cells[1], cells[2]})
	}
	return rows
}

func (r keyRow) String() string { return fmt.Sprintf("| %s | %s | %s |\n", r.path, r.value, r.meaning) }

func keyTable(rows []keyRow) string {
	text := "| key | default | meaning |\n|---|---|---|\n"
	for _, row := range rows {
		text += row.String()
	}
	return text
}

// keyGroup is a table of keys that others repeat.
type keyGroup struct {
	rows  []keyRow
	least int    // of its keys that a table must repeat for a link to pay
	link  string // stands in their place
}

// keys returns the keys of the group, each with the rows of all keys within it.
func (g keyGroup) keys() (keys [][]keyRow) {
	for _, row := range g.rows {
		if !strings.Contains(row.path, ".") {
			keys = append(keys, nil)
		}
		keys[len(keys)-1] = append(keys[len(keys)-1], row)
	}
	return keys
}

// shared returns the groups of policies.md, for a page from which that is in the given folder.
func (r reference) shared(folder string) []keyGroup {
	pool := keyGroup{least: 3, link: "see [pool](policies.md#pool)"}
	for _, row := range r.policies.rows {
		if path, ok := strings.CutPrefix(row.path, "pool."); ok {
			pool.rows = append(pool.rows, keyRow{path, row.value, row.meaning})
		}
	}
	groups := []keyGroup{r.policies, pool, r.connections}
	for i := range groups {
		groups[i].link = strings.Replace(groups[i].link, "](", "]("+folder, 1)
	}
	return groups
}

var (
	fullTable = regexp.MustCompile(`(?m)^\| (?:parameter|key) \| default \| meaning \|\n(?:\|.*\n)+`)
	parentKey = regexp.MustCompile(`(?m)^\| (\S+\.)[^. ]+ \|`)
)

// linkShared replaces the rows of the groups, at any depth of any table of keys, by links.
func linkShared(page string, groups []keyGroup) string {
	return fullTable.ReplaceAllStringFunc(page, func(table string) string {
		for _, g := range groups {
			table = g.linkBelow(table, "")
			for _, m := range parentKey.FindAllStringSubmatch(table, -1) {
				table = g.linkBelow(table, m[1])
			}
		}
		return table
	})
}

// linkBelow puts one row in place of the group's keys below a parent. A key that differs in any
// default or word keeps its rows, so the link hides nothing.
func (g keyGroup) linkBelow(table, parent string) string {
	var names, repeated []string
	for _, key := range g.keys() {
		rows := ""
		for _, row := range key {
			rows += keyRow{parent + row.path, row.value, row.meaning}.String()
		}
		if strings.Contains(table, rows) {
			names, repeated = append(names, key[0].path), append(repeated, rows)
		}
	}
	if len(names) < g.least {
		return table
	}
	link := keyRow{parent + "…", "", strings.Join(names, ", ") + ": " + g.link}
	if len(names) == 1 {
		link = keyRow{parent + names[0], "", g.link}
	}
	for _, rows := range repeated[:len(repeated)-1] {
		table = strings.Replace(table, rows, "", 1)
	}
	return strings.Replace(table, repeated[len(repeated)-1], link.String(), 1)
}

// policies gives each policy of a call a heading.
func policies(g keyGroup, level int) string {
	var links []string
	text := ""
	for _, key := range g.keys() {
		name := key[0].path
		links = append(links, "["+name+"](#"+name+")")
		text += "\n" + strings.Repeat("#", level) + " " + name + "\n\n" + keyTable(key)
	}
	return "\n" + strings.Join(links, " · ") + "\n" + text
}

func (r reference) kindTable() string {
	text := "\n| kind | what it is | products |\n|---|---|---|\n"
	for _, s := range r.Registry.Systems {
		var products []string
		for _, p := range product.All(r.Registry) {
			if p.Kind == s {
				products = append(products, "["+p.Name+"](products.md#"+p.Name+")")
			}
		}
		text += fmt.Sprintf("| [%s](kinds/%[1]s.md) | %s | %s |\n", s.Kind, escaped(firstSentence(s.Doc)), strings.Join(products, ", "))
	}
	return text
}

// kindHeadings puts a heading before each part of what explain tells about a kind.
var kindHeadings = strings.NewReplacer(
	"\n| parameter | default |", "\n## Keys\n\n| key | default |",
	"\nOperations that a workload", "\n## Operations\n\nOperations that a workload",
	"\nEvents that it reports", "\n## Events\n\nEvents that it reports",
	"\nMeasures for this kind of system only:\n", "\n## Measures\n",
	"\nDifferences from real products:\n", "\n## Differences from real products\n",
	"\nExceptions to the laws that hold for every kind (see nines explain laws):\n",
	"\n## Exceptions\n\nTests check every kind for the same properties, [the laws](../interfaces.md#laws). For example, "+
		"every key changes the simulation (effect), it does not matter which site fails (symmetry), no request fails without "+
		"a fault (health), the system recovers after a fault (healing), and simulation cost grows linearly (proportion). "+
		"Each entry names a law, the test case in which this kind departs from it, and the reason. In a test case, "+
		"\"beside\" means \"set together with\", \"size\" is the number of machines, \"in three zones\" and \"over regions\" "+
		"say where the machines are, and `helper` stands for the name of a callee, endpoint or alert:\n",
)

func (r reference) kindPage(s *experiments.System) string {
	groups := r.shared("../")
	if s.Kind != "raft" {
		groups = append(groups, r.raft)
	}
	text := Subject{tell: func(p *Page) { p.system(r.Catalog, s) }}.Markdown(2)
	text = kindHeadings.Replace(linkShared(text, groups))
	if before, after, ok := strings.Cut(text, "\n## Measures\n"); ok {
		for _, m := range s.Measures {
			after = strings.Replace(after, "- **"+m.Name+"**", "- **["+m.Name+"](../measures.md#"+strings.ToLower(m.Name)+")**", 1)
		}
		text = before + "\n## Measures\n" + after
	}
	return fmt.Sprintf("# %s\n\n<!-- Generated by TestManualHasAPageForEachKind. -->\n\n%s\n"+
		"`nines explain %[1]s -v` prints the same texts. There is [a list of all kinds](../kinds.md).\n", s.Kind, text)
}

// With -rewrite, a new kind gets its page.
func TestManualHasAPageForEachKind(t *testing.T) {
	tier.Middle(t)
	const folder = docs + "reference/kinds"
	r := newReference()
	for _, s := range r.Registry.Systems {
		t.Run(s.Kind, func(t *testing.T) { golden.Equal(t, filepath.Join(folder, s.Kind+".md"), r.kindPage(s)) })
	}
	pages, err := os.ReadDir(folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range pages {
		if !slices.ContainsFunc(r.Registry.Systems, func(s *experiments.System) bool { return s.Kind+".md" == page.Name() }) {
			t.Errorf("%s is the page of no kind: remove it", filepath.Join(folder, page.Name()))
		}
	}
}

func TestLinksHideNoKeyThatDiffers(t *testing.T) {
	g := keyGroup{[]keyRow{{"a", "", "x"}, {"a.n", "1", "y"}, {"b", "", "x"}, {"c", "", "x"}}, 2, "LINK"}
	got := linkShared(keyTable([]keyRow{
		{"k.a", "", "x"}, {"k.a.n", "2", "y"}, {"k.b", "", "x"}, {"k.c", "", "x"}, {"b", "", "x"},
	}), []keyGroup{g})
	want := keyTable([]keyRow{{"k.a", "", "x"}, {"k.a.n", "2", "y"}, {"k.…", "", "b, c: LINK"}, {"b", "", "x"}})
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
