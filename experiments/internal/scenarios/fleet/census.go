package fleet

import (
	"slices"
	"time"

	"nines/experiments/internal/scenarios/outages"
)

// census is all that the fit needs of a period of a log.
type census struct {
	machines int64
	failures int64           // outages that began in the period
	spent    []time.Duration // by the number of machines that were down
}

// halvesOf returns the census of each half of the time of a log. An outage that spans the middle
// is down in both.
func halvesOf(log *outages.Log, machines int64, longest time.Duration) (halves [2]census) {
	middle := log.Length / 2
	ups := make([]time.Duration, len(log.Outages))
	for i, o := range log.Outages {
		ups[i] = o.Down + lengthOf(o, longest)
		if o.Down < middle {
			halves[0].failures++
		} else {
			halves[1].failures++
		}
	}
	slices.Sort(ups)
	now, down := time.Duration(0), 0
	advance := func(to time.Duration) {
		halves[0].spend(down, min(to, middle)-now)
		halves[1].spend(down, to-max(now, middle))
		now = to
	}
	for begun := log.Outages; len(ups) > 0; {
		if len(begun) > 0 && begun[0].Down <= ups[0] {
			advance(begun[0].Down)
			begun, down = begun[1:], down+1
		} else {
			advance(ups[0])
			ups, down = ups[1:], down-1
		}
	}
	advance(log.Length)
	halves[0].machines, halves[1].machines = machines, machines
	return halves
}

// lengthOf returns for how long a machine was down, if it is replaced after longest. 0 means never.
func lengthOf(o outages.Outage, longest time.Duration) time.Duration {
	if longest > 0 {
		return min(o.Up-o.Down, longest)
	}
	return o.Up - o.Down
}

func (c *census) spend(down int, length time.Duration) {
	if length <= 0 {
		return
	}
	for len(c.spent) <= down {
		c.spent = append(c.spent, 0)
	}
	c.spent[down] += length
}

// joined returns the census of two periods together.
func joined(halves [2]census) (whole census) {
	for _, half := range halves {
		whole.machines = half.machines
		whole.failures += half.failures
		for down, length := range half.spent {
			whole.spend(down, length)
		}
	}
	return whole
}

// repair returns the mean length of an outage.
func (c census) repair() Seconds {
	var sum float64
	for down, length := range c.spent {
		sum += float64(float64(down) * length.Seconds())
	}
	return Seconds(sum / float64(max(1, c.failures)))
}

// groupMax is the largest group whose downtime is kept of a log.
const groupMax = 15

// overlap is the share of the time in which exactly 0, 1, 2 and so on machines of a random group
// were down. It ends with the size of the group, and gives the downtime of all smaller groups too.
type overlap []float64

// overlap returns that of the largest group that the fleet can fill.
func (c census) overlap() overlap {
	var total time.Duration
	for _, length := range c.spent {
		total += length
	}
	o := make(overlap, min(c.machines, groupMax)+1)
	for down, length := range c.spent {
		if length == 0 {
			continue
		}
		for k, chance := range hypergeometric(c.machines, int64(down), o.size()) {
			o[k] += float64(chance * float64(length) / float64(total))
		}
	}
	return o
}

func (o overlap) size() int { return len(o) - 1 }

// has tells whether the fleet can fill the group of a quorum.
func (o overlap) has(q Quorum) bool { return q.Of <= o.size() }

// downtime returns the share of the time in which a quorum was down.
func (o overlap) downtime(q Quorum) (sum float64) {
	for down, share := range o {
		for _, chance := range hypergeometric(int64(o.size()), int64(down), q.Of)[q.Down:] {
			sum += float64(share * chance)
		}
	}
	return sum
}

// hypergeometric returns the probabilities that 0, 1, 2 and so on of a random group are down, while
// so many of all machines are. It draws the members one by one.
func hypergeometric(machines, down int64, group int) []float64 {
	chances := make([]float64, group+1)
	chances[0] = 1
	for drawn := range int64(group) {
		for k := drawn; k >= 0; k-- {
			left := float64(machines - drawn)
			chances[k+1] += float64(chances[k] * float64(down-k) / left)
			chances[k] = chances[k] * float64(machines-down-(drawn-k)) / left
		}
	}
	return chances
}
