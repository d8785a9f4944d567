package playback

import (
	"fmt"
	"reflect"
	"testing"
	"time"
)

func small() *Log {
	return NewLog([]Machine{
		{"a", []Outage{{0, 90 * time.Second}, {time.Hour, time.Hour}}},
		{"机器 \"b\"", []Outage{{time.Minute, 2 * time.Hour}}},
	}, 2*time.Hour)
}

// Results folders hold this text, so it must stay readable.
func ExampleParse() {
	log, err := Parse("outages 1 length 7200000000000 tick 30000000000\nAAN1AA \"a\"\n")
	fmt.Println(log.Machines, log.Length, err)
	// Output: [{a [{0s 1m30s} {1h0m0s 1h0m0s}]}] 2h0m0s <nil>
}

func TestTextGivesTheLogBack(t *testing.T) {
	if got, err := Parse(small().String()); err != nil || !reflect.DeepEqual(got, small()) {
		t.Errorf("got %+v, %v", got, err)
	}
}

func FuzzParse(f *testing.F) {
	f.Add(small().String())
	f.Add("outages 1 length 10 tick 1\nAH8 \"too long\"\n")
	f.Fuzz(func(t *testing.T, text string) {
		log, err := Parse(text)
		if err != nil {
			return
		}
		for _, m := range log.Machines {
			since := time.Duration(0)
			for _, o := range m.Outages {
				if o.Down < since || o.Up < o.Down || o.Up > log.Length {
					t.Fatalf("%v is out of order", m)
				}
				since = o.Up
			}
		}
	})
}
