package present

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments/find"
	"nines/experiments/internal/product"
	"nines/experiments/internal/spof"
)

// Brief is the answer for one variant in the sentences of the terminal, for a page to lay out.
type Brief struct {
	Gist     string // a few words
	Headline string
	Rows     []BriefRow
	Notes    []string
}

// BriefRow is a loss, a risk or a bottleneck.
type BriefRow struct {
	Target     string // of a loss, the name of a risk, or the system of a bottleneck
	Name, Says string
}

// SpofBrief leaves out the losses that do no harm.
func SpofBrief(r *spof.Result) Brief {
	b := Brief{Gist: "No single point of failure", Headline: product.After(weakness(r), r.Differences), Notes: notesOn(r)}
	switch partly := r.Singles(spof.Degrades); {
	case r.Status == spof.Found:
		b.Gist = "Stops without " + lossNames(r.Singles(spof.Stops), 4)
	case r.Status == spof.Unknown:
		b.Gist = "Undecided"
	case partly != nil:
		b.Gist = "Fails in part without " + lossNames(partly, 4)
	}
	for _, l := range spof.Shown(slices.DeleteFunc(slices.Clone(r.Losses), func(l *spof.Loss) bool { return l.Outcome == spof.Harmless && l.LostWrites == 0 })) {
		b.Rows = append(b.Rows, BriefRow{l.Target, lossName(l), outcome(l)})
	}
	return b
}

// YearBrief has no notes on an interrupted year, because most of them need the whole estimate.
func YearBrief(y OneYear) Brief {
	judged, unit := judgedYears([]OneYear{y})
	r := judged[0].Result
	b := Brief{Gist: yearShare(r, "Between"), Headline: strings.TrimPrefix(yearAnswer([]OneYear{y}), interruptedNote+" ")}
	for _, risk := range shownRisks(r) {
		says := minutes(risk.BadMinutes) + " " + unit + " a year"
		if risk.PerYear > 0 {
			says += "; " + rough(risk.PerYear) + " times a year"
		}
		b.Rows = append(b.Rows, BriefRow{risk.Name, risk.Name, says})
	}
	if !y.Interrupted {
		unseen := fmt.Sprintf("What was never seen could add up to %s %s a year.", rough(r.Omitted.BadMinutes), unit)
		b.Notes = slices.Concat([]string{unseen}, rangeNotes(judged[0]), yearNotes(judged[0], unit), slices.DeleteFunc(slices.Clone(r.Remarks), isOfStock))
	}
	return b
}

// MostBrief has only the ends and the bottleneck of a search that goes on.
func MostBrief(known *find.Limit, whole bool) Brief {
	c := new(Capacity)
	c.Take([]*find.Limit{known})
	c.Variant = ""
	b := Brief{Gist: "Undecided", Headline: c.bottleneck()}
	switch missed := c.Next != nil && c.Next.Status == find.Missed; {
	case c.Status == find.Met:
		b.Gist = "Up to " + c.value(c.Best)
	case c.Status == find.Missed:
		b.Gist = "Not even " + c.value(c.Next)
	case c.Best != nil && missed:
		b.Gist = "Between " + c.value(c.Best) + " and " + c.value(c.Next)
	case c.Best != nil:
		b.Gist = "At least " + c.value(c.Best)
	case missed:
		b.Gist = "Less than " + c.value(c.Next)
	}
	if at := c.Bottleneck; at != nil && at.Utilisation >= busyHigh {
		b.Rows = []BriefRow{{at.System, resource(*at), fmt.Sprintf("busy %.0f%% of the time at %s", 100*at.Utilisation, c.value(c.Best))}}
	}
	if whole {
		b.Headline, b.Notes = c.Headline(), c.notes()
	}
	return b
}
