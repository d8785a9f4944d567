package environments

import (
	"fmt"
	"testing"
)

func Example() {
	fmt.Println(Of("overlays/prod-eu") == Production, Stem("web-staging"))
	// Output: true web
}

func TestStages(t *testing.T) {
	for name, want := range map[string]struct{ path, label Stage }{
		"Prod2":          {Production, Production},
		"products":       {Unmarked, Unmarked},
		"city":           {Unmarked, Unmarked},
		"pre_prod":       {Staging, Staging},
		"Pre-Production": {Staging, Staging},
		"nonproduction":  {Staging, Staging},
		"devcluster":     {Unmarked, Development},
		"test/prod":      {Production, Test},
	} {
		if Of(name) != want.path || OfLabel(name) != want.label {
			t.Errorf("%s: got %d and %d, want %v", name, Of(name), OfLabel(name), want)
		}
	}
}
