package cluster

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// harbour is a kubectl whose ferries run at once.
type harbour struct {
	volume  Folder
	ferries []string
	lost    int // bytes at the end of the results
}

func (h *harbour) call(_ context.Context, c Call) error {
	switch {
	case c.Args[0] == "create":
		h.ferries = append(h.ferries, regexp.MustCompile(`name: (\S+)`).FindStringSubmatch(c.In)[1])
	case c.Args[0] == "delete":
		h.ferries = slices.DeleteFunc(h.ferries, func(name string) bool { return name == c.Args[2] })
	case c.Args[0] == "get":
		fmt.Fprintf(c.Out, `{"items": [{"kind": "Pod", "status": {"phase": "Running"},
			"metadata": {"labels": {"job-name": %q}, "annotations": {"nines/work": "ferry", %q: "0"}}}]}`, h.ferries[0], indexKey)
	case slices.Contains(c.Args, "--receive"):
		return h.volume.Receive(strings.NewReader(c.In), c.Out, func(Sweep) error { return nil })
	default:
		var sent bytes.Buffer
		err := h.volume.Send(&sent)
		c.Out.Write(sent.Bytes()[:sent.Len()-h.lost])
		return err
	}
	return nil
}

func TestFerry(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	holds := func(name, want string) {
		t.Helper()
		if got, err := os.ReadFile(name); string(got) != want {
			t.Errorf("%s holds %q, want %q: %v", name, got, want, err)
		}
	}
	here, h := Folder(filepath.Join(t.TempDir(), "out")), &harbour{volume: Folder(filepath.Join(t.TempDir(), "results"))}
	sweep := Sweep{Scenario: "my.yaml", Shards: 2}.Named(here)
	must(here.Create(sweep, []byte("title: $x é")))
	if here.Create(sweep, nil) == nil {
		t.Error("a folder was replaced")
	}
	k := &Kubernetes{Order: Order{Sweep: sweep, Folder: here, Call: h.call, Say: t.Logf}}
	_, err := k.Stock(t.Context())
	must(err)
	holds(h.volume.Scenario(sweep), "title: $x é")

	for _, name := range []string{".shards/2/shard.json", ".shards/1.partial/shard.json", "/manifest.json", "/plots/a.svg"} {
		must(os.MkdirAll(filepath.Dir(string(h.volume)+name), 0o777))
		must(os.WriteFile(string(h.volume)+name, []byte(name), 0o666))
	}
	if stock, err := k.Stock(t.Context()); err != nil || !stock.Merged || Ranges(stock.Shards) != "2" {
		t.Errorf("the volume has %v: %v", stock, err)
	}
	h.lost = 1
	if err := k.Fetch(t.Context()); err == nil || here.IsMerged() {
		t.Errorf("results that were cut off are taken: %v", err)
	}
	h.lost = 0
	place := t.TempDir()
	if os.Symlink(place, string(here)) != nil { // not every user of Windows may
		place = string(here)
	}
	must(k.Fetch(t.Context()))
	holds(filepath.Join(place, "plots", "a.svg"), "/plots/a.svg")
	if len(h.ferries) > 0 {
		t.Errorf("%v are left", h.ferries)
	}
}
