package decode_test

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments/decode"
	"nines/experiments/internal/present/language"
	"nines/experiments/systems"
)

// Words that are good names of keys, but say nothing on an axis.
var unclear = strings.Fields("after at by do every fall for from if life most of on open per read reads repair service share size times to until wait when window with write")

func TestEachKeyHasALabel(t *testing.T) {
	isWords := regexp.MustCompile(`^([a-z]|[A-Z]\w*[A-Z])[A-Za-z -]*$`) // a capital only in an acronym
	taken := make(map[[2]string]string)
	for _, k := range decode.KeyLabels(systems.Builtin()) {
		switch {
		case !isWords.MatchString(k.Label) || len(k.Label) > 32:
			t.Errorf("%s: %s has the label %q: want a few words in lower case", k.Table, k.Path, k.Label)
		case slices.Contains(unclear, k.Label) && !k.IsMap:
			t.Errorf("%s: %s needs a Label: %q is unclear on an axis", k.Table, k.Path, k.Label)
		}
		// These two exclude each other, and both say how long a fault lasts.
		if k.IsMap || k.Path == "repair.time" && taken[[2]string{k.Table, k.Label}] == "for" {
			continue
		}
		// So do these, which describe a log with the same keys.
		if key, ok := strings.CutPrefix(k.Path, "replay."); ok && taken[[2]string{k.Table, k.Label}] == "records."+key {
			continue
		}
		if other := taken[[2]string{k.Table, k.Label}]; other != "" {
			t.Errorf("%s: %s and %s have the same label %q", k.Table, other, k.Path, k.Label)
		}
		taken[[2]string{k.Table, k.Label}] = k.Path
	}
}

func TestEachLabelIsTranslated(t *testing.T) {
	labels := map[string]bool{"configuration": true, "time to failure": true} // which no key declares
	for _, k := range decode.KeyLabels(systems.Builtin()) {
		labels[k.Label] = true
	}
	const file = "../internal/present/language/zh/axes.txt"
	for label := range labels {
		chinese := language.Chinese.Axis(label)
		if chinese == label && label != strings.ToUpper(label) {
			t.Errorf("add these two lines to %s:\n< %s\n> THE CHINESE", file, label)
			continue
		}
		for form, want := range map[string]string{
			"mean %s": "平均%s", "%s of db": "db的%s", "%s at A": "A的%s", "mean %s of A/B": "A/B的平均%s",
			"%s of api in web": "web中api的%s", "%s of my own clients": "myownclients的%s", "%s of test client": "测试客户端的%s",
		} {
			got := language.Chinese.Axis(fmt.Sprintf(form, label))
			if want := fmt.Sprintf(want, chinese); strings.ReplaceAll(got, " ", "") != strings.ReplaceAll(want, " ", "") {
				t.Errorf("%q is %q, want %q", fmt.Sprintf(form, label), got, want)
			}
		}
	}
	catalog, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	_, entries, _ := strings.Cut(string(catalog), "# The labels of keys.")
	for line := range strings.Lines(entries) {
		if english, ok := strings.CutPrefix(strings.TrimSpace(line), "< "); ok && !labels[english] {
			t.Errorf("no key has the label %q: delete it from %s", english, file)
		}
	}
}
