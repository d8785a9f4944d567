package appconfig

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"nines/experiments/internal/importer/workload"
	"nines/experiments/internal/importer/yamltree"
)

// File is one of an application's configuration files.
type File struct {
	Path string   // as a question shows it
	Dirs []string // the directory names from the repository's root to the file
	Text string
}

var (
	// fileName captures the profile, with one group for each naming convention.
	fileName   = regexp.MustCompile(`^(?:application(?:-([\w-]+))?\.(?:ya?ml|properties)|appsettings(?:\.([\w-]+))?\.json|\.env(?:\.([\w-]+))?)$`)
	railsNames = []string{"database.yml", "cable.yml", "redis.yml", "mongoid.yml"}
)

// Is reports whether a path is an application configuration file.
func Is(file string) bool {
	name := path.Base(file)
	if strings.HasPrefix(name, "app") || strings.HasPrefix(name, ".env") {
		return fileName.MatchString(name)
	}
	return slices.Contains(railsNames, name) && path.Base(path.Dir(file)) == "config"
}

// section is a part of a file that is active or inactive as a whole, such as one YAML document.
type section struct {
	file     string
	profiles string // the profiles that activate it; "" if it is always active
	settings []workload.Setting
}

var notInKey = regexp.MustCompile(`[^a-z0-9]+`)

// normalizedKey gives spring.datasource.url and SPRING_DATASOURCE_URL one spelling.
func normalizedKey(name string) string { return notInKey.ReplaceAllString(strings.ToLower(name), "") }

// sections splits a file into sections. The profile comes from the file name, or else from Spring's activation
// keys.
func (f File) sections() (all []section) {
	name := path.Base(f.Path)
	if slices.Contains(railsNames, name) {
		return f.railsSections()
	}
	for _, settings := range f.documents() {
		values := valuesOf(settings)
		// The keys are spring.config.activate.on-profile and spring.profiles, normalized.
		profiles := cmp.Or(fileName.ReplaceAllString(name, "$1$2$3"), values["springconfigactivateonprofile"], values["springprofiles"])
		all = append(all, section{f.Path, profiles, settings})
	}
	return all
}

var (
	assignment   = regexp.MustCompile(`(?m)^[ \t]*(?:export +|%prod\.)?([\w.\[\]-]+)[ \t]*[=:][ \t]*(.*?)(?: #.*)?$`)
	continuation = regexp.MustCompile(`\\\r?\n[ \t]*`)
	// These match syntax that the YAML parser rejects. Each match is replaced by its first group.
	jsonComment   = regexp.MustCompile(`("(?:[^"\\]|\\.)*")|//.*|/\*(?s:.*?)\*/`)
	mavenProperty = regexp.MustCompile(`(\s)@[\w.-]+@`)
)

// documents returns the flattened settings of each document in a YAML, JSON, properties or env file.
func (f File) documents() (all [][]workload.Setting) {
	separator, notYAML := "_", mavenProperty
	switch path.Ext(f.Path) {
	case ".json":
		separator, notYAML = "__", jsonComment // as in the variables of .NET
	case ".yml", ".yaml":
	default:
		for text := range strings.SplitSeq(f.Text, "\n#---") {
			all = append(all, assignments(text))
		}
		return all
	}
	for root, problem := range yamltree.Documents([]byte(notYAML.ReplaceAllString(f.Text, "$1"))) {
		if problem != nil {
			return [][]workload.Setting{f.asText()}
		}
		all = append(all, flatten(root, "", separator))
	}
	return all
}

// asText returns the whole file as one setting, so that a file that cannot be parsed is still searched for
// addresses.
func (f File) asText() []workload.Setting {
	return []workload.Setting{{Name: path.Base(f.Path), Value: f.Text}}
}

func assignments(text string) (all []workload.Setting) {
	for _, m := range assignment.FindAllStringSubmatch(continuation.ReplaceAllString(text, ""), -1) {
		all = append(all, workload.Setting{Name: m[1], Value: strings.ReplaceAll(strings.Trim(m[2], "\"' \r"), `\:`, ":")})
	}
	return all
}

var (
	rubyVariable = regexp.MustCompile(`<%=\s*ENV(?:\.fetch\(|\[)["'](\w+)["'](?:[^"'%]*["']([^"']*)["'])?.*?%>`)
	rubyCode     = regexp.MustCompile(`(?s)<%.*?%>`)
)

// railsSections returns a section for each Rails environment. ERB lookups of ENV become ${NAME:-default}, and
// other Ruby code is dropped.
func (f File) railsSections() (all []section) {
	text := rubyCode.ReplaceAllString(rubyVariable.ReplaceAllString(f.Text, "$${$1:-$2}"), "")
	for root, problem := range yamltree.Documents([]byte(text)) {
		if problem != nil {
			return []section{{f.Path, "", f.asText()}}
		}
		for profile, n := range entries(root) {
			all = append(all, section{f.Path, profile, flatten(&n, strings.TrimSuffix(path.Base(f.Path), ".yml"), "_")})
		}
	}
	slices.SortStableFunc(all, func(a, b section) int { return cmp.Compare(a.profiles, b.profiles) })
	return all
}

// entries returns the entries of a mapping, with merge keys applied.
func entries(n *yaml.Node) (all map[string]yaml.Node) {
	_ = n.Load(&all, yaml.WithUniqueKeys(false)) // other nodes have no entries
	return all
}

// flatten names each value by the keys that lead to it. The items of a list share a name.
func flatten(n *yaml.Node, name, separator string) (all []workload.Setting) {
	switch n.Kind {
	case yaml.ScalarNode:
		return []workload.Setting{{Name: strings.TrimPrefix(name, separator), Value: n.Value}}
	case yaml.MappingNode:
		inner := entries(n)
		for _, key := range slices.Sorted(maps.Keys(inner)) {
			all = append(all, flatten(new(inner[key]), name+separator+key, separator)...)
		}
	default:
		for _, item := range n.Content {
			all = append(all, flatten(item, name, separator)...)
		}
		if len(all) > 1 && n.Content[0].Kind == yaml.ScalarNode { // such as the members of one cluster
			return []workload.Setting{{Name: all[0].Name, Value: valuesOf(all)[normalizedKey(name)]}}
		}
	}
	return all
}
