package present

import (
	"slices"

	"nines/experiments/internal/verdicts/spof"
	"nines/sim/words"
)

// fatalRegions names the regions whose loss stops a load. It is empty if there are none.
func fatalRegions(r *spof.Result) string {
	fatal := r.Regions(spof.Stops)
	if fatal == nil {
		return ""
	}
	text := "The loss of " + lossName(fatal[0]) + " stops " + affected(fatal[0]) + " for good."
	if len(fatal) > 1 {
		text += " A load also stops without " + lossNames(fatal[1:], 6) + "."
	}
	return text
}

// regionDoubts returns what else qualifies an all-clear.
func regionDoubts(r *spof.Result) (sentences []string) {
	if r.Status != spof.None {
		return nil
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
