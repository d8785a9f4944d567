package lab

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/lab/steer"
	"nines/experiments/systems"
)

var registry = systems.Builtin()

const twoStores = `
sites: {A: 2, B: 3}
systems: {store: {kind: register, protocol: abd, quorum-timeout: 200ms}}
load: {left: {at: A, calls: store, pinned: true, open: 30/s, deadline: 500ms, keys: uniform(3)}}
measure: {to: 6s, report: [linearizable(store)]}
study: {variants: {abd: {}, one: {systems.store.protocol: lww}}, replications: 2, seed: 7}
`

// student does what the page does.
type student struct {
	*testing.T
	*Session
	frame Frame
}

func sitDown(t *testing.T, text string) *student {
	s := &student{T: t, Session: NewSession(registry)}
	s.open(text)
	s.reach(Move{})
	return s
}

func (s *student) open(text string) {
	s.Helper()
	if _, err := s.Open(Source{Name: "test", Text: text}); err != nil {
		s.Fatal(err)
	}
}

func (s *student) reach(m Move) {
	s.Helper()
	var err error
	for m.Key, s.frame.Behind = 42, true; s.frame.Behind; {
		if s.frame, err = s.Seek(m); err != nil {
			s.Fatal(err)
		}
	}
}

func (s *student) do(a steer.Action) {
	s.Helper()
	edit, err := s.Act(a)
	if err != nil {
		s.Fatal(err)
	}
	s.open(edit.Text)
	s.reach(Move{To: edit.At, Settle: a.Key != 0})
}

func byHand(verb, site string) steer.Action {
	return steer.Action{Do: verb, System: "store", Site: site, Key: 42}
}

func TestCutWriteRead(t *testing.T) {
	s := sitDown(t, twoStores)
	s.do(byHand("write", "A"))
	s.reach(Move{To: 1_000_000})
	s.do(steer.Action{Do: "cut", Sites: []string{"A", "B"}})
	s.do(byHand("write", "B"))
	s.do(byHand("read", "A"))
	abd, one := s.frame.Scenes[0], s.frame.Scenes[1]
	if len(one.Links) != 1 || one.Links[0].State != "cut" || len(one.Operations) != 3 || len(abd.Operations) != 3 {
		t.Fatalf("links %v, operations %v and %v", one.Links, abd.Operations, one.Operations)
	}
	old, fresh, read := one.Operations[0], one.Operations[1], one.Operations[2]
	if !read.Stale || read.Value != old.Value || one.Violation == nil || one.Violation.Witness[len(one.Violation.Witness)-1].From != read.From {
		t.Errorf("one read %+v after %+v, with the violation %+v", read, old, one.Violation)
	}
	if read := abd.Operations[2]; read.Outcome == "ok" || read.Stale || abd.Violation != nil {
		t.Errorf("abd read %+v, with the violation %+v", read, abd.Violation)
	}
	for _, b := range one.Boxes {
		if want := map[string]string{"A": old.Value, "B": fresh.Value}[one.Sites[b.Site]]; !b.Client && !slices.Equal(b.Values, []string{want}) {
			t.Errorf("%s holds %q, want %s", b.Name, b.Values, want)
		}
	}
	s.reach(Move{To: 500_000})
	if one := s.frame.Scenes[1]; one.Violation != nil || len(one.Operations) != 1 || one.Links[0].State != "whole" {
		t.Errorf("before the cut there are %+v, %v and %v", one.Violation, one.Operations, one.Links)
	}
}

func TestSitesAreCutOffOneByOne(t *testing.T) {
	s := sitDown(t, "sites: {A: 1, B: 1, C: 1, D: 1}\nsystems: {store: {kind: raft}}\nmeasure: {to: 2s}")
	for _, c := range []struct{ do, site, want string }{
		{"cut", "A", "cut whole whole whole"}, {"cut", "B", "cut cut whole whole"}, {"heal", "A", "whole cut whole whole"},
	} {
		s.do(steer.Action{Do: c.do, Sites: []string{c.site}})
		var states []string
		for _, link := range s.frame.Scenes[0].Links {
			states = append(states, link.State)
		}
		if got := strings.Join(states, " "); got != c.want {
			t.Errorf("after %s %s the links are %s", c.do, c.site, got)
		}
	}
}

func TestADiskThatIsOffIsNotCalledEmpty(t *testing.T) {
	s := sitDown(t, twoStores)
	s.do(byHand("write", "A"))
	s.do(steer.Action{Do: "crash", Machines: []string{"A1"}})
	if a1 := s.frame.Scenes[0].Boxes[0]; a1.Down != 1 || a1.Values != nil {
		t.Errorf("A1 is %+v", a1)
	}
}

func TestAServiceHasNoValueToMiss(t *testing.T) {
	for kind, want := range map[string]bool{"service": true, "register": false} {
		s := sitDown(t, "systems: {store: {kind: "+kind+"}}\nload: {users: {calls: store, open: 1/s}}\nmeasure: {to: 2s}")
		s.do(byHand("read", ""))
		if ops := s.frame.Scenes[0].Operations; len(ops) != 1 || ops[0].Outcome != "ok" || ops[0].Storeless != want {
			t.Errorf("%s: %+v", kind, ops)
		}
	}
}

func TestClientFindsAMachineThatServes(t *testing.T) {
	const led = "sites: {A: 3, B: 2}\nsystems: {store: {kind: raft}}\nmeasure: {to: 6s}"
	for _, c := range []struct{ text, crash string }{{led, ""}, {twoStores, "A1"}, {twoStores, "A2"}} {
		s := sitDown(t, c.text)
		if s.reach(Move{To: 2_000_000}); c.crash != "" {
			s.do(steer.Action{Do: "crash", Machines: []string{c.crash}})
		}
		s.do(byHand("write", "B"))
		s.do(byHand("read", "A"))
		if ops := s.frame.Scenes[0].Operations; len(ops) != 2 || ops[1].Outcome != "ok" || ops[1].Value != ops[0].Value {
			t.Errorf("with %q down: %+v", c.crash, ops)
		}
	}
}

// sameRuns demands that the runs on screen, which are at their end, and those of Survey are the first of nines run.
func (s *student) sameRuns() Overview {
	s.Helper()
	result, err := Execute(s.source, registry, func(Progress) {})
	if err != nil {
		s.Fatal(err)
	}
	overview := s.survey()
	records := overview.Records
	for i, p := range s.panes {
		variant := slices.IndexFunc(result.File.Variants, func(v *experiments.Scenario) bool { return v.Name == p.world.Scenario.Name })
		if want := result.Of(variant)[0].Digest; p.world.Engine.Digest() != want || records[i].Digest != want {
			s.Errorf("variant %d: the screen has the digest %x, the survey %x, and the run %x", i, p.world.Engine.Digest(), records[i].Digest, want)
		}
	}
	return overview
}

func (s *student) survey() Overview {
	s.Helper()
	overview, err := Survey(s.source, registry, func(Overview) {})
	if err != nil {
		s.Fatal(err)
	}
	return overview
}

func TestWatchingChangesNothing(t *testing.T) {
	s := sitDown(t, twoStores)
	s.reach(Move{To: 2_000_000})
	s.do(steer.Action{Do: "cut", Sites: []string{"A", "B"}})
	s.do(byHand("read", "A"))
	s.reach(Move{To: 1_234_567})
	for range 50 {
		before := s.now
		frame, err := s.Step(Move{})
		ended := func(m Message) bool { return m.Fate != "flying" }
		if err != nil || frame.Now <= before || !slices.ContainsFunc(frame.Scenes[0].Messages, ended) {
			t.Fatalf("a step from %d led to %d, with the messages %v: %v", before, frame.Now, frame.Scenes[0].Messages, err)
		}
	}
	s.reach(Move{To: s.end - 1})
	for s.now < s.end { // beyond the last message
		if _, err := s.Step(Move{}); err != nil {
			t.Fatal(err)
		}
	}
	overview := s.sameRuns()
	abd, yield := overview.Records[0], overview.Charts[0]
	for _, p := range yield.Lines[0] {
		if cut := abd.Faults[0].From; p.From > cut && p.Value != 0 || p.To < cut-500_000 && p.Value != 1 {
			t.Errorf("with a cut at %d, the yield is %+v", cut, p)
		}
	}
	if yield.Measure != "yield(left)" || len(yield.Lines[0]) < 50 || abd.Verdicts[0].Status != "holds" {
		t.Errorf("abd has the curves %v and the verdicts %v", overview.Charts, abd.Verdicts)
	}
}

func TestEveryLessonIsWatchedUnchanged(t *testing.T) {
	if os.Getenv("NINES_LONG") == "" {
		t.Skip("set NINES_LONG=1")
	}
	for _, name := range registry.Shipped(experiments.Lessons) {
		t.Run(name, func(t *testing.T) {
			raw, _ := registry.Open(experiments.Lessons, name)
			s := sitDown(t, string(raw))
			s.do(steer.Action{Do: "set", Path: "study.replications", Value: "1"})
			for _, system := range s.file.Variants[0].Systems {
				s.reach(Move{To: s.end / 2, Open: system.Name})
			}
			s.reach(Move{To: s.end})
			s.sameRuns()
		})
	}
}

func TestLargeSystemsAreFolded(t *testing.T) {
	s := sitDown(t, `
sites: {east: {racks: 20, machines: 10}, west: {racks: 5, machines: 10}}
systems: {web: {kind: service, machines: 250, balancer: caller}}
faults: {rack: {crash: east3, at: 1ms}, cut: {partition: [east, west], at: 1ms}}
measure: {to: 1s}`)
	s.reach(Move{To: 2000})
	scene, machines, down := s.frame.Scenes[0], int64(0), int64(0)
	for _, b := range scene.Boxes {
		machines, down = machines+b.Count, down+b.Down
	}
	if !slices.Equal(scene.Sites, []string{"east", "west"}) || len(scene.Boxes) > 4 || machines != 250 || down != 10 || scene.Links[0].State != "cut" {
		t.Errorf("%d boxes at %v have %d machines, %d of them down; links %v", len(scene.Boxes), scene.Sites, machines, down, scene.Links)
	}
}

func TestLessonsOpenWithWhatTheyAskAbout(t *testing.T) {
	for name, want := range map[string][]string{"three-tier": {"web-spread", "both-spread"}, "split-brain": {"no-lease", "no-fencing"}, "boutique": {"single", "replicated"}} {
		raw, _ := registry.Open(experiments.Lessons, name)
		s := sitDown(t, string(raw))
		if shown := s.worldNames(); !slices.Equal(shown, want) || len(s.frame.Scenes[0].Boxes) > machinesMax+2 {
			t.Errorf("%s opens with %v, and %d boxes", name, shown, len(s.frame.Scenes[0].Boxes))
		}
	}
}

func (s *student) worldNames() (names []string) {
	for _, p := range s.panes {
		names = append(names, p.world.Scenario.Name)
	}
	return names
}

func TestWrongRequestsGetAnError(t *testing.T) {
	calls := EngineCalls(registry)
	open := func(text string) string {
		request, _ := json.Marshal(Source{Name: "test", Text: text})
		return string(request)
	}
	for _, c := range []struct{ call, request, want string }{
		{"seek", `{}`, "no scenario is open"},
		{"open", open("systems: {db: {kind: primry}}\nmeasure: {to: 1s}"), `"line":1,"column":22`},
		{"open", open(twoStores + `links: {default: 'empirical("/etc/passwd", 1, ms)'}`), `"problems"`},
		{"open", open(twoStores + `links: {default: 'empirical("doc.go", 1, ms)'}`), `"problems"`},
		{"open", open(twoStores), `"shown":["abd","one"]`},
		{"open", open("{"), `"problems"`},
		{"seek", `{"to": 5}`, `"now":5`}, // the last right scenario has stayed
		{"act", `{"do": "crash", "machines": ["C9"]}`, `"error"`},
		{"format", `{}`, "there is no call"},
	} {
		if got := string(calls.Answer(c.call, []byte(c.request), nil)); !strings.Contains(got, c.want) {
			t.Errorf("%s %s: got %.300s, want %s in it", c.call, c.request, got, c.want)
		}
	}
}
