package main

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"nines/experiments/internal/vocabulary/kinds"
	"nines/experiments/systems"
)

var tree = fstest.MapFS{
	"sim/tier/tier.go": {Data: []byte(`package tier
		func Middle() { os.Getenv("NINES_LONG") }`)},
	"help/help.go": {Data: []byte(`package help
		const kinds = "NINES_KINDS"
		func Focus() { os.Getenv(kinds) }
		func Long() bool { return os.Getenv("NINES_LONG") != "" }
		func New() *Suite { return nil }
		func (*Suite) Check() { Long() }`)},
	"a/a.go": {Data: []byte(`package a
		func Product() { long := 1 }`)},
	"a/a_test.go": {Data: []byte(`package a
		import ("nines/sim/tier"; other "nines/help")
		var long = other.Long()
		func size() bool { return long }
		func TestQuick() { Product() }
		func TestMiddle() { tier.Middle(); other.Focus() }
		func TestDirect() { os.Getenv("NINES_LONG") }
		func TestHelper() { size() }
		func TestMethod() { other.New().Check() }
		func TestFocused() { other.Focus(); size() }`)},
	"b/b_test.go": {Data: []byte(`package b
		func TestMain() { os.Getenv("NINES_LONG") }
		func TestAfterSetUp() {}`)},
	"b/testdata/broken.go": {Data: []byte("not Go")},
}

func TestSlowTestsAreFound(t *testing.T) {
	source, err := readGraph(tree)
	if err != nil {
		t.Fatal(err)
	}
	for own, want := range map[string]string{
		"":  "TestDirect TestHelper TestMethod TestFocused TestAfterSetUp",
		"b": "TestFocused TestAfterSetUp",
		"c": "TestFocused",
	} {
		var names []string
		for _, test := range slowTests(source, strings.Fields(own)) {
			names = append(names, test.name)
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("for the folder %q: %s, want %s", own, got, want)
		}
	}
}

func TestEveryKindHasItsFolderAndAProtocol(t *testing.T) {
	t.Chdir("../../../..")
	for _, kind := range systems.Builtin().Systems {
		folders, err := foldersOf(kinds.Selection{kind.Kind})
		want := "experiments/systems/" + strings.NewReplacer("workers", "coordinator", "node-pool", "service").Replace(kind.Kind)
		if err != nil || len(folders) < 2 || !slices.Contains(folders, want) {
			t.Errorf("%s has the folders %v: %v", kind.Kind, folders, err)
		}
	}
}
