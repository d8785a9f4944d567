package present

import (
	"cmp"

	"nines/experiments/find"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
)

// This file names what limits a capacity, for find --most and for review. Busy lists the resources at one
// value, the most utilised first.

// bottleneck names what limits the capacity: a growing backlog or the busiest resource. It returns "" if no
// value meets the goals.
func (w wording) bottleneck(l *answer.Limit) string {
	if l.Best == nil {
		return ""
	}
	r, value := l.Bottleneck, l.ValueLabel(l.Best)
	switch {
	case l.IsLimitedByBacklog():
		return w.say("Bottleneck: the asynchronous work of {1}, whose backlog grows at {2}.", w.part(l.Next.BacklogIn), l.ValueLabel(l.Next))
	case r == nil:
		return w.say("No core, thread or disk is busy at {1}.", value)
	case l.LimitingSystem() == "":
		return w.say("Nothing is near its limit at {1}; busiest: the {2}, at {3}.", value, w.quotedResource(*r), roughPercent(r.Utilisation))
	}
	text := w.say("Bottleneck: the {1}, {2} busy at {3}.", w.quotedResource(*r), roughPercent(r.Utilisation), value)
	if r.Tenant != "" {
		text = language.Join(text, w.say("In the model, a shared host has as many cores as the largest `cores` of the systems on it."))
	}
	return text
}

// unmeasuredResource is the warning for a limit that HasUnmeasuredBottleneck.
func (w wording) unmeasuredResource() string {
	return w.say("The limit may also come from a resource whose utilisation is not measured, such as the consumers of a log or the prefetch limit of a queue.")
}

func (w wording) resourceName(r find.Resource) string {
	return w.say("{1} of {2}", w.Part("resource", r.Kind), cmp.Or(r.Machine, r.System))
}

// quotedResource is resourceName for use in a sentence, where the name of a system is quoted.
func (w wording) quotedResource(r find.Resource) string {
	if r.Tenant != "" { // the busiest of the systems that share a host
		return w.say("shared cores of {1} on {2}", w.quote(r.Tenant), w.quote(r.System))
	}
	r.System = w.quote(r.System)
	return w.resourceName(r)
}

// resourcesTable shows the busiest resources at the highest value that meets the goals. The first row has the
// system with the bottleneck as its key, if there is one.
func (w wording) resourcesTable(l *answer.Limit) (t layout.Table) {
	const rowsMax = 4
	if l.Best == nil {
		return t
	}
	t.Columns = titled(w.say("Resource"), w.say("Busy at {1}", l.ValueLabel(l.Best)))
	for _, r := range l.Best.Busy {
		if len(t.Rows) < rowsMax && r.Utilisation >= answer.NotableUtilisation {
			t.Add(layout.Cell{Text: w.resourceName(r)}, layout.Cell{Text: roughPercent(r.Utilisation), Bar: &layout.Bar{Value: r.Utilisation}})
		}
	}
	if len(t.Rows) > 0 {
		t.Rows[0].Key = l.LimitingSystem()
	}
	return t
}
