package cli_test

import (
	"archive/zip"
	"os"
	"path/filepath"
	"testing"

	"nines/experiments/systems"
	"nines/sim/tier"
)

// Release aaf01aa3 wrote these folders and could not read them: one has too many keys with its
// defaults, and the other too many points for the size of its table.
func TestLargeFrozenFoldersOpen(t *testing.T) {
	tier.Middle(t)
	archive, err := zip.OpenReader("testdata/_frozen/aaf01aa3/large.zip")
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	root := t.TempDir()
	if err := os.CopyFS(root, archive); err != nil {
		t.Fatal(err)
	}
	for name, command := range map[string]string{"services": "run", "points": "sweep"} {
		dir, again := filepath.Join(root, name), filepath.Join(root, name+"-again")
		for _, args := range [][]string{
			{"explain", dir}, {"plot", dir, "-o", t.TempDir()}, {"compare", dir, dir}, {"trace", dir}, {"replay", dir},
			{command, filepath.Join(dir, "scenario.yaml"), "-o", again},
		} {
			endsWith(t, 0, systems.Builtin(), args...)
		}
		if textOf(t, dir, "runs.csv") != textOf(t, again, "runs.csv") {
			t.Errorf("%s has other runs when it is run again", name)
		}
	}
}
