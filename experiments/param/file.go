package param

import (
	"errors"

	"nines/experiments/document"
)

// File is the name of a text file that comes with the scenario. Its text, which is never empty, goes
// into a field of its own.
func File(name, text *string) Value {
	return scalar(name, "file", func(r *Reader, n *document.Node) string {
		return document.Read(r.Reader, n, "the name of a text file", func(name string) (_ string, err error) {
			if r.File == nil {
				return "", errors.New("files cannot be read here")
			}
			*text, err = r.File(name)
			return name, err
		})
	}, func(name string) string { return name })
}
