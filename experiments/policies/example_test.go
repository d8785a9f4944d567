package policies_test

import (
	"fmt"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/param"
	"nines/experiments/policies"
)

// A plain number stands for so many retries, with the usual waits between them.
func Example() {
	read("{timeout: 300ms, retry: 2}")
	read("{timeout: 300ms, budget: 10%}")
	// Output:
	// time-out 300ms, 3 attempts, a wait of up to 100ms after the first
	// budget: a retry budget needs retries to limit: also set `retry` or `hedge`
}

func read(text string) {
	doc, err := document.Parse("a.yaml", []byte(text))
	if err != nil {
		fmt.Println(err)
		return
	}
	var p policies.Policies
	r := param.Reader{Reader: new(document.Reader)}
	r.ReadMap(doc.Root, p.Params(), "load.users")
	if key, err := p.Check(new(experiments.Scenario), "db", 1); err != nil {
		fmt.Printf("%s: %v\n", key, err)
		return
	}
	s := p.Settings()
	fmt.Printf("time-out %v, %d attempts, a wait of up to %v after the first\n", s.Timeout, s.Retry.Attempts, s.Retry.Backoff.Base)
}
