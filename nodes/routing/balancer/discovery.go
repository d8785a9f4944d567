package balancer

import (
	"fmt"
	"slices"
	"time"

	"nines/nodes"
	"nines/sim"
)

// Discovery tells a balancer where to hear which of its targets exist. It neither uses nor checks
// the others. While it hears nothing, it keeps what it heard last.
type Discovery struct {
	Directory nodes.ID // answers a Watch
	Listing   Listing  // at the start
	Listed    func()   // is told of each listing; it may be nil, and must not act on the world
}

// Listing is the targets that exist.
type Listing struct {
	Number  int64 // later listings have higher ones
	Targets []nodes.ID
}

// Fold folds the listing into the digest of a run.
func (l Listing) Fold(d *sim.Digest) { d.Word(uint64(l.Number)) }

// Watch asks for a Listing that is later than one. The answer comes when there is one.
type Watch struct{ After int64 }

// watchTimeout is how long a lost answer goes unnoticed.
const watchTimeout = 10 * time.Second

// discover takes the first listing, and watches for later ones. Each watch begins with a timer, so
// that it has a cause of its own.
func (b *Balancer) discover(d *Discovery) {
	b.list(d.Listing)
	var next *nodes.Timer
	next = b.env.NewTimer(fmt.Sprintf("watch of node %d", d.Directory), func() {
		b.env.Call(d.Directory, Watch{b.listing}, watchTimeout, func(answer nodes.Message, _ bool) {
			if l, ok := answer.(Listing); ok {
				b.list(l)
			}
			next.Reset(0)
		})
	})
	next.Reset(0)
}

// list takes a listing. A target that is listed anew has no past. Only one watch is open at a time,
// and it asks for a later listing, so the balancer never goes back to an older one.
func (b *Balancer) list(l Listing) {
	b.listing, b.listed = l.Number, 0
	for i, id := range b.options.Targets {
		listed := slices.Contains(l.Targets, id)
		if listed {
			b.listed++
		}
		if listed != b.pool.Exists(i) {
			b.pool.SetExists(i, listed)
			b.targets[i] = target{unhealthy: b.targets[i].unhealthy}
		}
	}
	b.pool.SetLeast((b.options.Panic*b.listed + 99) / 100)
	for i := range b.targets {
		b.review(i, "listing")
	}
	if listed := b.options.Discovery.Listed; listed != nil {
		listed()
	}
}

// Rotation returns the targets that exist and count as healthy, in the order of Options.Targets.
func (b *Balancer) Rotation() (all []nodes.ID) {
	for i, id := range b.options.Targets {
		if b.pool.Exists(i) && !b.targets[i].unhealthy {
			all = append(all, id)
		}
	}
	return all
}

// Directory is the other side of a Discovery. It is a part of some protocol.
type Directory struct {
	listing  Listing
	watchers []nodes.Request // the latest of each machine
}

// NewDirectory returns one with a first listing.
func NewDirectory(targets []nodes.ID) *Directory {
	return &Directory{listing: Listing{Targets: targets}}
}

// Listing returns the latest one.
func (d *Directory) Listing() Listing { return d.listing }

// Answer takes the Watch that is being received.
func (d *Directory) Answer(env *nodes.Env, w Watch) {
	request := env.Request()
	d.watchers = slices.DeleteFunc(d.watchers, func(r nodes.Request) bool { return r.From == request.From })
	if w.After < d.listing.Number {
		request.Reply(env, d.listing)
	} else {
		d.watchers = append(d.watchers, request)
	}
}

// Publish tells all who wait of a new listing.
func (d *Directory) Publish(env *nodes.Env, targets []nodes.ID) {
	d.listing = Listing{d.listing.Number + 1, targets}
	for _, r := range d.watchers {
		r.Reply(env, d.listing)
	}
	d.watchers = nil
}
