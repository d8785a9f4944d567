package course

import (
	"slices"

	"nines/experiments/document"
)

// PanesMax is how many variants the lab shows side by side.
const PanesMax = 2

// definedByTour returns the variants that the moments of a tour define.
func definedByTour(tree *document.Node) (variants []document.Entry) {
	tour := tree.Get("tour")
	if tour == nil {
		return nil
	}
	for _, moment := range tour.Items {
		defined := moment.Get("define")
		if defined != nil {
			variants = append(variants, defined.Entries...)
		}
	}
	return variants
}

// allVariants returns those of the study, and then those of the tour, as a map.
func allVariants(tree *document.Node) *document.Node {
	var ofStudy []document.Entry
	study := At(tree, "study.variants")
	if study != nil {
		ofStudy = study.Entries
	}
	return document.NewMap(slices.Concat(ofStudy, definedByTour(tree))...)
}

// TourScenario returns a scenario whose variants are those that the tour of a tree defines, or nil
// if it defines none. Whether they fit the tree shows when that is decoded.
func TourScenario(tree *document.Node) *document.Node {
	variants := definedByTour(tree)
	if variants == nil {
		return nil
	}
	return With(unwatched(tree), "study.variants", document.NewMap(variants...))
}

// readDefine returns the names that are taken, with those that a moment defines.
func readDefine(r *document.Reader, n *document.Node, taken []string) []string {
	for _, variant := range r.Named(n) {
		if slices.Contains(taken, variant.Key.Text) {
			r.Errorf(variant.Key, "there is already a variant %q", variant.Key.Text)
		}
		r.Map(variant.Value)
		taken = append(taken, variant.Key.Text)
	}
	return taken
}

// readShow reads the variants on screen.
func readShow(r *document.Reader, n *document.Node, known []string) (shown []string) {
	for _, item := range oneOrList(r, n) {
		name := among(r, item, "variant", known)
		if slices.Contains(shown, name) {
			r.Errorf(item, "this variant is listed twice")
		}
		shown = append(shown, name)
	}
	if n != nil && (len(shown) == 0 || len(shown) > PanesMax) {
		r.Errorf(n, "the lab shows one or two variants at a time")
	}
	return shown
}
