package modes

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/sim"
)

// Incident is one strike of a risk, with all that it brings along.
type Incident struct {
	Risk  *Risk
	Blows []experiments.Blow
	Errs  []int // the blows at which the operator errs
	From  float64
	To    float64 // its last blow ends, apart from rescues
	gone  float64 // the system has forgotten it

	lot    uint64 // incidents with the lowest lots get trials
	period int64  // the busy period of its source
}

// IsRescue tells whether a fault stands for a person who steps in when requests fail.
func IsRescue(f *experiments.Fault) bool { return f.If == experiments.Failing }

// Mistake stands for a mistake of the operator, as something that comes along with a risk.
// Mistakes are rare and costly, so they are drawn here, and get modes of their own.
var Mistake = &experiments.Fault{Name: "a mistake"}

// Drawer draws the incidents of a scenario.
type Drawer struct {
	Scenario *experiments.Scenario
	Mistakes map[*experiments.Fault]float64 // the chance of one, for each fault that the operator can end
	Paging   time.Duration                  // for so long after such a fault a page can still be open
}

// Draw returns an incident of the source of a risk that has some turn.
func (d *Drawer) Draw(r *Risk, turn int64, at float64, draws *sim.Stream) Incident {
	own := []experiments.Blow{r.Blow(turn, 0, draws)}
	if s := r.shock; s != nil {
		own = s.blows(s.drawPattern(draws), own[0], r.Turns, draws)
	}
	return d.complete(r, own, at, draws)
}

// complete returns the incident that begins with some blows of a risk.
func (d *Drawer) complete(r *Risk, own []experiments.Blow, at float64, draws *sim.Stream) Incident {
	in := Incident{Risk: r, From: at}
	in.Blows = d.Scenario.Follow(own, r.Fault, own[0].Turn, r.Turns, draws)
	for i, b := range in.Blows {
		end := at + b.After.Seconds() + b.For.Seconds()
		if chance, attended := d.Mistakes[b.Fault]; attended {
			if in.gone = max(in.gone, end+d.Paging.Seconds()); draws.Float64() < chance {
				in.Errs = append(in.Errs, i)
			}
		}
		if in.gone = max(in.gone, end+r.Memory+float64(r.Growth*b.For.Seconds())); !IsRescue(b.Fault) {
			in.To = max(in.To, end)
		}
	}
	in.lot = draws.Uint64()
	return in
}

// continues tells whether an earlier incident is in the same busy period of the same source.
func (in Incident) continues(old Incident) bool {
	return in.sharesSource(old) && old.period == in.period
}

func (in Incident) sharesSource(other Incident) bool {
	return other.Risk == in.Risk && (in.Risk.Sources == 1 || other.Blows[0].Turn == in.Blows[0].Turn)
}

// ownBlows returns those of the risk itself, which come before those of its followers.
func (in Incident) ownBlows() []experiments.Blow {
	if i := slices.IndexFunc(in.Blows, func(b experiments.Blow) bool { return b.Fault != in.Risk.Fault }); i >= 0 {
		return in.Blows[:i]
	}
	return in.Blows
}

// isOneLength tells whether the incident is a single blow, or only those of a shock, which end together.
func (in Incident) isOneLength() bool {
	return len(in.Blows) == 1 || in.Risk.shock != nil && len(in.Blows) == len(in.ownBlows())
}

// whole returns when the incident ends, or the first of two blows with a common cause.
func (in Incident) whole() float64 {
	if in.Common() {
		return in.From + min(in.Blows[0].For, in.Blows[1].For).Seconds()
	}
	return in.To
}

// Common tells whether the incident takes a second target along, by Schedule.Together.
func (in Incident) Common() bool {
	return len(in.Blows) > 1 && in.Risk.Together > 0 && in.Blows[1].Fault == in.Risk.Fault
}

// along returns the fault that names the incident's mode: its own after a common cause, or else the
// least likely one that has followed by chance. It is nil if nothing has come along.
func (in Incident) along() (rarest *experiments.Fault) {
	if in.Common() {
		return in.Risk.Fault
	}
	for _, b := range in.Blows[1:] {
		if f := b.Fault; f.Chance != nil && !IsRescue(f) && (rarest == nil || *f.Chance < *rarest.Chance) {
			rarest = f
		}
	}
	if rarest == nil && in.Errs != nil {
		return Mistake
	}
	return rarest
}

// stores is Risk.Stores of all its blows. A follower may hit anything.
func (in Incident) stores() (all uint64) {
	for _, b := range in.Blows {
		if b.Fault == in.Risk.Fault {
			all |= in.Risk.Stores[b.Turn%in.Risk.Targets]
		} else if !IsRescue(b.Fault) {
			return math.MaxUint64
		}
	}
	return all
}

// Draft is the incidents of one trial. It is about the last of them, which meets the others.
type Draft struct {
	Incidents []Incident
	Length    float64 // for which all are in force
}

func (d Draft) lot() uint64 { return d.Incidents[len(d.Incidents)-1].lot }

// Aimed returns the draft of one incident with another target.
func (d Draft) Aimed(turn int64) Draft {
	in := d.Incidents[0]
	in.Blows = slices.Clone(in.Blows)
	in.Blows[0].Turn = turn
	return Draft{[]Incident{in}, d.Length}
}

// Law names the distribution from which the incidents were drawn. Once it is known which faults
// meet, their lengths and overlaps do not depend on the rates. So any draft of the same mode and
// law is as good a draw.
func (d Draft) Law() string {
	var parts []string
	for i, in := range d.Incidents {
		part := fmt.Sprint(i == len(d.Incidents)-1, in.To < d.Incidents[len(d.Incidents)-1].From, in.Errs)
		for _, b := range in.Blows {
			part += fmt.Sprintf(" %q %d %v", b.Fault.Name, b.Fault.For, b.Fault.Mend)
		}
		if slices.ContainsFunc(d.Incidents[:i], in.sharesSource) { // how soon it strikes again can depend on its rate
			if part += " again"; !in.Risk.Memoryless {
				part += in.Risk.Gaps().String()
			}
		}
		parts = append(parts, part)
	}
	slices.Sort(parts)
	return strings.Join(parts, "\n")
}
