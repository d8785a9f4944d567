package cli

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"runtime"

	"nines/experiments/internal/platform/tool"
)

// version names what this program was built from.
func version() string { return tool.Version }

// platform names what it was built for, and by which compiler.
func platform() string { return runtime.Version() + " " + runtime.GOOS + "/" + runtime.GOARCH }

// fingerprint is a checksum of this program's file, which tells builds of the same
// version apart; "" where the system does not tell. Two CRCs make 64 bits, whereas
// SHA-256 would take longer than a small run.
func fingerprint() string {
	name, _ := os.Executable()
	program, err := os.Open(name)
	if err != nil {
		return ""
	}
	defer program.Close()
	high, low := crc32.NewIEEE(), crc32.New(crc32.MakeTable(crc32.Castagnoli))
	if _, err := io.Copy(io.MultiWriter(high, low), identifying(program)); err != nil {
		return ""
	}
	return fmt.Sprintf("%08x%08x", high.Sum32(), low.Sum32())
}

// identifying returns the first pages of a program and its size, if these have the build ID that
// the Go linker derives from all its content. Otherwise it returns the whole program.
func identifying(program *os.File) io.Reader {
	// In ELF, the note before an ID of 83 characters: two sizes and a type, in the machine's byte order.
	word := binary.NativeEndian.AppendUint32
	note := append(word(word(word(nil, 4), 83), 4), "Go\x00\x00"...)
	head := make([]byte, 8<<10)
	_, err := program.ReadAt(head, 0)
	info, failed := program.Stat()
	if err != nil || failed != nil || !bytes.Contains(head[:len(head)-83], note) {
		return program
	}
	return bytes.NewReader(fmt.Append(head, info.Size()))
}
