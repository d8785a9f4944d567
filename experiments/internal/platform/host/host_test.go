//go:build linux || darwin || windows

package host_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"nines/experiments/internal/platform/host"
)

func TestFreeMemoryIsKnown(t *testing.T) {
	if free := host.FreeMemory(); free >= host.Unlimited {
		t.Errorf("%d bytes are free", free)
	}
}

func TestLockExcludesAndLeavesNothing(t *testing.T) {
	parent := t.TempDir()
	dir := filepath.Join(parent, "out.partial")
	if err := os.Mkdir(dir, 0o777); err != nil {
		t.Fatal(err)
	}
	for _, rename := range []bool{false, true} {
		folder, release, err := host.Lock(dir)
		if err != nil {
			t.Fatal(err)
		}
		folder.Close()
		if _, _, err := host.Lock(dir); !errors.Is(err, host.ErrBusy) {
			t.Errorf("a second lock: %v", err)
		}
		if rename {
			if err := os.Rename(dir, filepath.Join(parent, "out")); err != nil {
				t.Error(err)
			}
		}
		release()
	}
	if left, err := os.ReadDir(parent); err != nil || len(left) != 1 {
		t.Errorf("left: %v, %v", left, err)
	}
}
