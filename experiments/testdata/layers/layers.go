// Package layers holds the imports of experiments against the tables in tidy_test.go. Only that test
// uses it. It lies in testdata because the test cannot import an internal package of experiments,
// and a public one would be promised.
//
// Packages are named by their path below experiments, and the root package "experiments". A list of
// names is separated by spaces, and "x/..." is x and all below it.
package layers

import (
	"fmt"
	"go/ast"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// Readme is the file that shows the layers.
const Readme = "experiments/README.md"

// A Layer has a list of folders. Each includes all below it, except for what is listed by itself.
type Layer = struct{ Name, Folders string }

// An Exception lets a package import a list of packages of later layers.
type Exception = struct{ From, To, Reason string }

// Rules say which imports are allowed.
type Rules struct {
	Layers     []Layer // from the bottom up
	Exceptions []Exception
	UsesOnly   map[string]string // for some packages, the list of all that they may import
}

// use is one import.
type use struct{ file, from, to string }

// Check returns a complaint for each breach of the rules. files are the module's non-test
// files, by their paths in the tree.
func (r Rules) Check(tree fs.FS, module string, files map[string]*ast.File) []string {
	var packages []string
	var uses []use
	for _, file := range slices.Sorted(maps.Keys(files)) {
		from, isInside := nameOf(path.Dir(file))
		if !isInside {
			continue
		}
		if !slices.Contains(packages, from) {
			packages = append(packages, from)
		}
		for _, spec := range files[file].Imports {
			to, isInside := nameOf(strings.TrimPrefix(strings.Trim(spec.Path.Value, `"`), module+"/"))
			if isInside {
				uses = append(uses, use{file, from, to})
			}
		}
	}
	return slices.Concat(r.unplaced(packages), r.forbidden(uses), r.unneeded(packages, uses), cycles(uses), r.misshown(tree))
}

func nameOf(dir string) (name string, isInside bool) {
	return strings.TrimPrefix(dir, "experiments/"), Covers("experiments/...", dir)
}

// Covers tells whether a pattern, such as "x" or "x/...", stands for a name.
func Covers(pattern, name string) bool {
	root, withBelow := strings.CutSuffix(pattern, "/...")
	return name == root || withBelow && strings.HasPrefix(name, root+"/")
}

// has tells whether a list covers a name.
func has(list, name string) bool {
	return slices.ContainsFunc(strings.Fields(list), func(pattern string) bool { return Covers(pattern, name) })
}

// layerOf returns the index of a package's layer, or -1.
func (r Rules) layerOf(name string) int {
	i := slices.IndexFunc(r.Layers, func(l Layer) bool { return has(l.Folders, name) })
	if i < 0 && strings.Contains(name, "/") {
		return r.layerOf(path.Dir(name))
	}
	return i
}

func (r Rules) pointsUp(u use) bool { return r.layerOf(u.to) > r.layerOf(u.from) }

func (r Rules) unplaced(packages []string) (complaints []string) {
	for _, name := range packages {
		if r.layerOf(name) < 0 {
			complaints = append(complaints, name+" is in no layer")
		}
	}
	return complaints
}

func (r Rules) forbidden(uses []use) (complaints []string) {
	for _, u := range uses {
		breach := fmt.Sprintf("%s: %s may not import %s", u.file, u.from, u.to)
		excuses := func(x Exception) bool { return has(x.From, u.from) && has(x.To, u.to) }
		if r.pointsUp(u) && !slices.ContainsFunc(r.Exceptions, excuses) {
			complaints = append(complaints, breach+", which is in the later layer "+r.Layers[r.layerOf(u.to)].Name)
		}
		for from, allowed := range r.UsesOnly {
			if has(from, u.from) && !has(allowed, u.to) {
				complaints = append(complaints, breach+", which usesOnly does not list")
			}
		}
	}
	return complaints
}

// unneeded finds exceptions that their package does without. It passes over packages that are absent,
// as most are from the small trees that test the rules.
func (r Rules) unneeded(packages []string, uses []use) (complaints []string) {
	for _, x := range r.Exceptions {
		isPresent := slices.ContainsFunc(packages, func(name string) bool { return has(x.From, name) })
		for to := range strings.FieldsSeq(x.To) {
			needs := func(u use) bool { return has(x.From, u.from) && has(to, u.to) && r.pointsUp(u) }
			if isPresent && !slices.ContainsFunc(uses, needs) {
				complaints = append(complaints, x.From+" needs no exception for "+to)
			}
		}
	}
	return complaints
}

var internalFolder = regexp.MustCompile(`^internal/[^/]+`)

// cycles finds folders of internal that import each other, directly or through other such folders.
// The compiler forbids that only for packages.
func cycles(uses []use) (complaints []string) {
	imported := make(map[string][]string)
	for _, u := range uses {
		from, to := internalFolder.FindString(u.from), internalFolder.FindString(u.to)
		crossesFolders := from != "" && to != "" && from != to
		if crossesFolders && !slices.Contains(imported[from], to) {
			imported[from] = append(imported[from], to)
		}
	}
	// Each cycle is reported once: from the folder of it that sorts first.
	var follow func(chain []string)
	follow = func(chain []string) {
		for _, next := range imported[chain[len(chain)-1]] {
			longer := append(slices.Clip(chain), next)
			switch {
			case next == chain[0]:
				complaints = append(complaints, "a cycle of folders: "+strings.Join(longer, " -> "))
			case next > chain[0] && !slices.Contains(chain, next):
				follow(longer)
			}
		}
	}
	for _, folder := range slices.Sorted(maps.Keys(imported)) {
		follow([]string{folder})
	}
	return complaints
}

// rowOfPackages matches the first two cells of a table's row, if the second begins with code.
var rowOfPackages = regexp.MustCompile("(?m)^[|][^|]+[|] `[^|]+[|]")

// misshown complains unless Readme has a row for each layer and then for each exception, and no other.
func (r Rules) misshown(tree fs.FS) []string {
	readme, err := fs.ReadFile(tree, Readme)
	if err != nil {
		return []string{err.Error()}
	}
	var want, got []string
	for _, l := range r.Layers {
		want = append(want, "| "+l.Name+" | "+l.Folders+" |")
	}
	for _, x := range r.Exceptions {
		want = append(want, "| "+x.From+" | "+x.To+" |")
	}
	withoutMarkup := strings.NewReplacer("`", "", ",", "")
	for _, row := range rowOfPackages.FindAllString(string(readme), -1) {
		got = append(got, withoutMarkup.Replace(row))
	}
	if slices.Equal(got, want) {
		return nil
	}
	return []string{"the rows of " + Readme + " must begin as follows, with the packages as code:\n" + strings.Join(want, "\n")}
}
