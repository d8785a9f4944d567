package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"time"
)

// A cluster is three etcd servers and their settings.
type cluster struct {
	program, dir        string
	port                int
	heartbeat, election time.Duration
	preVote             bool
	servers             [3]*exec.Cmd
	campaigned, led     atomic.Pointer[time.Time] // when a log first said so, since the latest kill
}

// An answer holds the fields that matter of an answer of etcd's JSON API.
type answer struct {
	Header struct {
		Member string `json:"member_id"`
	}
	Leader, Version string
	Term            int64 `json:"raftTerm,string"`
}

func main() {
	var c cluster
	kills := flag.Int("kills", 300, "how many leaders to kill")
	flag.StringVar(&c.program, "etcd", "etcd", "the server's program")
	flag.IntVar(&c.port, "port", 23790, "the first of six free ports")
	flag.DurationVar(&c.heartbeat, "heartbeat", 100*time.Millisecond, "the heartbeat interval")
	flag.DurationVar(&c.election, "election", time.Second, "the election time-out")
	flag.BoolVar(&c.preVote, "pre-vote", false, "hold a pre-vote before each election")
	flag.Parse()
	if err := c.run(*kills); err != nil {
		fmt.Fprintln(os.Stderr, "failover:", err)
		os.Exit(1)
	}
}

// run measures, and leaves no server and no data behind.
func (c *cluster) run(kills int) (err error) {
	if c.heartbeat < time.Millisecond || c.election < 5*c.heartbeat {
		return errors.New("etcd needs a heartbeat of at least 1ms, and an election time-out of at least 5 heartbeats")
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if c.dir, err = os.MkdirTemp("", "failover"); err != nil {
		return err
	}
	defer os.RemoveAll(c.dir)
	for i := range c.servers {
		if err := c.start(i); err != nil {
			return err
		}
		defer c.kill(i)
	}
	_, status, err := c.leader(ctx)
	if err != nil {
		return err
	}
	fmt.Fprintf(os.Stderr, "etcd %s, heartbeat %v, election %v, pre-vote %v\n", status.Version, c.heartbeat, c.election, c.preVote)
	fmt.Println("kill,leaderless_ms,unwritable_ms,terms,campaign_ms")
	for n := range kills {
		if err := c.measure(ctx, n); err != nil {
			return fmt.Errorf("kill %d: %w", n, err)
		}
	}
	return nil
}

// measure kills the leader, prints row n, and starts the server again.
func (c *cluster) measure(ctx context.Context, n int) error {
	// A server that has just started may answer before it is connected to both peers.
	if _, _, err := c.leader(ctx); err != nil {
		return err
	}
	time.Sleep(500*time.Millisecond + rand.N(c.heartbeat))
	leader, before, err := c.leader(ctx)
	if err != nil {
		return err
	}
	survivor := (leader + 1 + rand.N(2)) % 3
	c.campaigned.Store(nil)
	c.led.Store(nil)
	killed := time.Now()
	c.kill(leader)
	wrote := c.firstWrite(ctx, survivor)
	time.Sleep(50 * time.Millisecond) // lets the logs arrive
	campaigned, led := c.campaigned.Load(), c.led.Load()
	after, ok := c.status(ctx, survivor)
	if !ok || campaigned == nil || led == nil || wrote.IsZero() {
		return errors.Join(ctx.Err(), errors.New("the cluster has not recovered"))
	}
	ms := func(t time.Time) float64 { return t.Sub(killed).Seconds() * 1e3 }
	fmt.Printf("%d,%.1f,%.1f,%d,%.1f\n", n, ms(*led), ms(wrote), after.Term-before.Term, ms(*campaigned))
	time.Sleep(rand.N(c.heartbeat))
	return c.start(leader)
}

// Write receives the servers' logs, which they write in whole lines.
func (c *cluster) Write(lines []byte) (int, error) {
	now := time.Now()
	if strings.Contains(string(lines), "is starting a new election") {
		c.campaigned.CompareAndSwap(nil, &now)
	}
	if strings.Contains(string(lines), "became leader at term") {
		c.led.CompareAndSwap(nil, &now)
	}
	return len(lines), nil
}

// firstWrite sends writes to server i and returns when one first succeeded, or
// the zero time if none did. They overlap, because a write that was forwarded
// to the dead leader hangs for seconds.
func (c *cluster) firstWrite(ctx context.Context, i int) time.Time {
	ctx, cancel := context.WithTimeout(ctx, c.patience())
	defer cancel()
	done := make(chan time.Time)
	for tick := time.Tick(10 * time.Millisecond); ; {
		select {
		case at := <-done:
			return at
		case <-ctx.Done():
			return time.Time{}
		case <-tick:
			go func() {
				if _, ok := c.post(ctx, i, "kv/put", `{"key": "aw==", "value": "dg=="}`); ok {
					select {
					case done <- time.Now():
					case <-ctx.Done():
					}
				}
			}()
		}
	}
}

// patience is how long the cluster may go without a leader before the measurement fails.
func (c *cluster) patience() time.Duration { return 10*time.Second + 20*c.election }

// leader waits until all servers name one leader, and returns it with its status.
func (c *cluster) leader(ctx context.Context) (int, answer, error) {
	ctx, cancel := context.WithTimeout(ctx, c.patience())
	defer cancel()
	for ; ctx.Err() == nil; time.Sleep(50 * time.Millisecond) {
		var all [3]answer
		for i := range all {
			all[i], _ = c.status(ctx, i)
		}
		for i, a := range all {
			if id := a.Header.Member; id != "" && all[0].Leader == id && all[1].Leader == id && all[2].Leader == id {
				return i, a, nil
			}
		}
	}
	return 0, answer{}, fmt.Errorf("the servers on ports %d to %d agree on no leader: %w", c.port, c.port+5, ctx.Err())
}

func (c *cluster) status(ctx context.Context, i int) (answer, bool) {
	return c.post(ctx, i, "maintenance/status", "{}")
}

// post sends a request to server i and reports whether it succeeded.
func (c *cluster) post(ctx context.Context, i int, path, body string) (a answer, ok bool) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, c.url(i)+"/v3/"+path, strings.NewReader(body))
	if err != nil {
		return a, false
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return a, false
	}
	defer response.Body.Close()
	err = json.NewDecoder(response.Body).Decode(&a)
	return a, err == nil && response.StatusCode == http.StatusOK
}

// url returns address i: 0 to 2 are for clients, 3 to 5 for peers.
func (c *cluster) url(i int) string { return fmt.Sprint("http://127.0.0.1:", c.port+i) }

func (c *cluster) start(i int) error {
	name := fmt.Sprint("s", i)
	c.servers[i] = exec.Command(c.program, "--name", name, "--data-dir", filepath.Join(c.dir, name),
		"--listen-client-urls", c.url(i), "--advertise-client-urls", c.url(i),
		"--listen-peer-urls", c.url(3+i), "--initial-advertise-peer-urls", c.url(3+i),
		"--initial-cluster", fmt.Sprintf("s0=%s,s1=%s,s2=%s", c.url(3), c.url(4), c.url(5)),
		fmt.Sprint("--heartbeat-interval=", c.heartbeat.Milliseconds()),
		fmt.Sprint("--election-timeout=", c.election.Milliseconds()),
		fmt.Sprint("--pre-vote=", c.preVote))
	c.servers[i].Stderr = c
	return c.servers[i].Start()
}

// kill ends server i with SIGKILL, if it runs.
func (c *cluster) kill(i int) {
	if server := c.servers[i]; server.Process != nil && server.Process.Kill() == nil {
		_ = server.Wait() // it reports the signal
	}
}
