package promises

//lint:file-ignore SA1019 This file also passes with release 6678434.

// The deprecated names of breaker, bulkhead, retry, raid and register are used by
// the tests of those packages.

import (
	"bytes"
	"fmt"
	"os"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/report"
	"nines/experiments/results"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/experiments/systems"
	"nines/experiments/trace"
	"nines/experiments/validate"
	"nines/network"
	"nines/nodes"
	"nines/nodes/detection"
	"nines/nodes/disk"
	"nines/nodes/resilience/balance"
	"nines/nodes/routing/balancer"
	"nines/nodes/service"
	"nines/nodes/storage/durability"
	"nines/plots"
	"nines/sim"
	"nines/sim/dist"
	"nines/workloads/check"
	"nines/workloads/history"
	"nines/workloads/measure"
)

func finish(e *sim.Engine) {
	defer e.Close()
	if err := e.Run(sim.Time(time.Minute)); err != nil {
		fmt.Println(err)
	}
}

func Example_resource() {
	e, tellers := sim.New(sim.Options{}), sim.Resource{Units: 2}
	for _, name := range []string{"a", "b", "c"} {
		e.Go(name, func(p *sim.Process) {
			tellers.Acquire(p, "a teller")
			fmt.Println(name, time.Duration(p.Now()))
			p.Sleep(time.Second)
			tellers.Release()
		})
	}
	finish(e)
	// Output:
	// a 0s
	// b 0s
	// c 1s
}

type sleeper struct{}

func (sleeper) Handle(*sim.Engine, sim.Event)               { fmt.Println("a freed timer fires") }
func (sleeper) Receive(*nodes.Env, nodes.ID, nodes.Message) {}

func (sleeper) Start(env *nodes.Env) {
	for range env.Peers() {
		fmt.Println("a peer")
	}
	env.SetTimer(nodes.Tag{Name: 1}, time.Second)
	env.SetTimer(nodes.Tag{Name: 1}, 2*time.Second)
	env.SetTimer(nodes.Tag{Name: 2}, time.Second)
	env.SetTimer(nodes.Tag{Name: 3}, 9*time.Second)
	fmt.Println(env.StopTimer(nodes.Tag{Name: 2}), env.StopTimer(nodes.Tag{Name: 2}))
}

func (sleeper) Timer(env *nodes.Env, tag nodes.Tag) {
	fmt.Println(tag.Name, time.Duration(env.Now()), env.StopTimer(tag))
}

func Example_nodes() {
	e := sim.New(sim.Options{})
	c := nodes.NewCluster(e, network.New(e, nil, nil))
	a := c.Add(nodes.Spec{Name: "a", Boot: func() nodes.Protocol { return sleeper{} }})
	front := balancer.New(balancer.Options{Targets: []nodes.ID{a.ID()}})
	b := c.Add(nodes.Spec{Name: "b", Boot: func() nodes.Protocol { return front }})
	c.SetPeers([]nodes.ID{a.ID(), b.ID()})
	e.At(sim.Time(3*time.Second), func() {
		fmt.Println("serving", front.Serving(a.ID()), front.Serving(b.ID()))
		a.Crash()
		a.SetPeers([]nodes.ID{a.ID()})
		a.Restart()
	})
	timer := e.NewTimer(sleeper{}, sim.Event{Kind: e.Kind("freed")})
	timer.Reset(1)
	timer.Free()
	finish(e)
	// Output:
	// a peer
	// true false
	// 1 2s false
	// serving true false
	// true false
	// 1 5s false
	// 3 12s false
}

func Example_network() {
	n := network.New(sim.New(sim.Options{}), nil, nil)
	n.Attach("a", "east")
	n.Attach("b", "west")
	fmt.Println(n.Lookup("b"))
	cut := n.Cut(network.Partition{Groups: [][]network.ID{n.InSite("east"), n.InSite("west")}})
	change := n.Degrade(n.InSite("east"), n.InSite("west"), network.LinkChange{Loss: 0.5})
	fmt.Println(cut.Partition().Groups, cut.Healed(), change.Undone())
	cut.Heal()
	change.Undo()
	fmt.Println(cut.Healed(), change.Undone())
	fmt.Println(network.CloudRegions().RoundTrip("us", "westeurope"))
	_, err := network.CloudRegions().RoundTrip("us", "moon")
	fmt.Println(err != nil)
	// Output:
	// 1 true
	// [[0] [1]] false false
	// true true
	// 85ms <nil>
	// true
}

func Example_disk() {
	e := sim.New(sim.Options{})
	d := disk.New(e, "d", disk.Options{})
	e.Go("writer", func(p *sim.Process) {
		log := disk.OpenLog(d)
		log.RecoverWait(p, func([]byte) {})
		fmt.Println(log.AppendWait(p, []byte("kept")))
		disk.OpenLog(d).RecoverWait(p, func(record []byte) { fmt.Println(string(record)) })
	})
	finish(e)
	fmt.Println(disk.Dead{}, disk.Full{}, disk.Full{Bytes: 1 << 20}, disk.Latent{Sectors: 3}, disk.Rot{Offset: 4096, Length: 512}, disk.Stuck{})
	fmt.Println(disk.LostWrites{Probability: 0.5}, disk.LyingSync{}, disk.MisdirectedWrites{Probability: 1}, disk.Slow{Factor: 10}, disk.Wear{Bytes: 1 << 40})
	// Output:
	// <nil>
	// kept
	// dead full full(1MiB) latent(3) rot(4KiB, 512) stuck
	// lost-writes(0.5) lying-sync misdirected-writes(1) slow(10) wear(1TiB)
}

func Example_protocols() {
	pool, weighted := balance.NewPool(2, balance.Health{}), balance.NewWeighted(2, 1)
	for range 3 {
		fmt.Println(weighted.Pick(pool, 0, nil))
	}
	fmt.Println(detection.Akka(), durability.Group(3, 1))
	fmt.Println(service.Uncalled.Served(), service.Rejected.Served(), int(service.Exhausted), int(service.Crowded))
	// Output:
	// 0 true
	// 1 true
	// 0 true
	// {8 1000 100ms 3s 1s} {3 [[0 1 2]] 1}
	// true false 2 6
}

func Example_dist() {
	d, draws := dist.Empirical("rtt", time.Second, 3*time.Second), sim.NewKey(1, 0, "test", 0).At(0, 0)
	seen := map[time.Duration]bool{}
	for range 100 {
		seen[time.Duration(d.Sample(&draws))] = true
	}
	fmt.Println(d, time.Duration(d.Mean()), seen, dist.DimensionOf(d) == dist.DimensionOf(dist.Constant(time.Second)))
	fmt.Println(dist.NormalParameters(dist.Normal(5.0, 2.0)))
	// Output:
	// empirical("rtt") 2s map[1s:true 3s:true] true
	// 5 2 true
}

func Example_history() {
	op := history.Op{Invoke: 10, Node: 2, Arg: history.Nil, Outcome: history.Fail}
	op.GiveUp(15)
	fmt.Println(op.Earlier.Node, int64(op.Earlier.Return), op.Earlier.Outcome, []history.Kind{history.Read, history.Write, history.Append})
	fmt.Println(measure.Window{To: 20}.Holds(&op, 10), measure.Window{To: 20}.Holds(&op, 11))
	fmt.Println(check.Staleness{Reads: []check.ReadAge{{Versions: 2}, {}}}.Fraction())
	// Output:
	// 2 15 fail [read write append]
	// true false
	// 0.5
}

func Example_stats() {
	point := stats.NinesOf(stats.Interval{Value: 0.001, Low: 0.0001, High: 0.01}, 0.95)
	fmt.Println(point.Low, point.Value, point.High, stats.NinesOf(stats.Interval{N: 30}, 0.95).Open)
	rare := stats.Rare([]float64{0, 2, 0, 4}, 0.95)
	fmt.Println(rare.Probability.Value, rare.Size.Value)
	fmt.Println(stats.KaplanMeier([]stats.Lifetime{{Span: 1}, {Span: 2}, {Span: 9}}).Median(), stats.KaplanMeier(nil).Median())
	fmt.Println(stats.Steady(append(slices.Repeat([]float64{50}, 10), slices.Repeat([]float64{1}, 200)...), 10, 0.95).Value)
	// Output:
	// 2 3 4 true
	// 0.5 3
	// 2 NaN
	// 1
}

func Example_vocabulary() {
	fmt.Println(systems.Primary().Kind, systems.RAID().Kind, systems.Register().Kind, systems.Service().Kind)
	fmt.Printf("%q %q\n", (&experiments.Placed{Name: "a", Kind: systems.Primary()}).Key(), (&experiments.Placed{Name: "b", Kind: systems.Service()}).Key())
	_, ok := validate.Open("majority")
	fmt.Println(ok, slices.Contains(validate.Tables(), "majority"), document.Suggest("fualts", []string{"load", "faults"}))
	fmt.Println(experiments.OrderStatistic([]time.Duration{1, 2, 3}, measure.ShareWhole/2).Num)
	// Output:
	// primary raid register service
	// "key" ""
	// true true faults
	// 2
}

func Example_report() {
	p := report.PrinterOf(run.Metric{Expression: experiments.Expression{Measure: &experiments.Measure{Unit: experiments.Share}}})
	fmt.Println(p.Number(0.25, 0.05)+p.Unit(), p.Differences().Unit())
	fmt.Printf("%s", report.Encode(report.Number(1.0/3)))
	fmt.Println(bytes.Contains((&report.Document{Scenario: "cap"}).JSON(), []byte(`"scenario": "cap"`)))
	fmt.Println(bytes.Contains(report.Encode(results.Host{Elapsed: results.Nanoseconds(42)}), []byte(`"42"`)))
	var pdf bytes.Buffer
	err := plots.WritePDF(&pdf, plots.Bars{Rows: []plots.Row{{Name: "a"}}})
	fmt.Printf("%.4s %v\n", &pdf, err)
	// Output:
	// 25%  points
	// 0.333333333
	// true
	// true
	// %PDF <nil>
}

func Example_trace() {
	var fate trace.Fate
	err := fate.UnmarshalText([]byte("late"))
	t := trace.Trace{Nodes: []trace.Node{{Name: "a"}}, Left: trace.Left{Messages: 2}}
	fmt.Println(err, fate.Arrived(), trace.Lost.Arrived(), t.Node("a"), t.Node("b"), trace.LimitDefault)
	fmt.Println(t.WriteLog(os.Stdout, trace.Filter{}), trace.WriteStory(os.Stdout, []trace.Sentence{{At: 1412e6, Text: "a\acrashes"}}))
	// Output:
	// <nil> true false 0 -1 400000
	// … and 2 messages more were not kept
	// 1.412 s: a·crashes
	// <nil> <nil>
}
