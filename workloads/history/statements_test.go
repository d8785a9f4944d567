package history

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"nines/nodes/ask"
)

func TestTransactionsComeBackFromTheirText(t *testing.T) {
	for _, line := range []string{
		`3 a/0 4s..5s txn {read k1 [7,8.1]; append k2 9; read k3 []} -> ok node=2`,
		`4 a/0 4s..5s transfer k1 k2 4 {add k1 amount=-5; lock k1 [7] own number=95; adjust k2 6 amount=5 at=0.5s; commit} -> ok late`,
		`5 a/0 4s..never list-append k9 5 {read k1; append k9} -> unknown "time-out; {"`,
		`6 a/0 4s..5s txn 6 {put k1 amount=1; read k1; rollback} -> mismatch`,
		`7 a/0 4s..5s audit {} -> fail`,
		`8 a/0 4s..5s transfer k1 k2 8 -> mismatch`,
		`9 a/0 4s..5s read k1 {read k1 [7]} -> 7`,
	} {
		if h, err := Parse(line); err != nil || h[0].String() != line {
			t.Errorf("%s becomes %v (%v)", line, h, err)
		}
	}
	h, err := Parse(`1 a/0 1s..2s txn 4 { lock k1 [7] own number=-3 at=1ms;put k2 amount=5 ; } -> ok`)
	want := &ask.Transaction{Answered: 2, Statements: []ask.Statement{
		{Action: ask.Lock, Key: 1, List: []ask.Value{7}, Own: true, Number: -3, At: time.Millisecond}, {Action: ask.Put, Key: 2, Amount: 5},
	}}
	if err != nil || h[0].Key != 1 || h[0].Arg != 4 || !reflect.DeepEqual(h[0].Transaction, want) {
		t.Errorf("got %v (%v)", h, err)
	}
}

func TestWrongTransactionsAreErrorsWithTheirPlace(t *testing.T) {
	for _, c := range [][2]string{
		{`{read k1} -> ok`, `column 19: the transaction committed, so this read needs the list`},
		{`{reed k1} -> ok`, `column 19: "reed" is not a statement`},
		{`{append k1} -> ok`, `append needs a value`},
		{`{append k1 8 -> ok`, `"->" does not belong to this append`},
		{`{append k1 8 read k1 [8]} -> ok`, `"read" does not belong to this append`},
		{`{read k1 [7, 8]} -> ok`, `no blanks in a list`},
		{`{add k1 8 amount=x} -> ok`, `"x" is not a whole number`},
		{`{read x []} -> ok`, `a key is written k`},
		{`{read k1 [];`, `the line ends`},
		{`7 -> ok`, `found "->" where { was expected`},
	} {
		_, err := Parse("\n0 a/0 1s..2s txn " + c[0])
		if err == nil || !strings.HasPrefix(err.Error(), "line 2, ") || !strings.Contains(err.Error(), c[1]) {
			t.Errorf("%s: got %v, want %s", c[0], err, c[1])
		}
	}
}

func TestTransactionsInWords(t *testing.T) {
	for line, want := range map[string]string{
		`list-append 4 {append k1; read k1 [2] own number=100} -> ok`:  "appends 4 to key 1; reads key 1 → [2, its own]: committed",
		`transfer 4 {lock k1 [2] number=0; adjust k1 amount=-5} -> ok`: "locks and reads key 1 → 0 (saw 2); sets key 1 to what it read minus 5 (write 4): committed",
		`txn 4 {read k1; put k1 amount=7; rollback} -> mismatch`:       "reads key 1; sets key 1 to 7 (write 4); rolls back: rolled back",
	} {
		h, err := Parse("4 a/0 1s..2s " + line)
		if err != nil {
			t.Fatal(err)
		}
		teller := Teller{Key: "key"}
		if got := strings.Join(teller.Statements(&h[0]), "; ") + ": " + teller.Answer(&h[0]); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
