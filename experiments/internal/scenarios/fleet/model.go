package fleet

import (
	"fmt"
	"strconv"
	"strings"

	"nines/sim/dist"
)

// Model is independent failures and one shock. All times are the means of exponential distributions.
type Model struct {
	Life   Seconds // of each machine, until it fails by itself; 0: no machine was ever down
	Repair Seconds // after either sort of failure
	Every  Seconds // between shocks; 0: there are none
	Hits   Share   // of the machines, by each shock
}

// ShockSuffix turns the name of a fault with records into that of its shock.
const ShockSuffix = "-shock"

// Fails tells whether any machine is ever down.
func (m Model) Fails() bool { return m.Life > 0 }

// HasShock tells whether machines fail together.
func (m Model) HasShock() bool { return m.Every > 0 }

// Downtime returns the share of the time in which a quorum is down.
func (m Model) Downtime(q Quorum) float64 {
	if !m.Fails() {
		return 0
	}
	s := state{alone: float64(m.Repair / (m.Life + m.Repair)), hits: float64(m.Hits)}
	if m.HasShock() {
		s.shocks = float64(m.Repair / m.Every)
	}
	return s.downtime(q)
}

// Quorum is a number of machines that are down at once, in a group of some size.
type Quorum struct {
	Down, Of int //nines:allow quantity they are indexes, up to groupMax
}

// state is what a model says of one moment. The length of repairs does not enter it.
type state struct {
	alone  float64 // the probability that a machine is down by itself
	shocks float64 // the mean number of shocks in force, which has a Poisson distribution
	hits   float64
}

// downtime adds up over the number of shocks in force, given which the machines are independent. All
// terms are positive, so a tiny result is as precise as a large one.
func (s state) downtime(q Quorum) (sum float64) {
	const negligible = 1e-9
	chance, down := dist.Exp(-s.shocks), s.alone
	for n := 1.0; ; n++ {
		sum += float64(chance * binomialTail(q, down))
		chance = chance * s.shocks / n
		down += float64(s.hits * (1 - down))
		if n > s.shocks && chance <= negligible*sum {
			return sum
		}
	}
}

// binomialTail returns the probability of a quorum among machines that are each down with probability p.
func binomialTail(q Quorum, p float64) (sum float64) {
	for _, chance := range dist.BinomialChances(q.Of, p)[q.Down:] {
		sum += chance
	}
	return sum
}

// Seconds is a time that may exceed the 292 years of a time.Duration.
type Seconds float64

const (
	minute Seconds = 60
	hour           = 60 * minute
	day            = 24 * hour
	year           = 365 * day
)

// units are those in which a time is written, each from some time on. Suffixes of others come last.
var units = []struct {
	name       string
	size, from Seconds
}{
	{"y", year, 1000 * day}, {"d", day, 2 * day}, {"h", hour, 100 * minute}, {"m", minute, 100},
	{"s", 1, 1}, {"ms", 1e-3, 1e-3}, {"us", 1e-6, 1e-6}, {"ns", 1e-9, 0},
}

// timeDigits are significant. More would claim a precision that no log has.
const timeDigits = 3

// String prints a time as a scenario has it, rounded: 29.7d.
func (t Seconds) String() string {
	for _, u := range units {
		if t >= u.from && t > 0 {
			return decimal(float64(t/u.size), timeDigits) + u.name
		}
	}
	return "0s"
}

func parseSeconds(text string) (Seconds, error) {
	for _, u := range units {
		number, hasUnit := strings.CutSuffix(text, u.name)
		value, err := parseNumber(number)
		if hasUnit && err == nil {
			return Seconds(value * float64(u.size)), nil
		}
	}
	return 0, fmt.Errorf("%.40q is not a time", text)
}

// rounded returns the time that String prints.
func (t Seconds) rounded() Seconds {
	t, _ = parseSeconds(t.String()) // printed just now
	return t
}

// Share is a probability.
type Share float64

// String prints a share as a scenario has it: 81%.
func (s Share) String() string { return decimal(100*float64(s), timeDigits) + "%" }

// decimal prints so many significant digits, without an exponent.
func decimal(x float64, digits int) string {
	x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'g', digits, 64), 64) // printed just now
	return strconv.FormatFloat(x, 'f', -1, 64)
}

// parseNumber reads a number that is neither negative nor absurd.
func parseNumber(text string) (float64, error) {
	const numberMax = 1e30
	x, err := strconv.ParseFloat(text, 64)
	if err != nil || !(x >= 0 && x <= numberMax) {
		return 0, fmt.Errorf("%.40q is not a number", text)
	}
	return x, nil
}

// Minutes prints a downtime as minutes of a year of 365.25 days, roughly.
func Minutes(downtime float64) string {
	const perYear, digits = 525_960, 2
	return decimal(downtime*perYear, digits)
}
