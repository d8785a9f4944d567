package compose_test

import (
	"fmt"

	"nines/experiments/internal/importer/compose"
)

func ExampleLoad() {
	project, err := compose.Load([]compose.File{
		{Path: "compose.yaml", Text: []byte("services: {web: {image: 'shop:${TAG:-1}', depends_on: [db]}, db: {image: postgres}}")},
		{Path: "compose.override.yaml", Text: []byte("services: {web: {scale: 3}}")},
	}, compose.Options{})
	if err != nil {
		panic(err)
	}
	all, _ := project.Workloads()
	for _, w := range all {
		fmt.Println(w.Name, w.Machines, "on", w.Pool.Name, w.Calls)
	}
	// Output:
	// db 1 on host []
	// web 3 on host [db]
}
