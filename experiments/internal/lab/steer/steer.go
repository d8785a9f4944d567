package steer

import (
	"errors"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/sim"
)

// Action is what a click asks for.
type Action struct {
	// Do is crash, pause, restart, fail, cut, heal, read, write or set. restart also resumes a paused machine.
	Do string `json:"do"`
	// Machines have names as World.MachineName gives them. Without Sites, cut isolates them
	// together from everybody else, and heal ends that.
	Machines []string `json:"machines,omitempty"`
	// Sites are the two sites or zones of a link, or one that is cut off from all others.
	// heal without Sites and Machines ends every cut.
	Sites []string `json:"sites,omitempty"`

	System string `json:"system,omitempty"` // whom read and write ask, or whose disk fails
	Disk   int64  `json:"disk,omitempty"`   // its number in the system, from 1
	Site   string `json:"site,omitempty"`   // of the client; empty: none
	Key    uint64 `json:"key,omitempty"`

	Path  string `json:"path,omitempty"`  // what set changes: faults.cut.for
	Value string `json:"value,omitempty"` // in YAML
	// Control lets set write where a challenge is judged: outside the variants, whichever are on screen.
	Control bool `json:"control,omitempty"`
}

// Edit is a scenario after an action.
type Edit struct {
	Text string   `json:"text"`
	Line int64    `json:"line"`           // that was added or changed, from 1
	At   sim.Time `json:"at"`             // when the action takes effect; of set: the present
	Note string   `json:"note,omitempty"` // what else the edit does; empty: nothing
}

// Apply returns the text with an action in it, and that text decoded. file is the text before.
// worlds are runs of the variants on screen with the seed of the file, stopped at one instant; they
// are not changed. An error is a sentence for whoever clicked.
func Apply(text string, file *experiments.File, worlds []*experiments.World, a Action, reg *experiments.Registry) (Edit, *experiments.File, error) {
	if len(worlds) == 0 {
		return Edit{}, nil, errors.New("no variant is running")
	}
	doc, err := document.Parse(file.Name, []byte(text))
	if err != nil {
		return Edit{}, nil, plain(err)
	}
	root, _, err := decode.Respell(doc.Root, reg)
	if err != nil {
		return Edit{}, nil, plain(err)
	}
	d := &actionWriter{text: text, written: doc.Root, root: root, file: file, worlds: worlds, registry: reg, at: worlds[0].Engine.Now()}
	drafts, err := d.drafts(a)
	if err != nil {
		return Edit{}, nil, err
	}
	return d.choose(drafts)
}

// actionWriter has what is needed to write down one action.
type actionWriter struct {
	text     string
	written  *document.Node // the tree of the text
	root     *document.Node // the same without synonyms
	file     *experiments.File
	worlds   []*experiments.World // just before the action
	registry *experiments.Registry
	at       sim.Time // of the action
	note     string
	reserved []string // names of faults that are being added
}

// drafts returns ways to write an action, the best first.
func (d *actionWriter) drafts(a Action) ([]draft, error) {
	var write func(Action) ([]draft, error)
	switch a.Do {
	case "set":
		return d.set(a)
	case "crash", "pause":
		write = d.stop
	case "restart":
		write = d.restart
	case "fail":
		write = d.fail
	case "cut":
		write = d.cut
	case "heal":
		write = d.heal
	case "read", "write":
		write = d.ask
	default:
		return nil, fmt.Errorf("there is no action %q", a.Do)
	}
	release, err := d.wait(a.Do == "read" || a.Do == "write")
	defer release()
	if err != nil {
		return nil, err
	}
	return write(a)
}

// shown returns the scenarios of the worlds.
func (d *actionWriter) shown() (scenarios []*experiments.Scenario) {
	for _, w := range d.worlds {
		scenarios = append(scenarios, w.Scenario)
	}
	return scenarios
}

func (d *actionWriter) isShown(s *experiments.Scenario) bool {
	return slices.ContainsFunc(d.worlds, func(w *experiments.World) bool { return w.Scenario.Name == s.Name })
}

// plain returns the first of the errors of a document, without its place: nobody has seen the text
// that it is about.
func plain(err error) error {
	if all, ok := errors.AsType[*document.Errors](err); ok && len(all.List) > 0 {
		first := all.List[0]
		if len(first.In) > 0 {
			return fmt.Errorf("%s (%s)", first.Message, first.In[0])
		}
		return errors.New(first.Message)
	}
	return err
}
