package edn

import (
	"fmt"
	"strings"
	"testing"
)

func ExampleReader_Each() {
	err := NewReader("[{:b 1N :a (2)}\n #{y x}]", 0, 1).Each(func(v Value, line int) error {
		fmt.Println(line, v)
		return nil
	})
	fmt.Println(err)
	// Output:
	// 1 {:a [2], :b 1}
	// 2 #{x y}
	// <nil>
}

// readings are texts, each with its value or its error.
var readings = [][2]string{
	{`(nil true a.b/c :k :1 <init> a$b_1 x#)`, `[nil true a.b/c :k :1 <init> a$b_1 x#]`},
	{`[+1 -0 7N 0x1f 1/2 1.50 1e0 2.5M ##Inf ##-Inf ##NaN]`, `[1 0 7 31 1/2 1.5 1.0 2.5M ##Inf ##-Inf ##NaN]`},
	{`123456789012345678901234567890N`, `123456789012345678901234567890`},
	{`[\a\] \" \; \, \\ \newline \é]`, `[\a \] \" \; \, \\ \newline \é]`},
	{"\"a;}\n" + `\t\"\\\u00e9\ud83d\ude00"`, "\"a;}\n\t" + `\"\\é😀"`},
	{"[1 ; 2 ]\r #_ 3 #_ #_ {4 5} 6 ^:meta x #_8]", `[1 x]`},
	{`#object[java.net.Socket 0x1f "closed"]`, `#object [java.net.Socket 31 "closed"]`},
	{`#a.Op{:at #inst "2020-01-01", [1] {}}`, `#a.Op {:at #inst "2020-01-01", [1] {}}`},
	{`#:db{:node 1 :x/y 2 :_/z 3 4 5}`, `{4 5, :db/node 1, :x/y 2, :z 3}`},
	{`[#"\d\"]" #'a/b #<Error: a b>]`, `[#"\d\"]" #'a/b #<Error: a b>]`},
	{"\n {:a [1]", "line 2, column 2: this { does not end with }; is the file truncated?"},
	{`[é 2}`, "line 1, column 5: unexpected }"},
	{`{:a}`, "line 1, column 1: this map has a key without a value"},
	{`["a\"]`, "line 1, column 2: the quotes do not close"},
	{`"a\u12"`, `line 1, column 3: unknown escape; a backslash is written \\`},
	{`#tag`, "line 1, column 5: a value is missing at the end"},
	{`\`, `line 1, column 1: a character is missing after \`},
	{`# note`, "line 1, column 1: # begins no value here; a comment begins with ;"},
	{`#:a[]`, "line 1, column 1: a namespace and a map must follow #:"},
	{"#<a\n>", "line 1, column 1: this #< does not end with >"},
	{strings.Repeat("[", 300), "line 1, column 201: values are nested more than 200 levels deep"},
	{strings.Repeat("#_", 300), "line 1, column 401: values are nested more than 200 levels deep"},
}

func reading(text string) (string, bool) {
	v, err := NewReader(text, 0, 1).Read()
	if err != nil {
		return err.Error(), false
	}
	return v.String(), true
}

func TestRead(t *testing.T) {
	for _, c := range readings {
		if got, _ := reading(c[0]); got != c[1] {
			t.Errorf("%s\n got %s\nwant %s", c[0], got, c[1])
		}
	}
}

// What is read prints as a text that reads the same; an error has a position.
func FuzzRead(f *testing.F) {
	for _, c := range readings {
		f.Add(c[0])
	}
	f.Fuzz(func(t *testing.T, text string) {
		got, ok := reading(text)
		if again, _ := reading(got); ok && again != got || !ok && !strings.HasPrefix(got, "line ") {
			t.Fatalf("%q gives %q, which gives %q", text, got, again)
		}
	})
}
