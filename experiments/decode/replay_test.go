package decode_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/systems"
	"nines/sim"
)

const (
	threeServers = "sites: {A: 1, B: 1, C: 1}\nsystems: {web: {kind: service, machines: 3}}\nload: {users: {calls: web, open: 1/min}}\n"
	fourDisks    = "systems: {array: {kind: raid, level: 5, disks: 4, fidelity: counters}}\n"
)

// replaying decodes a run of 100 s with one fault, beside the rows of log.csv.
func replaying(design, fault, rows string) (*experiments.File, error) {
	folder := fstest.MapFS{"log.csv": {Data: []byte("machine,down_s,up_s\n" + rows)}}
	text := design + "faults: {past: " + fault + "}\nmeasure: {to: 100s}\n"
	return decode.FileIn(folder, "s.yaml", []byte(text), nil, systems.Builtin())
}

// played lists the episodes of a run.
func played(t *testing.T, file *experiments.File, replication uint64) (episodes string, digest uint64) {
	t.Helper()
	s := file.Variants[0]
	w := s.Build(sim.Options{Seed: 1, Replication: replication})
	defer w.Engine.Close()
	if err := w.Engine.Run(s.Window.End()); err != nil {
		t.Fatal(err)
	}
	var all []string
	for _, p := range w.Episodes {
		name := w.Cluster.Node(p.Targets[0][0]).Name()
		if p.Components != nil {
			name = p.Components[0].String()
		}
		all = append(all, fmt.Sprintf("%s %v-%v", name, p.From.Sub(sim.Start), p.To.Sub(sim.Start)))
	}
	return strings.Join(all, ", "), w.Engine.Digest()
}

func TestReplayByName(t *testing.T) {
	const (
		machines = "web.B1,15,30\nA1,10,20\nA1,20,25\nA1,90,99.5\n"
		want     = "web.A1 10s-25s, web.B1 15s-30s, web.A1 1m30s-1m39.5s"
	)
	for _, c := range []struct{ design, fault, rows, want string }{
		{threeServers, "{crash: each(web), replay: log.csv}", machines, want},
		{threeServers, "{pause: each(web), replay: {file: log.csv, fleet: 3}}", machines, want},
		{threeServers, "{partition: each(web), replay: log.csv}", machines, want},
		{threeServers, "{crash: each-site(), replay: log.csv}", "C,0,0\nB,1,99.5\n", "web.C1 0s-0s, web.B1 1s-1m39.5s"},
		{fourDisks, "{fail: each(disk), replay: log.csv}", "disk4,5,9\narray.disk1,7,99.5\n", "array.disk4 5s-9s, array.disk1 7s-1m39.5s"},
	} {
		file, err := replaying(c.design, c.fault, c.rows)
		if err != nil {
			t.Errorf("%s: %v", c.fault, err)
			continue
		}
		if got, _ := played(t, file, 1); got != c.want || len(file.Warnings) > 0 {
			t.Errorf("%s: got %s, and the warnings %q", c.fault, got, file.Warnings)
		}
		again, err := replaying(c.design, file.Variants[0].Faults[0].String(), c.rows)
		if err != nil || again.Variants[0].Faults[0].String() != file.Variants[0].Faults[0].String() {
			t.Errorf("%s is not read as it prints itself: %v", c.fault, err)
		}
	}
}

// Of a fleet of 6, two machines are down at 30 s, and four at 70 s. The number of those that are
// down among three of them is hypergeometric.
func TestReplayDrawsFromTheFleet(t *testing.T) {
	const runs = 2000
	file, err := replaying(threeServers, "{crash: each(web), replay: {file: log.csv, fleet: 6}}", "a,20,40\nb,25,80\nc,60,100\nd,65,75\na,50,71\n")
	if err != nil {
		t.Fatal(err)
	}
	moments := []time.Duration{30 * time.Second, 70 * time.Second}
	want := [2][4]float64{{4. / 20, 12. / 20, 4. / 20, 0}, {0, 4. / 20, 12. / 20, 4. / 20}}
	var got [2][4]float64
	for replication := range uint64(runs) {
		w := file.Variants[0].Build(sim.Options{Seed: 1, Replication: replication})
		for i, at := range moments {
			if err := w.Engine.Run(sim.Start.Add(at)); err != nil {
				t.Fatal(err)
			}
			down := 0
			for _, id := range w.System("web").Members() {
				if !w.Cluster.Node(id).Up() {
					down++
				}
			}
			got[i][down]++
		}
		w.Engine.Close()
	}
	for i := range want {
		for down, p := range want[i] {
			if share := got[i][down] / runs; math.Abs(share-p) > 4*math.Sqrt(p*(1-p)/runs) {
				t.Errorf("at %v, %d are down in %g of the runs, want %g", moments[i], down, share, p)
			}
		}
	}
}

func TestReplayRepeatsWithoutItsFile(t *testing.T) {
	const rows = "a,20,40.25\nb,25,80\nc,60,\nd,1,99\n"
	for name, data := range map[string]string{"small": rows, "large": rows + strings.Repeat("a,20,30"+strings.Repeat(" ", 1000)+"\n", 1100)} {
		file, err := replaying(threeServers, "{crash: each(web), replay: log.csv}", data)
		if err != nil {
			t.Fatal(err)
		}
		text := document.Print(file.Tree)
		stored, err := decode.File("scenario.yaml", text, nil, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		want, wantDigest := played(t, file, 3)
		if got, digest := played(t, stored, 3); got != want || digest != wantDigest || want == "" || len(text) > 10_000 {
			t.Errorf("%s: got %s, want %s, from %d bytes", name, got, want, len(text))
		}
		if fmt.Sprint(stored.Warnings) != fmt.Sprint(file.Warnings) {
			t.Errorf("%s: got the warnings %q, want %q", name, stored.Warnings, file.Warnings)
		}
	}
}

func TestReplayWarnsAndRefuses(t *testing.T) {
	const plain, strangers = "{crash: each(web), replay: log.csv}", "a,1,2\nb,3,4\nc,5,100\n"
	for _, c := range []struct{ fault, rows, want string }{
		{plain, strangers, "if others never failed, this overstates the outages"},
		{plain, "A1,1,200\n", "the run plays only the first 100s of the log; to play all of it, set measure.to to 200s"},
		{plain, "A1,1,50\n", "the log ends after 50s"},
		{plain, "A1,1,2\nweb.A1,5,100\n", "the fault has 3 targets, but the fleet of the log has only 2 machines"},
		{plain, "A1,1,2\nD1,5,100\n", "the fleet of the log has only 2 machines"},
		{plain, "A1,2,1\n", `log.csv:2: the outage of "A1" ends 1s before it begins`},
		{"{crash: each(web), replay: {file: log.csv, fleet: 2}}", strangers, `log.csv:4: "c" is one machine more than`},
		{"{crash: web, replay: log.csv}", strangers, "the target needs each()"},
		{"{crash: each(web), replay: log.csv, mttr: 1h}", strangers, `"replay" and "mttr" exclude each other`},
		{"{crash: each(web), replay: log.csv, records: google-2011}", strangers, `"records" and "replay" exclude each other`},
		{"{monkey: all, replay: log.csv}", strangers, `"replay" does not apply to monkey`},
	} {
		file, err := replaying(threeServers, c.fault, c.rows)
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(file.Warnings)
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s with %q: got %s, want %s", c.fault, c.rows, got, c.want)
		}
	}
}
