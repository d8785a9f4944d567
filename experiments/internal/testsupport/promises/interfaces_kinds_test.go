package promises

import (
	"go/types"
	"reflect"
	"strings"
	"testing"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/vocabulary/intro"
	"nines/experiments/systems"
	"nines/nodes"
	"nines/sim"
)

// made has the types that each kind or fault makes, by receiver and then by its name. They are
// taken from real worlds, because kinds share packages and choose types by their settings.
type made map[string]map[string]map[reflect.Type]bool

func (m made) add(receiver, kind string, of reflect.Type) {
	if of == nil {
		return
	}
	if m[receiver] == nil {
		m[receiver] = map[string]map[reflect.Type]bool{}
	}
	if m[receiver][kind] == nil {
		m[receiver][kind] = map[reflect.Type]bool{}
	}
	m[receiver][kind][of] = true
}

// madeTypes begins the example of each kind, and each variant of each lesson.
func madeTypes(t *testing.T) made {
	registry, m := systems.Builtin(), made{}
	begin := func(name string, text []byte) {
		file, err := decode.File(name, text, nil, registry)
		if err != nil {
			t.Fatal(err)
		}
		for _, variant := range file.Variants {
			m.addWorld(t, variant.Build(sim.Options{Seed: 1}))
		}
	}
	for _, kind := range registry.Systems {
		written, err := intro.Written(kind)
		if err != nil { // a small kind needs no entry, if it works with its defaults
			written = intro.Plain(kind)
			if _, wrong := decode.File(kind.Kind, []byte(written.Example), nil, registry); wrong != nil {
				t.Fatal(err)
			}
		}
		begin(kind.Kind, []byte(written.Example))
	}
	for _, name := range registry.Shipped(experiments.Lessons) {
		text, _ := registry.Open(experiments.Lessons, name)
		begin(name, text)
	}
	for _, fault := range registry.Faults {
		m.add(onFault, fault.Name, reflect.TypeOf(fault.New()))
	}
	return m
}

func (m made) addWorld(t *testing.T, w *experiments.World) {
	defer w.Engine.Close()
	if err := w.Engine.Run(sim.Time(10 * time.Millisecond)); err != nil { // until machines have read their disks
		t.Fatal(err)
	}
	seen := w.Observe()
	for _, built := range w.Systems {
		placed := w.Scenario.System(built.Name)
		kind := placed.Kind.Kind
		m.add(onOptions, kind, reflect.TypeOf(placed.Options))
		m.add(onInstance, kind, reflect.TypeOf(built.Instance))
		m.add(onAccount, kind, reflect.TypeOf(seen.Account(built.Name)))
	}
	for id, owner := range seen.Owners {
		kind := "(loads)"
		if placed := w.Scenario.System(owner); placed != nil {
			kind = placed.Kind.Kind
		}
		protocol := w.Cluster.Node(nodes.ID(id)).Protocol()
		m.add(onProtocol, kind, reflect.TypeOf(protocol))
		m.addParts(kind, reflect.ValueOf(protocol))
	}
}

// addParts adds what a protocol holds as an interface, such as its state machine.
func (m made) addParts(kind string, protocol reflect.Value) {
	if protocol = reflect.Indirect(protocol); protocol.Kind() != reflect.Struct {
		return
	}
	for field, value := range protocol.Fields() {
		if value.Kind() == reflect.Interface && !value.IsNil() {
			m.add(onPart, kind, value.Elem().Type())
		} else if field.Anonymous {
			m.addParts(kind, value)
		}
	}
}

// typeOf finds a type of the running program in the source; nil if it is not declared there.
func (s *source) typeOf(of reflect.Type) types.Type {
	if of.Kind() == reflect.Pointer && of.Name() == "" {
		if element := s.typeOf(of.Elem()); element != nil {
			return types.NewPointer(element)
		}
		return nil
	}
	name, _, _ := strings.Cut(of.Name(), "[")
	if p := s.packages[of.PkgPath()]; p != nil && p.Scope().Lookup(name) != nil {
		return p.Scope().Lookup(name).Type()
	}
	return nil
}

// hasMethods asks the running program, too, because go test -overlay changes it and not the files.
func hasMethods(running reflect.Type, methods *types.Interface) bool {
	for method := range methods.Methods() {
		if _, ok := running.MethodByName(method.Name()); !ok {
			return false
		}
	}
	return true
}
