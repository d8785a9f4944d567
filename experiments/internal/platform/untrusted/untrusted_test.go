package untrusted_test

import (
	"bytes"
	"os"
	"testing"

	"nines/experiments/internal/platform/untrusted"
)

func TestLargeFilesMustBeText(t *testing.T) {
	folder, err := os.OpenRoot(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer folder.Close()
	for fill, want := range map[byte]bool{'1': true, 0: false} {
		if err := folder.WriteFile("runs.csv", append(bytes.Repeat([]byte{fill}, 100_000), '\n'), 0o666); err != nil {
			t.Fatal(err)
		}
		if err := untrusted.Readable(folder, "runs.csv", 1000); (err == nil) != want {
			t.Errorf("filled with %q: %v", fill, err)
		}
	}
}

func TestNamesInGBKThatAreValidUTF8(t *testing.T) {
	for name, want := range map[string]string{
		"\xd6\xa3\xce\xb0.yaml": "郑伟.yaml", "\xd0\xbb\xc6\xbd": "谢平", "hw1_\xd2\xb6\xc9\xaf": "hw1_叶莎",
		"Цой": "Цой", "Conceição": "Conceição", "Le\u0323": "Le\u0323", "λ-é": "λ-é", "«é»": "«é»", "郑伟": "郑伟",
	} {
		if got := untrusted.Path(name); got != want {
			t.Errorf("%+q: got %s, want %s", name, got, want)
		}
	}
}

func TestNamesInUTF8BesideOneInGBK(t *testing.T) {
	for name, want := range map[string]string{"Юля": "Юля", "Ζωή": "Ζωή", "\u05d3\u05d5\u05d3": "\u05d3\u05d5\u05d3", "\xd0\xbb\xd0\xa1\xd0\xa1": "谢小小"} {
		if got := untrusted.Name(name, "\xd5\xc5\xc8\xfd"); got != want {
			t.Errorf("%+q: got %s, want %s", name, got, want)
		}
	}
}
