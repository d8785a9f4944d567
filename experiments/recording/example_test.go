package recording_test

import (
	"fmt"
	"strings"

	"nines/experiments/recording"
	"nines/workloads/check"
)

// A store that somebody tested with Jepsen forgets what was written.
func Example() {
	histories, err := recording.Read(strings.NewReader(`
		{:process 0, :type :invoke, :f :write, :value 7}
		{:process 0, :type :ok, :f :write, :value 7}
		{:process 1, :type :invoke, :f :read, :value nil}
		{:process 1, :type :ok, :f :read, :value nil}
	`))
	if err != nil {
		fmt.Println(err)
		return
	}
	j := recording.Judge("history.edn", &histories[0], check.Rules()[0], 0)
	fmt.Println(j.Name, j.Verdict+":", j.Reason)
	for _, t := range j.Witness {
		fmt.Println(t.Operation, t.Who, t.When, t.What)
	}
	// Output:
	// history.edn violated: read #1 returned nil although write #0 of value 7 had ended before it began
	// 0 process 0 lines 2 to 3 writes 7 to the register: done
	// 1 process 1 lines 4 to 5 reads the register → nil
}
