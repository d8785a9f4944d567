package search_test

import (
	"fmt"

	"nines/experiments/internal/present/search"
)

func ExampleIndex_Find() {
	index := search.New([]search.Entry{
		{Name: "breaker", Text: "It stops calls that fail, and so their retries."},
		{Name: "retry", Text: "A failed call is made again."},
	})
	for _, query := range []string{"retrying", "stopped call", "熔断器", "failed quux"} {
		var names []string
		for _, e := range index.Find(query).Entries {
			names = append(names, e.Name)
		}
		fmt.Println(query, names)
	}
	// Output:
	// retrying [retry breaker]
	// stopped call [breaker]
	// 熔断器 [breaker]
	// failed quux []
}
