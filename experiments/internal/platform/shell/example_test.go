package shell

import "fmt"

func Example() {
	fmt.Println(QuotePOSIX("k8s/prod"), QuotePOSIX("Ann's chart"), QuoteCmd("Ann's chart"))
	// Output: k8s/prod 'Ann'\''s chart' "Ann's chart"
}
