package coordinator

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"time"

	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/internal/packed"
)

// Node is what the service keeps at a path.
type Node struct {
	Path              string
	Data              uint64
	Owner             uint64 // the session of an ephemeral node; otherwise 0
	Created, Modified uint64 // indexes
}

// tree is the replicated state. It depends only on the log.
type tree struct {
	index    uint64 // of the last command
	nodes    map[string]Node
	parents  map[string]parent
	sessions map[uint64]session // by the index that opened them
}

type parent struct {
	children []string // oldest first
	changed  uint64   // index
}

type session struct {
	timeout time.Duration
	serial  uint64 // of its last command
}

const sessionExpired = "session expired"

func refusal(reason string) ask.Answer { return ask.Answer{Outcome: ask.Fail, Reason: reason} }

func (t *tree) apply(index uint64, c call) ask.Answer {
	t.index = index
	switch s, alive := t.sessions[c.session]; {
	case c.session == 0:
	case !alive:
		return refusal(sessionExpired)
	case c.Op != expire && c.serial <= s.serial:
		// The client has reconnected, and may have seen that this command had no effect.
		return refusal("session moved")
	default:
		t.sessions[c.session] = session{s.timeout, c.serial}
	}
	switch {
	case c.Op == connect && c.session == 0:
		t.sessions[index] = session{time.Duration(c.Data), c.serial}
	case c.Op == Create || c.Op == Set:
		t.write(c)
	case c.Op == Delete:
		t.remove(c.Path)
	case c.Op == expire:
		delete(t.sessions, c.session)
		for _, name := range slices.Sorted(maps.Keys(t.nodes)) {
			if t.nodes[name].Owner == c.session {
				t.remove(name)
			}
		}
	}
	return ask.Answer{Outcome: ask.OK, Result: ask.Value(index)}
}

// pathAt returns the path that a request writes, if it has an index in the log.
func (r Request) pathAt(index uint64) string {
	if r.Sequential {
		return fmt.Sprintf("%s%010d", r.Path, index)
	}
	return r.Path
}

func (t *tree) write(c call) {
	name := c.pathAt(t.index)
	if n, exists := t.nodes[name]; !exists {
		t.add(Node{name, c.Data, c.session * packed.Bit(c.Ephemeral), t.index, t.index})
	} else if c.Op == Set {
		n.Data, n.Modified = c.Data, t.index
		t.nodes[name] = n
	}
}

func (t *tree) add(n Node) {
	dir := path.Dir(n.Path)
	p := t.parents[dir]
	t.nodes[n.Path], t.parents[dir] = n, parent{append(p.children, n.Path), max(p.changed, n.Created)}
}

func (t *tree) remove(name string) {
	dir := path.Dir(name)
	if i := slices.Index(t.parents[dir].children, name); i >= 0 {
		delete(t.nodes, name)
		t.parents[dir] = parent{slices.Delete(t.parents[dir].children, i, i+1), t.index}
	}
}

// read returns the nodes that answer a request, whose command had an index.
func (t *tree) read(r Request, index uint64) (found []Node) {
	if n, ok := t.nodes[r.pathAt(index)]; ok && (r.Op == Get || r.Op == SyncGet || r.Op == Create && n.Created == index) {
		return []Node{n}
	}
	if r.Op == Children {
		for _, name := range t.parents[r.Path].children {
			found = append(found, t.nodes[name])
		}
	}
	return found
}

func (t *tree) version(op Op, name string) uint64 {
	if op == Children {
		return t.parents[name].changed
	}
	return t.nodes[name].Modified
}

func (t *tree) Snapshot() []byte {
	b := host.Encode(nil, t.index, uint64(len(t.sessions)))
	for _, id := range slices.Sorted(maps.Keys(t.sessions)) {
		b = host.Encode(b, id, uint64(t.sessions[id].timeout), t.sessions[id].serial)
	}
	for _, dir := range slices.Sorted(maps.Keys(t.parents)) {
		p := t.parents[dir]
		b = host.Encode(host.EncodeBytes(b, []byte(dir)), p.changed, uint64(len(p.children)))
		for _, n := range t.read(Request{Op: Children, Path: dir}, 0) {
			b = host.Encode(host.EncodeBytes(b, []byte(n.Path)), n.Data, n.Owner, n.Created, n.Modified)
		}
	}
	return b
}

// decodeTree reads a snapshot. An empty one gives an empty tree.
func decodeTree(d host.Decoder) tree {
	t := tree{d.Number(), map[string]Node{}, map[string]parent{}, map[uint64]session{}}
	for range d.Number() {
		id := d.Number()
		t.sessions[id] = session{time.Duration(d.Number()), d.Number()}
	}
	for len(d) > 0 {
		dir := string(d.Bytes())
		t.parents[dir] = parent{changed: d.Number()}
		for range d.Number() {
			t.add(Node{string(d.Bytes()), d.Number(), d.Number(), d.Number(), d.Number()})
		}
	}
	return t
}

func (c call) encode() []byte {
	return host.Encode(host.EncodeBytes(host.Encode(nil, uint64(c.Op)), []byte(c.Path)), c.Data, packed.Bit(c.Ephemeral), packed.Bit(c.Sequential), c.session, c.serial)
}

func decodeCall(d host.Decoder) call {
	r := Request{Op(d.Number()), string(d.Bytes()), d.Number(), d.Number() == 1, d.Number() == 1}
	return call{Request: r, session: d.Number(), serial: d.Number()}
}
