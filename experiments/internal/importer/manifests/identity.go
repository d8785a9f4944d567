package manifests

import (
	"maps"
	"slices"
	"strings"
)

// Identity tells one object from the others of a cluster.
type Identity struct {
	Kind, Namespace, Name string
	Runs                  bool // it has containers

	object *object
}

// Identities returns those of the objects that were read.
func (s *Set) Identities() (all []Identity) {
	for _, o := range s.objects {
		if o.Kind == "Job" { // it is no workload, so it does not tell descriptions apart
			continue
		}
		all = append(all, Identity{o.Kind, o.Metadata.Namespace, o.Metadata.Name, len(o.pod().Containers) > 0, o})
	}
	return all
}

// Rivals tells whether two objects define the same thing. A StatefulSet may stand for a Deployment.
func (a Identity) Rivals(b Identity) bool {
	return a.Name == b.Name && fits(a.Namespace, b.Namespace) && (a.Kind == b.Kind || a.Runs && b.Runs)
}

// Repeats tells whether two objects agree in all that is read.
func (a Identity) Repeats(b Identity) bool {
	texts := map[*object]string{}
	return a.object.text(texts) == b.object.text(texts)
}

// Add adds all that another set has read.
func (s *Set) Add(other *Set) {
	s.objects, s.unread = append(s.objects, other.objects...), append(s.unread, other.unread...)
}

// IsEmpty tells that nothing was read.
func (s *Set) IsEmpty() bool { return len(s.objects)+len(s.unread) == 0 }

// AddConfigMap adds one that no file has as an object.
func (s *Set) AddConfigMap(name string, data map[string]string) {
	o := &object{Kind: "ConfigMap", Metadata: metadata{Name: name}, Data: map[string]string{}}
	for _, key := range slices.Sorted(maps.Keys(data)) {
		o.Data[strings.ToLower(key)] = data[key]
	}
	s.objects = append(s.objects, o)
}
