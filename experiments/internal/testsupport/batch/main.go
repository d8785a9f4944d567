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
