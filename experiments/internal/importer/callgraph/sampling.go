package callgraph

import (
	"slices"

	"nines/experiments/internal/importer/spans"
)

// rootKey identifies a request type by its root span. A sampler may use a different probability for each type.
type rootKey struct {
	service string
	label
}

// sampling describes how the traces of one request type were sampled.
type sampling struct {
	seen   []float32           // the sampling probability of each trace; used only in surveySampling
	usual  float32             // the median probability over all requests, including those that were not sampled
	credit map[float32]float64 // by probability: the accumulated fraction of an oversampled trace that is due to be kept
}

func keyOfRoot(s *spans.Span) rootKey {
	requested, _ := labelOfOperation(s.Operation)
	return rootKey{s.Process.Service, requested}
}

// surveySampling finds the usual sampling probability of each request type. It is a weighted median, in which a
// trace sampled with probability p represents 1/p requests.
func (in *inference) surveySampling(all []spans.Span) {
	in.shares = map[rootKey]*sampling{}
	for i := range all {
		if s := &all[i]; s.Parent == 0 && s.Sampled > 0 {
			key := keyOfRoot(s)
			if in.shares[key] == nil {
				in.shares[key] = new(sampling)
			}
			in.shares[key].seen = append(in.shares[key].seen, s.Sampled)
		}
	}
	for _, s := range in.shares {
		slices.Sort(s.seen)
		var requests, passed float64
		for _, p := range s.seen {
			requests += 1 / float64(p)
		}
		for i := 0; passed < requests/2; i++ {
			s.usual, passed = s.seen[i], passed+1/float64(s.seen[i])
		}
		s.seen = nil
	}
}

// oversampledRatio is the multiple of the usual probability from which a trace is oversampled. It is a heuristic.
const oversampledRatio = 1.5

// requestsRepresented returns how many requests a trace represents, or 0 if the trace must be dropped. A sampler that
// prefers failed or slow requests would bias error rates and latencies, so oversampled traces are deterministically
// downsampled to the usual probability.
func (in *inference) requestsRepresented(t *tree) float64 {
	if t.sampled == 0 {
		return 1
	}
	root := slices.IndexFunc(t.nodes, func(n node) bool { return n.Parent == 0 && n.Sampled > 0 })
	if root < 0 {
		return 1 / float64(t.sampled)
	}
	s := in.shares[keyOfRoot(t.nodes[root].Span)]
	if t.sampled < oversampledRatio*s.usual {
		return 1 / float64(t.sampled)
	} else if s.credit == nil {
		s.credit = map[float32]float64{}
	}
	if s.credit[t.sampled] += float64(s.usual / t.sampled); s.credit[t.sampled] < 0.5 {
		in.oversampledDropped++
		return 0
	}
	s.credit[t.sampled]--
	return 1 / float64(s.usual)
}
