package monitor_test

import (
	"fmt"
	"time"

	"nines/network"
	"nines/nodes"
	"nines/nodes/operations/metrics"
	"nines/nodes/operations/monitor"
	"nines/sim"
)

type exporter struct{}

func (exporter) Start(*nodes.Env) {}

func (exporter) Receive(env *nodes.Env, _ nodes.ID, _ nodes.Message) { env.Reply(metrics.Sample{}) }

// A process is dead from minute 10 to minute 20.
func Example() {
	e := sim.New(sim.Options{Seed: 1})
	defer e.Close()
	cluster := nodes.NewCluster(e, network.New(e, nil, nil))
	web := cluster.Add(nodes.Spec{Name: "web", Boot: func() nodes.Protocol { return exporter{} }})
	said := map[monitor.Change]string{monitor.Fired: "fires", monitor.Paged: "pages", monitor.Cleared: "clears"}
	m := monitor.New(&monitor.Options{
		Scrape: time.Second, Timeout: time.Second, Evaluation: time.Second,
		GroupWait: time.Minute, GroupInterval: 5 * time.Minute, Repeat: 4 * time.Hour,
		Jobs:  []monitor.Job{{Targets: func() []nodes.ID { return []nodes.ID{web.ID()} }, Dial: monitor.Scraper}},
		Rules: []monitor.Rule{{Signal: monitor.Down, For: 2 * time.Minute}},
		Tell: func(_ int64, what monitor.Change) {
			if said[what] != "" {
				fmt.Println(time.Duration(e.Now()).Round(time.Minute), said[what])
			}
		},
	})
	cluster.Add(nodes.Spec{Name: "prometheus", Boot: func() nodes.Protocol { return m }})
	for _, then := range []func() bool{web.Kill, web.Restart, web.Up} {
		if err := e.Run(e.Now().Add(10 * time.Minute)); err != nil {
			fmt.Println(err)
		}
		then()
	}
	// Output:
	// 12m0s fires
	// 13m0s pages
	// 20m0s clears
}
