package input

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// otherFiles have 2 kB each.
var otherFiles = files{
	".go":   strings.Repeat("func f() { x := 1 }\n", 100),
	".md":   strings.Repeat("Our services: many.\n", 100),
	".json": "{" + strings.Repeat(`"version": "1.2.3",`+"\n", 100) + `"a": 1}`,
	".yaml": strings.Repeat("- title: Good night\n", 100),
	".bin":  strings.Repeat("\x7fELF\x00\x01\x02\x03\xfe\xff", 200),
}

func listAndOpen(b *testing.B) {
	err := filepath.WalkDir(".", func(name string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		file, err := os.Open(name)
		if err != nil {
			return err
		}
		return file.Close()
	})
	if err != nil {
		b.Fatal(err)
	}
}

// BenchmarkRepository compares the search among 100,000 other files with only listing, opening and closing them.
func BenchmarkRepository(b *testing.B) {
	for name, endings := range map[string][]string{"mixed": {".go", ".md", ".json", ".yaml", ".bin"}, "data": {".json", ".yaml"}} {
		b.Run(name, func(b *testing.B) {
			all := files{"compose.yaml": containers("web=1")}
			for i := range 100_000 {
				ending := endings[i%len(endings)]
				all[fmt.Sprintf("src/%d/%d/%d%s", i/2500, i/50, i, ending)] = otherFiles[ending]
			}
			tree(b, all)
			var bare time.Duration
			for b.Loop() {
				b.StopTimer()
				start := time.Now()
				listAndOpen(b)
				bare += time.Since(start)
				b.StartTimer()
				importPaths(b, ".")
			}
			b.ReportMetric(float64(b.Elapsed())/float64(bare), "times-opening")
		})
	}
}
