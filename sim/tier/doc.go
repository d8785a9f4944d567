// Package tier is for tests. It keeps slow ones out of a plain go test.
//
//	go test ./...                  the quick tier, which needs Go alone
//	NINES_MIDDLE=1 go test ./...   also the middle tier
//	NINES_LONG=1 go test ./...     also the long tier, which takes hours
//
// A test that leaves work to the middle tier says so in its log. From these lines
// .ci/tests knows which tests to run again, so no list of them can go out of date.
package tier
