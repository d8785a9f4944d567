package present

import (
	"slices"

	"nines/experiments/internal/failure/spof"
	"nines/sim/words"
)

// This file describes the failures of whole regions. A spof.Loss is one simulated failure. Its outcome
// Stops is a lasting outage, and Degrades means lasting errors. Regions selects region failures by outcome,
// and Singles machine and site failures.

// fatalRegions names the regions whose failure causes a lasting outage, or returns "".
func fatalRegions(r *spof.Result) string {
	fatal := r.Regions(spof.Stops)
	if fatal == nil {
		return ""
	}
	text := "If " + lossName(fatal[0]) + " fails, requests from " + affectedWorkloads(fatal[0]) + " fail until it is restored."
	if len(fatal) > 1 {
		text += " There is also a lasting outage if " + lossNamesWithOr(fatal[1:], namesInVerdict) + " fails."
	}
	return text
}

// regionFailureWarnings qualifies "no single point of failure" if a region failure is undecided or causes
// lasting errors.
func regionFailureWarnings(r *spof.Result) (sentences []string) {
	if r.Status != spof.None {
		return nil
	}
	if open := r.Regions(spof.Undecided); open != nil {
		sentences = append(sentences, "The impact of losing "+lossName(open[0])+" is undecided: "+open[0].Why+".")
	}
	if partly := r.Regions(spof.Degrades); partly != nil {
		sentences = append(sentences, "If "+lossName(partly[0])+" fails, "+lastingErrors(partly[0])+".")
	}
	return sentences
}

// unevaluatedSitesNote names the site and the regions that have all the users. It is empty if there are none.
func unevaluatedSitesNote(r *spof.Result) string {
	places := slices.Concat(r.Singles(spof.Unjudged), r.Regions(spof.Unjudged))
	if len(places) == 0 {
		return ""
	}
	return words.Capital(lossNames(places, namesInSentence)) + words.Agree(len(places), " is", " are") + " not evaluated, because all clients are located there."
}
