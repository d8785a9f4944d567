package product_test

import (
	"fmt"

	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/systems"
)

func ExampleFind() {
	p := product.Find(systems.Builtin(), "zookeeper")
	tick := p.Named("tickTime")
	fmt.Println(p.Kind.Kind, tick.Default, tick.Unit)
	// Output: coordinator 2000 ms
}
