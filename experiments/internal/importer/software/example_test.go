package software_test

import (
	"fmt"

	"nines/experiments/internal/importer/software"
)

func ExampleOf() {
	postgres := software.Of("postgres")
	fmt.Println(postgres.Ports, postgres.Has(software.Database), software.Model("postgres"))
	// Output: 5432 true primary
}
