package formula

import (
	"math"

	"gonum.org/v1/gonum/integrate/quad"
	"gonum.org/v1/gonum/stat/distuv"
)

// The parameters of machines that fail, and of those who notice.
var (
	count = Parameter{"n", "how many machines there are"}
	up    = Parameter{"up", "the probability that a machine is up, such as 99%"}

	heartbeats = []Parameter{
		{"heartbeat", "the time from one heartbeat to the next, such as 1s"}, {"margin", "how long a heartbeat may take to arrive, such as 500ms"},
		{"loss", "the share of heartbeats that are lost, such as 1%"}, {"delay", "the mean delay of the heartbeats that arrive, such as 20ms"},
	}
)

// machines are the functions of machines that fail, and of those who notice.
var machines = []Function{
	{Name: "at-least", Parameters: []Parameter{{"k", "how many machines are needed"}, count, up}, Source: "binomial: k of n independent machines",
		Doc:     "The chance that at least k of n machines are up. Each is up with the same probability, independently of the others.",
		compute: func(x []Value) float64 { return atLeast(x[0].Number, x[1].Number, x[2].Number) }},
	{Name: "majority", Parameters: []Parameter{count, up}, Source: "binomial: more than half of n independent machines",
		Doc:     "The chance that more than half of n machines are up. Each is up with the same probability, independently of the others.",
		compute: func(x []Value) float64 { return atLeast(math.Floor(x[0].Number/2)+1, x[0].Number, x[1].Number) }},
	{Name: "dns-failover", Source: "DNS failover: the sum of the means of its steps",
		Parameters: []Parameter{
			{"interval", "the time between health checks of the machine, such as 10s"}, {"threshold", "how many checks in a row must fail"},
			{"timeout", "the time after which a check fails, such as 1s"}, {"ttl", "time to live: how long clients may use the old address, such as 60s"},
		},
		Doc: "The mean time until clients stop using a failed machine. After `threshold` failed health checks in a row, " +
			"the DNS record changes to another address. Each client sees the change when its cached record expires " +
			"(TTL). With a TTL of 0, the result is the time until the record changes.",
		compute: func(x []Value) float64 { return (x[1].Number-0.5)*x[0].Number + x[2].Number + x[3].Number/2 }},
	{Name: "nfd-s-recurrence", Parameters: heartbeats, Source: nfdSource,
		Doc:     "The mean time between false suspicions by the failure detector NFD-S. " + nfdDoc,
		compute: func(x []Value) float64 { return mistakesOf(x).recurrence }},
	{Name: "nfd-s-duration", Parameters: heartbeats, Source: nfdSource,
		Doc:     "The mean duration of a false suspicion by the failure detector NFD-S. " + nfdDoc,
		compute: func(x []Value) float64 { return mistakesOf(x).duration }},
}

const (
	nfdSource = "Chen, Toueg and Aguilera 2002, NFD-S"
	nfdDoc    = "A false suspicion (a \"mistake\" in Chen, Toueg and Aguilera, 2002) is a period in which the detector suspects a machine that is up. NFD-S assumes synchronised clocks, and suspects a machine when a heartbeat has not arrived `margin` after it was due to be sent. Heartbeat delays are exponential."
)

// atLeast is the upper tail of a binomial distribution.
func atLeast(k, n, up float64) float64 {
	return distuv.Binomial{N: n, P: up}.Survival(math.Ceil(k) - 1)
}

// mistakes are those of NFD-S: the mean time between them, and the mean length of
// one. A mistake begins at a freshness point at which nothing fresh has come, and
// ends when something does.
type mistakes struct{ recurrence, duration float64 }

func mistakesOf(x []Value) mistakes {
	interval, margin, loss := x[0].Number, x[1].Number, x[2].Number
	if margin > countMax*interval {
		return mistakes{math.NaN(), math.NaN()}
	}
	delay := x[3].exponential()
	late := func(seconds float64) float64 { return math.Exp(-max(0, seconds) / delay) } // the chance of a longer one
	u := func(after float64) float64 {                                                  // nothing fresh has come, so long after a freshness point
		product := 1.0
		for j := 0.0; j <= math.Ceil(margin/interval); j++ {
			product *= loss + (1-loss)*late(margin+after-j*interval)
		}
		return product
	}
	// What falls does so where a heartbeat is due, and as fast as delays are short.
	due := math.Ceil(margin/interval)*interval - margin
	integral := integrate(u, 0, due) + integrate(u, due, interval)
	begins := (1 - loss) * (1 - late(margin+interval)) * u(0)
	return mistakes{interval / begins, integral / begins}
}

// integrate returns the integral of a function that changes most, and fast, right
// after from: most of the nodes lie there.
func integrate(f func(float64) float64, from, to float64) float64 {
	const nodes = 256
	return quad.Fixed(func(w float64) float64 { return 4 * math.Pow(w, 3) * (to - from) * f(from+(to-from)*math.Pow(w, 4)) }, 0, 1, nodes, quad.Legendre{}, 0)
}
