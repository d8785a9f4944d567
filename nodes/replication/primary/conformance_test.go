package primary_test

import (
	"testing"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/disk"
	"nines/nodes/nodestest"
	"nines/nodes/replication/primary"
	"nines/nodes/replication/register"
	"nines/sim/tier"
)

// Whatever the options, the protocol bears what every protocol has to bear.
func TestConformance(t *testing.T) {
	tier.Middle(t)
	leased, loose := brisk, brisk
	leased.Ack, leased.Lease, leased.Fallback = primary.AckAll, 60*ms, 100*ms
	loose.Ack, loose.Hear, loose.Unfenced, loose.ReadAny = primary.AckNone, primary.HearNone, true, true
	leased.Deduplicate = 10
	for _, o := range []primary.Options{brisk, leased, loose} {
		nodestest.Conformance(t, nodestest.Suite{
			Boot: func() nodes.Protocol { return primary.New(o) },
			Disk: new(disk.Options),
			Request: func(n uint64) nodes.Message {
				switch n % 6 {
				case 0:
					return register.Write{Key: n % 5, Value: n + 1, ID: n + 1}
				case 1:
					return ask.Request{Operation: ask.Operation{Verb: ask.CompareAndSet, Key: n % 5, Arg: ask.Value(n + 1), ID: ask.ID(n + 1)}}
				case 2:
					return ask.Request{Operation: ask.Operation{Verb: ask.Append, Key: n % 5, Arg: ask.Value(n/8 + 1), ID: ask.ID(n/8 + 1)}}
				case 3:
					return ask.Request{Operation: ask.Operation{Verb: ask.WriteMany, Key: n % 5, More: []uint64{(n + 1) % 5}, Arg: ask.Value(n + 1), ID: ask.ID(n + 1)}}
				case 4:
					return ask.Request{Operation: ask.Operation{Verb: ask.ReadMany, Key: n % 5, More: []uint64{(n + 1) % 5}, ID: ask.ID(n + 1)}}
				}
				return register.Read{Key: n % 5}
			},
		})
	}
}
