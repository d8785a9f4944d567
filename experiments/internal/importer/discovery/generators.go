package discovery

import (
	"maps"
	"path"
	"slices"
	"strings"
)

// generator is an entry of configMapGenerator. Many repositories keep all their addresses there, so
// it is read although the rest of a kustomization needs kubectl.
type generator struct {
	Name, Behavior        string
	Literals, Envs, Files []string
}

// generate lays the generators of a kustomization over those of its bases.
func (o *overlay) generate(f *File) {
	keys, _ := decode[struct { // what is wrong with it has made a change that matters
		Generators []generator `yaml:"configMapGenerator"`
	}](f.Text)
	for _, g := range keys.Generators {
		if g.Behavior != "merge" {
			o.generated[g.Name] = map[string]string{}
		}
		if data := o.generated[g.Name]; data != nil { // or it changes a plain ConfigMap, which is read as it is
			maps.Copy(data, g.data(func(name string) string { return o.Text(path.Join(f.dir(), name)) }))
		}
	}
}

func (g generator) data(read func(name string) string) map[string]string {
	data := map[string]string{}
	pairs := slices.Clone(g.Literals)
	for _, name := range g.Envs {
		pairs = slices.AppendSeq(pairs, strings.Lines(read(name)))
	}
	for _, pair := range pairs {
		if key, value, is := strings.Cut(strings.TrimSpace(pair), "="); is && !strings.HasPrefix(key, "#") {
			data[key] = value
		}
	}
	for _, entry := range g.Files {
		key, name, hasKey := strings.Cut(entry, "=")
		if !hasKey {
			key, name = path.Base(entry), entry
		}
		data[key] = read(name)
	}
	return data
}

// generatedFile returns the ConfigMaps that the generators make.
func (o *overlay) generatedFile() *File {
	f := &File{Path: o.top.Path}
	for _, name := range slices.Sorted(maps.Keys(o.generated)) {
		f.Objects.AddConfigMap(name, o.generated[name])
	}
	return f
}
