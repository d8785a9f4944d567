package course

import (
	"math"
	"slices"
	"time"

	"nines/experiments/document"
	"nines/experiments/param"
)

// Follow selects the request that a stop of a tour shows alone: the first one that matches,
// among those that begin at the stop's time or later.
type Follow struct {
	Load    string
	Verb    string        // empty: any
	Key     *uint64       // nil: any
	Outcome Outcome       // empty: any
	Then    time.Duration // how long its messages are still shown after the answer
}

// Outcome is how a followed request ends.
type Outcome string

// Each request has exactly one of these outcomes.
const (
	OK     Outcome = "ok"     // answered in time, and not stale
	Failed Outcome = "failed" // refused, late or never answered
	Stale  Outcome = "stale"  // a read that missed a write which was acknowledged before it began
)

// FollowKeys returns the keys of follow.
func FollowKeys() []param.Param { return new(writtenFollow).Params() }

type writtenFollow struct{ load, verb, key, outcome, then *document.Node }

// Params returns the keys of follow.
func (w *writtenFollow) Params() []param.Param {
	return []param.Param{
		{Name: "load", Value: param.Node(&w.load, "name"), Needed: true, Doc: "the workload that sends the request"},
		{Name: "verb", Value: param.Node(&w.verb, "name"), Doc: "the operation, such as read or write; default: any"},
		{Name: "key", Value: param.Node(&w.key, "whole number").As(param.FormNumber), Doc: "the key of the request; default: any"},
		{Name: "outcome", Value: param.Node(&w.outcome, "name"), Doc: "the outcome of the request: `ok`, `failed` or `stale`; default: any"},
		{Name: "then", Value: param.Node(&w.then, "duration"), Doc: "how long the lab keeps playing after the response, for example to show asynchronous replication; default: 0s"},
	}
}

func readFollow(r *document.Reader, n *document.Node, loads, verbs []string) *Follow {
	if n == nil {
		return nil
	}
	w := new(writtenFollow)
	(&param.Reader{Reader: r}).ReadMap(n, w.Params(), "follow")
	f := &Follow{Load: among(r, w.load, "load", loads), Verb: r.Name(w.verb), Then: r.Duration(w.then)}
	if f.Verb != "" && verbs != nil {
		among(r, w.verb, "operation", verbs)
	}
	f.Outcome = Outcome(among(r, w.outcome, "outcome", []string{string(OK), string(Failed), string(Stale)}))
	if w.key != nil {
		f.Key = new(uint64(r.Int(w.key, 0, math.MaxInt64)))
	}
	return f
}

// PruneFollows returns a scenario without the stops that follow a load which it does not have.
func PruneFollows(tree *document.Node) *document.Node {
	tour, loads := tree.Get("tour"), added(tree, "load")
	isOrphan := func(stop *document.Node) bool {
		load := At(stop, "follow.load")
		return load != nil && !slices.Contains(loads, load.Text)
	}
	if tour == nil || !slices.ContainsFunc(tour.Items, isOrphan) {
		return tree
	}
	return With(tree, "tour", document.NewList(slices.DeleteFunc(slices.Clone(tour.Items), isOrphan)...))
}
