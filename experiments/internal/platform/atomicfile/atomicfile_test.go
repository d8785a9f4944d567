package atomicfile

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

func ExampleWrite() {
	dir, _ := os.MkdirTemp("", "example")
	defer os.RemoveAll(dir)
	name := filepath.Join(dir, "grades.csv")
	err := errors.Join(Write(name, []byte("first")), Write(name, []byte("second")))
	text, _ := os.ReadFile(name)
	fmt.Println(string(text), err)
	// Output: second <nil>
}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// holds compares the current folder with a list of name=text.
func holds(t *testing.T, want string) {
	t.Helper()
	names, _ := filepath.Glob("*")
	for i, name := range names {
		text, _ := os.ReadFile(name)
		names[i] += "=" + string(text)
	}
	if got := strings.Join(names, " "); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestAFailureLeavesTheEarlierFile(t *testing.T) {
	t.Chdir(t.TempDir())
	folder, err := os.OpenRoot(".")
	must(t, err, Write("a", []byte("old")))
	defer folder.Close()
	file, err := folder.Create("a.new")
	must(t, err)
	if err := Commit(folder, file, "a.new", "a", func(io.Writer) error { return io.ErrShortWrite }); err != io.ErrShortWrite {
		t.Error(err)
	}
	holds(t, "a=old")
}

func TestWritersRemoveOnlyLeftovers(t *testing.T) {
	t.Chdir(t.TempDir())
	ending := "." + strings.Repeat("A", 26) + ".tmp"
	must(t, Write("a"+ending, nil), Write("b"+ending, nil), Write("a.tmp", nil))
	var writers sync.WaitGroup
	errs := make([]error, 8)
	for i := range errs {
		writers.Go(func() { errs[i] = Write("a", []byte("new")) })
	}
	writers.Wait()
	must(t, errs...)
	holds(t, "a=new a.tmp= b"+ending+"=")
}
