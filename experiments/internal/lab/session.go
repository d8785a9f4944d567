package lab

import (
	"errors"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/lab/steer"
)

// Session is the runs that are on screen. Between calls they all stand at one instant.
type Session struct {
	registry *experiments.Registry
	source   Source
	file     *experiments.File
	shown    []*experiments.Scenario
	tourOnly bool // one of them exists only for the tour
	panes    []*pane
	now, end Instant
	stepSize stepSize
}

// NewSession returns a session without a scenario.
func NewSession(reg *experiments.Registry) *Session { return &Session{registry: reg} }

var (
	errNotOpen  = errors.New("no scenario is open")
	errTourOnly = errors.New("a variant on screen exists only for the tour: choose another one to change the run")
)

// Open begins the runs of a scenario. If that is wrong, the runs that there were stay.
func (s *Session) Open(source Source) (Outline, error) {
	r, err := source.repertoire(s.registry)
	if err != nil {
		return Outline{}, err
	}
	file, shown := r.file, r.shown(source)
	s.source, s.file, s.end = source, file, end(shown)
	s.shown, s.tourOnly = shown, len(r.onlyOfTour(shown)) > 0
	s.rewind()
	o := outline(r, shown, s.registry)
	o.Labels = source.labels(file, s.registry)
	if slices.Contains(o.Shown, bare) || o.Challenge != nil && o.Challenge.Variant == bare {
		o.Labels.Variants[bare] = solutionLabel()
	}
	if o.Challenge != nil && hasLostLabel(file, o.Labels, o.Challenge.Variant) {
		o.Labels.Variants[o.Challenge.Variant] = solutionLabel()
	}
	o.Changed, o.Usual = source.changed(), names(Source{}.shown(file))
	if first := s.panes[0]; !isConnected(first.calls) && !shown[0].Computed() { // a graph would show little
		o.Open = first.world.Systems[0].Name
		if loads := first.world.Scenario.Loads; len(loads) > 0 {
			o.Open = loads[0].Calls
		}
	}
	return o, nil
}

// rewind builds the worlds anew.
func (s *Session) rewind() {
	for _, p := range s.panes {
		p.world.Engine.Close()
	}
	s.panes, s.now, s.stepSize = nil, 0, newStride(s.end)
	for _, variant := range s.shown {
		s.panes = append(s.panes, newPane(variant, firstRun(s.file), s.registry))
	}
}

// Move says where the runs go, and what is looked at there.
type Move struct {
	To     Instant `json:"to"`
	Key    uint64  `json:"key"`    // whose copies are shown
	Open   string  `json:"open"`   // the system whose machines are shown; empty: the call graph
	Settle bool    `json:"settle"` // go on until the operations by hand have ended
}

// Frame is the runs at an instant.
type Frame struct {
	Now    Instant `json:"now"`
	Key    uint64  `json:"key"`    // whose copies the scenes have
	Behind bool    `json:"behind"` // the move is not complete: ask for it again
	Scenes []Scene `json:"scenes"`
}

// eventsPerCall keeps a call to a few hundredths of a second in a browser.
const eventsPerCall = 30_000

// Seek moves towards an instant. It returns early if that is far, so that the caller may
// show how far it is, or change its mind.
func (s *Session) Seek(m Move) (Frame, error) {
	if s.file == nil {
		return Frame{}, errNotOpen
	}
	to := max(0, min(m.To, s.end))
	if to < s.now && !m.Settle {
		s.rewind()
	}
	for most := s.events() + eventsPerCall; s.now < to || m.Settle && s.now < s.end && s.waits(); {
		before := s.events()
		if before >= most {
			return s.frame(m, true), nil
		}
		next := min(s.now+s.stepSize.length, to)
		if s.now >= to {
			next = min(s.now+min(s.stepSize.length, settleStep), s.end)
		}
		if err := s.run(next); err != nil {
			return Frame{}, err
		}
		s.stepSize.adapt(s.events() - before)
	}
	return s.frame(m, false), s.run(s.now)
}

// settleStep is how far a run may go beyond the end of an operation by hand.
const settleStep Instant = 10_000

// Step moves to the next instant at which a message of the first run arrives or is lost.
func (s *Session) Step(m Move) (Frame, error) {
	if s.file == nil {
		return Frame{}, errNotOpen
	}
	first, more := s.panes[0], true
	for ended, left := first.traffic.ends, eventsPerCall; more && left > 0 && first.traffic.ends == ended && first.now() < first.end(); left-- {
		var err error
		if more, err = first.world.Engine.Step(); err != nil {
			return Frame{}, err
		}
	}
	m.To = instantOf(first.now())
	if !more || first.now() >= first.end() {
		m.To = s.end
		s.rewind() // the last event may lie beyond the end
	}
	if m.To <= s.now {
		m.To = s.now + 1
	}
	return s.Seek(m)
}

// Edit is the scenario after an action.
type Edit struct {
	Text string  `json:"text"`
	Line int64   `json:"line"` // that was added or changed, from 1
	At   Instant `json:"at"`   // when the action takes effect
	Note Text    `json:"note"` // what else it does
}

// Act returns the text in which an action happens now. The runs stay until that is opened.
func (s *Session) Act(a steer.Action) (Edit, error) {
	if s.file == nil {
		return Edit{}, errNotOpen
	}
	if s.tourOnly {
		return Edit{}, errTourOnly
	}
	var worlds []*experiments.World
	for _, p := range s.panes {
		worlds = append(worlds, p.world)
	}
	edit, _, err := steer.Apply(s.source.Text, s.file, worlds, a, s.registry)
	return Edit{edit.Text, edit.Line, instantOf(edit.At), Translated(edit.Note)}, err
}

func (s *Session) run(to Instant) error {
	for _, p := range s.panes {
		if err := p.run(to.time()); err != nil {
			return err
		}
	}
	s.now = to
	return nil
}

func (s *Session) events() (sum uint64) {
	for _, p := range s.panes {
		sum += p.world.Engine.Processed()
	}
	return sum
}

func (s *Session) waits() bool { return slices.ContainsFunc(s.panes, (*pane).waits) }

func (s *Session) frame(m Move, behind bool) Frame {
	f := Frame{Now: s.now, Key: m.Key, Behind: behind}
	for _, p := range s.panes {
		f.Scenes = append(f.Scenes, p.scene(m, behind))
	}
	return f
}

// stepSize is how far runs go at once. Runs last from milliseconds to years, so it follows
// the number of events.
type stepSize struct{ length, most Instant }

func newStride(end Instant) stepSize { return stepSize{1, max(1, end/500)} }

func (s *stepSize) adapt(events uint64) {
	switch {
	case events < eventsPerCall/16:
		s.length = min(2*s.length, s.most)
	case events > eventsPerCall/4:
		s.length = max(1, s.length/2)
	}
}
