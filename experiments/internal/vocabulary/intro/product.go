package intro

import (
	"cmp"
	"strconv"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/vocabulary/product"
)

// Product is the introduction to a product.
type Product struct {
	Example  string    // a whole scenario
	Main     []MainKey // its most important settings
	Failover *Failover // nil if the product has no leader, or no written introduction
}

// Failover is how long writes fail after the leader of three machines has failed, with default
// settings. Most products notice a killed process sooner than a crashed machine, because the
// operating system closes the connections of the process.
type Failover struct{ Kill, Crash Seconds }

// Seconds is a range of whole seconds.
type Seconds struct{ Min, Max int }

// OfProduct returns the written introduction to a product. A product whose file has none
// gets a generic scenario and its first settings.
func OfProduct(p *product.Product) Product {
	entry := writtenFor(p)
	if entry == nil {
		in := Product{Example: plainScenario(cmp.Or(p.Example, "{kind: "+p.Name+"}"))}
		for _, s := range p.Settings[:min(len(p.Settings), MainMax)] {
			in.Main = append(in.Main, MainKey{s.Name, defaultWithUnit(s), s.Doc})
		}
		return in
	}
	in := Product{Example: entry.Get("example").Text}
	for _, e := range entry.Get("main").Entries {
		if s := p.Named(e.Key.Text); s != nil {
			in.Main = append(in.Main, MainKey{s.Name, defaultWithUnit(*s), e.Value.Text})
		}
	}
	if n := entry.Get("failover"); n != nil {
		in.Failover = &Failover{Kill: seconds(n.Get("kill")), Crash: seconds(n.Get("crash"))}
	}
	return in
}

// writtenFor returns the section of a product's file that introduces it, or nil.
func writtenFor(p *product.Product) *document.Node {
	ownKind := &experiments.Registry{Systems: []*experiments.System{p.Kind}}
	return product.Open(ownKind, p.Name).Section(product.IntroductionSection)
}

func seconds(pair *document.Node) Seconds {
	var ends [2]int
	for i, item := range pair.Items {
		n, err := strconv.Atoi(item.Text)
		if err != nil {
			panic(err) // the file is embedded
		}
		ends[i] = n
	}
	return Seconds{ends[0], ends[1]}
}

// defaultWithUnit omits the unit after words, and after 0 and -1, which usually mean "off".
func defaultWithUnit(s product.Setting) string {
	if n, err := strconv.ParseFloat(s.Default, 64); err == nil && n > 0 {
		return s.Default + s.Unit
	}
	return s.Default
}
