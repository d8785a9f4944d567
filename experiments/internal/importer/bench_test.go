package importer_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"
	"time"

	"nines/experiments/internal/importer"
	"nines/experiments/internal/importer/input"
	"nines/experiments/systems"
)

// manyTraces writes a file of OTLP with about so many spans.
func manyTraces(b *testing.B, spans int) string {
	path := filepath.Join(b.TempDir(), "traces.jsonl")
	file, err := os.Create(path)
	if err != nil {
		b.Fatal(err)
	}
	defer file.Close()
	leaf := &handler{service: "stock", name: "get"}
	middle := &handler{service: "catalog", name: "get", stages: [][]step{{{to: leaf, times: 2, chance: true}}}}
	first := &handler{service: "web", name: "get", stages: [][]step{{{to: middle, times: 2}, {to: leaf, times: 1}}}}
	out, r := bufio.NewWriter(file), &tracer{random: newRandom(1)}
	for written := 0; written < spans; written += len(r.lines) {
		r.lines, r.trace = r.lines[:0], r.trace+1
		r.serve(first, 0, time.Duration(r.trace)*10*time.Millisecond)
		for _, line := range r.lines {
			_, _ = out.WriteString(line) // Flush tells
		}
	}
	if err := out.Flush(); err != nil {
		b.Fatal(err)
	}
	return path
}

// decodeOnly is the yardstick: encoding/json into the fields that an importer needs, which are then forgotten.
func decodeOnly(r io.Reader) error {
	type attribute struct {
		Key   string
		Value struct{ StringValue string }
	}
	for d := json.NewDecoder(r); d.More(); {
		var line struct {
			ResourceSpans []struct {
				Resource   struct{ Attributes []attribute }
				ScopeSpans []struct {
					Spans []struct {
						TraceID, SpanID, ParentSpanID, Name, StartTimeUnixNano, EndTimeUnixNano string
						Kind                                                                    int
						Attributes                                                              []attribute
					}
				}
			}
		}
		if err := d.Decode(&line); err != nil {
			return err
		}
	}
	return nil
}

// BenchmarkImport goes from the file to the text of the scenario. MB is all that the process has got from the system.
func BenchmarkImport(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(100)) // Go's default, which scenariotest raises
	for _, spans := range []int{100_000, 1_000_000} {
		path := manyTraces(b, spans)
		b.Run(fmt.Sprint(spans), func(b *testing.B) {
			var decoding, importing time.Duration
			for b.Loop() {
				file, err := os.Open(path)
				if err != nil {
					b.Fatal(err)
				}
				begun := time.Now()
				err = decodeOnly(file)
				if decoding += time.Since(begun); file.Close() != nil || err != nil {
					b.Fatal(err)
				}
				begun = time.Now()
				var sources input.Sources
				if err = sources.ReadPaths([]string{path}, nil, func(int64, int64) {}); err == nil {
					_, err = importer.New(&sources, importer.Options{Registry: systems.Builtin()})
				}
				if importing += time.Since(begun); err != nil {
					b.Fatal(err)
				}
			}
			var memory runtime.MemStats
			runtime.ReadMemStats(&memory)
			b.ReportMetric(float64(importing)/float64(decoding), "x-decoding")
			b.ReportMetric(float64(importing)/float64(b.N*spans), "ns/span")
			b.ReportMetric(float64(memory.Sys)/1e6, "MB")
		})
	}
}

func BenchmarkManyVariables(b *testing.B) {
	var file strings.Builder
	file.WriteString("services:\n web:\n  image: a\n  environment:\n")
	for i := range 10_000 {
		fmt.Fprintf(&file, "   V%d_URL: http://h%[1]d.example\n", i)
	}
	b.ReportAllocs()
	for b.Loop() {
		imported(b, "", file.String())
	}
}
