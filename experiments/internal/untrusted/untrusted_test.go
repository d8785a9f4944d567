package untrusted_test

import (
	"bytes"
	"os"
	"testing"

	"nines/experiments/internal/untrusted"
)

func TestLargeFilesMustBeText(t *testing.T) {
	folder, err := os.OpenRoot(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer folder.Close()
	for fill, want := range map[byte]bool{'1': true, 0: false} {
		if err := folder.WriteFile("runs.csv", append(bytes.Repeat([]byte{fill}, 100_000), '\n'), 0o666); err != nil {
			t.Fatal(err)
		}
		if err := untrusted.Readable(folder, "runs.csv", 1000); (err == nil) != want {
			t.Errorf("filled with %q: %v", fill, err)
		}
	}
}
