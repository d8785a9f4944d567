package queue_test

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"nines/experiments/scenariotest"
	"nines/sim"
)

// freeze is an experiment in which one of four consumers is stopped. Times are in seconds.
type freeze struct {
	name, queueType     string
	prefetch, heartbeat int
	lasts               int
}

var freezes = []freeze{
	{"prefetch-1", "quorum", 1, 10, 1000},
	{"classic", "classic", 10, 10, 1000},
	{"no-prefetch", "quorum", 0, 10, 1000},
	{"thawed", "quorum", 10, 10, 15},
	{"default-heartbeat", "quorum", 10, 60, 1000},
}

const (
	frozenAt  = 5 // seconds
	promptly  = 5 // seconds, within which a message is on time
	perSecond = 8
)

func (f freeze) seconds() int { return frozenAt + 3*f.heartbeat + 15 }

// outcome is what became of the messages.
type outcome struct {
	onTime      float64 // per cent
	redelivered float64
	longest     float64 // seconds from a publication until its work was done
}

// simulate returns the outcomes of 50 runs. The scenario has only what the real broker is told.
func (f freeze) simulate(t *testing.T) (all []outcome) {
	s := scenariotest.Decode(t, registry(), fmt.Sprintf(`
systems:
  jobs: {kind: rabbitmq, calls: worker, settings: {x-queue-type: %s, prefetch_count: %d, heartbeat: %d}}
  worker: {kind: service, machines: 4, threads: 1, service: 100ms}
load: {users: {calls: jobs, open: %d/s, arrivals: constant, fulfil-within: %ds}}
faults: {frozen: {pause: worker.1, at: %ds, for: %ds}}
measure: {to: %ds, drain: 10s, report: [fulfilled(users), amount(redelivered), "sojourn(jobs, p100)"]}
`, f.queueType, f.prefetch, f.heartbeat, perSecond, promptly, frozenAt, f.lasts, f.seconds())).Variants[0]
	for i := range uint64(50) {
		o, err := s.Run(sim.Options{Seed: 1, Replication: i})
		if err != nil {
			t.Fatal(err)
		}
		fulfilled, offered := s.Measures[0].Evaluate(o).Parts()
		redelivered, longest := s.Measures[1].Evaluate(o).Num, time.Duration(s.Measures[2].Evaluate(o).Num)
		all = append(all, outcome{100 * fulfilled / offered, float64(redelivered), longest.Seconds()})
	}
	return all
}

// start runs a program until the test ends, and then kills it with its children.
func start(t *testing.T, c *exec.Cmd) {
	c.SysProcAttr, c.Stderr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}, os.Stderr
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = syscall.Kill(-c.Process.Pid, syscall.SIGKILL) // it may have ended
		_ = c.Wait()
	})
}

func freePort(t *testing.T) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return fmt.Sprint(l.Addr().(*net.TCPAddr).Port)
}

// startBroker returns the port of a node. It, epmd and Erlang's distribution listen on 127.0.0.1.
func startBroker(t *testing.T, root string) string {
	dir, port, erlang := t.TempDir(), freePort(t), filepath.Join(root, "usr/lib/erlang/bin")
	env := []string{
		"PATH=" + erlang + ":/usr/bin:/bin", "HOME=" + dir, "LANG=C.UTF-8", "LD_LIBRARY_PATH=" + os.Getenv("LD_LIBRARY_PATH"),
		"ERL_EPMD_ADDRESS=127.0.0.1", "ERL_EPMD_PORT=" + freePort(t),
		"ERL_FLAGS=+S 1 +sbwt none -start_epmd false -kernel inet_dist_use_interface {127,0,0,1}",
		"RABBITMQ_NODENAME=nines@localhost", "RABBITMQ_NODE_IP_ADDRESS=127.0.0.1", "RABBITMQ_NODE_PORT=" + port, "RABBITMQ_DIST_PORT=" + freePort(t),
	}
	for _, name := range []string{"MNESIA_BASE", "LOG_BASE", "CONF_ENV_FILE", "CONFIG_FILE", "CONFIG_FILES", "ADVANCED_CONFIG_FILE", "ENABLED_PLUGINS_FILE"} {
		env = append(env, "RABBITMQ_"+name+"="+filepath.Join(dir, name))
	}
	for _, program := range []string{filepath.Join(erlang, "epmd"), filepath.Join(root, "usr/lib/rabbitmq/bin/rabbitmq-server")} {
		c := exec.Command(program)
		c.Env, c.Dir, c.Stdout = env, dir, os.Stdout
		start(t, c)
	}
	return port
}

// startClient returns a client that is ready, and what it prints from then on.
func (f freeze) startClient(t *testing.T, port, role string, first, second int) (*os.Process, *bufio.Scanner) {
	c := exec.Command("/usr/bin/python3", "testdata/client.py", port, f.name, f.queueType, role, fmt.Sprint(first), fmt.Sprint(second))
	out, err := c.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	start(t, c)
	lines := bufio.NewScanner(out)
	if !lines.Scan() {
		t.Fatalf("the client that should %s has ended", role)
	}
	return c.Process, lines
}

func (f freeze) measure(t *testing.T, port string) (o outcome) {
	count := perSecond * f.seconds()
	handled := make(chan string, 2*count)
	var victim *os.Process
	for range 4 {
		var lines *bufio.Scanner
		victim, lines = f.startClient(t, port, "consume", f.prefetch, f.heartbeat)
		go func() {
			for lines.Scan() {
				handled <- lines.Text()
			}
		}()
	}
	f.startClient(t, port, "publish", count, perSecond)
	after := func(seconds int) <-chan time.Time { return time.After(time.Duration(seconds) * time.Second) }
	stop, resume, end := after(frozenAt), after(frozenAt+f.lasts), after(2*f.seconds())
	for left := count; left > 0; {
		var err error
		select {
		case <-stop:
			err = victim.Signal(syscall.SIGSTOP)
		case <-resume:
			err = victim.Signal(syscall.SIGCONT)
		case <-end:
			err = fmt.Errorf("%d of %d messages were never handled", left, count)
		case line := <-handled:
			err, left = o.add(line, count), left-1
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return o
}

// add counts the line that a consumer has printed for one of so many messages.
func (o *outcome) add(line string, messages int) error {
	var sojourn float64
	var redelivered bool
	_, err := fmt.Sscan(line, &sojourn, &redelivered)
	if o.longest = max(o.longest, sojourn); sojourn <= promptly {
		o.onTime += 100 / float64(messages)
	}
	if redelivered {
		o.redelivered++
	}
	return err
}

// A real run agrees if it lies within the simulated ones, give or take a point, a message or a second.
func TestRealRabbitMQ(t *testing.T) {
	root := os.Getenv("NINES_RABBITMQ")
	if root == "" {
		t.Skip("NINES_RABBITMQ names no folder with Debian's packages: see .ci/long consumers")
	}
	port := startBroker(t, root)
	var all sync.WaitGroup
	for _, f := range freezes {
		simulated := f.simulate(t)
		all.Go(func() { t.Run(f.name, func(t *testing.T) { compare(t, f.measure(t, port), simulated) }) })
	}
	all.Wait()
}

func compare(t *testing.T, measured outcome, simulated []outcome) {
	check := func(name string, of func(outcome) float64) {
		var values []float64
		for _, o := range simulated {
			values = append(values, of(o))
		}
		low, high := slices.Min(values), slices.Max(values)
		t.Logf("%s, %s: real %.1f, simulated %.1f to %.1f", t.Name(), name, of(measured), low, high)
		if of(measured) < low-1 || of(measured) > high+1 {
			t.Errorf("%s does not agree", name)
		}
	}
	check("per cent on time", func(o outcome) float64 { return o.onTime })
	check("redelivered", func(o outcome) float64 { return o.redelivered })
	check("longest sojourn in s", func(o outcome) float64 { return o.longest })
}
