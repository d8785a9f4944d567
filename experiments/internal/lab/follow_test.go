package lab

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"nines/experiments/internal/course"
	"nines/experiments/internal/lab/sketch"
	"nines/sim/tier"
)

// The load noise keeps other messages in flight all the time.
const partitioned = `
sites: {A: 1, B: 2}
links: {default: 10ms, local: 1ms}
systems: {store: {kind: register, protocol: abd, quorum-timeout: 200ms}}
load:
  noise: {calls: store, open: 2000/s, keys: uniform(5)}
  proof: {calls: store, script: [{at: 0s, site: A, write: 9}, {at: 2s, site: B, write: 9}, {at: 3s, site: A, read: 9}]}
faults: {cut: {partition: [A, B], at: 1s}}
measure: {to: 8s}
study: {variants: {abd: {}, one: {systems.store.protocol: lww}}}
tour:
  - {at: start, variant: abd, follow: {load: proof}, say: At the first instant.}
  - {at: cut, follow: {load: proof, outcome: stale, then: 50ms}, say: Only the second variant has one.}
  - {at: cut, variant: abd, follow: {load: proof, outcome: stale}, say: Never.}
  - {at: cut, follow: {load: noise, verb: write, key: 3, outcome: ok}, say: Among many.}
`

func (s *student) follow(stop Stop, open string) []*Replay {
	s.Helper()
	followed, err := s.Follow(Following{Move{To: stop.At, Open: open}, stop.Requests})
	if err != nil || followed.Frame.Now != stop.At {
		s.Fatalf("the runs stand at %d, want %d: %v", followed.Frame.Now, stop.At, err)
	}
	return followed.Replays
}

func wantSteps(t *testing.T, r *Replay, want ...string) {
	t.Helper()
	signs := map[string]string{arrived: ">", lost: "x", flying: "~"}
	var got []string
	for _, step := range r.Steps {
		var hops []string
		for _, i := range step {
			hops = append(hops, r.Hops[i].From.Name+signs[r.Hops[i].Fate]+r.Hops[i].To.Name)
		}
		slices.Sort(hops)
		got = append(got, r.Hops[step[0]].Kind.English+" "+strings.Join(hops, " "))
	}
	if !slices.Equal(got, want) {
		t.Errorf("the steps are %q, want %q", got, want)
	}
}

func TestAFollowedRequestIsShownAlone(t *testing.T) {
	tier.Middle(t)
	s := sitDown(t, partitioned)
	stops := s.survey().Stops

	reads := s.follow(stops[1], "")
	wantSteps(t, reads[0], "read proof>A1", "query A1xB1 A1xB2", "result A1>proof")
	if refused, stale := reads[0].Operation, reads[1].Operation; refused.Outcome != "refused" || refused.Stale || !stale.Stale || stops[1].At != 3_252_000 {
		t.Errorf("the reads are %+v and %+v, until %d", refused, stale, stops[1].At)
	}

	writes := s.follow(stops[0], "") // back in time
	wantSteps(t, writes[0], "write proof>A1", "query A1>B1 A1>B2", "report B1>A1 B2>A1", "store A1>B1 A1>B2", "stored B1>A1 B2>A1", "result A1>proof")
	var holders []int
	for _, still := range writes[0].Stills {
		lacksValue := func(b Box) bool { return !slices.Contains(b.Values, writes[0].Operation.Value) }
		holders = append(holders, len(slices.DeleteFunc(still.Scene.Boxes, lacksValue)))
	}
	if holders = slices.Compact(holders); !slices.Equal(holders, []int{0, 1, 2, 3}) || writes[1] != nil {
		t.Errorf("the value is on %v machines in turn, and the other variant has %v", holders, writes[1])
	}
	if op := stops[3].Requests[0].Operation; stops[2].At != -1 || op.Verb != "write" || op.Key != "3" || op.Outcome != "ok" || op.From < 1e6 {
		t.Errorf("the stop without a request is at %d, and the last one has %+v", stops[2].At, op)
	}
}

func TestFollowingChangesNoRun(t *testing.T) {
	tier.Middle(t)
	untoured, _, _ := strings.Cut(partitioned, "tour:")
	s, plain := sitDown(t, partitioned), sitDown(t, untoured).survey()
	o := s.survey()
	s.follow(o.Stops[1], "")
	s.reach(Move{To: s.end})
	for i, p := range s.panes {
		if want := plain.Records[i].Digest; p.world.Engine.Digest() != want || o.Records[i].Digest != want {
			t.Errorf("variant %d has another digest with its tour", i)
		}
	}
}

func TestAStopThatIsKnownEarlyStays(t *testing.T) {
	var early []Stop
	whole, err := Survey(Source{Name: "test", Text: partitioned}, registry, func(o Overview) { early = o.Stops })
	if err != nil || len(early) == 0 || !reflect.DeepEqual(early, whole.Stops[:len(early)]) {
		t.Errorf("the stops are first %v, and then %v: %v", early, whole.Stops, err)
	}
}

func TestARequestIsFollowedThroughTheCallGraph(t *testing.T) {
	s := sitDown(t, `
systems: {web: {kind: service, calls: {api: {timeout: 50ms, retry: 2}}}, api: {kind: service}}
load: {users: {calls: web, open: 50/s, breaker: gobreaker}}
faults: {death: {crash: api, at: 1s}}
measure: {to: 4s}
tour: [{at: start, follow: {load: users}, say: Served.}, {at: death, after: 2s, follow: {load: users}, say: Not sent.}]`)
	stops := s.survey().Stops
	wantSteps(t, s.follow(stops[0], "")[0], "request users>web", "request web>api", "response api>web", "response web>users")
	if refused := s.follow(stops[1], "")[0]; refused.Hops != nil || refused.Client.ID != "users" || len(refused.Stills) != 2 {
		t.Errorf("behind an open breaker the replay is %+v", refused)
	}
}

func TestTheGridSaysWhichKeysNobodyReads(t *testing.T) {
	s := lesson(t, "base")
	for _, column := range s.frame.Scenes[0].Panels[0].Columns {
		key := column.Text.English
		if isUnread := len(key) == 3 && key >= "200"; isUnread != (column.Group.English == "keys that nobody reads") {
			t.Errorf("key %s is among the %s", key, column.Group.English)
		}
	}
}

func wantChineseHops(t *testing.T, replays []*Replay) {
	for _, r := range slices.DeleteFunc(replays, func(r *Replay) bool { return r == nil }) {
		for _, hop := range r.Hops {
			if hop.Kind.Chinese == hop.Kind.English {
				t.Errorf("zh lacks the message:\n< %s", hop.Kind.English)
			}
		}
	}
}

func TestAReadRepairShowsTheValueThatItReplaces(t *testing.T) {
	s := lesson(t, "base")
	r := s.follow(s.survey().Stops[7], "")[0]
	changed := slices.DeleteFunc(r.Stills[len(r.Stills)-1].Scene.Boxes, func(b Box) bool { return b.Former == "" })
	if len(changed) != 1 || changed[0].Former != r.Operation.Value || changed[0].Stale {
		t.Errorf("after the stale answer %s these have changed: %+v", r.Operation.Value, changed)
	}
}

func TestStopsFollowTheirLoadInTheDesigner(t *testing.T) {
	text := strings.Replace(partitioned, ", one: {systems.store.protocol: lww}", "", 1) // a part is removed from one variant only
	for verb, want := range map[string][]string{"rename": {"demo", "demo", "demo", "noise"}, "remove": {"noise"}} {
		edit, err := sketch.Apply(sketch.Source{Name: "test", Text: text}, sketch.Action{Do: verb, Part: "load.proof", Value: "demo"}, registry)
		if err != nil {
			t.Fatal(err)
		}
		var loads []string
		for _, m := range course.TourOf(sitDown(t, edit.Text).file.Tree) {
			loads = append(loads, m.Follow.Load)
		}
		if !slices.Equal(loads, want) {
			t.Errorf("after %s the stops follow %v, want %v", verb, loads, want)
		}
	}
}

func TestARefusedMessageIsNotLost(t *testing.T) {
	s := sitDown(t, `
systems: {web: {kind: service}}
load: {users: {calls: web, open: 50/s}}
faults: {death: {kill: web, at: 1s}}
measure: {to: 2s}
tour: [{at: death, follow: {load: users}, say: Refused.}]`)
	wantSteps(t, s.follow(s.survey().Stops[0], "")[0], "request users>web.1", "refuse web.1>users")
}
