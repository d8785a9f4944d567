package circles_test

import (
	"fmt"

	"nines/experiments/internal/scenarios/circles"
)

func Example() {
	calls := map[string][]string{"web": {"a", "log"}, "a": {"b"}, "b": {"c", "db"}, "c": {"a"}, "db": {"log"}, "log": {"log"}}
	roots, next := []string{"web"}, func(name string) []string { return calls[name] }
	fmt.Println(circles.Of(roots, next))
	fmt.Println(circles.Through("b", next), circles.Through("db", next))
	fmt.Println(circles.Order(roots, next))
	// Output:
	// [[log] [a b c]]
	// [b c a b] []
	// [web a b db log c]
}
