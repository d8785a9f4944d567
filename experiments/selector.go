package experiments

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/mistake"
)

// Target says whom a fault hits. Choices are made when an episode begins, so
// that "store.leader" is whoever leads then.
type Target struct {
	Text    string     // as String prints it
	Each    bool       // every chosen machine, or every one of the Sites, has a schedule of its own
	Rolling bool       // episode n hits the n-th chosen machine, until each has had its turn
	Groups  []Selector // one, except for faults that divide machines into groups
	Path    string     // instead: the path between sites

	Components bool // its names are those of components of systems, not of machines

	// Side is the one of the Groups that Each or Rolling goes through.
	Side int
	// Sites is the argument of each-site(), or nil. Whole sites are hit, whatever it names. So in a decoded
	// scenario, the group of Side lists these sites. Those of a shock share one schedule, so Each is false.
	Sites *Selector
}

// EachMachine tells whether every chosen machine or component has a schedule of its own.
func (t Target) EachMachine() bool { return t.Each && t.Sites == nil }

// Through returns the target with another argument of its each() or rolling(). For each-site(), the
// argument must name sites.
func (t Target) Through(s Selector) Target {
	t.Groups = slices.Clone(t.Groups)
	t.Groups[t.Side] = s
	if t.Sites != nil {
		t.Sites = &s
	}
	t.Text = t.String()
	return t
}

// The functions that make a fault go through its targets one by one.
const (
	eachMachine = "each"
	eachSite    = "each-site"
	rolling     = "rolling"
)

// Selector chooses machines: a name, or a choice among those of a name.
type Selector struct {
	Name   string // a site, a system, a machine, system.site, system.role; empty: every machine
	Random int64  // so many of them, drawn anew for each episode; 0: all, unless None is set
	None   bool   // random(0): nobody, as the first point of a study of failed machines
	Part   string // "minority" or "majority" of them, drawn likewise

	Any []Selector // instead of all that: everybody whom one of these chooses
}

// Leader is implemented by protocols that have a leader, so that faults can be
// aimed at it.
type Leader interface{ Leader() bool }

// everybody is how a selector without a name is written.
const everybody = "all"

// ParseTarget reads one selector, or each(selector), each-site(selector) or rolling(selector).
func ParseTarget(text string) (Target, error) {
	var t Target
	name, inside, call := strings.Cut(strings.TrimSpace(text), "(")
	if call && (name == eachMachine || name == eachSite || name == rolling) {
		closed := false
		if text, closed = strings.CutSuffix(inside, ")"); !closed {
			return t, fmt.Errorf("%s(%s: the parenthesis is not closed", name, inside)
		}
		t.Each, t.Rolling = name != rolling, name == rolling
	}
	ofSites := t.Each && name == eachSite
	if ofSites && strings.TrimSpace(text) == "" {
		text = everybody
	}
	s, err := ParseSelector(text)
	t.Groups = []Selector{s}
	if ofSites {
		t.Sites = &s
	}
	if ofSites && err == nil && !s.Fixed() {
		err = fmt.Errorf("each-site() needs sites that stay the same, but %.64s changes: name sites, a region or a system", s)
	}
	t.Text = t.String()
	return t, err
}

// ParseSelector reads A, A1, store, store.A, store.A1, store.leader, all,
// random(2), random(2, store), minority, minority(store), majority, and several
// of these joined by +.
func ParseSelector(text string) (Selector, error) {
	parts := strings.Split(text, "+")
	if len(parts) == 1 {
		return parseSelector(text)
	}
	var s Selector
	for _, part := range parts {
		one, err := parseSelector(part)
		if err != nil {
			return Selector{}, err
		}
		s.Any = append(s.Any, one)
	}
	return s, nil
}

func parseSelector(text string) (Selector, error) {
	name, inside, call := strings.Cut(strings.TrimSpace(text), "(")
	if !call {
		return plainSelector(name)
	}
	inside, closed := strings.CutSuffix(inside, ")")
	if !closed {
		return Selector{}, fmt.Errorf("%s: the parenthesis is not closed", text)
	}
	switch name {
	case "minority", "majority":
		return Selector{Name: among(inside), Part: name}, nil
	case "random":
		count, of, _ := strings.Cut(inside, ",")
		n, err := strconv.ParseInt(strings.TrimSpace(count), 10, 64)
		if err != nil || n < 0 {
			return Selector{}, fmt.Errorf("%s: expected a number of machines, as in random(2) or random(2, A)", text)
		}
		return Selector{Name: among(of), Random: n, None: n == 0}, nil
	case eachMachine, eachSite, rolling:
		return Selector{}, nested(name)
	case roleLeader, "primary", "master":
		return Selector{}, mistake.Unknownf(name, "there is no selector function %q; did you mean %.64q?", name, strings.TrimSpace(inside)+"."+roleLeader)
	}
	return Selector{}, mistake.Unknown("choice", name, []string{"random", "minority", "majority", eachMachine, eachSite, rolling})
}

// nested is the error for a function that goes through targets, where it is part of another selector.
func nested(function string) error {
	return fmt.Errorf("%s() cannot be part of another selector: write it around all that it goes through, as in %[1]s(A+B), "+
		"and give the other targets a fault of their own", function)
}

func plainSelector(name string) (Selector, error) {
	switch name {
	case "":
		return Selector{}, fmt.Errorf("the selector is empty: name a site, a system or a machine, or write `all`")
	case "minority", "majority":
		return Selector{Part: name}, nil
	}
	return Selector{Name: among(name)}, nil
}

// among reads the name of those among whom is chosen.
func among(text string) string {
	text = strings.TrimSpace(text)
	if text == everybody {
		return ""
	}
	return text
}

// plain tells whether the selector stands for everybody of its name.
func (s Selector) plain() bool { return !s.Counted() && s.Part == "" && s.Any == nil }

// Counted tells whether the selector is random(N), so that Random is the number of its machines.
func (s Selector) Counted() bool { return s.Random > 0 || s.None }

// Draws tells whether the selector chooses among its machines anew for each episode.
func (s Selector) Draws() bool {
	return s.Counted() || s.Part != "" || slices.ContainsFunc(s.Any, Selector.Draws)
}

// Fixed tells whether the selector means the same machines at any time.
func (s Selector) Fixed() bool {
	return !s.Draws() && !strings.HasSuffix(s.Name, "."+roleLeader) &&
		!slices.ContainsFunc(s.Any, func(one Selector) bool { return !one.Fixed() })
}

func join(selectors []Selector, separator string) string {
	texts := make([]string, len(selectors))
	for i, s := range selectors {
		texts[i] = s.String()
	}
	return strings.Join(texts, separator)
}

// String prints the text that ParseSelector reads back.
func (s Selector) String() string {
	switch {
	case s.Any != nil:
		return join(s.Any, "+")
	case s.Counted() && s.Name != "":
		return fmt.Sprintf("random(%d, %s)", s.Random, s.Name)
	case s.Counted():
		return fmt.Sprintf("random(%d)", s.Random)
	case s.Part != "" && s.Name != "":
		return s.Part + "(" + s.Name + ")"
	case s.Part != "":
		return s.Part
	case s.Name == "":
		return everybody
	}
	return s.Name
}

// String prints the target as the value of its fault's key: a selector, or a
// list of them.
func (t Target) String() string { return t.node().String() }

func (t Target) node() *document.Node {
	if t.Path != "" {
		return document.NewText(t.Path)
	}
	var groups []*document.Node
	for i := range t.Groups {
		groups = append(groups, document.NewText(t.group(i)))
	}
	if len(groups) == 1 {
		return groups[0]
	}
	return document.NewList(groups...)
}

// group prints one of the groups.
func (t Target) group(i int) string {
	switch text := t.Groups[i].String(); {
	case i != t.Side:
		return text
	case t.Sites != nil:
		return eachSite + "(" + t.Sites.String() + ")"
	case t.Each:
		return eachMachine + "(" + text + ")"
	case t.Rolling:
		return rolling + "(" + text + ")"
	default:
		return text
	}
}
