package systems_test

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/cli"
	"nines/experiments/decode"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim"
	"nines/sim/tier"
)

const (
	briefly = "\nmeasure: {to: 200ms, report: [yield(users)]}\nload: {users: {calls: web, open: 20/s}}\n"
	zoned   = "sites: {east: {a: 2, b: 1}, west: {racks: 2, machines: 1}}\nsystems: {web: {kind: register}}"
	digits  = "sites: {rack1: 11, rack11: 1}\nsystems: {web: {kind: service, machines: {rack1: 11, rack11: 1}}}"
	lodged  = "sites: {A: 2}\nsystems: {host: {kind: service, machines: 2}, web: {kind: service, on: host, machines: 2}, twin: {like: web}}"
	cast    = "sites: {rack: {racks: 3, machines: 1}}\nsystems: {zk: {kind: coordinator}, web: {kind: service}, fs: {kind: hdfs, coordinator: zk}}"
)

// struck returns whom a fault hits: groups are parted by | and episodes by ;.
func struck(t *testing.T, text, fault string) string {
	t.Helper()
	o := scenariotest.Observe(t, systems.Builtin(), text+briefly+"faults: {f: {"+fault+", at: 100ms}}")
	var episodes []string
	for _, p := range o.Episodes {
		var groups []string
		for _, ids := range p.Targets {
			var names []string
			for _, id := range ids {
				if name := o.Machines[id]; !strings.Contains(name, "users") && !strings.Contains(name, "balancer") {
					names = append(names, name)
				}
			}
			groups = append(groups, strings.Join(names, " "))
		}
		episodes = append(episodes, strings.Join(groups, " | "))
	}
	return strings.Join(episodes, "; ")
}

func TestWhomSelectorsHit(t *testing.T) {
	const first, second = "host.A1 web.A1 twin.A1", "host.A2 web.A2 twin.A2"
	for _, row := range [][3]string{
		{zoned, "crash: east", "a.1 a.2 b.1"},
		{zoned, "crash: web.west", "west1.1 west2.1"},
		{zoned, "crash: west2", "west2.1"},
		{zoned, "crash: a.2", "a.2"},
		{zoned, "crash: each(west)", "west1.1; west2.1"},
		{zoned, "partition: [east, west]", "a.1 a.2 b.1 | west1.1 west2.1"},
		{strings.Replace(zoned, "register", "register, replicas: {east: 5}", 1), "crash: web", "a.1 a.2 a.3 b.1 b.2"},
		{digits, "crash: rack11", "rack11.1"},
		{digits, "crash: web.rack1.11", "rack1.11"},
		{digits, "crash: web.rack1.1", "rack11"},
		{digits, "crash: web.rack11.1", "rack11.1"},
		{cast, "kill: fs.namenode", "fs.namenode1 fs.namenode2"},
		{cast, "crash: fs.namenode2", "fs.namenode2 fs.controller2"},
		{cast, "pause: fs.controller1", "fs.controller1"},
		{cast, "crash: fs.datanode.rack1", "fs.rack1.1"},
		{lodged, "kill: web.A1", "web.A1"},
		{lodged, "pause: host.A2", "host.A2"},
		{lodged, "crash: twin.A1", first},
		{lodged, "crash: each(A)", first + "; " + second + "; ; ; "}, // and the three balancers
		{lodged, "crash: random(2)", "host.A1 host.A2 web.A1 web.A2 twin.A1 twin.A2"},
		{lodged, "partition: [web.A1, host.A2]", first + " | " + second},
		{strings.ReplaceAll(lodged, "service", "service, balancer: each-site"), "crash: web.A2", second},
	} {
		t.Run(row[1], func(t *testing.T) {
			if got := struck(t, row[0], row[1]); got != row[2] {
				t.Errorf("%s\nhits %s\nwant %s", row[0], got, row[2])
			}
		})
	}
}

func TestEachMachineHasASelectorOfItsOwn(t *testing.T) {
	for _, text := range []string{zoned, digits} {
		all, hit := scenariotest.Decode(t, systems.Builtin(), text+briefly).Variants[0].Machines(experiments.Selector{}), []string{}
		for _, name := range all {
			got := struck(t, text, "kill: "+name)
			if got == "" || strings.Contains(got, " ") || slices.Contains(hit, got) {
				t.Errorf("%s hits %q", name, got)
			}
			hit = append(hit, got)
		}
		if len(all) < 5 {
			t.Errorf("only %v", all)
		}
	}
}

func TestASharedMachineIsSlowedAndItsClockSetOnce(t *testing.T) {
	text := lodged + briefly + "faults: {j: {clock-jump: A1, by: 1h, at: 10ms}, s: {slow: A1, factor: 3, at: 10ms}}"
	w := scenariotest.Decode(t, systems.Builtin(), text).Variants[0].Build(sim.Options{Seed: 1})
	defer w.Engine.Close()
	if err := w.Engine.Run(sim.Time(50 * time.Millisecond)); err != nil {
		t.Fatal(err)
	}
	for _, n := range w.Cluster.Node(w.System("web").Members()[0]).Tenants() {
		if ahead := n.Clock().Sub(w.Engine.Now()); ahead != time.Hour {
			t.Errorf("%s is %v ahead", n.Name(), ahead)
		}
	}
	const slowed = "\nlinks: {default: 0s}\nfaults: {s: {slow: A, factor: 3, at: 0s}}\nmeasure: {to: 5s}\nload: {users: {calls: web, open: 2/s}}"
	scenariotest.Expect(t, systems.Builtin(), strings.Replace(lodged, "on: host", "on: host, service: 10ms", 1)+slowed, "latency(users, p50) > 29ms; latency(users, p50) < 32ms")
}

func TestLinksAndUplinksOfZones(t *testing.T) {
	for links, want := range map[string][2]time.Duration{
		"{default: 1ms, east/west: 40ms, uplinks: {east: 1GB/s, west1: 1GB/s}}":            {40, 40},
		"{default: 1ms, matrix: cloud-regions, regions: {east: eastus, west: westeurope}}": {20, 60},
	} {
		topology := scenariotest.Decode(t, systems.Builtin(), zoned+briefly+"links: "+links).Variants[0].Topology
		far, near := topology.MeanLatency("b", "west2")/time.Millisecond, topology.MeanLatency("a", "b")
		if far < want[0] || far > want[1] || near > 5*time.Millisecond {
			t.Errorf("%s: %d ms between zones, %v within one", links, far, near)
		}
	}
}

func TestACardWithoutTransfersIsRemarked(t *testing.T) {
	for text, want := range map[string]bool{zoned: true, cast: false} {
		remarks := scenariotest.Decode(t, systems.Builtin(), text+briefly+"links: {card: 125MB/s}").Remarks
		if strings.Contains(strings.Join(remarks, "\n"), "bulk transfers") != want {
			t.Errorf("%s: got %q", text, remarks)
		}
	}
}

func TestWrongPlacesAreReportedWithAPosition(t *testing.T) {
	const web, host = "\nsystems: {web: {kind: service}}", "sites: {A: 2}\nsystems: {host: {kind: service}, web: {kind: service, "
	for _, text := range []string{
		"sites: {east: {}}" + web, "sites: {east: {east: 1}}" + web, "sites: {east: {a: 1}, a: 1}" + web,
		"sites: {east: {a: {b: 1}}}" + web, "sites: {r: {racks: 0, machines: 1}}" + web, "sites: {r: {racks: 2}}" + web,
		"sites: {r: {racks: 501, machines: 1}}" + web, "sites: {r: {racks: 2, machines: -1}}" + web, "sites: {web: {a: 1}}" + web,
		"sites: {r: {racks: 11, machines: 1}, r1: {racks: 1, machines: 1}}" + web,
		zoned + "\nlinks: {east/north: 1ms}", zoned + "\nlinks: {uplinks: {north: 1GB/s}}", zoned + "\nlinks: {card: 0MB/s}",
		zoned + "\nfaults: {f: {crash: a.3, at: 1ms}}", zoned + "\nfaults: {f: {crash: east.1, at: 1ms}}",
		cast + "\nfaults: {f: {crash: fs.namenode3, at: 1ms}}", cast + "\nfaults: {f: {crash: fs.datanode.moon, at: 1ms}}",
		host + "on: web}}", host + "on: nobody}}", host + "on: host.leader}}", host + "on: [host]}}", host + "on: host, machines: 3}}",
	} {
		if _, err := decode.File("test.yaml", []byte(text+briefly), nil, systems.Builtin()); err == nil || !strings.Contains(err.Error(), "test.yaml:") {
			t.Errorf("%s\ngot %v", text, err)
		}
	}
}

func TestCommandsWorkWithZonesDigitsAndGuests(t *testing.T) {
	tier.Middle(t)
	for _, text := range []string{zoned + "\nlinks: {east/west: 5ms}", digits, lodged} {
		dir := t.TempDir()
		t.Chdir(dir) // spof writes a folder
		file, monkeyed, out := filepath.Join(dir, "s.yaml"), filepath.Join(dir, "m.yaml"), filepath.Join(dir, "out")
		text += strings.Replace(briefly, "200ms", "3s", 1)
		for path, content := range map[string]string{file: text, monkeyed: text + "faults: {m: {monkey: web, until: 2s}}"} {
			if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		for _, args := range [][]string{{"run", monkeyed, "--out", out}, {"explain", out}, {"replay", out}, {"spof", file}} {
			var said strings.Builder
			if code := cli.Main(args, nil, io.Discard, &said); code > 1 {
				t.Errorf("%s\n%s ends with %d: %s", text, args[0], code, &said)
			}
		}
		scenariotest.Hunt(t, systems.Builtin(), text, 2)
	}
}
