package cli

import (
	"nines/experiments/internal/platform/atomicfile"
	"nines/experiments/report"

	"github.com/spf13/pflag"
)

// junitFile is the value of --junit. Its path is empty without that flag.
type junitFile struct{ path string }

// declareJUnit adds the flag. cases says what the command judges.
func (a *app) declareJUnit(flags *pflag.FlagSet, j *junitFile, cases string) {
	flags.Var(a.outputFlag(&j.path), "junit", "write "+cases+" to this file as JUnit XML, for CI")
}

// write keeps the expectations of a document as test cases, if the flag was given.
func (j *junitFile) write(d *report.Document) error {
	if j.path == "" {
		return nil
	}
	if err := atomicfile.Write(j.path, d.JUnit()); err != nil {
		return notKept(err)
	}
	return nil
}
