package discovery

import (
	"slices"
	"strings"

	"nines/experiments/internal/importer/environments"
	"nines/experiments/internal/importer/manifests"
	"nines/experiments/internal/platform/shell"
	"nines/experiments/internal/platform/untrusted"
)

// Description is a set of files that belong together.
type Description struct {
	Form      Form
	Places    []string // the files and directories by which a user knows it
	Files     []*File
	Projects  [][]*File // of Compose, each in the order of merging
	Renderers []Renderer
	// Doubtful are the places that were left out as alternatives, although they may add to it.
	Doubtful []string
	// IsAskedFor tells that it comes first because the user has named its environment.
	IsAskedFor bool

	paths     []string // import it, together with what the renderers print
	stage     environments.Stage
	objects   map[string][]manifests.Identity // by name
	workloads int
}

// Renderer makes manifests of a kustomization or a chart.
type Renderer struct {
	Dir     string
	Matters bool // a scenario may depend on what it does

	prepare, command string
}

// Command returns the line that imports a description together with other paths.
func (d *Description) Command(others []string) string {
	line := "nines import"
	if d.Renderers != nil {
		line = pipeline(d.Renderers) + " | nines import -"
	}
	for _, file := range slices.Concat(d.paths, others) {
		line += " " + argument(file)
	}
	return line
}

// pipeline is written so that both sh and cmd.exe understand it.
func pipeline(renderers []Renderer) (line string) {
	var commands []string
	for _, r := range renderers {
		if r.prepare != "" {
			line += r.prepare + " && "
		}
		commands = append(commands, r.command)
	}
	if len(commands) == 1 {
		return line + commands[0]
	}
	return line + "(" + strings.Join(commands, " && echo --- && ") + ")"
}

func argument(file string) string {
	if strings.HasPrefix(file, "-") {
		file = "./" + file
	}
	return shell.Quote(untrusted.Path(file))
}

// Add joins another description of the same form to d.
func (d *Description) Add(other *Description) {
	d.Form = other.Form
	d.Places = append(d.Places, other.Places...)
	d.Files = append(d.Files, other.Files...)
	d.Projects = append(d.Projects, other.Projects...)
	d.Renderers = append(d.Renderers, other.Renderers...)
	d.Doubtful = append(d.Doubtful, other.Doubtful...)
	d.paths = append(d.paths, other.paths...)
	if d.stage == environments.Unmarked {
		d.stage = other.stage
	}
	for _, named := range other.objects {
		d.define(named...)
	}
}

// Objects returns the manifests of all its files.
func (d *Description) Objects() *manifests.Set {
	all, seen := new(manifests.Set), map[*File]bool{}
	for _, f := range d.Files {
		if !seen[f] {
			all.Add(&f.Objects)
		}
		seen[f] = true
	}
	return all
}

func (d *Description) define(objects ...manifests.Identity) {
	if d.objects == nil {
		d.objects = map[string][]manifests.Identity{}
	}
	for _, o := range objects {
		d.objects[o.Name] = append(d.objects[o.Name], o)
		if o.Runs {
			d.workloads++
		}
	}
}

// defineWorkload adds one of which only the name is known.
func (d *Description) defineWorkload(name string) {
	if d.objects[name] == nil {
		d.define(manifests.Identity{Name: name, Runs: true})
	}
}

// overlap counts the objects of one description by what another has of them.
type overlap struct {
	shared, changed int // workloads that both define, and those of them that differ
	added           int // objects that only it defines
}

func (d *Description) overlap(other *Description) (n overlap) {
	for name, named := range d.objects {
		for _, o := range named {
			switch i := slices.IndexFunc(other.objects[name], o.Rivals); {
			case i < 0:
				n.added++
			case o.Runs:
				n.shared++
				if !o.Repeats(other.objects[name][i]) {
					n.changed++
				}
			}
		}
	}
	return n
}

// Overlaps tells whether two descriptions define a workload of the same name.
func (d *Description) Overlaps(other *Description) bool { return d.overlap(other).shared > 0 }

// Plain describes files of manifests as they are.
func Plain(files ...*File) *Description {
	d := &Description{Files: files}
	for _, f := range files {
		d.Places, d.paths = append(d.Places, f.Path), append(d.paths, f.Path)
		d.define(f.Objects.Identities()...)
	}
	return d
}

// IsForProduction tells that its path or its namespace says so.
func (d *Description) IsForProduction() bool { return d.stage == environments.Production }

// IsForTests tells that its path or its namespace says so.
func (d *Description) IsForTests() bool { return d.stage == environments.Test }
