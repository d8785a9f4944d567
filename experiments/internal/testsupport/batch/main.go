// Command batch runs many command lines of nines in one process. .ci/digests uses it, because an
// emulator takes longer to start nines than to run a small scenario.
//
//	batch LIST
//
// Each line of the file LIST has a path and then the arguments, parted by spaces. The command's
// standard output goes to PATH.out, its standard error to PATH.log, and its exit code to PATH.code.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"log"
	"os"
	"strings"

	"nines/experiments/cli"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: batch LIST")
	}
	list, err := os.ReadFile(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	for line := range strings.Lines(string(list)) {
		path, args, _ := strings.Cut(line, " ")
		if err := run(path, strings.Fields(args)); err != nil {
			log.Fatal(err)
		}
	}
}

func run(path string, args []string) error {
	var out, said bytes.Buffer
	code := cli.Main(args, nil, &out, &said)
	return errors.Join(
		os.WriteFile(path+".out", out.Bytes(), 0o666),
		os.WriteFile(path+".log", said.Bytes(), 0o666),
		os.WriteFile(path+".code", fmt.Appendln(nil, code), 0o666),
	)
}
