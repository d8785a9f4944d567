package discovery

import (
	"errors"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"nines/experiments/internal/importer/compose"
	"nines/experiments/internal/importer/manifests"
	"nines/experiments/internal/importer/yamltree"
)

// Form is a way to describe a system.
type Form int

// A description has one of the first three forms.
const (
	Manifests Form = iota
	Compose
	Chart
	Kustomization
)

// File is a file that may describe part of a system.
type File struct {
	Path    string
	Form    Form
	Text    []byte // in UTF-8
	Objects manifests.Set
	Problem error // why it cannot be read, with its path
	// IsOnlyOverride means that it is a Compose file only if it overrides another, because it defines no service.
	IsOnlyOverride bool
}

var (
	kustomizationNames = []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}
	composeName        = regexp.MustCompile(`^((docker|podman)-)?compose([._-].*)?\.ya?ml(\.\w+)?$`)

	versionLine = regexp.MustCompile(`(?m)^[-\s\x{a0}]*apiVersion:[ \x{a0}]*["']?(v1\b|[\w.-]+/|[{$])|\{\s*"?apiVersion"?:|"apiVersion":`)
	kindLine    = regexp.MustCompile(`(?m)^kind:[ "']*(\w*)`)
	// nonServiceKind matches the kinds of objects that define no service, so that an error in them is not a gap in the
	// import.
	nonServiceKind = regexp.MustCompile(`^(Secret|(Cron)?Job|ServiceAccount|(Cluster)?(Role|RoleBinding|Issuer)|Certificate|Namespace|Config|CustomResourceDefinition)$`)
	// pipelineLine shows a file of a CI system, whose steps may quote manifests.
	pipelineLine = regexp.MustCompile(`(?m)^(jobs|steps|stages|pipelines):`)
)

// FormByName returns the form that a file's name implies. The default is Manifests.
func FormByName(file string) Form {
	switch name := path.Base(file); {
	case name == "Chart.yaml":
		return Chart
	case slices.Contains(kustomizationNames, name):
		return Kustomization
	case strings.Contains(name, "compose") && composeName.MatchString(name):
		return Compose
	}
	return Manifests
}

// Parse classifies and reads a UTF-8 file. Content takes precedence over the name. It returns nil for a file of no
// known form.
func Parse(name string, text []byte) *File {
	f := &File{Path: name, Text: text}
	f.Problem = f.Objects.Read(name, text)
	switch byName := FormByName(name); {
	case len(f.Objects.Identities()) > 0: // it defines Kubernetes objects
	case byName == Chart || byName == Kustomization:
		f.Form, f.Problem = byName, nil
	case f.Problem == nil:
	case compose.Is(text), byName == Compose && hasServices(text):
		f.Form, f.Problem = Compose, nil
	case errors.Is(f.Problem, manifests.ErrNoManifest):
		return nil
	}
	return f
}

// ParseOverride returns the file for a text that may override a Compose file, or nil. It is meant for texts that
// Parse does not recognize.
func ParseOverride(name string, text []byte) *File {
	if !compose.MayOverride(text) {
		return nil
	}
	return &File{Path: name, Form: Compose, Text: text, IsOnlyOverride: true}
}

// IsDefaultOverride reports whether docker compose applies a file without being told to.
func IsDefaultOverride(file string) bool { return slices.Contains(overrideNames, path.Base(file)) }

// hasServices reports whether a text has a non-empty services key, or might have one but cannot be parsed.
func hasServices(text []byte) bool {
	top, isValid := decode[map[string]yaml.Node](text)
	return !isValid || len(top["services"].Content) > 0
}

// Matters reports whether a file with a problem may hold a part of the system.
func (f *File) Matters() bool {
	if f.Text == nil || f.Form != Manifests {
		return true
	}
	kinds := kindLine.FindAllSubmatch(f.Text, -1)
	mayRun := kinds == nil || slices.ContainsFunc(kinds, func(match [][]byte) bool { return !nonServiceKind.Match(match[1]) })
	return mayRun && versionLine.Match(f.Text) && !pipelineLine.Match(f.Text)
}

func (f *File) dir() string { return path.Dir(f.Path) }

// decode decodes as much as it can of the first YAML document in a text, and reports whether there was no error.
func decode[T any](text []byte) (value T, isValid bool) {
	if len(text) > yamltree.BytesMax {
		return value, false
	}
	for root, problem := range yamltree.Documents(text) {
		isValid = problem == nil && root.Load(&value, yaml.WithUniqueKeys(false)) == nil
		return value, isValid
	}
	return value, true
}

// scalars returns all keys and values within a node.
func scalars(n yaml.Node) (all []string) {
	if n.Kind == yaml.ScalarNode {
		return []string{n.Value}
	}
	for _, child := range n.Content {
		all = append(all, scalars(*child)...)
	}
	return all
}
