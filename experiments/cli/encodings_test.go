package cli

import (
	"io"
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
