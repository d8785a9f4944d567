package modes

import (
	"nines/experiments"
	"nines/sim/dist"
)

// Year is the length of 365.25 days. All times in floating point are seconds.
const Year = 60.0 * 525_960

// Risk is a fault with a rate.
type Risk struct {
	*experiments.Fault
	Turns   int64   // targets that it hits one by one
	Sources int64   // schedules: one, or one for each target
	Targets int64   // that an incident can be aimed at: the Turns of each() or of a shock, or else 1
	PerYear float64 // incidents of all sources

	Classes []*Class // divide the Targets
	Divided []*Class // the same, divided further by where the pods are; nil without shared nodes
	Parts   []Part   // by target; nil if all have one role in one system; see SetParts
	Stores  []uint64 // by target: a bit for each system with a state of its own that it may hit
	Victims []int64  // by target: a number that is the same in all risks for one machine; nil if unknown
	Choices float64  // about how many sets of targets a strike can draw; 0 if it draws none

	Machines []Machine // by target; nil unless the risk hits each machine in turn, or one fixed host

	Load float64 // the most that its incidents meet on average, by the mean load

	Restore float64 // how long after its end the data that it destroys can be missing
	Memory  float64 // how long after its end the system can still differ
	Growth  float64 // and how much longer for each second that it lasts

	Memoryless bool // the time to its next strike is exponential
	LongTail   bool // rare repairs are so long that draws do not show their mean

	shock *shock // nil unless the fault has Hits

	tally
}

// tally is what a table has drawn of a risk.
type tally struct {
	drawn      int64                       // incidents, each alone
	repairs    float64                     // the sum of their first blows
	spans      float64                     // and of their whole lengths
	companions map[*experiments.Fault]bool // that have come along with some
	longest    int                         // the highest band among them

	accelerated  bool    // in the calendar
	due, skipped int64   // incidents there
	busy         float64 // the time in which it remembers those that were due
	present      float64 // the mean number of its incidents that the system remembers
}

// longTailFrom is the deviation, in means, at which 10,000 draws still leave an error of a tenth.
const longTailFrom = 10

// NewRisk returns that of a fault with so many targets. The caller describes these.
func NewRisk(f *experiments.Fault, turns int64) *Risk {
	r := &Risk{Fault: f, Turns: turns, Sources: 1, Targets: 1, Load: 1}
	r.companions = make(map[*experiments.Fault]bool)
	if f.Target.Each {
		r.Sources = turns
	}
	if r.AimsAtEach() {
		r.Targets = turns
	}
	if f.Hits != nil {
		r.shock = newShock(*f.Hits, turns, nil, Part{})
	}
	r.LongTail = f.Mend != nil && dist.Deviation(f.Mend) > longTailFrom*f.Mend.Mean()
	r.Memoryless = dist.IsExponential(r.Gaps())
	cycle, _ := f.Length()
	if f.Life != nil {
		cycle += f.Life.Mean()
	} else {
		cycle = f.Every.Mean()
	}
	r.PerYear = float64(r.Sources) * Year / (cycle / 1e9)
	if r.shock != nil {
		r.PerYear *= r.shock.chance
	}
	return r
}

// AimsAtEach tells whether a blow of the risk hits just one of its machines, disks or sites, and any may come first.
func (r *Risk) AimsAtEach() bool { return r.Target.Each || r.Hits != nil }

// SetParts sets Parts, by which a shock divides its incidents. Classes must be known.
func (r *Risk) SetParts(parts []Part) {
	r.Parts = parts
	if r.shock != nil {
		r.shock = newShock(*r.Hits, r.Turns, parts, r.Classes[0].Part)
	}
}

// Planned tells whether the risk strikes at fixed hours.
func (r *Risk) Planned() bool { return r.Periodic() && !r.Unphased }

// Gaps returns the distribution from which the next strike is drawn.
func (r *Risk) Gaps() dist.Distribution {
	if r.Life != nil {
		return r.Life
	}
	return r.Every
}

// Random tells whether the sources of a risk soon forget when they began. Only these are accelerated.
func (r *Risk) Random() bool {
	const steadyBelow = 0.1 // of the mean gap: such a deviation keeps the phase for a hundred strikes
	return dist.Deviation(r.Gaps()) > steadyBelow*r.Gaps().Mean()
}

// Among counts the incidents of the risk.
func (r *Risk) Among(all []Incident) (n int) {
	for i := range all {
		if all[i].Risk == r {
			n++
		}
	}
	return n
}

// Part is the targets of a risk that have one role in one system. Of each(all), only a few pairs
// are replicas of each other, and these cause most of the downtime.
type Part struct {
	System, Role string
	Size         int
}

// Machine is one target of a risk.
type Machine struct {
	Name      string
	HostsSole bool // it runs the only process that has some role in another system
}

// Rank tells the leader of a part from the others.
type Rank string

// The ranks. A part without exactly one leader has none.
const (
	Leader   Rank = "leader"
	Follower Rank = "follower"
)

// Class is the targets of a risk that are alike. A fault that does not go through its targets has one.
type Class struct {
	Part
	Sole bool // its system has no other machine of that role, not even beyond the targets
	Rank Rank
	Site string // that it hits as a whole, if its risk goes through sites

	Hits Part // all at once, if its risk has one fixed target in one system; only for naming it

	// Groups are the turns of the targets, divided so that one stands for its group. With a Rank,
	// the turns of the part are counted from that of the leader.
	Groups [][]int64

	Leads      bool        // it hits a leader each time
	Drifts     bool        // earlier faults decide how many processes it hits
	Placements []Placement // of the leaders, under which its harm may differ

	ByLayout
}

// Targets counts them.
func (c *Class) Targets() (n int) {
	for _, g := range c.Groups {
		n += len(g)
	}
	return n
}

// Placement is where the leaders are when a fault strikes. The zero value leaves that to chance.
type Placement struct {
	Site        string
	Hit, Spared bool // by the fault
}
