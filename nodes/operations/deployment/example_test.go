package deployment_test

import (
	"fmt"
	"time"

	"nines/network"
	"nines/nodes"
	"nines/nodes/operations/deployment"
	"nines/nodes/service"
	"nines/sim"
	"nines/sim/dist"
)

// runtime runs the process of one machine.
type runtime struct{ *nodes.Node }

func (r runtime) Run(deployment.Version) { r.Restart() }
func (r runtime) Kill()                  { r.Node.Kill() }

// Two pods are replaced one by one, on four machines.
func Example() {
	e := sim.New(sim.Options{Seed: 1})
	defer e.Close()
	cluster := nodes.NewCluster(e, network.New(e, new(network.Topology), nil))
	o := deployment.Options{
		Replicas: 2, Surge: deployment.Quota{Value: 1}, Start: dist.Constant(10 * time.Second), Grace: time.Second,
		Readiness: &deployment.Probe{Period: time.Second, Timeout: time.Second, Successes: 1, Failures: 3},
		NodeGrace: time.Minute, ProgressDeadline: time.Hour,
	}
	var last deployment.Census
	o.Changed = func(n deployment.Census) {
		if n.Pods != last.Pods || n.Updated != last.Updated {
			fmt.Printf("%v: %d old, %d new\n", e.Now().Sub(sim.Start).Round(time.Second), n.Pods-n.Updated, n.Updated)
		}
		last = n
	}
	var c *deployment.Controller
	cluster.Add(nodes.Spec{Name: "controller", Boot: func() nodes.Protocol { return c }})
	for i := range 4 {
		pod := cluster.Add(nodes.Spec{Name: fmt.Sprint("pod", i), Boot: func() nodes.Protocol {
			return deployment.Contain(service.New(service.Options{}), deployment.Ignore, nil)
		}})
		kubelet := cluster.Add(nodes.Spec{Name: fmt.Sprint("kubelet", i), Host: pod, Boot: func() nodes.Protocol { return c.Kubelet(i, runtime{pod}) }})
		if o.Hosts = append(o.Hosts, deployment.Host{Pod: pod.ID(), Kubelet: kubelet.ID()}); i >= 2 {
			pod.Kill()
		}
	}
	c = deployment.New(o)
	e.Run(sim.Time(5 * time.Second))
	c.Release(deployment.Version{})
	e.Run(sim.Time(time.Minute))
	// Output:
	// 0s: 2 old, 0 new
	// 5s: 2 old, 1 new
	// 15s: 1 old, 2 new
	// 25s: 0 old, 2 new
}
