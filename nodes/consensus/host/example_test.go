package host_test

import (
	"fmt"

	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
)

func ExampleObserver() {
	var o host.Observer
	leads := raft.Status{HardState: raft.HardState{Term: 7}, Role: raft.Leader}
	o.Became(1, leads)
	o.Became(3, leads)
	fmt.Println(o.Violations[host.ElectionSafety])
	// Output: members 1 and 3 both led term 7
}

func ExampleDecoder() {
	d := host.Decoder(host.EncodeBytes(host.Encode(nil, 42), []byte("/locks/a")))
	fmt.Println(d.Number(), string(d.Bytes()))
	// Output: 42 /locks/a
}
