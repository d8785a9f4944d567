package product

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"nines/experiments/document"
)

// scopes are the sections and names under which a value counts more than usual, or less.
type scopes struct{ specific, general []string }

// precedence says which of several values of a setting counts.
type precedence struct {
	scopes
	lowest   bool     // of two in one scope, the lower limit counts
	yieldsTo []string // other settings that the cases of the product prefer to it
}

// scope ranks the places at which a value can be written.
type scope int

const (
	general scope = iota - 1
	ordinary
	specific
)

// scopeOf returns that of a value whose path has these sections and this name.
func (s scopes) scopeOf(steps []string) scope {
	isAmong := func(names []string) bool {
		return slices.ContainsFunc(steps, func(step string) bool {
			return slices.ContainsFunc(names, func(name string) bool { return sameName(name, step) })
		})
	}
	switch {
	case isAmong(s.specific):
		return specific
	case isAmong(s.general):
		return general
	}
	return ordinary
}

func readScopes(r *document.Reader, specific, general *document.Node) scopes {
	return scopes{Texts(r, specific), Texts(r, general)}
}

// Overrides tells whether a value wins over another of the same setting, in whichever order they are
// written. The more specific scope wins, then the lower limit if the setting says so, and then its own name.
func (w Written) Overrides(other Written) bool {
	if w.Setting == nil || w.Setting != other.Setting || other.site != "" {
		return false
	}
	order := cmp.Compare(w.scope, other.scope)
	if order == 0 && w.Setting.lowest && !sameName(w.Name(), other.Name()) {
		order = cmp.Compare(other.limit(), w.limit())
	}
	return order > 0 || order == 0 && w.byName && !other.byName
}

// limit returns the value as a bound. A word or a negative number stands for none. A wrong
// value comes first, so that it is reported.
func (w Written) limit() float64 {
	switch v, err := w.Setting.parse(w.Value.Text); {
	case err != nil:
		return math.Inf(-1)
	case v.isNumber && v.number >= 0:
		return v.number
	}
	return math.Inf(1)
}

// Name returns the dotted path of the value.
func (w Written) Name() string { return strings.Join(w.Path, ".") }

// Winner returns the value that counts in the place of this one, if that is another.
func (w Written) Winner(all []Written) (winner Written, overridden bool) {
	winner = w
	for _, other := range all {
		isPreferred := w.Setting != nil && other.Setting != nil && slices.Contains(winner.Setting.yieldsTo, other.Setting.Name)
		if isPreferred || other.Overrides(winner) {
			winner, overridden = other, true
		}
	}
	return winner, overridden
}

// Repeats tells whether two entries give a setting the same value.
func (w Written) Repeats(other Written) bool {
	isOtherEntry := w.Setting == other.Setting && w.site == other.site && w.Name() != other.Name()
	return isOtherEntry && w.Setting.InUnit(w.Value.Text) == w.Setting.InUnit(other.Value.Text)
}

// Replaces tells whether a change of a scenario is meant for one of its earlier values, which has another
// path. It is meant for the one that counts, unless it is written for a general scope.
func (w Written) Replaces(old Written, earlier []Written) bool {
	if old.Setting == nil || old.Setting != w.Setting {
		return false
	}
	if w.scope == general {
		return old.scope == general
	}
	return !slices.ContainsFunc(earlier, func(other Written) bool { return other.Overrides(old) })
}
