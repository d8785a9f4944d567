package course

import (
	"slices"
	"strings"
	"time"

	"nines/experiments/document"
	"nines/experiments/param"
)

// Moment is a stop of a tour. It is tied to something that happens in a run, and not to a time.
type Moment struct {
	At      string        // a fault or an event; empty: the run itself
	End     bool          // the end of it is meant, and not its beginning
	Shift   time.Duration // from then
	Show    []string      // the variants on screen; nil: those that the lab shows first
	Variant string        // in whose run it happens; empty: the first on screen that has it
	Open    string        // the system whose machines are shown; empty: what the lab shows first
	Point   []string      // names of what is pointed at; none: the machines affected by the fault or event
	Follow  *Follow       // the request that is shown alone; nil: none
	Key     *uint64       // whose copies, hints and writes are shown; nil: none
	Say     string
}

// The words for the beginning and the end of a run.
const (
	start = "start"
	end   = "end"
)

const (
	momentsMax = 20
	keyMax     = 999_999_999 // as in the lab's field for a key
)

// MomentKeys returns the keys of a moment.
func MomentKeys() []param.Param { return new(writtenMoment).Params() }

type writtenMoment struct {
	at, after, before, show, define, variant, open, point, follow, key, say *document.Node
}

// Params returns the keys of a moment.
func (w *writtenMoment) Params() []param.Param {
	return []param.Param{
		{Name: "at", Value: param.Node(&w.at, "text"), Needed: true, Doc: "when the lab pauses: `start`, `end`, or the name of a fault or an event, such as `elected`. `end of NAME` is when that fault or event ends. " +
			"The lab uses the first occurrence that is not earlier than the one used by the previous moment of the tour, or the first of all if that moment shows other variants"},
		{Name: "after", Value: param.Node(&w.after, "duration"), Doc: "pause this long after the time given by `at`; default: 0s"},
		{Name: "before", Value: param.Node(&w.before, "duration"), Doc: "pause this long before the time given by `at`; default: 0s"},
		{Name: "show", Value: param.Node(&w.show, "text or list"), Doc: "the one or two variants on screen at this moment; default: those that the lab shows first"},
		{Name: "define", Value: param.Node(&w.define, "map"), Doc: "variants that exist only for the tour, written like those of the study: {large: {systems.store.replicas: 5}}. " +
			"Any moment can name them under `show`. Only the lab runs them and reports errors in their changes, so they alter no result and no digest"},
		{Name: "variant", Value: param.Node(&w.variant, "name"), Doc: "the variant whose run is searched for `at`, and which is highlighted; default: the first variant on screen in which `at` occurs, with all variants highlighted"},
		{Name: "open", Value: param.Node(&w.open, "name"), Doc: "the system whose machines are shown, if there are several; default: the call graph"},
		{Name: "point", Value: param.Node(&w.point, "text or list"), Doc: "what to highlight while the rest is dimmed: the name of a machine, site, workload or system, the English title of a panel such as `log`, " +
			"the measure of one curve, `curves`, `messages`, `totals` (the line below a picture), or `year` (what the scenario's one recurring fault costs in a year); default: the machines affected by the fault or event"},
		{Name: "follow", Value: param.Node(&w.follow, "map"), Doc: "a single request whose messages are played in slow motion, until its client has the response; see follow"},
		{Name: "key", Value: param.Node(&w.key, "whole number").As(param.FormNumber), Doc: "a data key to watch. The lab shows its value on each machine in large type, the hints that are kept for it, and its last acknowledged writes " +
			"with the machines that hold them. If the previous moment watches the same key in the same variants, changed values are marked. With several systems, `open` must name the store"},
		{Name: "say", Value: param.Node(&w.say, "text"), Needed: true, Doc: "the caption that explains this moment, in a sentence or two"},
	}
}

// TourOf returns the tour in the tree of a decoded scenario.
func TourOf(tree *document.Node) []Moment { return ReadTour(new(document.Reader), tree, nil, nil) }

// ReadTour reads the tour of a scenario. events and verbs are the names that kinds know; nil accepts
// any name. It returns nil if there is no tour, or if it has reported an error.
func ReadTour(r *document.Reader, tree *document.Node, events, verbs []string) (tour []Moment) {
	before, items := r.Reports(), r.List(tree.Get("tour"))
	if len(items) > momentsMax {
		r.Errorf(tree.Get("tour"), "%d moments are too many: at most %d", len(items), momentsMax)
		return nil
	}
	variants, taken := Keys(allVariants(tree)), Keys(At(tree, "study.variants"))
	for _, item := range items {
		w := new(writtenMoment)
		(&param.Reader{Reader: r}).ReadMap(item, w.Params(), "tour")
		m := Moment{Shift: r.Duration(w.after) - r.Duration(w.before), Say: sentence(r, w.say)}
		m.readAt(r, w.at, added(tree, "faults"), events)
		taken = readDefine(r, w.define, taken)
		m.Show, m.Open = readShow(r, w.show, variants), among(r, w.open, "system", added(tree, "systems"))
		m.readVariant(r, w.variant, tree)
		m.Follow = readFollow(r, w.follow, added(tree, "load"), verbs)
		m.readKey(r, w, len(added(tree, "systems")))
		for _, point := range oneOrList(r, w.point) {
			m.Point = append(m.Point, sentence(r, point))
		}
		tour = append(tour, m)
	}
	if r.Reports() > before {
		return nil
	}
	return tour
}

// readAt lets a fault with the name start or end win.
func (m *Moment) readAt(r *document.Reader, n *document.Node, faults, events []string) {
	text := sentence(r, n)
	m.At, m.End = strings.CutPrefix(text, end+" of ")
	switch {
	case text == "" || slices.Contains(faults, m.At):
	case text == start || text == end:
		m.At, m.End = "", text == end
	case events != nil && !slices.Contains(events, m.At):
		r.Missing(n, "fault or event", m.At, slices.Concat(faults, []string{start, end}, events))
	}
}

// readVariant accepts a variant of the tour only if the moment shows it.
func (m *Moment) readVariant(r *document.Reader, n, tree *document.Node) {
	known := Keys(allVariants(tree))
	m.Variant = among(r, n, "variant", known)
	mayBeShown := m.Show
	if mayBeShown == nil {
		mayBeShown = Keys(At(tree, "study.variants"))
	}
	if slices.Contains(known, m.Variant) && !slices.Contains(mayBeShown, m.Variant) {
		r.Errorf(n, "the variant %q is not on screen at this moment: name it under `show`", m.Variant)
	}
}

func (m *Moment) readKey(r *document.Reader, w *writtenMoment, systems int) {
	if w.key == nil {
		return
	}
	m.Key = new(uint64(r.Int(w.key, 0, keyMax)))
	switch {
	case w.follow != nil:
		r.Errorf(w.key, "a moment that follows a request shows the key of that request: write `key` inside `follow`")
	case w.open == nil && systems > 1:
		r.Errorf(w.key, "the scenario has several systems: name the store of this key under `open`")
	}
}

// oneOrList reads a list, of which a single item may stand alone.
func oneOrList(r *document.Reader, n *document.Node) []*document.Node {
	if n == nil || n.Kind == document.List {
		return r.List(n)
	}
	return []*document.Node{n}
}

// among reads a name that may be left out.
func among(r *document.Reader, n *document.Node, what string, known []string) string {
	name := r.Name(n)
	if name != "" && !slices.Contains(known, name) {
		r.Missing(n, what, name, known)
	}
	return name
}

// added returns the names in a part of a scenario, with those that its variants add.
func added(tree *document.Node, part string) []string {
	names := Keys(tree.Get(part))
	for _, variant := range allVariants(tree).Entries {
		changes := variant.Value
		names = append(names, Keys(changes.Get(part))...)
		for _, path := range Keys(changes) {
			if steps := strings.Split(path, "."); len(steps) > 1 && steps[0] == part {
				names = append(names, steps[1])
			}
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(names)))
}
