package atomicfile

import (
	"fmt"
	"io"
	"os"
	"strings"
	"syscall"
	"testing"
)

func TestLinksAndModesStay(t *testing.T) {
	t.Chdir(t.TempDir())
	long := strings.Repeat("a", 255)
	must(t, os.Symlink(long, "link"), Write("link", []byte("old")), os.Chmod(long, 0o660))
	before, _ := os.Stat(long)
	must(t, Write("link", []byte("new")))
	holds(t, long+"=new link=new")
	if after, _ := os.Stat(long); after.Mode() != 0o660 || os.SameFile(before, after) {
		t.Errorf("mode %v; written in place: %v", after.Mode(), os.SameFile(before, after))
	}
}

func TestPipesAndOpenFilesAreWrittenInPlace(t *testing.T) {
	t.Chdir(t.TempDir())
	must(t, syscall.Mkfifo("pipe", 0o600))
	pipe, err := os.OpenFile("pipe", os.O_RDONLY|syscall.O_NONBLOCK, 0)
	must(t, err)
	out, err := os.Create("out")
	must(t, err)
	for name, file := range map[string]*os.File{"pipe": pipe, fmt.Sprint("/dev/fd/", out.Fd()): out} {
		must(t, Write(name, []byte("new")))
		if got, err := io.ReadAll(file); string(got) != "new" {
			t.Errorf("%s: %q, %v", name, got, err)
		}
		must(t, file.Close())
	}
}
