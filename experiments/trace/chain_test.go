package trace_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments/trace"
	"nines/plots"
)

const threeLeaders = `
links: {default: 1ms}
systems: {store: {kind: raft, replicas: 3, pre-vote: false}}
load: {users: {calls: store, script: [{at: 400ms, user: 1, write: 0}]}}
faults:
  late: {late-message: [store.2], message: vote-reply, at: 1ms, for: 900ms}
  cut: {partition: store.1, hold: true, at: 500ms, for: 450ms}
  bounce: {kill: store.2, at: 800ms, for: 10us}
measure: {to: 1s}
`

// chainOf records a scenario, and draws its chain up to the first violation or the end.
func chainOf(t *testing.T, scenario string, reigns bool, settings ...string) (*trace.Trace, plots.SpaceTime) {
	t.Helper()
	s, o := variants(t, "chain", []byte(scenario), settings...)[0], seed(480)
	o.Reigns = reigns
	recorded, seen := record(t, s, o)
	if plain, err := s.Run(o.Options); err != nil || plain.Digest != seen.Digest {
		t.Fatalf("recording changed the run; error %v", err)
	}
	return recorded, recorded.Chain(append(trace.Violations(seen), trace.Violation{})[0])
}

// closeUps returns the sentences and the arrows below the overview, one a line.
func closeUps(figure plots.SpaceTime) (sentences, arrows string) {
	for _, s := range figure.Scenes[1:] {
		for _, m := range s.Marks {
			sentences += fmt.Sprintln(m.Number, m.Text)
		}
		for _, m := range s.Messages {
			arrows += fmt.Sprintln(figure.Lanes[m.From].Name, m.Label)
		}
	}
	return sentences, arrows
}

func wantInOrder(t *testing.T, text string, patterns ...string) {
	t.Helper()
	if !regexp.MustCompile(strings.Join(patterns, "(?s:.*)")).MatchString(text) {
		t.Errorf("want %q in\n%s", patterns, text)
	}
}

func TestAChainHasFaultsLeadersAndTheLateMessage(t *testing.T) {
	_, figure := chainOf(t, threeLeaders, true)
	sentences, arrows := closeUps(figure)
	wantInOrder(t, sentences, "^1 .*vote-reply .* from store.2 to store.1 is held back", "store.1 becomes leader", "write of 1",
		"store.1 is partitioned", "store.2 becomes leader", "store.2 is killed .*10 µs", "0.950 s: the vote-reply .* arrives", "store.3 becomes leader")
	wantInOrder(t, arrows, "store.1 vote .term", "store.2 held: vote-reply", "users request", "store.2 vote .term", "store.3 vote-reply", "store.3 vote .term")
	overview := figure.Scenes[0]
	if m := overview.Messages; len(m) != 1 || m[0].Sent > 3*time.Millisecond || m[0].Ended != 950*time.Millisecond {
		t.Errorf("the late message is %+v", m)
	}
	if r := overview.Reigns; len(r) != 3 || r[1].Lane != 1 || r[1].To != 800*time.Millisecond {
		t.Errorf("the leaders are %+v", r)
	}
	for i, want := range [][]int{nil, {0}, {1}} {
		if f := overview.Faults[i]; !slices.Equal(f.Lanes, want) || f.Between != nil {
			t.Errorf("%+v should lie on the lanes %v", f, want)
		}
	}
	if !slices.Contains(figure.Steps, 800010*time.Microsecond) {
		t.Error("the short fault has no step of its own")
	}
}

func TestAChainShowsElectionsWhereNobodySaysWhoLeads(t *testing.T) {
	_, figure := chainOf(t, threeLeaders, false)
	_, arrows := closeUps(figure)
	wantInOrder(t, arrows, "store.1 vote .term", "store.2 vote .term", "store.3 vote .term")
}

func TestAChainEndsWhenAnInvariantBreaks(t *testing.T) {
	for _, kind := range []string{"raft", "paxos"} {
		recorded, figure := chainOf(t, `
sites: {A: 3}
systems: {store: {kind: `+kind+`}}
load: {users: {calls: store, open: 20/s, asks: {write: 100%}}}
faults:
  gone: {crash: A1, at: 1s}
  wipe: {amnesia: [A2, A3], at: 1s, for: 10ms}
measure: {to: 4s, report: [invariants(store)]}`, true)
		sentences, _ := closeUps(figure)
		wantInOrder(t, sentences, "lose their disks", `invariants\(store\) is violated: .*A[23].*\n$`)
		if end := figure.Scenes[0].To; end > 3*time.Second {
			t.Errorf("%s: the chain ends at %v, and the run at %v", kind, end, recorded.Run.End)
		}
	}
}

func TestAChainIsBounded(t *testing.T) {
	_, figure := chainOf(t, threeLeaders, true, "measure.to=60s", "faults.bounce={kill: store.leader, at: 1s, every: 1s, for: 10ms}")
	if marks := len(figure.Scenes[0].Marks); marks > 25 || len(figure.Scenes) > 25 {
		t.Errorf("%d sentences in %d scenes", marks, len(figure.Scenes))
	}
	wantInOrder(t, figure.Caption, `Not shown: \d+ earlier leaders and \d+ earlier faults`)
}

func TestALateMessageIsToldAndIsNoWall(t *testing.T) {
	recorded, _ := chainOf(t, threeLeaders, false, "faults.bounce={kill: store.3, at: 0s, for: 700ms}")
	wantInOrder(t, fmt.Sprint(recorded.Story()),
		`fault "late" begins: the vote-reply \(term 1, yes\) from store.2 to store.1 is held back, and arrives at 0.950 s`, "messages are held until the partition heals")
	for _, m := range recorded.Messages {
		if m.Fate.Perished() && m.Fault != trace.None && recorded.Faults[m.Fault].Name == "late" {
			t.Fatalf("it is blamed for %+v", m)
		}
	}
	for _, f := range trace.SpaceTime(trace.Part{Trace: recorded}).Scenes[0].Faults {
		if f.Name == "late" {
			t.Errorf("it is drawn as %+v", f)
		}
	}
}

func TestTheJudgedAttemptIsShownAndRefusalsAreNot(t *testing.T) {
	s := variants(t, "chain", []byte(`
links: {default: 1ms}
systems: {store: {kind: raft, replicas: 3}}
load: {users: {calls: store, script: [{at: 0s, user: 1, read: 0}]}}
measure: {to: 1s, report: [linearizable(store)]}`))[0]
	recorded, seen := record(t, s, seed(480))
	v := trace.Violation{Witness: seen.Asked("store")}
	begun := time.Duration(v.Witness[0].Invoke)
	if begun == 0 {
		t.Fatal("the first attempt was not refused")
	}
	chain := recorded.Chain(v)
	for _, figure := range []plots.SpaceTime{chain, trace.SpaceTime(trace.Part{Trace: recorded, Slice: v.Slice()})} {
		if bars := figure.Scenes[0].Operations; len(bars) != 1 || bars[0].From != begun {
			t.Errorf("%+v should begin at %v", bars, begun)
		}
	}
	sentences, arrows := closeUps(chain)
	for _, text := range []string{sentences, fmt.Sprint(recorded.Story(v))} {
		wantInOrder(t, text, "0.000 s: the read of key 0 by \"users\"", v.Witness[0].Invoke.String()+": the check evaluates this attempt of the read of key 0 by \"users\"")
	}
	if strings.Count(arrows, "users ") != 1 {
		t.Errorf("want one request in\n%s", arrows)
	}
}

func TestAChainTellsFaultsWithoutYAML(t *testing.T) {
	wants := map[string]string{"degrade: store.1, delay: 1s, loss: 20%": "both directions: an extra delay of 1s and 20% lost"}
	wants["partition: store.1"], wants["partition: store.1, loss: 50%"] = "from array.1", "50% lost"
	for kind := range strings.FieldsSeq("stuck-disk full-disk dead-disk rot latent-error lying-sync") {
		wants[kind+": store.1"] = " on store.1"
	}
	wants["slow-disk: store.1"] = " on store.1: 10 times the latency"
	wants["lost-writes: store.1"], wants["misdirected-writes: store.1"] = " on store.1: 1% of all writes", " on store.1: 1% of all writes"
	wants["fail: array.disk1"], wants["stuck-disk: array.disk1"] = "takes out array.disk1", "hangs on array.disk1"
	for fault, want := range wants {
		_, figure := chainOf(t, `
systems: {store: {kind: raft}, array: {kind: raid}}
faults: {it: {`+fault+`, at: 10ms}}
measure: {to: 20ms}`, false)
		if sentences, _ := closeUps(figure); strings.Contains(sentences, "{") || !strings.Contains(sentences, want+" (fault \"it\")") {
			t.Errorf("want %q in\n%s", want, sentences)
		}
	}
}

func TestTheDelayedVoteThatElectsIsMarked(t *testing.T) {
	for fault, want := range map[string]int{
		"degrade: store.1, delay: 20ms, at: 1500us":            1,
		"partition: store.1, hold: true, at: 2500us":           1,
		"pause: store.1, at: 1500us":                           1,
		"degrade: store.1, delay: 20ms, at: 2500us":            0, // the vote has left
		"degrade: store.1, duplicate: 1%, at: 1500us":          0,
		"degrade: [store.2, store.3], delay: 20ms, at: 1500us": 0,
	} {
		_, figure := chainOf(t, `
links: {default: 1ms}
systems: {store: {kind: raft, replicas: 3, pre-vote: false}}
faults: {it: {`+fault+`, for: 20ms}}
measure: {to: 200ms}`, true)
		sentences, arrows := closeUps(figure)
		if len(figure.Scenes[0].Messages) != want {
			t.Errorf("%s: want %d late messages in\n%s", fault, want, sentences)
		} else if want > 0 {
			wantInOrder(t, sentences, `vote-reply .* is received, .* \(fault "it"\)\n.*store.1 becomes leader`)
			wantInOrder(t, arrows, `held: vote-reply \(term 1`)
		}
	}
}
