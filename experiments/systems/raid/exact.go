package raid

import (
	"math"
	"slices"

	"nines/experiments"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
)

// Exact returns the chance that an array loses data, and the mean time between
// losses, as far as they can be computed.
func (o *options) Exact(s *experiments.Scenario, p *experiments.Placed) (forms []experiments.Closed) {
	why, err := o.causes(s, p.Name)
	if err != nil {
		return nil
	}
	c, err := o.chain(why)
	if err != nil {
		return nil
	}
	source := "exact solution of the birth–death chain (Patterson, Gibson and Katz 1988), " + why.repair().String()
	if c.shocks != nil {
		source = "exact solution of the Markov chain with binomial shocks"
	}
	for _, m := range s.Measures {
		if m.Args["event"] != loss.Name || m.Args["when"] != "" || !slices.Equal(s.Tellers(loss.Name, m.Args["system"]), []string{p.Name}) {
			continue
		}
		if expected, ok := c.measure(m.Measure.Name, float64(s.Window.Length())); ok {
			forms = append(forms, experiments.Closed{
				Measure: m.Text, Expected: expected, Tolerance: agreement * expected, Origin: "closed-form",
				Source: source,
			})
		}
	}
	return forms
}

// agreement is the share of an expected loss rate within which a simulation
// must lie to agree with it: to see a tenth, 400 losses are needed.
const agreement = 0.1

// measure returns P(loss) or mtbf(loss) of all arrays in a mission. Where an
// array of several groups is renewed, a loss of one makes the others new as well:
// then the time between losses is not that of the groups.
func (c chain) measure(name string, mission float64) (value float64, ok bool) {
	switch {
	case name == "P":
		value = c.expected(mission, false)
		return -math.Expm1(float64(c.groups*c.arrays) * math.Log1p(-min(value, 1))), value > 0
	case name == "mtbf" && c.renewed && c.groups == 1:
		value = c.expected(mission, true)
		return mission / (float64(c.arrays) * value), value > 0
	}
	return 0, false
}

// expected returns how many losses of a group are expected in a mission: if it
// is not renewed, the probability that there is one.
func (c chain) expected(mission float64, renewed bool) float64 {
	q := c.generator(mission, renewed)
	last := len(c.states)
	states := last + 1 // among which the chain moves
	if renewed {
		states = last
	}
	return exponential(q, states).At(0, last)
}

// exponential returns the exponential of a matrix of rates, of which the first
// states are those of a chain, and further columns count. Only positive terms are
// added and multiplied, so that what is rare is as exact as what is not: the
// rates are made positive by a multiple of the identity, which the sums of the
// rows, known to be 1, take out again.
func exponential(q *mat.Dense, states int) *mat.Dense {
	n, fastest := q.RawMatrix().Rows, 0.0
	for i := range n {
		fastest = max(fastest, -q.At(i, i))
	}
	halvings := max(0, math.Ilogb(fastest)+1)
	step, sum, term := mat.NewDense(n, n, nil), mat.NewDense(n, n, nil), mat.NewDense(n, n, nil)
	step.Scale(math.Ldexp(1, -halvings), q)
	for i := range n {
		step.Set(i, i, float64(math.Ldexp(fastest+q.At(i, i), -halvings)))
		sum.Set(i, i, 1)
		term.Set(i, i, 1)
	}
	// A state is reached from another in at most n steps, and 2^-halvings*fastest
	// is at most 1.
	for k := range n + 20 {
		next := new(mat.Dense)
		next.Mul(term, step)
		next.Scale(1/float64(k+1), next)
		sum.Add(sum, next)
		term = next
	}
	normalise(sum, states)
	for range halvings {
		square := new(mat.Dense)
		square.Mul(sum, sum)
		sum = square
		normalise(sum, states)
	}
	return sum
}

// normalise divides each row by what its states come to.
func normalise(m *mat.Dense, states int) {
	for i := range m.RawMatrix().Rows {
		row := m.RawRowView(i)
		sum := floats.Sum(row[:states])
		if i >= states { // it only counts
			sum = row[i]
		}
		floats.Scale(1/sum, row)
	}
}
