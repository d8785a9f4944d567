package primary_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
)

// readOnlyError is PostgreSQL's read_only_sql_transaction.
const readOnlyError = "25006"

// rename lets the name that a pool looks up stand for a port.
func (r rig) rename(pool, port string) (file string) {
	file = filepath.Join(r.folder, pool+".name")
	r.must(os.WriteFile(file+".new", []byte(port), 0o600))
	r.must(os.Rename(file+".new", file))
	return file
}

// statements counts the outcomes that a pool has printed between two instants, as in "write ok".
func (r rig) statements(pool string, from, to time.Time) (counts map[string]int, lastError time.Time) {
	counts, lastError = make(map[string]int), from
	for line := range strings.Lines(r.file(pool, "log")) {
		var milliseconds int64
		var verb, outcome string
		_, err := fmt.Sscan(line, &milliseconds, &verb, &outcome)
		r.must(err)
		if at := time.UnixMilli(milliseconds); at.After(from) && at.Before(to) {
			if counts[verb+" "+outcome]++; outcome != "ok" {
				lastError = at
			}
		}
	}
	return counts, lastError
}

func TestRealPools(t *testing.T) {
	r := newRig(needRealServers(t), t)
	c := r.patroni(r.etcd(), patroniDefaults)
	for _, p := range switchedPools {
		r.start(p.name, "", "sqlpool", "-name", r.rename(p.name, c.leader), "-lifetime", p.lifetime.String())
		r.await("a write of "+p.name, func() bool { return strings.Contains(r.file(p.name, "log"), "write ok") })
	}
	var ordering sync.WaitGroup
	defer ordering.Wait()
	ordering.Go(func() {
		t.Run("switchover", func(t *testing.T) { rig{t, r.interrupt, r.folder}.switchOver(c, 0, 1, make(map[string]bool)) })
	})
	r.await("the demotion", func() bool { return strings.Contains(r.file(c.leader, "log"), "received fast shutdown request") })
	began := time.Now()
	r.await("the promotion", func() bool { return strings.Contains(r.file(c.members[1], "log"), "ready to accept connections") })
	for _, p := range switchedPools {
		if p.fresh {
			r.rename(p.name, c.members[1])
		}
	}
	r.sleep(nameChanges - time.Since(began))
	for _, p := range switchedPools {
		r.rename(p.name, c.members[1])
	}
	r.sleep(time.Minute - time.Since(began))
	for _, p := range switchedPools {
		all, lastError := r.statements(p.name, began, began.Add(time.Minute))
		t.Logf("%s: %v; the last error came after %.1f s", p.name, all, lastError.Sub(began).Seconds())
		for _, w := range p.windows {
			got, _ := r.statements(p.name, began.Add(w.from), began.Add(w.to))
			writes := "write " + map[int]string{0: readOnlyError, 100: "ok"}[w.writes]
			if len(got) != 2 || got[writes] == 0 || got["read ok"] == 0 {
				t.Errorf("%s from %v to %v: got %v, want only %s and read ok", p.name, w.from, w.to, got, writes)
			}
		}
	}
}
