package sketch

import (
	"math"
	"slices"
	"testing"

	"nines/experiments/document"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/systems"
)

// The designer reads these sections leniently, so a slip in one would go unnoticed.
func TestProductsAreListedSoundly(t *testing.T) {
	registry := systems.Builtin()
	owners := map[int64]string{}
	for _, name := range product.Names(registry) {
		product.Open(registry, name).Read(product.DesignerSection, func(r *document.Reader, f *document.Fields) {
			place := r.Int(f.Get("place"), 1, math.MaxInt32)
			if first := owners[place]; first != "" && place != 0 {
				t.Errorf("%s and %s have the place %d", first, name, place)
			}
			owners[place] = name
			if len(product.Texts(r, f.Need("names"))) == 0 {
				t.Errorf("a new %s has no name", name)
			}
			r.Int(f.Get("size"), 0, math.MaxInt32)
			r.OneOf(f.Get("asks"), "read", "write", "publish")
			r.Entries(f.Get("keys"))
		})
	}
}

func TestPaletteIsSortedByPlace(t *testing.T) {
	var names []string
	for _, item := range NewPalette(systems.Builtin()).Items {
		names = append(names, item.Name)
	}
	want := []string{"users", "service", "postgres", "mysql", "mongodb", "cassandra", "redis", "cache", "memcached", "kafka", "rabbitmq", "sqs", "zookeeper"}
	names = slices.DeleteFunc(names, func(name string) bool { return !slices.Contains(want, name) }) // a new product needs no line here
	if !slices.Equal(names, want) {
		t.Errorf("the palette has %v, want %v", names, want)
	}
}
