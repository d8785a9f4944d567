package cli

import (
	"io"
	"os"
	"strings"
	"testing"
)

func TestAGuessedEncodingIsTold(t *testing.T) {
	for args, in := range map[string]string{
		"check -":              "0 :invoke :write \"\xc9\xfa\"\n0 :ok :write \"\xc9\xfa\"\n",
		"sweep - --dry-run -q": "title: \xc9\xfa\n" + gradedScenario,
	} {
		var said strings.Builder
		if code := Main(strings.Fields(args), strings.NewReader(in), io.Discard, &said); code != Met || !strings.Contains(said.String(), "read as GBK") {
			t.Errorf("%s: exit code %d: %s", args, code, &said)
		}
	}
}

func TestAGuessedEncodingIsOnEveryPage(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("s.yaml", []byte("title: \xc9\xfa\n"+gradedScenario), 0o666); err != nil {
		t.Fatal(err)
	}
	for _, args := range []string{"run s.yaml -o run", "plot run -o drawn", "sweep s.yaml --shard 1/1 -o shard", "merge shard -o merged", "plot merged -o again"} {
		if code := Main(strings.Fields(args), nil, io.Discard, io.Discard); code != Met {
			t.Fatalf("%s: exit code %d", args, code)
		}
	}
	for _, dir := range []string{"run", "drawn", "merged", "again"} {
		if page, err := os.ReadFile(dir + "/report.html"); strings.Count(string(page), "read as GBK") != 1 {
			t.Errorf("the page in %s does not warn once: %v", dir, err)
		}
	}
}
