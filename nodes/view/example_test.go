package view_test

import (
	"fmt"

	"nines/nodes/ask"
	"nines/nodes/view"
)

type replica map[uint64][]ask.Value

func (r replica) Show(v *view.View) {
	v.Role, v.Copy = "replica", true
	v.Hold(ask.Nil, r[v.Key]...)
	v.Count(int64(len(r[v.Key])), "{} value", "{} values")
}

func Example() {
	for key := range uint64(3) {
		v := view.View{Key: key}
		v.Ask(replica{1: {7}, 2: {3, 5, 8, 13}})
		fmt.Printf("%s %q %q\n", v.Role, v.Value, v.Note)
	}
	// Output:
	// replica "" ""
	// replica "[7]" "1 value"
	// replica "[…,5,8,13]" "4 values"
}

func (r replica) Draw(d *view.Drawing) {
	d.Gauges = append(d.Gauges, view.Gauge{Title: view.Label{Words: "keys"}, Value: int64(len(r))})
}

func ExampleDrawer() {
	var d view.Drawing
	d.Ask(replica{1: {7}, 2: {3}})
	fmt.Println(d.Gauges[0].Title.Words, d.Gauges[0].Value)
	// Output: keys 2
}
