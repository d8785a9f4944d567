package decode

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"unicode/utf8"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/computed"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"
)

// File reads a scenario: name is what errors call it, raw the YAML, settings
// the key=value pairs of the command line. The error is a *document.Errors
// with everything that is wrong.
func File(name string, raw []byte, settings []string, reg *experiments.Registry) (*experiments.File, error) {
	return FileIn(nil, name, raw, settings, reg)
}

// FileIn is File for a scenario in a folder, where the files of recorded values
// are that it names: empirical("latency.csv"). What is read from them becomes
// part of the Tree, for which File then suffices.
func FileIn(folder fs.FS, name string, raw []byte, settings []string, reg *experiments.Registry) (*experiments.File, error) {
	doc, err := document.Parse(name, raw)
	if err != nil {
		return nil, err
	}
	asWritten := len(settings) == 0 || slices.ContainsFunc(settings, func(s string) bool {
		return slices.ContainsFunc(courseKeys, func(key string) bool { return strings.HasPrefix(s, key) })
	})
	file, err := read(folder, name, doc.Root, settings, reg, len(settings) == 0 && isKept(folder, name), asWritten)
	if err == nil {
		file.Changed = fromShipped(file, raw, settings, reg)
	}
	if err == nil && doc.Warning != "" {
		warning := file.BaseName() + ": " + doc.Warning
		file.Remarks, file.Warnings = append(file.Remarks, warning), append(file.Warnings, warning)
		file.DataWarnings = append(file.DataWarnings, warning)
		file.Caveats = file.Caveats.With(caveat.New(caveat.GuessedEncoding, nil, warning))
	}
	return file, err
}

// Tree is File for a scenario that a program has made.
func Tree(name string, tree *document.Node, reg *experiments.Registry) (*experiments.File, error) {
	return read(nil, name, tree, nil, reg, true, false)
}

func read(folder fs.FS, name string, tree *document.Node, settings []string, reg *experiments.Registry, lenient, asWritten bool) (*experiments.File, error) {
	d := newDecoder(reg)
	if tree.Kind != document.Map { // where a part may be empty, a scenario may not
		d.Errorf(tree, "expected a map such as {key: value}, found %s", tree.Kind)
		return nil, d.Err()
	}
	whole := func(d *decoder, tree *document.Node) *experiments.File {
		tree, d.recorded.lenient = withoutExtensions(tree), lenient
		d.readProducts(tree)
		tree = d.withSettings(tree, settings)
		spelling := d.fileSpeller(tree)
		tree = spelling.keys(tree)
		d.files(folder, at(tree, "files"))
		if at(tree, "links") == nil {
			tree = d.Apply(tree, document.NewEntry("links.default", document.NewText(usualLatency)))
		}
		file := d.file(name, tree)
		tree = d.course(spelling.texts(tree), asWritten)
		file.Written, file.Renamed = tree, strings.Join(d.renamed, "; ")
		return file
	}
	file := whole(d, tree)
	if d.Err() != nil {
		if err := unnamed(file.Written); err != nil {
			return nil, err
		}
		return nil, d.shorten(d.Causes(tree, func(corrected *document.Node) *document.Reader {
			again := newDecoder(reg)
			whole(again, corrected)
			return again.Reader.Reader
		}))
	}
	d.advise(file, leftOut(file))
	d.recorded.tell(file)
	file.Tree = d.withFiles(withProducts(d.withDefaults(file.Written, file), d.products.definitions()))
	d.checkCopy(file.Tree)
	if err := d.Err(); err != nil {
		return nil, err
	}
	return file, nil
}

// withSettings lays the key=value pairs of the command line over a tree.
func (d *decoder) withSettings(tree *document.Node, settings []string) *document.Node {
	d.former = tree.Get("systems")
	var changes []document.Entry
	for _, text := range settings {
		setting, err := document.ParseSetting(text)
		if d.Add(err); err == nil {
			changes = append(changes, setting)
		}
	}
	if changes == nil {
		return tree
	}
	return d.fileSpeller(tree, changes...).lay(tree, changes)
}

// withoutExtensions leaves out the parts whose key begins with x-. As in a Compose file,
// they only hold anchors.
func withoutExtensions(tree *document.Node) *document.Node {
	return keeping(tree, func(key string) bool { return !strings.HasPrefix(key, "x-") })
}

// decoder turns a tree into scenarios and collects what is wrong with it.
type decoder struct {
	endpoints   []string              // names of those in the scenario whose measures are read
	endpointsOf *experiments.Scenario // that scenario
	*param.Reader
	registry  *experiments.Registry
	events    []string           // the result of eventNames, once it is known
	scopes    int                // how many variants, or points, there are
	defaults  []document.Entry   // what was not written, by path
	noted     map[[2]string]bool // defaults that are noted already: path and value
	primary   string             // canonical text of the primary measure
	drawn     []*sketch          // the figures
	named     names              // of the variant that is being read
	quotes    []quote            // of the conclusion
	recorded  *recorded          // values from files
	period    period             // of the logs that faults are fitted to
	sited     bool               // its sites are right, so that machines can be counted
	flawed    bool               // one of the parts that it runs is wrong
	wrongLoad bool               // one of its loads is
	wrong     []string           // the names of its systems that are wrong
	variants  []string           // their names
	stored    *stored            // the results folder that the scenario is from, or nil

	surging []string            // the names of the surges of the scenario whose measure is being read
	heirs   map[string][]string // the systems that are like a system, in any variant
	isLike  map[string]bool     // all of these heirs
	orphans []*document.Node    // systems that are like one that is wrong

	// What stands unsaid in the variant that is being read, by path: defaults, and
	// what a short form stands for.
	implied map[string]*document.Node
	preset  map[string]*document.Node // what presets give in that variant, by path
	copies  map[*document.Node]bool   // the parts that fill has made, and may change

	omitted    omissions            // by computed variants
	ofComputed []experiments.Figure // their usual figures
	hasFigures bool                 // the file has a list of figures

	strayLabels []string // warnings of labels whose names seem misspelt
	pointScopes []string // the scopes of errors that are points, not variants

	former  *document.Node       // the systems before any change
	renamed []string             // what the answer calls otherwise than the author
	spelt   map[[3]string]string // the synonym that was written, by part, name and key

	products     *products
	presetIdle   map[string]func() string // the Idle of the keys in preset
	conditionals []conditional            // of all variants and points
}

func newDecoder(reg *experiments.Registry) *decoder {
	d := &decoder{registry: reg, noted: make(map[[2]string]bool), heirs: make(map[string][]string), implied: make(map[string]*document.Node)}
	d.copies, d.isLike, d.spelt = make(map[*document.Node]bool), make(map[string]bool), make(map[[3]string]string)
	d.Reader = &param.Reader{Reader: new(document.Reader)}
	d.products = &products{known: make(map[string]*product.Product), ofSystem: make(map[string][]*product.Product), warned: make(map[string]bool)}
	d.use(newRecorded(nil))
	return d
}

// another returns a decoder for a further form of a variant, with the same files and products.
func (d *decoder) another() *decoder {
	again := newDecoder(d.registry)
	again.use(d.recorded)
	again.products = d.products
	return again
}

// fine tells whether something can be read without an error, and reports none.
func (d *decoder) fine(read func(*decoder)) bool {
	probe, reader := *d, *d.Reader
	reader.Reader, reader.Default, reader.Conditional = new(document.Reader), nil, nil
	probe.Reader = &reader
	read(&probe)
	return probe.Err() == nil
}

// names are those that the author gave to the parts of a variant, whether or
// not the parts are right: a wrong part is no reason to call its name unknown.
type names struct{ sites, systems, loads, faults []string }

// variant decodes one variant's tree.
func (d *decoder) variant(name string, tree *document.Node, asked asked) *experiments.Scenario {
	d.forRunning(func() {
		tree = d.spellOut(tree)
		tree = d.speller(tree).node(tree, place{}) // each system has one kind now
	})
	tree = d.misplaced(d.misplaced(tree, "measure", new(window).Params()), "study", new(draft).Params())
	s := &experiments.Scenario{Name: name}
	tree = guesses(s, tree)
	s.Resolved = tree
	d.implied = map[string]*document.Node{"measure.from": document.NewText("0s")}
	d.preset, d.presetIdle = make(map[string]*document.Node), make(map[string]func() string)
	f, parts := d.Map(tree), new(parts)
	d.Read(f, parts.Params(), "")
	f.Done()
	d.named = names{keys(parts.sites), keys(parts.systems), keys(parts.load), keys(parts.faults)}
	d.Systems, d.Default = d.named.systems, func(path, key, text string) { d.note(s, path, key, text) }
	d.Conditional = func(path string, value *document.Node, idle func() string) {
		if d.isPreset(path, value) {
			d.presetIdle[path] = idle
		} else {
			d.conditionals = append(d.conditionals, conditional{path, name, value, idle})
		}
	}
	before := d.Reports()
	d.forRunning(func() {
		d.sites(s, parts.sites)
		d.links(s, parts.links)
		d.ReadMap(parts.clocks, d.clocksTable(s), "clocks")
	})
	window := d.window(s, parts.measure)
	d.forRunning(func() {
		d.systems(s, parts.systems)
		d.loads(s, parts.load)
		d.rangedFaults(s, tree, parts.faults)
		d.halves(s, tree)
		d.drain(s, window)
	})
	d.flawed = d.Reports() > before
	d.report(s, window.report)
	usual := max(0, len(s.Measures)-len(s.Asked)) // those of many systems must leave room for the author's
	named := slices.Concat(s.Asked, d.readPrimary(s, asked.primary))
	for _, n := range d.List(asked.expect) {
		d.expectation(s, n)
	}
	d.quoted(s)
	d.forRunning(func() { d.references(s, asked.reference) })
	d.draw(s)
	s.AddBehind()
	if len(s.Measures)-usual > measuresMax {
		d.Errorf(parts.measure, "%d measures are too many: at most %d", len(s.Measures)-usual, measuresMax)
	}
	switch {
	case d.Err() != nil:
	case s.Computed():
		d.narrow(s, named)
		d.forRunning(func() { d.checkComputed(s, tree) })
	default:
		d.followWork(s)
		d.forRunning(func() { d.weigh(s, tree) })
	}
	return s
}

// readPrimary returns the primary measure, if a right one is named.
func (d *decoder) readPrimary(s *experiments.Scenario, n *document.Node) []experiments.Expression {
	if n == nil {
		return nil
	}
	e := d.measured(s, n)
	if e.Measure == nil {
		return nil
	}
	if !computed.LeavesOut(s, e) {
		d.primary = e.Text
	}
	return []experiments.Expression{e}
}

func keys(n *document.Node) []string { return course.Keys(n) }

// overlay lays changes over a tree. A path into a part that nobody has named
// is a slip, though a part may be added as a whole.
func (d *decoder) overlay(tree *document.Node, changes ...document.Entry) *document.Node {
	return d.speller(tree, changes...).lay(tree, changes)
}

// lay is overlay, where the tree and the changes may have different names for a key.
func (s *speller) lay(tree *document.Node, changes []document.Entry) *document.Node {
	d := s.decoder
	tree = s.node(tree, place{})
	first := tree
	for _, change := range changes {
		change = s.change(change)
		steps := strings.Split(change.Key.Text, ".")
		what, named := map[string]string{"systems": "system", "load": "workload", "faults": "fault"}[steps[0]]
		if known := keys(tree.Get(steps[0])); named && len(steps) > 2 && !slices.Contains(known, steps[1]) {
			column := utf8.RuneCountInString(steps[0]) + 2
			d.Check(change.Key, "", func(string) error { return atColumn(column, mistake.Unknown(what, steps[1], known)) })
			continue
		}
		before := tree
		tree = withFleetAsMap(tree, change)
		if tree = d.overlaySettings(tree, change); steps[0] == "systems" && len(steps) > 1 {
			for _, system := range keys(tree.Get("systems")) { // others may be like it
				tree = d.become(tree, before, system)
			}
			tree = s.node(tree, place{}) // the next change may reach into what was a list
		}
	}
	return d.carryOver(tree, first)
}

// become leaves out what was said of a system while it was of another kind, and what
// its new kind does not know. So a variant can say db: {kind: register}. Settings are left to carryOver.
func (d *decoder) become(tree, before *document.Node, system string) *document.Node {
	was, is := before.Get("systems").Get(system), tree.Get("systems").Get(system)
	if was.Get("like") == nil && was == is {
		return tree
	}
	kind := d.kindOf(tree, system)
	if kind == nil || d.kindName(tree, system) == d.kindName(before, system) || was.Get("kind") == nil && was.Get("like") == nil {
		return tree
	}
	for _, key := range keys(was) {
		if key != "kind" && key != "like" && key != "settings" && !takes(kind, key) && was.Get(key) == is.Get(key) {
			tree = d.Apply(tree, document.NewEntry("systems."+system+"."+key, &document.Node{Kind: document.Null}))
			// Only a product takes a size over, because scenarios with plain kinds keep their digests.
			old, _ := meantBy("machines", d.paramsOf(before, system))
			size, _ := meantBy("machines", d.paramsOf(tree, system))
			if old != nil && (old.Name == key || key == "machines") && size != nil && is.Get(size.Name) == nil && d.product(d.kindName(tree, system)) != nil {
				tree = d.Apply(tree, document.NewEntry("systems."+system+"."+size.Name, was.Get(key)))
			}
		}
	}
	return tree
}

// shorten leaves out the variants, or points, of errors that all of them meet,
// and all but the first of many about one file.
func (d *decoder) shorten(err error) error {
	all, ok := errors.AsType[*document.Errors](err)
	if !ok {
		return err
	}
	all.List = d.recorded.once(all.List)
	for _, one := range all.List {
		cause := mistake.Of(one)
		if one.Hint == "" && holdsRange.MatchString(cmp.Or(cause.Name, cause.Value)) {
			one.Hint = "only the numbers of a fault may be ranges; to try several values of anything else, use study.axes"
		}
		if one.Column == 1 && cause.Kind == mistake.UnknownKey && strings.Contains(one.Source, ": &") {
			one.Hint = "a part that only holds anchors needs a key that begins with x-, such as x-defaults"
		}
		switch n := len(one.In); {
		case n == d.scopes:
			one.In = nil
		case n > 1 && slices.Contains(d.pointScopes, one.In[0]):
			one.In = append(one.In[:1:1], fmt.Sprintf("one of %d configurations", n))
		case n > 3:
			one.In = append(one.In[:2:2], fmt.Sprintf("and %d more variants", n-2))
		}
	}
	return err
}
