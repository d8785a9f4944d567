package golden

import (
	"flag"
	"fmt"
	"os" //nines:allow environment no simulation runs here
	"strings"
	"testing"

	_ "github.com/cockroachdb/datadriven" // declares the flag -rewrite
)

// Rewriting tells whether files are recorded anew.
func Rewriting() bool { return flag.Lookup("rewrite").Value.String() == "true" }

// Equal fails the test where a file does not hold exactly what it got. With
// the flag -rewrite it writes the file.
func Equal[T string | []byte](t testing.TB, file string, got T) {
	t.Helper()
	if Rewriting() {
		if err := os.WriteFile(file, []byte(got), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("%v\n%s", err, howToRecord(t))
	} else if string(want) != string(got) {
		t.Errorf("%s: %s\n%s", file, difference(string(want), string(got)), howToRecord(t))
	}
}

func howToRecord(t testing.TB) string {
	folder, _ := os.Getwd() // without it, the command works in the folder of the package
	test, _, _ := strings.Cut(t.Name(), "/")
	return fmt.Sprintf("If that is meant, record it: go test %s -run '^%s$' -rewrite", folder, test)
}

// difference shows the first line that is another one, and of a long line the part that differs.
func difference(want, got string) string {
	const shown = 100 // characters before the difference, at most
	wanted, lines := strings.Split(want, "\n"), strings.Split(got, "\n")
	for i := range min(len(wanted), len(lines)) {
		if wanted[i] != lines[i] {
			is, was := []rune(lines[i]), []rune(wanted[i])
			for min(len(is), len(was)) > shown && string(is[:shown]) == string(was[:shown]) {
				is, was = append([]rune("…"), is[shown/2:]...), append([]rune("…"), was[shown/2:]...)
			}
			return fmt.Sprintf("line %d is\n%.*s\nand was recorded as\n%.[2]*[4]s", i+1, 2*shown, string(is), string(was))
		}
	}
	return fmt.Sprintf("there are %d lines, and %d were recorded", len(lines), len(wanted))
}

// Panics fails the test unless a function panics with a text in which the
// wanted one occurs.
func Panics(t testing.TB, want string, f func()) {
	t.Helper()
	defer func() {
		t.Helper()
		if thrown := recover(); thrown == nil || !strings.Contains(fmt.Sprint(thrown), want) {
			t.Errorf("panic %v, want %q", thrown, want)
		}
	}()
	f()
}
