// Package recording reads histories that somebody recorded, so that the
// checkers of package check can judge them: those of nines, of a real system, or
// a few lines typed by hand.
//
//	file ──▶ Open ──▶ what form is it in? ──▶ history.Import ──▶ check.Linearizable
//
// # The smallest program
//
//	histories, err := recording.Open("history.edn")
//	if err != nil {
//		return err
//	}
//	fmt.Println(check.Linearizable(histories[0].History, 0))
//
// # The forms
//
// A file says itself which form it is in:
//
//   - the text form of package history, an operation a line
//   - what Jepsen keeps of a test: jepsen.log, history.txt, history.edn, also as JSON
//   - a trace, as nines trace --json prints it: a history for each system
//   - witnesses.csv of a results folder: a history for each counterexample
//
// A file may be hostile. Its size is bounded, and what is no plain file (a pipe,
// a device) is not opened.
//
// It may be in any encoding that package charset knows. All of EDN is read, and what Clojure's
// printer adds: #object[…], ratios, ##Inf, namespaced maps, patterns and metadata. Maps, records or
// JSON objects stand one after the other, or in a vector, list or array. Of a log, the columns
// after jepsen.print or jepsen.util are read, and other messages are skipped.
//
// An operation that cannot be read is an error that names its line. So are an answer without an
// invocation, a process that asks again without an answer, and a second test in a log. A remark
// says if no operation succeeded, or if the file may mean something else than follows.
//
// # What a Jepsen history means
//
// docs/questions/histories.md has the outcomes. Beyond these:
//
//   - A write or :cas that is answered with nil, or with a keyword, "OK" or true that nobody wrote,
//     keeps its own value.
//   - :process is a number or a name. :nemesis is skipped, and so is an :info with no invocation
//     and another :f.
//   - Values are [key value] if a read is invoked with [key nil], or if all invocations have that
//     shape.
//   - Values are compared as in Clojure: 1N is 1, and "1" is not. Decimals are compared as 64-bit
//     floats. Line ends within a string are all alike, unless they are escaped.
//   - In a history with appends, a read returns a vector, or Porcupine's "x 0 1 yx 0 2 y".
//   - An :index that falls within a key is an error. :time only gets a remark if it contradicts the
//     order of the file.
//
// In a history of transactions:
//
//   - :value has [:r key list] and [:append key value]. In an :ok, a read of nil saw an empty list.
//     The answer must have the same reads and appends as the invocation.
//   - A value may be appended to a key again only if the earlier append failed.
//   - :f and :process may be missing. Without :process, one transaction ends before the next
//     begins.
//   - After :info or no answer, a transaction has committed if a read shows one of its values, and
//     is left out otherwise. Its reads do not count.
//   - Without any :invoke, each line is a whole transaction, and real time is unknown.
//
// A rule for registers is refused for transactions, and the reverse. A verdict names one anomaly,
// of the weakest level that is broken. Its witness has only the transactions, statements and values
// that show it, so its lists may be shorter than those in the file. Transactions are numbered from
// T0 in the order of their invocations. On random histories of up to five transactions, the tests
// of package check hold each level against a search over all orders of commits: 6,000 histories, or
// 300,000 with NINES_LONG=1.
//
// # Glossary
//
//   - history: what clients asked, when, and what they were told
//   - counterexample: the few operations of a run that break a rule
package recording
