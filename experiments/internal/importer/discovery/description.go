package discovery

import (
	"slices"
	"strings"

	"nines/experiments/internal/importer/environments"
	"nines/experiments/internal/importer/manifests"
	"nines/experiments/internal/platform/shell"
	"nines/experiments/internal/platform/untrusted"
)

// This file defines descriptions. A Form is manifests, Compose or a chart. A stage is the purpose of an environment,
// or Unmarked if no name shows it. An object Runs if it has containers, Rivals another if both define the same thing,
// and Repeats it if they are equal.

// Description is a set of files that together describe one deployment of the system.
type Description struct {
	Form      Form
	Places    []string // the files and directories that identify it in output
	Files     []*File
	Projects  [][]*File // Compose projects, each with its files in merge order
	Renderers []Renderer
	// Doubtful lists the places that were excluded as alternatives, but may really be part of this deployment.
	Doubtful []string
	// IsAskedFor means that it comes first because the user has named its environment.
	IsAskedFor bool

	importArgs []string // the arguments of "nines import", apart from the renderers' output
	stage      environments.Stage
	objects    map[string][]manifests.Identity // by name
	workloads  int                             // how many of the objects run containers, as a Deployment does
}

// Renderer is the command that turns a kustomization or chart into manifests. It is shown to the user, and never
// run.
type Renderer struct {
	Dir     string
	Matters bool // rendering may change the scenario

	prepare, command string // prepare, if set, must run before command
}

// Command returns the shell command that imports d together with the other paths.
func (d *Description) Command(others []string) string {
	line := "nines import"
	if d.Renderers != nil {
		line = pipeline(d.Renderers) + " | nines import -"
	}
	for _, file := range slices.Concat(d.importArgs, others) {
		line += " " + shellArgument(file)
	}
	return line
}

// pipeline returns a command that prints the output of all renderers. It works in both sh and cmd.exe.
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

// shellArgument quotes a path for a shell, and keeps it from being read as a flag.
func shellArgument(file string) string {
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
	d.importArgs = append(d.importArgs, other.importArgs...)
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

// defineWorkload records a workload of which only the name is known.
func (d *Description) defineWorkload(name string) {
	if d.objects[name] == nil {
		d.define(manifests.Identity{Name: name, Runs: true})
	}
}

// overlap is the result of comparing the objects of one description with another's.
type overlap struct {
	shared, changed int // workloads that both define, and those of them that differ
	added           int // objects that only the first defines
}

// overlap compares each object of d with its competing definition in other, if there is one.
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

// Overlaps reports whether two descriptions define a workload of the same name.
func (d *Description) Overlaps(other *Description) bool { return d.overlap(other).shared > 0 }

// Plain returns a description of files that need no rendering.
func Plain(files ...*File) *Description {
	d := &Description{Files: files}
	for _, f := range files {
		d.Places, d.importArgs = append(d.Places, f.Path), append(d.importArgs, f.Path)
		d.define(f.Objects.Identities()...)
	}
	return d
}

// IsForProduction reports whether the description's path or namespace indicates production.
func (d *Description) IsForProduction() bool { return d.stage == environments.Production }

// IsForTests reports whether the description's path or namespace indicates a test environment.
func (d *Description) IsForTests() bool { return d.stage == environments.Test }
