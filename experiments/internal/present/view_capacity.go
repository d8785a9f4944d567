package present

import (
	"slices"

	"nines/experiments/find"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"
)

// This file words the capacity of a reviewed design, which comes from a search over the amount of load.
// Best is the highest value that meets the goals, and Next the lowest that misses them or cannot be run. At
// is such a value as a number. Doubt says why a result from short runs could not be confirmed for the long
// term.

// capacity says how much load the design carries, and what limits it.
func (v reviewView) capacity() string {
	c := v.review.Capacity
	switch {
	case c == nil && v.review.NoCapacity != "":
		return paragraph(v.say("The capacity is not known."), v.Text(v.review.NoCapacity))
	case c == nil:
		return v.say("The capacity is not known.")
	}
	today := roughPlain(v.review.Load) + c.Unit
	var text string
	switch hasCeiling := c.Next != nil && c.Next.Status == find.Missed; {
	case c.Best == nil && hasCeiling:
		text = v.say("The capacity is below {1}; today's load is {2}.", c.valueLabel(c.Next), today)
	case c.Best == nil:
		text = v.say("The capacity is not known.")
	case c.Status == find.Met:
		text = v.say("The capacity is about {1}; today's load is {2}.", c.valueLabel(c.Best), today)
	case hasCeiling:
		text = v.say("The capacity is between {1} and {2}; today's load is {3}.", c.valueLabel(c.Best), c.valueLabel(c.Next), today)
	default:
		text = v.say("The capacity is at least {1}; today's load is {2}.", c.valueLabel(c.Best), today)
	}
	if v.isOverloaded() {
		text = paragraph(text, v.say("So requests fail even without any fault."))
	}
	const incredible = 100 // times today's load; such headroom suggests missing service times (a heuristic)
	if c.Best != nil && c.Best.At > incredible*v.review.Load {
		text = paragraph(text, v.say("The real limit may be far lower, because only the processing times given in the scenario are modelled."))
	}
	unconfirmed := c.Doubt != "" || c.Interrupted
	if c.Best != nil && unconfirmed {
		text = paragraph(text, v.say("This estimate is based on short runs only."))
	}
	if v.unmeasured() != "" {
		text = paragraph(v.unmeasured(), v.say("With the guessed values:"), text)
	}
	return paragraph(text, v.bottleneck(), c.RankedCaveats.Only(caveat.OptionalOverload).In(v))
}

// unmeasured names the guessed values on which the capacity depends, or returns "".
func (v reviewView) unmeasured() string {
	c := v.review.Capacity
	if c == nil || c.RankedCaveats.Only(caveat.GuessedCapacity) == nil {
		return ""
	}
	return v.say("The real capacity is unknown until you measure {1}.", v.shortList(c.RankedCaveats.Only(caveat.GuessedCapacity).Parts()))
}

// isOverloaded tells whether today's load is known to exceed the capacity.
func (v reviewView) isOverloaded() bool {
	c := v.review.Capacity
	return c != nil && c.Next != nil && c.Next.Status == find.Missed && c.Next.At <= v.review.Load
}

// capacityOnScreen is capacity for the terminal. It omits a number that rests on guesses, unless the
// design is overloaded and the number explains its downtime.
func (v reviewView) capacityOnScreen() string {
	if v.unmeasured() != "" && !v.isOverloaded() {
		return v.unmeasured()
	}
	return v.capacity()
}

// bottleneck names what limits the capacity: a growing backlog or the busiest resource. It returns "" if
// that is unknown.
func (v reviewView) bottleneck() string {
	c := v.review.Capacity
	if c.Best == nil || c.Bottleneck == nil {
		return ""
	}
	// Part translates with the named section of the translation catalog.
	name, busy := v.Part("resource", quotedResource(*c.Bottleneck)), roughPercent(c.Bottleneck.Utilisation)
	const saturated = 0.8 // below this utilisation, a growing backlog is the likelier limit (a heuristic)
	backlogGrows := c.Next != nil && c.Next.BacklogIn != ""
	if c.Bottleneck.Utilisation < saturated && backlogGrows {
		return v.say("Bottleneck: the asynchronous work of {1}, whose backlog grows at {2}.", v.quote(c.Next.BacklogIn), c.valueLabel(c.Next))
	}
	if c.Bottleneck.Utilisation < bottleneckUtilisation {
		return v.say("Nothing is near its limit at {1}; busiest: the {2}, at {3}.", c.valueLabel(c.Best), name, busy)
	}
	text := v.say("Bottleneck: the {1}, {2} busy at {3}.", name, busy, c.valueLabel(c.Best))
	if c.Bottleneck.Tenant != "" {
		text = paragraph(text, v.say("In the model, a shared host has as many cores as the largest `cores` of the systems on it."))
	}
	return text
}

// capacitySection shows the capacity, the busiest resources, and the caveats that the report does not have
// elsewhere.
func (v reviewView) capacitySection() layout.Section {
	s, c := layout.Section{Title: v.say("Capacity")}, v.review.Capacity
	s.Add(layout.Paragraph(v.capacity()))
	if c == nil {
		return s
	}
	// "codes" is the section of the translation catalog for lists of expectations.
	notes := []string{v.say("Capacity is the highest sustained value of {1} that meets {2}, in the unchanged design and with no faults. `yield` is availability: the share of requests that succeed within the deadline.", c.Path, v.Part("codes", c.Goal)), v.Text(c.Doubt)}
	if c.hasUnmeasuredBottleneck() {
		notes = append(notes, v.Text(unmeasuredResourceNote))
	}
	said := v.caveats.Strings()
	for _, one := range c.RankedCaveats.Without(caveat.GuessedCapacity, caveat.OptionalOverload, caveat.FaultsNotInGoal) {
		if !slices.Contains(said, one.String()) {
			notes = append(notes, caveat.List{one}.In(v))
		}
	}
	s.Add(v.resourcesTable(), layout.Note(paragraph(notes...)))
	return s
}

// resourcesTable shows what would be the next bottleneck. It is empty if only one resource is busy.
func (v reviewView) resourcesTable() (t layout.Table) {
	const rowsMax = 4
	c := v.review.Capacity
	severalBusy := c.Best != nil && len(c.Best.Busy) > 1 && c.Best.Busy[1].Utilisation >= notableUtilisation
	if !severalBusy {
		return t
	}
	t.Columns = []string{v.say("Resource"), v.say("Busy at {1}", c.valueLabel(c.Best))}
	for _, r := range c.Best.Busy {
		if len(t.Rows) < rowsMax && r.Utilisation >= notableUtilisation {
			busy := layout.Cell{Text: roughPercent(r.Utilisation), Bar: &layout.Bar{Value: r.Utilisation}}
			t.Rows = append(t.Rows, []layout.Cell{{Text: v.Part("resource", resourceName(r))}, busy})
		}
	}
	return t
}
