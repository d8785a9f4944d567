package primary_test

import (
	"fmt"
	"math"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

const patroniDefaults = "ttl=30 loop_wait=10 retry_timeout=10"

// number returns the answer to a query, once a server gives one.
func (r rig) number(c patroniCluster, query string) (n int) {
	r.await(query, func() bool {
		values, err := c.ask(query)
		if err == nil {
			n, err = strconv.Atoi(values[0])
		}
		return err == nil
	})
	return n
}

func (r rig) kill(member string) {
	r.await("the end of "+member, func() bool { return !r.signal(member, syscall.SIGKILL) })
	r.freeSharedMemory(member)
}

func (r rig) restartPatroni(member string) {
	r.start(member, r.file(member, "config"), "patroni", "config")
}

// missCommits kills the standbys, and lets the primary commit rows of 100 bytes one by one.
func (r rig) missCommits(c patroniCluster, commits int) (bytesEach int) {
	const position = "SELECT pg_current_wal_lsn() - '0/0'"
	r.number(c, "CREATE TABLE IF NOT EXISTS orders (id int PRIMARY KEY, body text); SELECT 0")
	c.awaitRenewal()
	for _, standby := range c.members[1:] {
		r.kill(standby)
	}
	before := r.number(c, position)
	for id := range commits {
		r.number(c, fmt.Sprintf("INSERT INTO orders VALUES (%d, repeat('x', 100)) ON CONFLICT DO NOTHING; SELECT 0", id))
	}
	return (r.number(c, position) - before) / commits
}

// loseThePrimary brings the standbys back just after the primary has died. If none of them is
// promoted, the primary returns.
func (r rig) loseThePrimary(c patroniCluster) (takeovers int) {
	c.awaitRenewal()
	c.awaitRenewal() // the first may have begun before the last commit
	r.kill(c.leader)
	for _, standby := range c.members[1:] {
		r.restartPatroni(standby)
	}
	for end := time.Now().Add(longestGap); time.Now().Before(end); r.sleep(time.Second) {
		if _, err := c.ask(fmt.Sprintf(c.write, 0)); err == nil {
			return 1
		}
	}
	if !strings.Contains(r.file(c.members[1], "log"), "exceeds maximum replication lag") {
		r.Error("no standby was promoted, but not because of its lag")
	}
	r.restartPatroni(c.leader)
	return 0
}

func TestRealStandbysFarBehind(t *testing.T) {
	interrupt := needRealServers(t)
	etcd := newRig(interrupt, t).etcd()
	var trials sync.WaitGroup
	defer trials.Wait()
	for _, commits := range []int{3000, 6000, 30000} {
		trials.Go(func() {
			t.Run(fmt.Sprint(commits), func(t *testing.T) {
				r := newRig(interrupt, t)
				c := r.patroni(etcd, patroniDefaults)
				size, takeovers := r.missCommits(c, commits), r.loseThePrimary(c)
				lost := commits - r.number(c, "INSERT INTO numbers VALUES (0); SELECT count(*) FROM orders")
				t.Logf("%d commits of %d bytes behind: %d promoted, %d lost", commits, size, takeovers, lost)
				holds(t, fmt.Sprintf(`
systems: {db: {kind: postgres, replicas: 3}}
load:
  u: {calls: db, open: %d/s, arrivals: constant, reads: 0%%, from: 10s, to: 40000500us} # just after the last write
  late: {like: u, open: 1/s, from: 160s, to: 170s}
faults: {away: {kill: db.2+db.3, at: 5s, for: 56s}, death: {kill: db.1, at: 60s, for: 90s}}
measure: {to: 170s}`, commits/30), fmt.Sprintf("count(takeover) = %d; lost(db) = %d; yield(late) = 100%%", takeovers, lost))
			})
		})
	}
}

// switchOver returns the longest time between two acknowledgements around a switchover, in seconds.
func (r rig) switchOver(c patroniCluster, from, to int, acknowledged map[string]bool) (gap float64) {
	order := fmt.Sprintf(`{"leader": "m%s", "candidate": "m%s"}`, c.members[from], c.members[to])
	var ordering sync.WaitGroup
	defer ordering.Wait()
	ordering.Go(func() {
		client := http.Client{Timeout: longestGap}
		answer, err := client.Post("http://127.0.0.1:"+c.apis[from]+"/switchover", "application/json", strings.NewReader(order))
		if err != nil {
			r.Error(err)
			return
		}
		answer.Body.Close()
	})
	last := time.Now()
	r.await("a write at the new primary", func() bool {
		port, err := c.ask(fmt.Sprintf(c.write+" RETURNING inet_server_port()", len(acknowledged)))
		if err != nil {
			return false
		}
		acknowledged[strconv.Itoa(len(acknowledged))] = true
		gap, last = max(gap, time.Since(last).Seconds()), time.Now()
		return port[0] == c.members[to]
	})
	return gap
}

func TestRealSwitchovers(t *testing.T) {
	r := newRig(needRealServers(t), t)
	c := r.patroni(r.etcd(), patroniDefaults)
	var gaps []float64
	acknowledged := make(map[string]bool)
	for i := range realTrials {
		gaps = append(gaps, r.switchOver(c, i%3, (i+1)%3, acknowledged))
		r.await("two replicas", func() bool {
			return r.number(c, "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'") == 2
		})
		r.sleep(c.period)
	}
	kept, err := c.ask(c.readAll)
	r.must(err)
	for _, number := range kept {
		delete(acknowledged, number)
	}
	got, want := r.simulatedGap("postgres", patroniDefaults, "transfer"), medianGap(gaps)
	t.Logf("gaps of %.2f s, %d lost; median: real %.2f s, simulated %.2f s", gaps, len(acknowledged), want, got)
	if len(acknowledged) > 0 || math.Abs(got-want) > gapTolerance(want) {
		t.Error("the switchovers do not agree")
	}
}
