package tails

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/network"
	"nines/sim/dist"
)

// copier replaces distributions by taps. It never writes to what it is given: each of its methods
// returns a new value if there is a tap in or below the old one, and otherwise the old one.
type copier struct {
	longerThan time.Duration
	copies     map[address]*copied        // so that what was shared stays shared, and circles end
	visited    []address                  // the keys of copies, in the order in which they were added
	shared     map[dist.Distribution]*Tap // nil: each place gets a tap of its own

	taps []*Tap
}

// address needs the type, because a struct begins where its first field does.
type address struct {
	of reflect.Type
	at uintptr
}

type copied struct {
	value                     reflect.Value
	isDone, isNew, isCircular bool
}

// tapIn returns a value with taps in it.
func tapIn[T any](c *copier, value T, path string) T {
	v := reflect.ValueOf(&value).Elem()
	tapped, _ := c.value(v, path)
	v.Set(tapped)
	return value
}

func (c *copier) value(v reflect.Value, path string) (tapped reflect.Value, isNew bool) {
	// Package dist exports no type of distribution, so this is one of a kind's own, whose tail is not known.
	isOwnDistribution := v.Kind() != reflect.Interface && v.Type().Implements(reflect.TypeFor[dist.Distribution]())
	if isOwnDistribution && !v.IsZero() {
		return v, false
	}
	switch v.Kind() {
	case reflect.Interface:
		return c.dynamic(v, path)
	case reflect.Pointer:
		return c.pointer(v, path)
	case reflect.Struct:
		return c.fields(v, path)
	case reflect.Slice, reflect.Array:
		return c.items(v, path)
	case reflect.Map:
		return c.entries(v, path)
	}
	return v, false
}

func (c *copier) dynamic(v reflect.Value, path string) (reflect.Value, bool) {
	d, isDistribution := v.Interface().(dist.Distribution)
	switch {
	case !isDistribution && v.IsNil():
		return v, false
	case !isDistribution:
		return c.value(v.Elem(), path)
	case dist.DimensionOf(d) == dist.Number:
	case dist.Hazard(d) == nil: // its tail is not known
	case !hasRareTail(d, c.longerThan):
	default:
		return reflect.ValueOf(c.tap(d, path)), true
	}
	return v, false
}

func (c *copier) tap(d dist.Distribution, path string) *Tap {
	if t := c.shared[d]; t != nil {
		return t
	}
	t := &Tap{Path: path, original: d, longerThan: c.longerThan}
	c.taps = append(c.taps, t)
	if c.shared != nil {
		c.shared[d] = t
	}
	return t
}

func (c *copier) pointer(v reflect.Value, path string) (reflect.Value, bool) {
	// Options may remember the scenario in which they were checked. Worlds are not built from that one.
	if v.IsNil() || v.Type() == reflect.TypeFor[*experiments.Scenario]() {
		return v, false
	}
	at := address{v.Type(), v.Pointer()}
	if known := c.copies[at]; known != nil {
		known.isCircular = known.isCircular || !known.isDone
		return known.value, known.isNew
	}
	result := &copied{value: v}
	c.copies[at], c.visited = result, append(c.visited, at)
	taps, visited := len(c.taps), len(c.visited)
	target, isNew := c.value(v.Elem(), path)
	result.isDone = true
	if !isNew {
		return v, false
	}
	result.value, result.isNew = reflect.New(v.Type().Elem()), true
	if result.isCircular {
		// Something below points back here, and has been given the original. Now that the address
		// of the copy is known, forget all that was found below, and go through it again.
		for _, below := range c.visited[visited:] {
			delete(c.copies, below)
		}
		c.taps, c.visited = c.taps[:taps], c.visited[:visited]
		target, _ = c.value(v.Elem(), path)
	}
	result.value.Elem().Set(target)
	return result.value, true
}

func (c *copier) fields(v reflect.Value, path string) (own reflect.Value, isNew bool) {
	own = shallowCopy(v)
	for i := range own.NumField() {
		field := exposed(own.Field(i))
		tapped, isTapped := c.value(field, path+fieldStep(own.Type().Field(i)))
		field.Set(tapped)
		isNew = isNew || isTapped
	}
	return own, isNew
}

func (c *copier) items(v reflect.Value, path string) (own reflect.Value, isNew bool) {
	own = v
	for i := range v.Len() {
		tapped, isTapped := c.value(v.Index(i), fmt.Sprint(path, ".", i))
		if !isTapped {
			continue
		}
		if !isNew {
			own, isNew = shallowCopy(v), true
		}
		own.Index(i).Set(tapped)
	}
	return own, isNew
}

func (c *copier) entries(v reflect.Value, path string) (reflect.Value, bool) {
	keys := v.MapKeys()
	slices.SortFunc(keys, func(a, b reflect.Value) int { return cmp.Compare(keyStep(a), keyStep(b)) })
	own, isNew := reflect.MakeMap(v.Type()), false
	for _, key := range keys {
		tapped, isTapped := c.value(v.MapIndex(key), path+keyStep(key))
		own.SetMapIndex(key, tapped)
		isNew = isNew || isTapped
	}
	if !isNew {
		return v, false
	}
	return own, true
}

// shallowCopy returns a struct, an array or a slice whose parts can be set.
func shallowCopy(v reflect.Value) reflect.Value {
	own := reflect.New(v.Type()).Elem()
	if v.Kind() == reflect.Slice {
		return reflect.AppendSlice(own, v)
	}
	own.Set(v)
	return own
}

// exposed returns an addressable field so that it can be read and set, even if it is not exported.
// Kinds keep their options in such fields.
func exposed(field reflect.Value) reflect.Value {
	return reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
}

// fieldStep returns what a field adds to a path. The entries of a map are named by their keys alone.
func fieldStep(f reflect.StructField) string {
	if f.Anonymous || f.Type.Kind() == reflect.Map {
		return ""
	}
	return "." + strings.ToLower(f.Name)
}

func keyStep(key reflect.Value) string {
	if sites, ok := key.Interface().([2]string); ok {
		return "." + sites[0] + "/" + sites[1]
	}
	return fmt.Sprint(".", key)
}

// delaysMessages tells whether the harm of a fault is a change of links. The times of other harms say
// when something fails or is repaired.
func delaysMessages(harm param.Grouped) bool {
	v := reflect.Indirect(reflect.ValueOf(harm))
	isChange := func(f reflect.StructField) bool { return f.Type == reflect.TypeFor[network.LinkChange]() }
	return v.Kind() == reflect.Struct && slices.ContainsFunc(reflect.VisibleFields(v.Type()), isChange)
}

// partsOf returns those of a mixture, which package dist does not hand out; nil for any other distribution.
func partsOf(d dist.Distribution) []dist.Part {
	v := reflect.Indirect(reflect.ValueOf(d))
	for _, field := range v.Fields() {
		if field.Type() == reflect.TypeFor[[]dist.Part]() {
			return exposed(field).Interface().([]dist.Part)
		}
	}
	return nil
}
