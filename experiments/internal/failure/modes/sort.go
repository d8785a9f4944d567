package modes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
)

// Sort says which incidents belong to a mode. The zero value is the time without any fault.
type Sort struct {
	First, Second *Risk              // Second is nil if First is alone; of many, see Table.rarest
	Along         *experiments.Fault // see Incident.along; nil in a meeting
	commons       int                // incidents with a common cause; in a meeting with a shock, its victims; up to countedMax
	followers     string             // the unlikely faults that followed, sorted
	part          Part               // of the targets of a risk, if it has had several blows
	inPart        int                // so many, up to countedMax; of a shock alone, these two name its pattern
	pattern       *pattern           // of a shock that is alone
	Many          bool               // three or more incidents meet
	Band          int                // of the length, or of the size if many meet; the result adds the bands up
	repeats       int                // of many incidents, so many are of Second, up to countedMax
	unaccelerated int                // incidents of a meeting that an accelerated calendar has made no likelier
}

// countedMax bounds the number of modes. So many failures take the majority of 11 replicas.
const countedMax = 6

// Alone tells whether it is one incident.
func (k Sort) Alone() bool { return k.First != nil && k.Second == nil }

// Calm tells whether it is the time without any fault.
func (k Sort) Calm() bool { return k == Sort{} }

// Meeting tells whether it is several incidents.
func (k Sort) Meeting() bool { return k.Many || k.Second != nil }

// ID tells the bands apart, too.
func (k Sort) ID() string {
	name := k.key() + strings.Repeat("+", k.Band) + strings.Repeat("'", k.unaccelerated)
	if k.Many && k.Second != nil {
		if name += " of " + k.First.Name; k.First != k.Second || k.repeats != k.size() {
			name += fmt.Sprintf(" and %d of %s", k.repeats, k.Second.Name)
		}
	}
	if k.followers != "" || k.inPart > 0 || k.commons > 0 && k.Meeting() {
		name += fmt.Sprintf(" with %d %q %d %v", k.commons, k.followers, k.inPart, k.part)
	}
	return name
}

// Line returns what the sorts have in common that share a line of a result.
func (k Sort) Line() Sort {
	switch {
	case k.Many:
		return Sort{Many: true}
	case k.Second != nil:
		return Sort{First: k.First, Second: k.Second}
	}
	return Sort{First: k.First, Along: k.Along}
}

// size returns how many incidents a meeting has at least.
func (k Sort) size() int {
	if k.Many {
		return 3 + k.Band
	}
	return 2
}

// Repeats tells whether all its strikes hit the same targets, so that they can only follow each other.
func (r *Risk) Repeats() bool { return r.Targets == 1 && r.Choices <= 1 }

func (k Sort) String() string {
	if !k.Many && k.Second != nil && k.Second == k.First && k.First.Repeats() {
		return k.First.Name + ", twice in a row"
	}
	return k.key()
}

// CalmName is that of the time without any fault. Like every key, it must not change.
const CalmName = "without any fault"

// key begins the ID, on which random draws depend.
func (k Sort) key() string {
	switch {
	case k.Many:
		return "three or more at once"
	case k.First == nil:
		return CalmName
	case k.Second == k.First:
		return k.First.Name + ", two at once"
	case k.Second != nil:
		return k.First.Name + " and " + k.Second.Name + " at once"
	case k.Along == k.First.Fault:
		return k.First.Name + ", common cause"
	case k.Along != nil:
		return k.First.Name + ", then " + k.Along.Name
	}
	return k.First.Name
}

// likely is the chance from which the first trials of a mode meet a follower anyway.
const likely = 0.25

// with adds what chance has made of some incidents.
func (k Sort) with(all []Incident) Sort {
	var followers []string
	for _, in := range all {
		if in.Common() {
			k.commons = min(k.commons+1, countedMax)
		}
		for _, b := range in.Blows[1:] {
			if f := b.Fault; f.Chance != nil && *f.Chance < likely && !IsRescue(f) {
				followers = append(followers, f.Name)
			}
		}
		if in.Errs != nil {
			followers = append(followers, Mistake.Name)
		}
	}
	slices.Sort(followers)
	k.followers = strings.Join(followers[:min(len(followers), countedMax)], "\n")
	k.part, k.inPart = sharedPart(all)
	if slices.ContainsFunc(all, func(in Incident) bool { return in.Risk.shock != nil }) {
		k.commons = min(countVictims(all), countedMax)
	}
	return k
}

// countVictims counts the different targets of some incidents. With shocks, the number of the
// incidents says little about it, and a machine that is down already adds no harm.
func countVictims(all []Incident) int {
	var victims []int64
	for _, in := range all {
		for _, b := range in.Blows {
			if r := in.Risk; b.Fault == r.Fault && r.Victims != nil {
				victims = append(victims, r.Victims[b.Turn%r.Targets])
			}
		}
	}
	slices.Sort(victims)
	return len(slices.Compact(victims))
}

// ofPattern returns the sort of one incident of a shock. All that the pattern leaves to chance is left out.
func (k Sort) ofPattern(p *pattern) Sort {
	k.pattern, k.commons = p, min(p.count, 1)
	if p.count > 0 {
		k.part, k.inPart = k.First.shock.parts[p.part].Part, p.count
	}
	return k
}

// StrikesSeveral tells whether it is one incident of a shock, with two or more targets.
func (k Sort) StrikesSeveral() bool { return k.pattern != nil && k.pattern.count > 0 }

// sharedPart returns the smallest part that some incidents hit more than once, and how often. A
// part with more than half of the targets does not count, because that is the usual case.
func sharedPart(all []Incident) (_ Part, count int) {
	var hit []Part
	for _, in := range all {
		for _, b := range in.Blows {
			if parts := in.Risk.Parts; parts != nil && b.Fault == in.Risk.Fault && parts[b.Turn].Size > 1 && 2*parts[b.Turn].Size <= len(parts) {
				hit = append(hit, parts[b.Turn])
			}
		}
	}
	slices.SortFunc(hit, func(a, b Part) int {
		return cmp.Or(a.Size-b.Size, cmp.Compare(a.System, b.System), cmp.Compare(a.Role, b.Role))
	})
	for i, p := range hit {
		for count = 1; i+count < len(hit) && hit[i+count] == p; count++ {
		}
		if count > 1 {
			return p, min(count, countedMax)
		}
	}
	return Part{}, 0
}

// Shared returns the part that has had several of the blows, and how many; 0 if there is none.
func (k Sort) Shared() (Part, int) { return k.part, k.inPart }
