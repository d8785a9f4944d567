//go:build unix

package bundle

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/fstest"
	"time"
)

// fakeGo stands for the go command. Its engine is the file "code" of the source, and
// its reporter tells the settings.
const fakeGo = `#!/bin/sh
if [ "$1" = env ]; then printf '%s\n' "${0%/*}" off; exit; fi
if [ "$1" = list ]; then printf '%s\n' first second third; exit; fi
while [ "$1" != -o ]; do shift; done
read -r code <code
printf 'first\nsec' >&2
printf 'ond\n' >&2
case $code in
wrong) echo 'code:1: syntax error' >&2; exit 1 ;;
slow) : >"${0%/*}/begun"; while :; do :; done ;;
esac
case $2 in
*engine) echo "$code" ;;
*) echo "$GOOS $GOARCH $CGO_ENABLED $GOWORK $GOFLAGS ${GOCACHE##*/}$NICE" ;;
esac >"$2"
`

// bench is a cache on a machine with fakeGo.
type bench struct {
	Cache
	t            *testing.T
	root, temp   string
	builds, lost atomic.Int64
}

func newBench(t *testing.T) *bench {
	b := &bench{t: t, root: t.TempDir(), temp: t.TempDir()}
	b.Cache = Cache{filepath.Join(t.TempDir(), "lab"), func(format string, _ ...any) {
		if strings.Contains(format, "could not be cached") {
			b.lost.Add(1)
		}
	}}
	must(t, os.CopyFS(b.root, fstest.MapFS{"go": {Data: []byte(fakeGo), Mode: 0o777}, "lib/wasm/wasm_exec.js": {Data: []byte("loader")}}))
	t.Setenv("PATH", b.root)
	t.Setenv("TMPDIR", b.temp)
	t.Cleanup(func() { equal(t, folder(t, b.temp), nil) })
	return b
}

func sourceOf(code string) fstest.MapFS { return fstest.MapFS{"code": {Data: []byte(code + "\n")}} }

// Programs builds all that is missing, and counts the builds of the engine.
func (b *bench) Programs(ctx context.Context, source fstest.MapFS) (Programs, error) {
	build, err := b.Open(source)
	if err != nil {
		return Programs{}, err
	}
	defer build.Close()
	for err == nil && !build.Complete() {
		if err = build.Next(ctx, ignoreProgress); !build.Complete() {
			b.builds.Add(1)
		}
	}
	return build.Programs, err
}

func ignoreProgress(int, int) {}

// get demands the programs of a source.
func (b *bench) get(code string) Programs {
	p, err := b.Programs(b.t.Context(), sourceOf(code))
	if err != nil || unpack(p.Engine) != code+"\n" || string(p.Loader) != "loader" {
		b.t.Errorf("%s: engine %q, loader %q, error %v", code, unpack(p.Engine), p.Loader, err)
	}
	return p
}

func (b *bench) expect(builds, lost int64) {
	b.t.Helper()
	if b.builds.Load() != builds || b.lost.Load() != lost {
		b.t.Errorf("%d builds, %d not kept; want %d and %d", b.builds.Load(), b.lost.Load(), builds, lost)
	}
}

func (b *bench) entry(code string) string {
	name, err := entryName(sourceOf(code))
	must(b.t, err)
	return filepath.Join(b.Dir, name)
}

func TestBuildsOnceForEachSource(t *testing.T) {
	b := newBench(t)
	for name, value := range map[string]string{"GOOS": "plan9", "GOARCH": "386", "CGO_ENABLED": "1", "GOWORK": "/go.work", "GOFLAGS": "-race"} {
		t.Setenv(name, value)
	}
	if settings := unpack(b.get("one").Reporter); settings != "js wasm 0 off -mod=readonly cache\n" {
		t.Errorf("the settings are %s", settings)
	}
	b.get("two")
	t.Setenv("PATH", b.temp) // what is kept needs no Go
	b.get("one")
	if _, err := b.Programs(t.Context(), sourceOf("three")); !errors.Is(err, ErrNoGo) {
		t.Errorf("without Go: %v", err)
	}
	b.expect(2, 0)
}

func TestDamagedEntryIsBuiltAgain(t *testing.T) {
	b := newBench(t)
	b.get("one")
	whole, err := os.ReadFile(b.entry("one"))
	must(t, err)
	for _, damaged := range [][]byte{nil, whole[:len(whole)/2], bytes.Replace(whole, []byte("loader"), []byte("leader"), 1)} {
		must(t, os.WriteFile(b.entry("one"), damaged, 0o666))
		b.get("one")
	}
	b.get("one")
	b.expect(4, 0)
}

func TestWithoutAPlaceForTheCache(t *testing.T) {
	b := newBench(t)
	for _, b.Dir = range []string{"", filepath.Join(b.root, "go", "below a file")} {
		b.get("one")
	}
	b.expect(2, 2)
}

func TestEntriesDoNotPileUp(t *testing.T) {
	b := newBench(t)
	for i := range entriesMax + 2 {
		b.get("daily")
		b.get(fmt.Sprint(i))
		must(t, os.Chtimes(b.entry("daily"), time.Time{}, time.Unix(0, 0)))
		must(t, os.Chtimes(b.entry(fmt.Sprint(i)), time.Time{}, time.Unix(int64(i+1), 0)))
	}
	b.expect(entriesMax+3, 0) // the one that is in use stays
	if kept := folder(t, b.Dir); len(kept) != entriesMax {
		t.Errorf("kept: %v", kept.names())
	}
}

func TestTwoAtOnce(t *testing.T) {
	b := newBench(t)
	var both sync.WaitGroup
	both.Go(func() { b.get("one") })
	b.get("one")
	both.Wait()
	builds := b.builds.Load()
	b.get("one")
	b.expect(builds, 0)
}

func TestFailedBuildKeepsNothing(t *testing.T) {
	b := newBench(t)
	if _, err := b.Programs(t.Context(), sourceOf("wrong")); err == nil || err.Error() != "go build: exit status 1\ncode:1: syntax error" {
		t.Errorf("a wrong source: %v", err)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	go func() {
		for ; ctx.Err() == nil; time.Sleep(time.Millisecond) {
			if _, err := os.Stat(filepath.Join(b.root, "begun")); err == nil {
				interrupt()
			}
		}
	}()
	if _, err := b.Programs(ctx, sourceOf("slow")); !errors.Is(err, context.Canceled) {
		t.Errorf("an interrupted build: %v", err)
	}
	if _, err := os.Stat(b.Dir); err == nil {
		t.Errorf("kept: %v", folder(t, b.Dir).names())
	}
}
