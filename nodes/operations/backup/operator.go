package backup

import (
	"cmp"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/replication/primary"
	"nines/sim"
	"nines/sim/dist"
)

// Operator restores a store whose primary says that data is missing. It implements nodes.Protocol.
type Operator struct {
	options OperatorOptions
	env     *nodes.Env
	repairs map[primary.Alarm]*repair

	undetected   int64      // damages whose restore has not begun
	begins, ends sim.Time   // of the latest restore
	awaited      []nodes.ID // see Awaited
}

// repair is the work on one damage.
type repair struct {
	*Operator
	alarm      primary.Alarm
	primary    nodes.ID // that raised it last
	stalled    bool     // a source is silent; the next alarm is the time to try again
	unreadable map[sim.Time]bool
	data       *primary.Copy // that is ready to be loaded

	source, target nodes.ID      // of the copy that is under way, or ready
	looked         sim.Time      // when the way between them was last looked at; 0: no copy was chosen
	blocked        time.Duration // for how long of the present step that way was cut
}

// choice is an offer, and who made it.
type choice struct {
	offer
	source nodes.ID
	boot   uint64
}

// NewOperator returns an operator. It keeps nothing on a disk.
func NewOperator(o OperatorOptions) *Operator {
	return &Operator{options: o, repairs: make(map[primary.Alarm]*repair)}
}

// Start does nothing: the operator waits for an alarm.
func (o *Operator) Start(env *nodes.Env) { o.env = env }

// Due returns when the work that the operator has begun will have changed the store at the latest, if no
// source fails. It is for experiments, and knows which snapshots are unreadable. If chosen is
// false, a restore only begins at that time.
func (o *Operator) Due() (at sim.Time, chosen bool) { return max(o.begins, o.ends), o.undetected == 0 }

// Awaited returns the sources that are silent or cut off from the primary, if no other has a copy.
func (o *Operator) Awaited() []nodes.ID { return o.awaited }

func (o *Operator) connected(source, primary nodes.ID) bool {
	return o.options.Connected == nil || o.options.Connected(source, primary)
}

// Receive handles an alarm.
func (o *Operator) Receive(env *nodes.Env, from nodes.ID, message nodes.Message) {
	alarm, ok := message.(primary.Alarm)
	if !ok {
		return
	}
	r := o.repairs[alarm]
	if r == nil {
		r = &repair{Operator: o, alarm: alarm, unreadable: make(map[sim.Time]bool)}
		o.repairs[alarm] = r
		r.detect()
	}
	r.primary = from
	r.watchTransfer()
	switch {
	case r.data != nil:
		r.load()
	case r.stalled:
		r.stalled = false
		r.inquire()
	}
}

// watchTransfer counts the time in which the copy could not move, to the nearest alarm. A transfer
// follows a fail-over, but does not turn to a primary that it cannot reach, which may be deposed.
func (r *repair) watchTransfer() {
	if r.looked == 0 {
		return
	}
	if r.connected(r.source, r.primary) {
		r.target = r.primary
	} else if !r.connected(r.source, r.target) {
		r.blocked += r.env.Now().Sub(r.looked)
	}
	r.looked = r.env.Now()
}

// detection returns how long it takes from the first alarm until the restore begins.
func (o *Operator) detection() time.Duration {
	if o.options.After == nil {
		return 0
	}
	s := o.env.Key("restore.after").At(0, uint64(len(o.repairs)))
	return dist.Delay(o.options.After, &s)
}

func (r *repair) detect() {
	span := r.detection()
	r.undetected++
	r.awaited = nil
	r.begins = max(r.begins, r.env.Now().Add(span))
	r.env.After(span, func() {
		r.undetected--
		r.env.Tell(Begun, 0)
		r.inquire()
	})
}

// inquire asks all sources what they have. One that is cut off from the primary counts as silent.
func (r *repair) inquire() {
	var choices []choice
	var silent []nodes.ID
	left, asker := len(r.options.Sources), r.primary
	for _, source := range r.options.Sources {
		r.env.Call(source, inquiry{}, timeout, func(reply nodes.Message, _ bool) {
			c, answered := reply.(catalogue)
			if !answered || !r.connected(source, asker) && !r.connected(source, r.primary) {
				c.offers, silent = nil, append(silent, source)
			}
			for _, o := range c.offers {
				choices = append(choices, choice{o, source, c.boot})
			}
			if left--; left == 0 {
				r.target = asker
				slices.SortStableFunc(choices, better)
				r.try(choices, silent)
			}
		})
	}
}

// better puts newer data first, and then what takes less time.
func better(a, b choice) int {
	download := func(c choice) int {
		if c.isSnapshot {
			return 1
		}
		return 0
	}
	return cmp.Or(b.data.Compare(a.data), cmp.Compare(download(a), download(b)), cmp.Compare(b.base, a.base))
}

// try gets the first of some choices that can be read. The operator gives up only if every source
// has said what it has.
func (r *repair) try(choices []choice, silent []nodes.ID) {
	for len(choices) > 0 && choices[0].isSnapshot && r.unreadable[choices[0].base] {
		choices = choices[1:]
	}
	if len(choices) == 0 {
		if r.stalled, r.awaited = silent != nil, silent; !r.stalled {
			r.env.Tell(Failed, 0)
		}
		return
	}
	r.ends = max(r.ends, r.env.Now().Add(r.timeUntilReady(choices)))
	c := choices[0]
	r.source, r.awaited = c.source, nil
	if r.connected(r.source, r.primary) {
		r.target = r.primary
	}
	replay := func() { r.work(c, r.replayTime(c), func() { r.data = &c.data; r.load() }) }
	if !c.isSnapshot {
		replay()
		return
	}
	r.work(c, r.options.Download, func() {
		if !c.unreadable {
			replay()
			return
		}
		r.env.Tell(Unreadable, 0)
		r.unreadable[c.base] = true
		r.try(choices[1:], silent)
	})
}

func (r *repair) replayTime(c choice) time.Duration {
	return time.Duration(dist.Saturate(r.options.Replay * float64(max(0, c.data.At.Sub(c.base)))))
}

// timeUntilReady returns how long it takes until one of some choices is ready; 0 if none ever is. Only Due may depend on it.
func (r *repair) timeUntilReady(choices []choice) (span time.Duration) {
	for _, c := range choices {
		if c.isSnapshot {
			span += r.options.Download
		}
		if !c.unreadable {
			return span + r.replayTime(c)
		}
	}
	return 0
}

// work takes a step for which a source must run. If that has restarted meanwhile, or is
// silent or cut off at the end, the restore begins again. The time of a cut in between is made up for.
func (r *repair) work(c choice, span time.Duration, done func()) {
	r.looked, r.blocked = r.env.Now(), 0
	r.env.After(span, func() {
		r.confirm(c, probesMax, func() {
			left := min(span, r.blocked)
			if left == 0 {
				done()
				return
			}
			r.ends = max(r.ends, r.env.Now()).Add(left)
			r.work(c, left, done)
		})
	})
}

// probesMax is how often a source is asked, so that one lost message does not undo a download.
const probesMax = 4

// Patience is how long the operator needs at most to turn from a silent source to another.
const Patience = (probesMax + 2) * timeout

func (r *repair) confirm(c choice, tries int64, done func()) {
	r.env.Call(c.source, probe{}, timeout, func(reply nodes.Message, ok bool) {
		switch {
		case reply == boot{c.boot} && r.connected(r.source, r.target):
			done()
		case reply == boot{c.boot} && tries > 1:
			r.env.After(timeout, func() { r.confirm(c, tries-1, done) })
		case !ok && tries > 1:
			r.confirm(c, tries-1, done)
		default:
			r.inquire()
		}
	})
}

// load sends the copy. It may be repeated, because the primary ignores a restore for damage that
// it has repaired or is repairing.
func (r *repair) load() {
	r.env.Send(r.target, primary.Restore{Alarm: r.alarm, From: *r.data, Scope: r.options.Scope})
}
