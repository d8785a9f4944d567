package main

import (
	"fmt"
	"go/build"
	"log"
	"os"
	"reflect"
	"slices"
	"strings"

	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/internal/vocabulary/kinds"
	"nines/experiments/systems"
)

const module = "nines/"

func main() {
	log.SetFlags(0)
	selection, err := focus.Selection()
	if err != nil {
		log.Fatal(err)
	}
	own, err := foldersOf(selection)
	if err != nil {
		log.Fatal(err)
	}
	source, err := readGraph(os.DirFS("."))
	if err != nil {
		log.Fatal(err)
	}
	for _, test := range slowTests(source, own) {
		fmt.Printf("./%s %s\n", test.folder, test.name)
	}
}

// slowTests returns the tests for the kinds that live in some folders, or all without a folder.
func slowTests(source *graph, own []string) []symbol {
	slow := source.testsThatReach(variable("NINES_LONG"))
	if len(own) == 0 {
		return slow
	}
	focused := source.testsThatReach(variable("NINES_KINDS"))
	return slices.DeleteFunc(slow, func(test symbol) bool {
		return !slices.Contains(own, test.folder) && !slices.Contains(focused, test)
	})
}

// foldersOf returns the folders of some kinds, and of the protocols that they import.
func foldersOf(selection kinds.Selection) (folders []string, err error) {
	for _, kind := range selection {
		options := reflect.Indirect(reflect.ValueOf(systems.Builtin().System(kind).New()))
		folder := strings.TrimPrefix(options.Type().PkgPath(), module)
		described, err := build.ImportDir(folder, 0)
		if err != nil {
			return nil, err
		}
		folders = append(folders, folder)
		for _, imported := range described.Imports {
			if strings.HasPrefix(imported, module+"nodes/") {
				folders = append(folders, strings.TrimPrefix(imported, module))
			}
		}
	}
	return folders, nil
}
