package modestest

import "fmt"

func ExampleCrashes() {
	fmt.Println(Crashes(3)[1].Class.Groups)
	// Output: [[0] [1] [2]]
}
