package etcd

import (
	"math"
	"testing"
	"time"

	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
	"nines/sim"
)

// ticksToCampaign returns when a new follower times out, or limit+1 if that is later.
func ticksToCampaign(j *jitter, limit int) (ticks int) {
	j.lend(func() {
		s := open(1, raft.Bootstrap(raft.SetOf(1, 2, 3)), &host.Options{Options: raft.Options{MinTimeout: time.Second}, Heartbeat: time.Second / 10})
		for ; ticks <= limit && s.status().Role == raft.Follower; ticks++ {
			s.node.Tick()
		}
	})
	return ticks
}

// A time-out that is drawn once is uniform on 10 to 19 ticks. etcd used to draw it again at
// each tick (its issue 4887). Then it fires at tick 9+k with the hazard k/10, so it is
// shorter, and two followers collide more often. The expected values follow from that.
func TestTimeoutIsDrawnOnce(t *testing.T) {
	j := &jitter{sim.Key(1).At(0, 0)}
	once := func() int { return ticksToCampaign(j, 19) }
	redrawn := func() int {
		ticks := 10
		for ticksToCampaign(j, ticks) > ticks {
			ticks++
		}
		return ticks
	}
	for _, c := range []struct {
		name            string
		timeout         func() int
		mean, collision float64
	}{{"drawn once", once, 14.5, 0.1}, {"drawn at each tick", redrawn, 12.66, 0.163}} {
		const n = 1000
		var seen [21]float64
		var mean, collision float64
		for range n {
			ticks := c.timeout()
			mean += float64(ticks) / n
			collision += seen[ticks] / (n * (n - 1) / 2)
			seen[ticks]++
		}
		if math.Abs(mean-c.mean) > 0.3 || math.Abs(collision-c.collision) > 0.012 {
			t.Errorf("%s: mean %.2f and collisions %.3f, want %v and %v", c.name, mean, collision, c.mean, c.collision)
		}
	}
}
