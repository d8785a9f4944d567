package present

import (
	"slices"

	"nines/experiments/internal/verdicts/spof"
	"nines/sim/words"
)

// regionFindings returns what the first paragraph says of the losses of whole regions.
func regionFindings(r *spof.Result) (sentences []string) {
	if fatal := r.Regions(spof.Stops); fatal != nil {
		sentences = append(sentences, "The loss of "+lossName(fatal[0])+" stops "+affected(fatal[0])+" for good.")
		if len(fatal) > 1 {
			sentences = append(sentences, "A load also stops without "+lossNames(fatal[1:], 6)+".")
		}
	}
	if r.Status != spof.None { // the rest only qualifies an all-clear
		return sentences
	}
	if open := r.Regions(spof.Undecided); open != nil {
		sentences = append(sentences, "The loss of "+lossName(open[0])+" is undecided: "+open[0].Why+".")
	}
	if partly := r.Regions(spof.Degrades); partly != nil {
		sentences = append(sentences, "Without "+lossName(partly[0])+", "+failing(partly[0])+" for good.")
	}
	return sentences
}

// unjudgedPlaces names the site and the regions that have all the users. It is empty if there are none.
func unjudgedPlaces(r *spof.Result) string {
	places := slices.Concat(r.Singles(spof.Unjudged), r.Regions(spof.Unjudged))
	if len(places) == 0 {
		return ""
	}
	return words.Capital(lossNames(places, 3)) + words.Agree(len(places), " is", " are") + " not judged, because all users are there."
}
