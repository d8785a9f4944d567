package intro

import "testing"

func TestBackticks(t *testing.T) {
	for _, c := range []struct{ got, want string }{
		{CutAt("With `ack: one`, it waits: for long.", ": "), "With `ack: one`, it waits"},
		{CutAt("A lone ` is text. More", ". "), "A lone ` is text"},
		{Markdown("a_b `c_d |\n e` * `"), "a\\_b `c_d | e` \\* \\`"},
		{MarkdownCell("`a|b` | c"), "`a\\|b` \\| c"},
	} {
		if c.got != c.want {
			t.Errorf("got %q, want %q", c.got, c.want)
		}
	}
}
