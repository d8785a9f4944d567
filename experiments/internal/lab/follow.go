package lab

import (
	"errors"
	"slices"

	"nines/network"
	"nines/nodes"
	"nines/sim"
)

// Following asks for the replays of a stop's requests. The runs then stand at Move.To.
type Following struct {
	Move
	Requests []*Request `json:"requests"` // by pane
}

// Followed is the answer to Following.
type Followed struct {
	Frame   Frame     `json:"frame"`
	Replays []*Replay `json:"replays"` // by pane; nil where no request was followed
}

// Replay is what one request has done. It is ordered by beats: each departure and each end of
// one of its messages is a beat. The page gives each beat as much time as the eye needs, because
// one request has delays from microseconds to seconds.
type Replay struct {
	Operation Operation `json:"operation"`
	Client    Party     `json:"client"`
	Beats     []Instant `json:"beats"`
	Hops      []Hop     `json:"hops"`
	Steps     []Step    `json:"steps"`
	Stills    []Still   `json:"stills"`  // the first is from before the request, and the last from its end
	Omitted   int64     `json:"omitted"` // messages beyond hopsMax
}

// Party is a box of a scene, or a node of its call graph.
type Party struct {
	ID     string `json:"id"` // SITE/BOX, or the name of the node
	Name   string `json:"name"`
	Client bool   `json:"client"`
}

func partyID(sites []string, b *Box) string { return sites[b.Site] + "/" + b.Name }

// Hop is a message of a followed request.
type Hop struct {
	From  Party  `json:"from"`
	To    Party  `json:"to"`
	Kind  Text   `json:"kind"`
	Fate  string `json:"fate"`  // as of a Message, when the replay ends
	Sent  int    `json:"sent"`  // a beat
	Ended int    `json:"ended"` // a beat, unless it is still flying
}

// Still is the scene after some beats.
type Still struct {
	Beats int   `json:"beats"`
	Scene Scene `json:"scene"`
}

const (
	hopsMax = 64 // more than anybody would watch

	// A scene can be drawn only between events, so a request's time is run in slices. With so
	// many, a request of a second still tells messages within a site apart.
	slicesMax = 20_000
)

// Follow runs through some requests, and records them. It is quick if the runs stand just before them.
func (s *Session) Follow(f Following) (Followed, error) {
	if s.file == nil {
		return Followed{}, errNotOpen
	}
	if len(f.Requests) != len(s.panes) {
		return Followed{}, errors.New("the requests are not those of the runs on screen")
	}
	if slices.ContainsFunc(f.Requests, func(r *Request) bool { return r != nil && r.Operation.From <= s.now }) {
		s.rewind()
	}
	replays := make([]*Replay, len(s.panes))
	for i, r := range f.Requests {
		if r == nil {
			continue
		}
		f.Key = r.Key // in a pane without a request too
		var err error
		if replays[i], err = s.panes[i].follow(r, f.Move); err != nil {
			return Followed{}, err
		}
	}
	if err := s.run(f.To); err != nil {
		return Followed{}, err
	}
	return Followed{s.frame(f.Move, false), replays}, nil
}

func (p *pane) follow(r *Request, view Move) (*Replay, error) {
	before := r.Operation.From - 1
	if before >= 0 {
		if err := p.run(before.time()); err != nil {
			return nil, err
		}
	}
	t := &tracker{pane: p, cause: r.Cause, parties: p.parties(view), calls: make(map[uint64]bool), inFlight: make(map[uint32]int)}
	p.traffic.tracker = t
	defer func() { p.traffic.tracker = nil }()

	t.takeStill(view)
	slice := 1 + (r.Until-before)/slicesMax
	for now := before; now < r.Until; {
		beats := len(t.replay.Beats)
		now = min(now+slice, r.Until)
		if err := p.run(now.time()); err != nil {
			return nil, err
		}
		if len(t.replay.Beats) > beats || now == r.Until {
			t.takeStill(view)
		}
	}
	t.replay.Operation, t.replay.Client = r.Operation, t.client(r.Operation.Load)
	t.replay.Steps = stepsOf(t.replay.Hops, t.replay.Beats)
	return &t.replay, nil
}

// parties returns where the machines stand in a view, without those that it does not show.
func (p *pane) parties(view Move) map[nodes.ID]Party {
	all, open := make(map[nodes.ID]Party), p.opened(view)
	l := p.layOut(view.Key, open)
	for id, number := range l.boxOf {
		if number < 0 {
			continue
		}
		box := &l.boxes[number]
		party := Party{ID: box.System, Name: box.System, Client: box.Client}
		if open != "" {
			party.ID = partyID(l.sites, box)
			if box.Count == 1 {
				party.Name = box.Machines[0]
			}
		}
		all[nodes.ID(id)] = party
	}
	return all
}

// tracker records the messages of one cause while the run plays, so that scenes can be drawn between
// them. trace.Follow cannot do that: it builds call trees from the log of a finished run.
type tracker struct {
	pane     *pane
	cause    sim.Cause
	parties  map[nodes.ID]Party
	calls    map[uint64]bool // made in the cause; a reply may have another cause, as after a batch
	inFlight map[uint32]int  // hops by the numbers of their packets
	replay   Replay
}

func (t *tracker) packet(p network.Passage, fate string) {
	if p.Step == network.SetOut {
		t.depart(p)
	} else if i, isFollowed := t.inFlight[p.Flight]; isFollowed && fate != flying {
		delete(t.inFlight, p.Flight)
		t.replay.Hops[i].Fate, t.replay.Hops[i].Ended = fate, t.beat()
	}
}

func (t *tracker) depart(p network.Passage) {
	belongs := t.pane.world.Engine.Cause() == t.cause
	if p.Packet.Reply {
		belongs = t.calls[p.Packet.Call]
	}
	if !belongs {
		return
	}
	t.calls[p.Packet.Call] = true
	from, fromShown := t.parties[p.Packet.From]
	to, toShown := t.parties[p.Packet.To]
	switch {
	case !fromShown || !toShown || from == to:
	case len(t.replay.Hops) == hopsMax:
		t.replay.Omitted++
	default:
		if p.Packet.Reply {
			t.noteRefusal(from, to)
		}
		t.inFlight[p.Flight] = len(t.replay.Hops)
		t.replay.Hops = append(t.replay.Hops, Hop{From: from, To: to, Kind: t.pane.traffic.kind(p.Packet), Fate: flying, Sent: t.beat()})
	}
}

// noteRefusal takes back the loss of a message that is answered at once: its process was down,
// but the machine has refused it.
func (t *tracker) noteRefusal(from, to Party) {
	for i, h := range t.replay.Hops {
		if h.Fate == lost && h.To == from && h.From == to && t.replay.Beats[h.Ended] == instantOf(t.pane.now()) {
			t.replay.Hops[i].Fate = arrived
		}
	}
}

func (t *tracker) beat() int {
	t.replay.Beats = append(t.replay.Beats, instantOf(t.pane.now()))
	return len(t.replay.Beats) - 1
}

func (t *tracker) takeStill(view Move) {
	scene := t.pane.scene(view, true)
	scene.Messages = nil // those of other requests
	if len(t.replay.Stills) > 0 {
		t.noteFormerValues(&scene)
	}
	t.replay.Stills = append(t.replay.Stills, Still{len(t.replay.Beats), scene})
}

// noteFormerValues lets the last still alone show what has changed. A box that the request
// has not reached was changed by another one.
func (t *tracker) noteFormerValues(scene *Scene) {
	for _, old := range t.replay.Stills[0].Scene.Boxes {
		i := slices.IndexFunc(scene.Boxes, func(b Box) bool { return b.Site == old.Site && b.Name == old.Name })
		hasChanged := i >= 0 && len(old.Values) == 1 && !slices.Contains(scene.Boxes[i].Values, old.Values[0])
		reaches := func(h Hop) bool { return h.Fate == arrived && h.To.ID == partyID(scene.Sites, &old) }
		if hasChanged && slices.ContainsFunc(t.replay.Hops, reaches) {
			scene.Boxes[i].Former = old.Values[0]
		}
	}
}

// client returns who has sent the request. A request that a breaker refuses has no message to tell it.
func (t *tracker) client(load string) Party {
	if hops := t.replay.Hops; len(hops) > 0 && hops[0].From.Client {
		return hops[0].From
	}
	for _, n := range t.pane.world.Cluster.All() {
		if party := t.parties[n.ID()]; party.Client && party.Name == load {
			return party
		}
	}
	return Party{Name: load, Client: true}
}
