package param

import (
	"reflect"
	"slices"
	"sync"

	"nines/experiments/document"
)

// descriptions holds the result of described, by type.
var descriptions sync.Map

// described returns the table of a T that does not exist yet, such as a group that may be
// missing. It only says what may be written. Tables are made anew for each use, and most of
// their parameters are in such groups, so this one is made once and shared.
func described[T any, P pointer[T]]() []Param {
	known, ok := descriptions.Load(reflect.TypeFor[T]())
	if !ok {
		known, _ = descriptions.LoadOrStore(reflect.TypeFor[T](), unbound(func() []Param { return P(new(T)).Params() }))
	}
	return known.([]Param)
}

// unbound returns a table that can be shared: each value is read into fields of its own, and
// then forgotten.
func unbound(fresh func() []Param) []Param {
	table := slices.Clip(slices.Clone(fresh()))
	for i := range table {
		v := &table[i].Value
		if v.read != nil { // Check reports one without
			v.read = func(r *Reader, n *document.Node, path string) { fresh()[i].Value.read(r, n, path) }
		}
		if v.Inner != nil && !v.shared {
			v.Inner = unbound(func() []Param { return fresh()[i].Value.Inner })
		}
	}
	return table
}

// validated has the first parameter of each shared table that Check has accepted.
var validated sync.Map

// checkInner checks a shared table only once. Those of the policies are in many kinds.
func (v *Value) checkInner() error {
	if !v.shared || len(v.Inner) == 0 {
		return Check(v.Inner)
	}
	if _, known := validated.Load(&v.Inner[0]); known {
		return nil
	}
	err := Check(v.Inner)
	if err == nil {
		validated.Store(&v.Inner[0], true)
	}
	return err
}
