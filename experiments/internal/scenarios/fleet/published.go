package fleet

import "time"

// Published is a fleet whose owner has made its log public. nines has only the fit.
type Published struct {
	Name   string
	About  string // a sentence
	Credit string // whose data it is, in a few words that need no translation
	Source string // where the figures come from, in full

	Fit      *Fit
	Replaced *Fit // with each outage ended after ReplacedAfter; nil: it is not known
}

// ReplacedAfter is the value of longest for which published fleets have a second fit.
const ReplacedAfter = time.Hour

// All returns the published fleets. Scenarios keep their digests only while these figures stay.
func All() []Published {
	return []Published{
		{
			Name:   "google-2011",
			About:  "A cluster of 12,477 machines at Google, for 29 days of 2011. Its outages include planned maintenance.",
			Credit: "Google, clusterdata-2011 (Wilkes, Reiss; CC BY 4.0)",
			Source: "The table machine_events of Google's clusterdata-2011 (Wilkes and Reiss), under CC BY 4.0. It was read from the copy in " +
				"github.com/dangtv/google-cluster-data-analysis at d83f711787a7, and not compared with Google's checksum.",
			Fit: mustParse(google), Replaced: mustParse(googleReplaced),
		},
		{
			Name:   "gpu-2024",
			About:  "A cluster of 400 GPU servers, for 349 days. Its repairs take days.",
			Credit: "InfiniteHBD-Trace (Shou et al., SIGCOMM 2025; Apache 2.0)",
			Source: "github.com/stepfun-ai/InfiniteHBD-Trace at 7aacdc8c3d23 (Shou et al., SIGCOMM 2025), under Apache 2.0.",
			Fit:    mustParse(gpu), Replaced: mustParse(gpuReplaced),
		},
		{
			Name:   "lanl-2",
			About:  "System 2 of Los Alamos National Laboratory, in which most machines often failed at once. It was the most correlated of 16 fleets.",
			Credit: "Los Alamos National Laboratory, LA-UR-05-7318",
			Source: "The failure records LA-UR-05-7318 of Los Alamos National Laboratory. The figures come from an earlier fit to how often one, two and " +
				"three machines were down at once, which no test repeats. In the records, a majority of three is down for 689 minutes a year, and one of five for 602.",
			Fit: &Fit{Whole: Model{Life: 29.7 * day, Repair: 2.28 * hour, Every: 67 * day, Hits: 0.81}},
		},
	}
}

// Named returns the published fleet of a name.
func Named(name string) (_ Published, found bool) {
	for _, p := range All() {
		if p.Name == name {
			return p, true
		}
	}
	return Published{}, false
}

// Names returns those of the published fleets.
func Names() (names []string) {
	for _, p := range All() {
		names = append(names, p.Name)
	}
	return names
}

func mustParse(text string) *Fit {
	f, err := Parse(text)
	if err != nil {
		panic(err)
	}
	return f
}

// TestPublishedFits compares these with a fresh fit of the logs.
const (
	google = `
log: 12477 machines, 8683 outages, 29d
whole: 60.8d 6.7h 6.88h 0.22%
half: 84.2d 6.83h 6.91h 0.27%
half: 37d 6.6h 0s 0%
overlap: 0.9045 0.09063 0.004694 0.0001613 4.113e-06 8.458e-08 1.512e-09 2.474e-11 3.703e-13 4.846e-15 5.234e-17 4.428e-19 2.787e-21 1.22e-23 3.31e-26 4.182e-29
`
	googleReplaced = `
log: 12477 machines, 8683 outages, 29d
whole: 44.5d 25.8m 5.79d 0.88%
half: 49.7d 27m 8.97h 0.04%
half: 42.1d 24.9m 2.92d 0.89%
overlap: 0.9936 0.006366 4.136e-05 1.003e-06 3.14e-08 7.945e-10 1.574e-11 2.445e-13 2.978e-15 2.831e-17 2.077e-19 1.153e-21 4.68e-24 1.311e-26 2.263e-29 1.815e-32
`
	gpu = `
log: 400 machines, 582 outages, 349d
whole: 471d 5.55d 11.8d 2.5%
half: 783d 6.49d 7.01d 2.3%
half: 373d 4.46d 4.51d 0.55%
overlap: 0.7234 0.2187 0.04706 0.009135 0.001487 0.0001898 1.864e-05 1.408e-06 8.172e-08 3.629e-09 1.217e-10 3.015e-12 5.313e-14 6.264e-16 4.401e-18 1.385e-20
`
	gpuReplaced = `
log: 400 machines, 582 outages, 349d
whole: 295d 51.7m 10.6d 0.83%
half: 320d 52.9m 6.39d 0.87%
half: 407d 50.4m 10.1h 0.059%
overlap: 0.9978 0.002196 2.415e-05 8.11e-07 2.635e-08 6.108e-10 9.365e-12 8.824e-14 4.473e-16 9.034e-19 0 0 0 0 0 0
`
)
