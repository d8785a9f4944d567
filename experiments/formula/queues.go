package formula

import (
	"math"

	"nines/sim/dist"
)

// The parameters of queues.
var (
	rate    = Parameter{"rate", "the arrival rate of requests, such as 80/s"}
	service = Parameter{"service", "the service time of a request: a time such as 10ms, or the path of a distribution"}
	cores   = Parameter{"cores", "how many requests are served at the same time"}
	places  = Parameter{"queue", "how many requests can wait, not counting those being served"}
	pool    = Parameter{"machines", "how many machines there are"}
)

// queues are the functions of queueing theory. Requests come at random (Poisson).
// A service time that is just a number is taken for the mean of an exponential.
var queues = []Function{
	{Name: "erlang-b", Parameters: []Parameter{rate, service, {"servers", cores.Doc}}, Source: "M/G/c/c, Erlang's loss formula (1917)",
		Doc:     "Share of requests that are rejected because all servers are busy and there is no queue. Only the mean of the service time matters.",
		compute: func(x []Value) float64 { return erlangB(x[0].Number*x[1].Number, x[2].Number) }},
	{Name: "erlang-c", Parameters: []Parameter{rate, service, cores}, Source: "M/M/c, Erlang C (1917); M/G/1, Pollaczek and Khinchine",
		Doc: "The mean response time (waiting plus service) when all cores share one queue. The result is a time, not the probability of waiting " +
			"that textbooks call Erlang C. Service times are exponential. With one core, they may have any distribution.",
		compute:  func(x []Value) float64 { return x[1].Number + wait(x[0].Number, x[1], x[2].Number) },
		settling: func(x []Value) float64 { return relaxation(x[0].Number, x[1], x[2].Number, 1) }},
	{Name: "m-m-c-k", Parameters: []Parameter{rate, service, cores, places}, Source: "M/M/c/K",
		Doc:     "Share of requests that find the queue full. Service times are exponential.",
		compute: func(x []Value) float64 { return rejected(x[0].Number*x[1].exponential(), x[2].Number, x[3].Number) }},
	{Name: "m-m-c-k-sojourn", Parameters: []Parameter{rate, service, cores, places}, Source: "M/M/c/K",
		Doc: "The mean response time (waiting plus service) of the requests that a bounded queue accepts. Service times are exponential.",
		compute: func(x []Value) float64 {
			return x[1].Number + boundedWait(x[0].Number, x[1].exponential(), x[2].Number, x[3].Number)
		}},
	{Name: "round-robin", Parameters: []Parameter{rate, service, pool}, Source: "E_n/M/1: each machine sees every n-th Poisson arrival",
		Doc:      "The mean response time (waiting plus service) with round-robin load balancing. Each machine has one core and a queue. Service times are exponential.",
		compute:  func(x []Value) float64 { return x[1].exponential() * (1 + inTurn(x[2].Number, load(x))) },
		settling: func(x []Value) float64 { return relaxation(x[0].Number/x[2].Number, x[1], 1, 1/x[2].Number) }},
	{Name: "supermarket", Parameters: []Parameter{rate, service, pool, {"choices", "how many queues each request compares"}},
		Source: "supermarket model (Mitzenmacher, 2001)",
		Doc: "The mean response time (waiting plus service) when each request joins the shortest of a few queues drawn at random. " +
			"Each machine has one core. Service times are exponential. The formula is for infinitely many machines. With n " +
			"machines at utilisation u, the true time is longer by a fraction of about 0.12/(n(1 - u)).",
		compute:  func(x []Value) float64 { return x[1].exponential() * (1 + shortest(load(x), x[3].Number)) },
		settling: func(x []Value) float64 { return relaxation(x[0].Number, x[1], x[2].Number, 1) }},
}

// relaxation returns the time constant with which a queue forgets how it began, after
// Cohen (The Single Server Queue, 1982) and, for other laws than the exponential, the
// diffusion that busy queues resemble. Arrivals have a squared variation of their own.
func relaxation(rate float64, service Value, cores, arrivals float64) float64 {
	services := 1.0
	if service.Law != nil {
		services = service.deviation() * service.deviation() / (service.Number * service.Number)
	}
	room := math.Sqrt(cores) - math.Sqrt(rate*service.Number)
	return (arrivals + services) / 2 * service.Number / (room * room)
}

// exponential returns the mean of what must be exponential; NaN if it is not.
func (v Value) exponential() float64 {
	if v.Law != nil && !dist.IsExponential(v.Law) {
		return math.NaN()
	}
	return v.Number
}

// load returns how busy each of many machines is, of a rate, a service time and
// their number; NaN if their queues grow for ever.
func load(x []Value) float64 {
	rho := x[0].Number * x[1].Number / x[2].Number
	if rho >= 1 {
		return math.NaN()
	}
	return rho
}

// countMax bounds what a function counts through: servers, places, heartbeats.
const countMax = 10_000

// erlangB returns the share of requests that find all of c servers busy, for an
// offered load a.
func erlangB(a, c float64) float64 {
	b := 1.0
	if c > countMax {
		return math.NaN()
	}
	for k := 1.0; k <= c; k++ {
		b = a * b / (k + a*b)
	}
	return b
}

// wait returns the mean wait in a queue; NaN if it grows for ever.
func wait(rate float64, service Value, cores float64) float64 {
	a := rate * service.Number
	if a >= cores {
		return math.NaN()
	}
	if cores == 1 && service.Law != nil {
		squared := service.deviation() * service.deviation() / (service.Number * service.Number)
		return a / (1 - a) * service.Number * (1 + squared) / 2
	}
	b := erlangB(a, cores)
	waits := b / (1 - a/cores*(1-b)) // the share of requests
	return waits * service.exponential() / (cores - a)
}

// rejected returns the share of requests that find c cores busy and as many
// others waiting as the queue holds.
func rejected(a, c, queue float64) float64 {
	b := erlangB(a, c)
	for range int64(min(queue, countMax)) { // each place more is a server that helps none
		b = a / c * b / (1 + a/c*b)
	}
	return b
}

// boundedWait returns the mean wait of the requests that are not rejected, by Little's law.
func boundedWait(rate, service, c, queue float64) float64 {
	a := rate * service
	b, waiting := erlangB(a, c), 0.0
	for n := 1.0; n <= min(queue, countMax); n++ {
		b = a / c * b / (1 + a/c*b)
		waiting = float64((1-b)*waiting) + float64(n*b)
	}
	return waiting / (rate * (1 - b))
}

// inTurn returns the mean wait at one of n servers that get every n-th of Poisson
// arrivals, in mean service times: σ/(1−σ) with σ = (nρ / (nρ + 1 − σ))ⁿ.
func inTurn(n, rho float64) float64 {
	sigma := rho
	for range 10_000 {
		sigma = math.Pow(n*rho/(n*rho+1-sigma), n)
	}
	return sigma / (1 - sigma)
}

// shortest returns the mean wait of very many servers where each request joins
// the shortest of d queues, in mean service times.
func shortest(rho, d float64) (wait float64) {
	for i := 2.0; i < 60; i++ {
		wait += math.Pow(rho, (math.Pow(d, i)-d)/(d-1))
	}
	return wait
}
