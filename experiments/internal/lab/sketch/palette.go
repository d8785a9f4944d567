package sketch

import (
	"cmp"
	"embed"
	"math"
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/scenarios/trees"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/internal/vocabulary/product"
)

//go:embed palette.yaml templates
var files embed.FS

func embedded(name string) (text string, tree *document.Node) {
	raw, _ := files.ReadFile(name + ".yaml")
	return string(raw), trees.Must(name, raw)
}

// Template is a design to begin with.
type Template struct {
	Name  string        `json:"name"`
	Title language.Both `json:"title"`
	Text  string        `json:"text"`
}

// Item is something that the action add takes as its value.
type Item struct {
	Name  string        `json:"name"`
	Title language.Both `json:"title"`
}

// Palette is what a design can be made of. The first template is empty.
type Palette struct {
	Templates []Template `json:"templates"`
	Items     []Item     `json:"items"`
}

// The items that are no products.
const usersItem, serviceItem, cacheItem = "users", "service", cacheKind

// redisItem is a store, until it is connected to another one.
const redisItem = "redis"

// NewPalette returns the templates, and the items in the order of their places.
func NewPalette(reg *experiments.Registry) (p Palette) {
	for _, name := range []string{"empty", "web-shop", "pipeline", "two-regions", "replicated-store"} {
		text, tree := embedded("templates/" + name)
		p.Templates = append(p.Templates, Template{name, language.Both(tree.Get("title").Text), text})
	}
	p.Items = []Item{{usersItem, "Users"}, {serviceItem, "Service"}, {cacheItem, "Redis cache"}}
	for _, one := range product.All(reg) {
		p.Items = append(p.Items, Item{one.Name, language.Both(one.Title)})
	}
	places := map[Item]int{}
	for _, item := range p.Items {
		place, _ := strconv.Atoi(text(listing(reg, item.Name).Get("place"))) // 0 without one
		places[item] = cmp.Or(place, math.MaxInt)
	}
	slices.SortStableFunc(p.Items, func(a, b Item) int { return cmp.Compare(places[a], places[b]) })
	return p
}

// listing returns what palette.yaml or the file of a product says of an item, or nil.
func listing(reg *experiments.Registry, item string) *document.Node {
	_, listed := embedded("palette")
	return cmp.Or(listed.Get(item), product.Open(reg, item).Section(product.DesignerSection))
}

// beginning returns the names that an item may get, its keys, and its number of machines.
func (f *file) beginning(item string, zones int) (names []string, entries []document.Entry, size int) {
	own := listing(f.registry, item)
	if own == nil {
		return []string{item}, nil, 1
	}
	for _, name := range own.Get("names").Items {
		names = append(names, name.Text)
	}
	size, _ = strconv.Atoi(cmp.Or(text(own.Get("size")), strconv.Itoa(max(2, min(zones, 3)))))
	return names, slices.Clone(yamledit.Entries(own.Get("keys"))), size // all designs share the listing
}
