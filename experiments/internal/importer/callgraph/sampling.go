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
	seen              []float32           // the sampling probability of each trace; used only in surveySampling
	medianProbability float32             // over all requests, including those that were not sampled
	credit            map[float32]float64 // by probability: the accumulated fraction of an oversampled trace that is due to be kept
}

func keyOfRoot(s *spans.Span) rootKey {
	requested, _ := labelOfOperation(s.Operation)
	return rootKey{s.Process.Service, requested}
}

// surveySampling finds the usual sampling probability of each request type. It is a weighted median, in which a
// trace sampled with probability p (Span.Sampled) represents 1/p requests.
func (in *inference) surveySampling(all []spans.Span) {
	in.samplingByType = map[rootKey]*sampling{}
	for i := range all {
		if s := &all[i]; s.Parent == 0 && s.Sampled > 0 {
			key := keyOfRoot(s)
			if in.samplingByType[key] == nil {
				in.samplingByType[key] = new(sampling)
			}
			in.samplingByType[key].seen = append(in.samplingByType[key].seen, s.Sampled)
		}
	}
	for _, s := range in.samplingByType {
		slices.Sort(s.seen)
		var requests, passed float64
		for _, p := range s.seen {
			requests += 1 / float64(p)
		}
		for i := 0; passed < requests/2; i++ {
			s.medianProbability, passed = s.seen[i], passed+1/float64(s.seen[i])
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
	if t.samplingProbability == 0 {
		return 1
	}
	root := slices.IndexFunc(t.nodes, func(n node) bool { return n.Parent == 0 && n.Sampled > 0 })
	if root < 0 {
		return 1 / float64(t.samplingProbability)
	}
	s := in.samplingByType[keyOfRoot(t.nodes[root].Span)]
	if t.samplingProbability < oversampledRatio*s.medianProbability {
		return 1 / float64(t.samplingProbability)
	} else if s.credit == nil {
		s.credit = map[float32]float64{}
	}
	if s.credit[t.samplingProbability] += float64(s.medianProbability / t.samplingProbability); s.credit[t.samplingProbability] < 0.5 {
		in.oversampledDropped++
		return 0
	}
	s.credit[t.samplingProbability]--
	return 1 / float64(s.medianProbability)
}
