package mapreduce

import (
	"fmt"
	"slices"
	"strings"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/words"
)

// observer records what really happens. It knows true time and outlives all processes.
type observer struct {
	History
	byOperation map[ask.ID]int // places in Jobs
	expected    *string        // the output of the sequential program
}

// History is what has happened in a cluster. Each list is in order of time.
type History struct {
	Jobs     []Job
	Attempts []Attempt
	Hauls    []Haul
	Advanced sim.Time // when an attempt last made progress
	// Output is that of the first real job that was finished, and Finished whether there was one.
	Output   string
	Finished bool
	// Wrong says how a job first had another output than the sequential program; empty: none had.
	Wrong string
}

// Job is one that was submitted.
type Job struct {
	File     uint64
	From, To sim.Time // To is sim.Never unless it was finished
	Why      string   // it was not finished
	Failed   bool     // the master has given it up
	Overdue  bool     // its client has

	begun    bool
	attempts []attemptID // since the master last began it
	parts    []part
}

// part is the output of a task that the master has accepted.
type part struct {
	task int64
	text string
}

// Attempt is one execution of a task.
type Attempt struct {
	Worker nodes.ID
	// From is when the master ordered it, and To when it ended. Shuffled is when a reduce had all
	// its input. Each is sim.Never until then.
	From, Shuffled, To sim.Time
	Distance           Distance // of a map from its block, as the master knew it
	Reduce, Backup     bool
	Wasted             bool // it failed or was stopped, or its result was lost

	began bool
}

// Distance is how far a map is from its block.
type Distance uint8

const (
	OnMachine Distance = iota
	InRack
	Away
)

// Haul is a stream that has ended.
type Haul struct {
	At       sim.Time
	Bytes    int64
	From, To nodes.ID
	Cargo    Cargo
}

// Cargo is what the bytes of a Haul are.
type Cargo uint8

const (
	ProgramBytes Cargo = iota
	InputBytes
	ShuffleBytes
	OutputBytes
)

// EntriesMax is how many attempts a run may have, and how many streams. Each takes about 40 bytes.
const EntriesMax = 10_000_000

func (c *Cluster) hauled(from, to nodes.ID, bytes int64, cargo Cargo) {
	if len(c.Hauls) == EntriesMax {
		panic(&sim.LimitError{Limit: "streams of jobs", Max: EntriesMax, At: c.engine.Now()})
	}
	if bytes > 0 {
		c.Hauls = append(c.Hauls, Haul{c.engine.Now(), bytes, from, to, cargo})
	}
}

func (c *Cluster) submitted(operation ask.ID, file uint64) {
	c.byOperation[operation] = len(c.Jobs)
	c.Jobs = append(c.Jobs, Job{File: file, From: c.engine.Now(), To: sim.Never})
}

// begun returns the place of a job in History.Jobs. If an earlier master had begun it, that work is lost.
func (c *Cluster) begun(operation ask.ID) int {
	entry := c.byOperation[operation]
	c.void(entry)
	c.Jobs[entry].begun = true
	return entry
}

// void notes that all the work on a job so far was in vain.
func (c *Cluster) void(entry int) {
	j := &c.Jobs[entry]
	for _, id := range j.attempts {
		c.discarded(id)
	}
	j.attempts, j.parts = nil, nil
}

func (c *Cluster) failed(entry int, why string) {
	c.void(entry)
	if j := &c.Jobs[entry]; j.To == sim.Never {
		j.Why, j.Failed = why, true
	}
}

func (c *Cluster) ordered(entry int, a Attempt) attemptID {
	if len(c.Attempts) == EntriesMax {
		panic(&sim.LimitError{Limit: "attempts of tasks", Max: EntriesMax, At: c.engine.Now()})
	}
	id := attemptID(len(c.Attempts))
	a.From, a.Shuffled, a.To = c.engine.Now(), sim.Never, sim.Never
	c.Attempts, c.Jobs[entry].attempts = append(c.Attempts, a), append(c.Jobs[entry].attempts, id)
	return id
}

// discarded notes that nobody will use the result of an attempt. Its worker may not know yet.
func (c *Cluster) discarded(id attemptID) { c.Attempts[id].Wasted = true }

func (c *Cluster) ended(id attemptID, inVain bool) {
	a := &c.Attempts[id]
	a.To, a.Wasted = min(a.To, c.engine.Now()), a.Wasted || inVain
}

// finished judges the output of a job that has so many parts.
func (c *Cluster) finished(entry int, parts int64) {
	j := &c.Jobs[entry]
	j.To, j.Why, j.Failed = min(j.To, c.engine.Now()), "", false
	slices.SortStableFunc(j.parts, func(a, b part) int { return int(a.task - b.task) })
	var texts []string
	for _, p := range j.parts {
		texts = append(texts, p.text)
	}
	wrong := ""
	if int64(len(texts)) != parts {
		wrong = fmt.Sprintf("has %s from %s", words.Count(len(texts), "part"), words.Count(parts, "task"))
	}
	if p := c.options.Program; p != nil {
		if c.expected == nil {
			c.expected = new(p.Sequential(c.options.Text))
		}
		output := p.join(texts)
		if !c.Finished {
			c.Output, c.Finished = output, true
		}
		if output != *c.expected {
			wrong = difference(output, *c.expected)
		}
	}
	if j.parts, j.attempts = nil, nil; wrong != "" && c.Wrong == "" {
		c.Wrong = fmt.Sprintf("the output of the job that was finished at %v %s", c.engine.Now(), wrong)
	}
}

func difference(output, expected string) string {
	got, want := strings.Split(output, "\n"), strings.Split(expected, "\n")
	i := 0
	for i+1 < min(len(got), len(want)) && got[i] == want[i] {
		i++
	}
	return fmt.Sprintf("has %.40q in line %d, where the sequential program has %.40q", got[i], i+1, want[i])
}

// Books returns the history up to now, with the reason for each job that is not finished.
func (c *Cluster) Books() History {
	h := c.History
	h.Jobs, h.Attempts = slices.Clone(h.Jobs), slices.Clone(h.Attempts)
	if m, up := c.world.Node(c.master).Protocol().(*master); up {
		for _, j := range m.queue {
			if entry := &h.Jobs[j.entry]; !entry.Failed {
				entry.Why = "when the run ended, " + m.explain(j)
			}
		}
	}
	for i := range h.Jobs {
		switch j := &h.Jobs[i]; {
		case j.To != sim.Never || j.Why != "":
		case j.begun:
			j.Why = "the job was lost when the master crashed"
			for _, id := range j.attempts {
				h.Attempts[id].Wasted = true
			}
		default:
			j.Why = "the master had not heard of the job"
		}
	}
	for i := range h.Attempts {
		if a := &h.Attempts[i]; !a.began { // the order did not arrive
			a.To = a.From
		}
	}
	return h
}
