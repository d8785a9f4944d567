package table

import (
	"regexp"
	"strconv"
	"strings"

	"nines/sim/words"
)

// failures are what the report of a load generator counts beside its latencies.
type failures struct {
	timeouts   int64 // of wrk and wrk2
	unanswered int64 // requests that have no latency
	measured   int64 // failed requests whose times are among the latencies

	inMean   bool // the stated mean includes the unanswered requests, as that of ghz does
	inErrors bool // the lines belong to a list of errors
}

var (
	wrkSocketErrors = regexp.MustCompile(`^Socket errors: connect (\d+), read (\d+), write (\d+), timeout (\d+)`)
	listedError     = regexp.MustCompile(`^\[(\d+)\] (.*)`) // hey, oha and ghz
	vegetaFailure   = regexp.MustCompile(` (?:0|[45]\d\d):(\d+)`)
	failedAnswers   = regexp.MustCompile(`^Non-2xx or 3xx responses: (\d+)` + // wrk
		`|^\[[45]\d\d\] (\d+) responses` + // hey and oha
		`|(?:[45]xx|^others) - (\d+)`) // bombardier
)

// endOfTest is the error by which oha counts the requests that were under way when it stopped.
const endOfTest = "aborted due to deadline"

// grpcError begins the errors that ghz lists.
const grpcError = "rpc error:"

// read adds the failures that a line counts.
func (f *failures) read(line string) {
	line = strings.Join(strings.Fields(line), " ")
	if strings.HasSuffix(line, ":") && !listedError.MatchString(line) {
		f.inErrors = line == "Error distribution:"
	}
	if m := wrkSocketErrors.FindStringSubmatch(line); m != nil {
		f.unanswered += sumOfCounts(m[1:4]...)
		f.timeouts += sumOfCounts(m[4])
	}
	if m := listedError.FindStringSubmatch(line); m != nil && f.inErrors && m[2] != endOfTest {
		f.unanswered += sumOfCounts(m[1])
		f.inMean = f.inMean || strings.HasPrefix(m[2], grpcError)
	}
	pattern := failedAnswers
	if strings.HasPrefix(line, "Status Codes [code:count]") {
		pattern = vegetaFailure
	}
	for _, m := range pattern.FindAllStringSubmatch(line, -1) {
		f.measured += sumOfCounts(m[1:]...)
	}
}

func sumOfCounts(counts ...string) (sum int64) {
	for _, count := range counts {
		n, _ := strconv.ParseInt(count, 10, 48) // 0 for a group that did not match
		sum += n
	}
	return sum
}

// noticeFailures warns that the latencies of a report are not those of all requests, or not only of the successes.
func (t *reader) noticeFailures() {
	f := t.report.failures
	timeouts := words.Count(f.timeouts, "timeout")
	switch {
	case f.timeouts == 0:
	case t.report.isWrk2: // it keeps late answers, and counts a waiting connection again at each check
		t.warn("the report counts %s; its latencies lack any request that was never answered, so the tail may be too short", timeouts)
	default:
		t.warn("the latencies leave out %s, so the mean and the tail are too low; measure again with a longer --timeout", timeouts)
	}
	if f.unanswered > 0 {
		t.warn("the latencies leave out %s, which failed or timed out, so the mean and the tail may be too low", words.Count(f.unanswered, "request"))
	}
	if f.measured > 0 {
		t.warn("the latencies include %s; an error or a timeout does not show how long a successful request takes", words.Count(f.measured, "failed request"))
	}
}
