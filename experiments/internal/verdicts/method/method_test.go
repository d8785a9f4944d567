package method

import (
	"fmt"
	"testing"
)

func ExampleCaption() {
	mean := Named("Student t").Detailed("few samples").Doubted()
	fmt.Println(mean)
	fmt.Println(Caption([]Method{mean, Named("jackknife"), None(Variation, "all runs agree")}))
	// Output:
	// Student t, few samples, may cover less
	// Student t or jackknife (some may cover less)
}

func TestTextsOfReleasesAreRead(t *testing.T) {
	for text, want := range map[string]Method{
		"Student t, log scale": {Name: "Student t, log scale"},
		"Kaplan-Meier, inverted, few ended, may cover less; a; b": {
			Name: "Kaplan-Meier", Details: "inverted, few ended, may cover less", Notes: "a; b", MayCoverLess: true,
		},
		"no variation in 5 runs":       None(Variation, "no variation in 5 runs"),
		"one replication: no interval": None(Samples, "one replication: no interval"),
		"nothing to divide by":         None(Data, "nothing to divide by"),
	} {
		if got := FromText(text); got != want || got.String() != text {
			t.Errorf("%q is read as %#v, want %#v", text, got, want)
		}
	}
}
