package placement

import (
	"slices"
	"sort"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/modes"
	"nines/nodes/operations/deployment"
	"nines/sim"
	"nines/sim/dist"
)

// The harms that move pods without any failure.
type (
	release     interface{ Released() deployment.Version }
	maintenance interface{ Takes() time.Duration }
)

// The size of a history.
const (
	batches       = 100
	strikesEnough = 30      // of each risk in a batch, which give a share to about 2%
	batchWorkMax  = 150_000 // about 3 ms
	eventWork     = 8
)

// History is the layouts that a cluster has in the long run, while no fault of its nodes is in force.
type History struct {
	*Cluster
	layouts []modes.Layout
	spells  []visit                 // weighed by their seconds
	onsets  map[*modes.Risk][]visit // of the risks that do not strike at all times alike
	draws   sim.Stream
}

// visit is an occurrence of a layout.
type visit struct {
	layout, batch int
	weight        float64
}

// replay is a history in the making. Times are in seconds.
type replay struct {
	*state
	history *History
	drawer  *modes.Drawer
	agenda  []event // the next one is last
	now     float64
	batch   int

	strikes  map[*modes.Risk]int // in this batch
	drains   []*drain
	rollouts []int // by service, since a fault of nodes

	known   map[string]int // layouts, by their keys
	present int            // the layout; unsettled while a node is closed
}

const unsettled = -1

type event struct {
	at float64
	do func()
}

func (c *Cluster) newReplay(drawer *modes.Drawer, seed uint64) *replay {
	h := &History{Cluster: c, onsets: make(map[*modes.Risk][]visit), draws: sim.NewKey(seed, 0, "year.layouts", sim.NoEntity).At(0, 0)}
	r := &replay{state: c.stateOf(c.first()), history: h, drawer: drawer, known: make(map[string]int), rollouts: make([]int, len(c.services))}
	r.draws = &h.draws
	r.settle()
	return r
}

// Replay lets some risks strike for many years.
func (c *Cluster) Replay(drawer *modes.Drawer, risks []*modes.Risk, seed uint64) *History {
	r := c.newReplay(drawer, seed)
	h := r.history
	risks = slices.DeleteFunc(slices.Clone(risks), func(risk *modes.Risk) bool { return !c.concerns(drawer.Scenario, risk) })
	for _, risk := range risks {
		for turn := range risk.Sources {
			if c.touches(risk.Name, turn) || risk.Sources == 1 || risk.Together > 0 || c.isFollowed(drawer.Scenario, risk) {
				r.after(risk.First(&h.draws)/1e9+risk.Spared(&h.draws), func() { r.strike(risk, turn, 0) })
			}
		}
	}
	lacksStrikes := func(risk *modes.Risk) bool { return r.strikes[risk] < strikesEnough }
	for r.batch = range batches {
		r.work, r.strikes = 0, make(map[*modes.Risk]int)
		for r.work < batchWorkMax && slices.ContainsFunc(risks, lacksStrikes) {
			r.step()
		}
	}
	if h.spells == nil { // nothing moves a pod, or some node is always away
		h.layouts, h.spells = []modes.Layout{clone(r.pods)}, []visit{{weight: 1}}
		clear(h.onsets)
	}
	return h
}

// touches tells whether a turn of a fault may hit a shared node, or roll out a service on one.
func (c *Cluster) touches(fault string, turn int64) bool {
	return slices.ContainsFunc(c.hits[aim{fault, turn}], func(h hit) bool { return len(h.nodes)+len(h.pods)+len(h.released) > 0 })
}

func (c *Cluster) isFollowed(s *experiments.Scenario, r *modes.Risk) bool {
	return slices.ContainsFunc(s.Faults, func(f experiments.Fault) bool { return f.Follows == r.Name && c.touches(f.Name, 0) })
}

func (c *Cluster) concerns(s *experiments.Scenario, r *modes.Risk) bool {
	for turn := range r.Turns {
		if c.touches(r.Name, turn) {
			return true
		}
	}
	return c.isFollowed(s, r)
}

// after schedules an event. Those of one instant keep their order.
func (r *replay) after(seconds float64, do func()) {
	at := r.now + max(0, seconds)
	place := sort.Search(len(r.agenda), func(i int) bool { return r.agenda[i].at <= at })
	r.agenda = slices.Insert(r.agenda, place, event{at, do})
}

func (r *replay) step() {
	next := r.agenda[len(r.agenda)-1]
	r.agenda = r.agenda[:len(r.agenda)-1]
	r.history.spells = r.visited(r.history.spells, next.at-r.now)
	r.now, r.work = next.at, r.work+eventWork
	next.do()
}

// visited adds the present layout to some visits.
func (r *replay) visited(all []visit, weight float64) []visit {
	switch last := len(all) - 1; {
	case r.present == unsettled || weight == 0:
	case last >= 0 && all[last].layout == r.present && all[last].batch == r.batch:
		all[last].weight += weight
	default:
		all = append(all, visit{r.present, r.batch, weight})
	}
	return all
}

// strike begins an incident, and schedules the next one. The previous one was in some batch.
func (r *replay) strike(risk *modes.Risk, turn int64, previous int) {
	h, batch := r.history, r.batch
	r.strikes[risk]++
	blows := r.drawer.Draw(risk, turn, r.now, &h.draws).Blows
	gap := dist.Draw(risk.Gaps(), &h.draws) / 1e9
	if risk.Life != nil {
		gap += blows[0].For.Seconds()
	} else if risk.Periodic() && risk.Unphased && batch != previous { // plans fall on each other in all ways
		gap = float64(gap * (0.5 + h.draws.Float64()))
	}
	r.after(gap+risk.Spared(&h.draws), func() { r.strike(risk, turn, batch) })
	if risk.If == experiments.Calm && r.present == unsettled {
		return
	}
	if _, rollsOut := risk.Harm.(release); !risk.Memoryless && !rollsOut {
		h.onsets[risk] = r.visited(h.onsets[risk], 1)
	}
	for _, b := range blows {
		if hits := r.hits[aim{b.Fault.Name, b.Turn}]; hits != nil && !modes.IsRescue(b.Fault) {
			chosen := hits[h.draws.Below(uint64(len(hits)))]
			r.after(b.After.Seconds(), func() { r.blow(b, chosen) })
		}
	}
}

// settle follows each change: it places what can be placed, and notes the layout.
func (r *replay) settle() {
	r.scheduleAll()
	r.continueDrains()
	if r.present = unsettled; slices.Max(r.closed) > 0 {
		return
	}
	key := keyOf(r.pods)
	if _, ok := r.known[key]; !ok {
		r.known[key] = len(r.history.layouts)
		r.history.layouts = append(r.history.layouts, clone(r.pods))
		r.work += len(key) * len(r.nodes) // that Divide will need for it
	}
	r.present, r.work = r.known[key], r.work+len(key)
}
