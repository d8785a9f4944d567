package bundle_test

import (
	"fmt"
	"testing/fstest"

	"nines/experiments/internal/lab/bundle"
)

func ExampleAssemble() {
	page := fstest.MapFS{"index.html": {Data: []byte("<!doctype html>")}}
	programs := bundle.Programs{Engine: []byte("abc"), Reporter: []byte("def"), Loader: []byte("class Go {}")}
	files, _ := bundle.Assemble(page, programs, bundle.Start{Scenario: &bundle.Scenario{Name: "cap"}})
	fmt.Println(len(files), "files")
	fmt.Printf("%s\n", files["engine-ba7816bf8f01cfea.wasm.gz"])
	// Output:
	// 7 files
	// abc
}
