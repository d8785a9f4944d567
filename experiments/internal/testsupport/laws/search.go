package laws

import (
	"cmp"
	"iter"
	"math/rand/v2"
	"slices"

	"nines/sim"
)

// refusalsPerRun bounds a search in which nearly all scenarios are refused.
const refusalsPerRun = 4

// search looks for a witness in so many runs. Beside the fixed choices it may set the free keys.
func (s *Suite) search(k *key, fixed []choice, free func(*key) bool, runs int) *witness {
	settable := func(other *key) bool {
		taken := slices.ContainsFunc(fixed, func(c choice) bool { return c.key == other })
		return !k.within(other) && !other.within(k) && !taken && len(other.values) > 0 && free(other)
	}
	left := runs * refusalsPerRun
	for w := range s.guesses(k, settable) {
		w.beside = slices.Concat(fixed, w.beside)
		switch s.judge(w) {
		case acts:
			return w
		case silent:
			left -= refusalsPerRun
		default:
			left--
		}
		if left <= 0 {
			break
		}
	}
	return nil
}

// guesses yields scenarios without end, the likeliest first: where the key before this one
// acts, each weather, and then mixtures at random. They are the same each time.
func (s *Suite) guesses(k *key, settable func(*key) bool) iter.Seq[*witness] {
	others := slices.DeleteFunc(slices.Clone(s.keys), func(other *key) bool { return !settable(other) })
	siblings := slices.DeleteFunc(slices.Clone(others), func(other *key) bool { return other.parent != k.parent })
	var starts []witness
	for _, w := range s.fitting() {
		starts = append(starts, witness{weather: w, otherKind: s.usualGuest()})
	}
	near := s.near(k, settable)
	first := slices.Concat(near[:min(2, len(near))], starts)
	likeliest := cmp.Or(s.witnesses[k], &witness{choice: choice{k, k.values[0]}}) // the first value may be the default
	return func(yield func(*witness) bool) {
		for _, w := range first {
			if w.choice = likeliest.choice; !yield(&w) {
				return
			}
		}
		for _, w := range s.fromRecipe(k, starts, siblings) {
			if !yield(&w) {
				return
			}
		}
		random := rand.New(rand.NewPCG(sim.HashString(k.path), 0))
		for {
			w := pick(random, starts)
			if len(near) > 0 && random.IntN(3) > 0 {
				w = pick(random, near)
			}
			if random.IntN(4) == 0 && len(s.guests) > 0 {
				w.otherKind = pick(random, s.guests)
			}
			w.choice, w.replication = choice{k, pick(random, k.values)}, random.Uint64N(3)
			if w.beside = slices.Concat(w.beside, draw(random, siblings, 3), draw(random, others, 1)); !yield(&w) {
				return
			}
		}
	}
}

// A recipe is a setting in which a key of a call acts, and which chance would rarely bring together.
type recipe struct {
	value    string
	callee   string            // the kind of the helper; "" for the usual one
	siblings map[string]string // values, by the name of the key
}

// recipes are listed by the name of a call policy. They do not apply to a kind's own key of that name.
var recipes = map[string]recipe{
	"read-level":    {value: "one", callee: "quorum", siblings: map[string]string{"do": "read"}},
	"write-level":   {value: "one", callee: "quorum", siblings: map[string]string{"do": "write"}},
	"retry-refused": {value: "true", siblings: map[string]string{"retry": "{}", "breaker": "{minimum-calls: 1}"}},
	"tcp":           {value: "{user-timeout: 20ms}", siblings: map[string]string{"timeout": "2s"}},
}

// fromRecipe returns a guess for each weather, if the key has a recipe.
func (s *Suite) fromRecipe(k *key, starts []witness, siblings []*key) (all []witness) {
	r, known := recipes[k.Name]
	lacksCallee := r.callee != "" && !slices.Contains(s.guests, r.callee)
	if !known || !isPolicy(k.Param) || lacksCallee {
		return nil
	}
	for _, w := range starts {
		w.otherKind, w.choice = cmp.Or(r.callee, w.otherKind), choice{k, r.value}
		for _, other := range siblings {
			if value, needed := r.siblings[other.Name]; needed {
				w.beside = append(w.beside, choice{other, value})
			}
		}
		all = append(all, w)
	}
	return all
}

// near returns the witnesses of the other keys of a map, the latest first, each with its
// own key set. A key often acts only where another one does.
func (s *Suite) near(k *key, settable func(*key) bool) (all []witness) {
	for _, other := range slices.Backward(s.keys) {
		if known := s.witnesses[other]; known != nil && (other.parent == k.parent || other == k.parent) {
			w := *known
			w.beside = slices.DeleteFunc(append(slices.Clone(w.beside), w.choice), func(c choice) bool { return !settable(c.key) })
			all = append(all, w)
		}
	}
	return all
}

// usualGuest returns the kind of helper that is likeliest to fit.
func (s *Suite) usualGuest() string {
	// One that keeps no data is cheap, and fails at once when it is down.
	simple := slices.IndexFunc(s.guests, func(kind string) bool { return s.registry.System(kind).Verbs == nil })
	if kind := s.setups[len(s.setups)-1].helper(); kind != "" || len(s.guests) == 0 {
		return kind
	}
	return s.guests[max(0, simple)]
}

func pick[T any](random *rand.Rand, all []T) T { return all[random.IntN(len(all))] }

// draw sets up to so many keys.
func draw(random *rand.Rand, keys []*key, most int) (choices []choice) {
	for _, i := range random.Perm(len(keys))[:min(len(keys), random.IntN(most+1))] {
		choices = append(choices, choice{keys[i], pick(random, keys[i].values)})
	}
	return choices
}
