package input

import (
	"bytes"
	"io"
	"testing"
)

func TestOneLargeReadIsNoBomb(t *testing.T) {
	content := make([]byte, 2*creditMax)
	file, err := unpack(bytes.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	if n, err := io.ReadFull(file, make([]byte, len(content))); err != nil {
		t.Errorf("after %d bytes: %v", n, err)
	}
}
