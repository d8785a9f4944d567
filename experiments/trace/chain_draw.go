package trace

import (
	"slices"
	"strings"
	"time"

	"nines/plots"
	"nines/sim"
	"nines/sim/words"
)

const (
	stepsMin, stepsMax = 8, 17 // instants in a close-up
	contentMax         = 12    // bytes of a message's content that fit beside its arrow
	fieldMax           = 24    // bytes of its first field, which stands for longer content
	victimLanesMax     = 6     // lanes that are drawn only because one fault hits them
)

// chainThreads are the threads of late messages and then of operations. Their colours differ from
// those of faults and leaders.
var chainThreads = []int{3, 1, 5, 7, 6}

// Chain draws what led to a violation, or to the end of the run if that has neither witness nor story.
// An overview is followed by close-ups with numbered sentences. Its size is bounded.
func (t *Trace) Chain(v Violation) plots.SpaceTime {
	c := newChain(t, v)
	figure := plots.SpaceTime{Lanes: c.lanes(), Steps: c.steps(), Caption: c.caption()}
	first, last := figure.Steps[0], figure.Steps[len(figure.Steps)-1]
	margin := max(time.Microsecond, (last-first)/40)
	figure.Scenes = append(figure.Scenes, c.scene(figure.Lanes, plots.Scene{From: max(0, first-margin), To: last + margin}))
	for steps := figure.Steps; len(steps) > 0; {
		n := closeUp(steps)
		frame := plots.Scene{From: steps[0], To: max(steps[n-1], steps[0]+1), Stepwise: true}
		frame.Heading = "From " + exact(sim.Start.Add(frame.From)) + " to " + exact(sim.Start.Add(frame.To))
		figure.Scenes, steps = append(figure.Scenes, c.scene(figure.Lanes, frame)), steps[n:]
	}
	return figure
}

func (c *chain) caption() string {
	text := "The overview at the top is to scale. The close-ups show the order of events, and only some of the messages."
	if len(c.Reigns) > 0 {
		text += " A green line marks a machine that believes it is the leader."
	}
	if len(c.Faults) > 0 {
		text += " An orange box marks a fault; a partition is drawn on its smaller side."
	}
	text += " A cross marks a lost message."
	if c.omitted != nil {
		text += " Not shown: " + words.List(c.omitted, "and") + "."
	}
	return text
}

func (c *chain) lanes() (lanes []plots.Lane) {
	takes := make([]bool, len(c.Nodes))
	for m := range c.messages {
		takes[m.From], takes[m.To] = true, true
	}
	for _, op := range c.operations {
		takes[op.Desk] = true
	}
	for _, i := range c.episodes {
		victims := c.victims(&c.Faults[i])
		for _, machine := range victims[:min(len(victims), victimLanesMax)] {
			takes[machine] = takes[machine] || !c.Nodes[machine].Client || len(victims) == 1
		}
	}
	for i, n := range c.Nodes {
		if takes[i] {
			lanes = append(lanes, plots.Lane(n))
		}
	}
	return join(nil, lanes)
}

// steps returns the instants at which something that is drawn begins or ends, up to the last sentence.
func (c *chain) steps() (steps []time.Duration) {
	add := func(times ...sim.Time) {
		for _, at := range times {
			if at <= c.sentences[len(c.sentences)-1].At {
				steps = append(steps, at.Sub(sim.Start))
			}
		}
	}
	for _, s := range c.sentences {
		add(s.At)
	}
	for m := range c.messages {
		add(m.Sent, m.Ended)
	}
	for _, op := range c.operations {
		for _, attempt := range op.judged(c.witness) {
			add(attempt.Return)
		}
	}
	for _, i := range c.episodes {
		add(c.Faults[i].To)
	}
	slices.Sort(steps)
	return slices.Compact(steps)
}

// closeUp returns how many of the steps the next close-up has. It ends before the longest pause.
func closeUp(steps []time.Duration) int {
	if len(steps) <= stepsMax {
		return len(steps)
	}
	best := stepsMin
	for n := best; n <= min(stepsMax, len(steps)-stepsMin/2); n++ {
		if steps[n]-steps[n-1] >= steps[best]-steps[best-1] {
			best = n
		}
	}
	return best
}

// scene fills in a scene of which the times are set.
func (c *chain) scene(lanes []plots.Lane, drawn plots.Scene) plots.Scene {
	s := &scene{Index: c.Index, part: Part{c.Trace, Slice{From: sim.Start.Add(drawn.From), To: sim.Start.Add(drawn.To)}}}
	for _, n := range c.Nodes {
		s.lane = append(s.lane, slices.Index(lanes, plots.Lane(n)))
	}
	drawn.Messages, drawn.Faults = c.arrows(s, drawn.Stepwise), c.bands(s)
	for _, op := range c.operations {
		for _, bar := range s.bars(op, c.witness) {
			bar.Thread = c.thread(op)
			if !drawn.Stepwise { // a long label would stand under the next bar
				bar.Label = c.kind(op)
			}
			drawn.Operations = append(drawn.Operations, bar)
		}
	}
	for _, r := range c.Reigns {
		if s.within(r.From, r.To) && s.lane[r.Node] >= 0 {
			drawn.Reigns = append(drawn.Reigns, plots.Reign{Lane: s.lane[r.Node], From: r.From.Sub(sim.Start), To: min(r.To, c.Run.End).Sub(sim.Start)})
		}
	}
	drawn.Reigns = drawn.Reigns[max(0, len(drawn.Reigns)-plots.ArrowsMax):]
	for i, sentence := range c.sentences {
		mark := plots.Mark{Number: i + 1, At: sentence.At.Sub(sim.Start)}
		if drawn.Stepwise {
			mark.Text = sentence.String()
		}
		if s.within(sentence.At, sentence.At) {
			drawn.Marks = append(drawn.Marks, mark)
		}
	}
	return drawn
}

func (c *chain) thread(op *Operation) int {
	i := slices.Index(c.operations, op)
	if i < 0 {
		return 0
	}
	return chainThreads[1+i%(len(chainThreads)-1)]
}

// arrows draws the late messages. In a close-up it also draws the others that begin or end there.
func (c *chain) arrows(s *scene, isCloseUp bool) (arrows []plots.Message) {
	previous := new(Message)
	for i := range c.Messages {
		m := &c.Messages[i]
		isLate := slices.Contains(c.late, m) && s.within(m.Sent, m.Ended)
		touches := s.within(m.Sent, m.Sent) || s.within(m.Ended, m.Ended)
		if wanted := isLate || isCloseUp && touches && c.messages[m]; !wanted {
			continue
		}
		a := s.message(m)
		a.Thread, a.Near = c.thread(c.owner(m)), true // halfway, a cross could lie on the lane of a third machine
		if text := brief(m.Text); text != "" && (a.Thread == 0 || c.isInternal(m)) {
			a.Label += " (" + text + ")"
		}
		switch {
		case isLate:
			a.Thread, a.Label = chainThreads[0], "held: "+a.Label
		case m.Kind == previous.Kind && m.Text == previous.Text && m.Cause == previous.Cause:
			a.Label = "" // one is enough for a broadcast
		}
		arrows, previous = append(arrows, a), m
	}
	return arrows
}

// brief returns what fits beside an arrow. The first field is often the term or the ballot.
func brief(content string) string {
	if len(content) > contentMax {
		content, _, _ = strings.Cut(content, ", ")
	}
	if len(content) > fieldMax {
		return ""
	}
	return content
}

// bands draws each fault over its victims. A wall would also stand between machines that it does not part.
func (c *chain) bands(s *scene) (bands []plots.Fault) {
	for _, i := range c.episodes {
		f := &c.Faults[i]
		if !s.within(f.From, f.To) {
			continue
		}
		band := plots.Fault{Name: f.Kind, From: f.From.Sub(sim.Start), To: min(f.To, c.Run.End).Sub(sim.Start)}
		for _, machine := range c.victims(f) {
			if s.lane[machine] >= 0 {
				band.Lanes = append(band.Lanes, s.lane[machine])
			}
		}
		bands = append(bands, band)
	}
	return bands
}
