package check_test

import (
	"fmt"

	"nines/workloads/check"
	"nines/workloads/history"
)

func parse(text string) history.History {
	h, err := history.Parse(text)
	if err != nil {
		panic(err)
	}
	return h
}

// A checker is given a history, from wherever it comes, and answers with the
// few operations that break the rule.
func Example() {
	h := parse(`
		0 left/0   1s..1.1s    write k1 7 -> ok
		1 right/0  2s..2.1s    write k1 8 -> ok
		2 right/0  2.5s..2.6s  read  k1   -> 8
		3 left/0   3s..3.1s    read  k1   -> 7
	`)
	fmt.Println(check.Linearizable(h, 0))
	// Output:
	// linearizable: violated on key 1: read #3 returned 7 although write #1 of value 8 had been acknowledged before it began, and write #0 of value 7 had ended before that write began
	//   0  left/0   1s..1.1s  write k1 7  -> ok
	//   1  right/0  2s..2.1s  write k1 8  -> ok
	//   3  left/0   3s..3.1s  read k1     -> 7
}

// A write that timed out may take effect late: these reads are all true.
func ExampleLinearizable() {
	h := parse(`
		0 a/0  1s..2s    write k1 7 -> unknown "time-out"
		1 b/0  3s..4s    read  k1   -> nil
		2 b/0  10s..11s  read  k1   -> 7
	`)
	fmt.Println(check.Linearizable(h, 0))
	// Output: linearizable: no violation found
}

// A search that reaches the end of its budget says so.
func ExampleLinearizable_undecided() {
	h := parse(`
		0 a/0  1s..2s  write k1 7 -> ok
		1 b/0  1s..2s  write k1 7 -> ok
		2 c/0  3s..4s  read  k1   -> 7
	`)
	v := check.Linearizable(h, 2)
	fmt.Println(v.Status, v.Steps)
	fmt.Println(v.Reason)
	// Output:
	// undecided 2
	// gave up after 2 steps over 3 operations
}

// Shrink works with any rule that a part of a history cannot break alone.
func ExampleShrink() {
	h := parse(`
		0 a/0  0s..1s  write k1 1   -> ok
		1 a/0  2s..3s  read  k1     -> 1
		2 a/0  4s..5s  cas   k1 1 2 -> ok
		3 b/0  4s..5s  cas   k1 1 3 -> ok
	`)
	fmt.Print(check.Shrink(h, func(part history.History) bool {
		return check.Linearizable(part, 0).Status == check.Violated
	}))
	// Output:
	// 0  a/0  0s..1s  write k1 1  -> ok
	// 2  a/0  4s..5s  cas k1 1 2  -> ok
	// 3  b/0  4s..5s  cas k1 1 3  -> ok
}

func ExampleReadYourWrites() {
	h := parse(`
		0 a/0  0s..1s  write k1 7 -> ok
		1 a/0  2s..3s  read  k1   -> nil
	`)
	fmt.Println(check.ReadYourWrites(h, 0))
	// Output:
	// read-your-writes: violated on key 1: read #1 returned nil although the same client had completed write #0 of value 7 before
	//   0  a/0  0s..1s  write k1 7  -> ok
	//   1  a/0  2s..3s  read k1     -> nil
}

func ExampleMonotonicReads() {
	h := parse(`
		0 a/0  0s..1s  write k1 7 -> ok
		1 b/0  2s..3s  read  k1   -> 7
		2 b/0  4s..5s  read  k1   -> nil
	`)
	fmt.Println(check.MonotonicReads(h, 0).Reason)
	// Output: read #2 returned nil although the same client had completed read #1 of value 7 before
}

func ExampleMeasureStaleness() {
	h := parse(`
		0 a/0  0s..1s  write k1 7 -> ok
		1 a/0  2s..3s  write k1 8 -> ok
		2 a/0  4s..5s  write k1 9 -> ok
		3 b/0  6s..7s  read  k1   -> 7
		4 b/0  8s..9s  read  k1   -> 9
	`)
	s := check.MeasureStaleness(h)
	for _, age := range s.Reads {
		fmt.Println("read", age.Read.ID, "is", age.Versions, "versions and", age.Age, "behind")
	}
	// Output:
	// read 3 is 2 versions and 3s behind
	// read 4 is 0 versions and 0s behind
}

// Eve sees the link to a photo, but not the photo.
func ExampleMonotonicWrites() {
	h := parse(`
		0 ann/0  0s..1s  write k1 7 -> ok
		1 ann/0  2s..3s  write k2 8 -> ok
		2 eve/0  4s..5s  read  k2   -> 8
		3 eve/0  6s..7s  read  k1   -> nil
	`)
	fmt.Println(check.MonotonicWrites(h, 0).Reason)
	// Output: read #3 returned nil although it depends on the newer write #0 of value 7: a client sent write #0 and then sent write #1; a client saw that in read #2 and then sent read #3
}

// Eve sees Bob's answer, but not Ann's question.
func ExampleWritesFollowReads() {
	h := parse(`
		0 ann/0  0s..1s  write k1 7 -> ok
		1 bob/0  2s..3s  read  k1   -> 7
		2 bob/0  4s..5s  write k2 8 -> ok
		3 eve/0  6s..7s  read  k2   -> 8
		4 eve/0  8s..9s  read  k1   -> nil
	`)
	fmt.Println(check.WritesFollowReads(h, 0).Status)
	// Output: violated
}

// This chain is too long for each of the four session guarantees.
func ExampleCausal() {
	h := parse(`
		0 ann/0  0s..1s  write k1 7 -> ok
		1 ann/0  1s..2s  write k2 8 -> ok
		2 bob/0  2s..3s  read  k2   -> 8
		3 bob/0  3s..4s  write k2 9 -> ok
		4 eve/0  4s..5s  read  k2   -> 9
		5 eve/0  5s..6s  read  k1   -> nil
	`)
	for _, rule := range check.Rules() {
		fmt.Printf("%s: %v\n", rule.Name, rule.Judge(h, 0).Status)
	}
	// Output:
	// linearizable: violated
	// sequential: violated
	// causal: violated
	// read-your-writes: no violation found
	// monotonic-reads: no violation found
	// monotonic-writes: no violation found
	// writes-follow-reads: no violation found
	// read-your-writes-causal: no violation found
	// monotonic-reads-causal: no violation found
}

// Each client writes a key, and then misses the write of the other.
func ExampleSequential() {
	h := parse(`
		0 ann/0  0s..1s  write k1 7 -> ok
		1 bob/0  0s..1s  write k2 8 -> ok
		2 ann/0  2s..3s  read  k2   -> nil
		3 bob/0  2s..3s  read  k1   -> nil
	`)
	fmt.Println(check.Sequential(h, 0).Status)
	fmt.Println(check.Sequential(h[:3], 0).Status)
	// Output:
	// violated
	// no violation found
}

// A stale read is sequentially consistent, because it can be put before the write.
func ExampleRule_Order() {
	h := parse(`
		0 ann/0  0s..1s  write k1 7 -> ok
		1 bob/0  2s..3s  read  k1   -> nil
	`)
	for _, rule := range check.Rules()[:2] {
		order, found := rule.Order(h, 0)
		fmt.Printf("%s: %v\n%v", rule.Name, found, order)
	}
	// Output:
	// linearizable: false
	// sequential: true
	// 1  bob/0  2s..3s  read k1     -> nil
	// 0  ann/0  0s..1s  write k1 7  -> ok
}

func ExampleIsolations() {
	h := parse(`
		1 ann/0 1s..3s txn {read k1 []; read k2 []; append k2 7} -> ok
		2 bob/0 2s..4s txn {read k1 []; read k2 []; append k1 8} -> ok`)
	for _, rule := range check.Isolations()[1:3] {
		fmt.Println(rule.Judge(h, 0))
	}
	// Output:
	// serializable: violated: write skew (G2-item): T1 read key 1 without the 8 that T2 appended; T2 read key 2 without the 7 that T1 appended
	//   1  ann/0  1s..3s  txn {read k1 []; append k2 7}  -> ok
	//   2  bob/0  2s..4s  txn {read k2 []; append k1 8}  -> ok
	// snapshot-isolation: no violation found
}
