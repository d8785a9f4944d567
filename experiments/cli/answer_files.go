package cli

import (
	"bytes"
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"nines/experiments/figures"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/platform/untrusted"
	"nines/plots"
)

// keptFile is a file of an answer.
type keptFile struct {
	name string
	text []byte
}

// drawFiles draws a figure in each format.
func drawFiles(figure figures.Drawn, formats []figures.Format, style plots.Style) (files []keptFile, err error) {
	for _, format := range formats {
		var b bytes.Buffer
		if err := figure.Write(&b, format, style); err != nil {
			return nil, err
		}
		files = append(files, keptFile{figure.FileName(format), b.Bytes()})
	}
	return files, nil
}

// drawAll draws each figure in each format.
func drawAll(drawn []figures.Drawn, formats []figures.Format, style plots.Style) (files []keptFile, err error) {
	for _, figure := range drawn {
		some, err := drawFiles(figure, formats, style)
		if err != nil {
			return nil, err
		}
		files = append(files, some...)
	}
	return files, nil
}

// answerBytesMax is up to which size a file is read without a look at whether it is text.
const answerBytesMax = 32 << 20

// filesOf reads from a folder that may be a stranger's.
func filesOf(dir string) answer.Folder {
	return func(name string) ([]byte, error) {
		folder, err := os.OpenRoot(dir)
		if err != nil {
			return nil, err
		}
		defer folder.Close()
		if err := untrusted.Readable(folder, name, answerBytesMax); err != nil {
			return nil, err
		}
		return folder.ReadFile(name)
	}
}

// lacking returns the folders of a path that do not exist, the outermost first, and the nearest that does.
func lacking(dir string) (missing []string, there string) {
	for dir = filepath.Clean(dir); ; dir = filepath.Dir(dir) {
		if _, err := os.Lstat(dir); !errors.Is(err, fs.ErrNotExist) || dir == filepath.Dir(dir) {
			return missing, dir
		}
		missing = slices.Insert(missing, 0, dir)
	}
}

// canKeep tries whether a small answer can be written where a folder is or will be. It leaves
// nothing, so there is nothing to clear away however the command ends.
func canKeep(dir string) error {
	_, there := lacking(dir)
	probe, err := os.CreateTemp(there, ".nines-")
	if err == nil {
		err = cmp.Or(fill(probe, make([]byte, 16<<10)), os.Remove(probe.Name()))
	}
	if err != nil {
		return misused("cannot save the results: %s: %w\nuse -o DIR to save them elsewhere", dir, cmp.Or(errors.Unwrap(err), err))
	}
	return nil
}

// keepAll writes files that do not exist yet, and never through a link. If one fails, it
// removes all that it has made.
func keepAll(dir string, files []keptFile) (err error) {
	made, _ := lacking(dir)
	defer func() {
		if err != nil {
			for _, name := range slices.Backward(made) {
				_ = os.Remove(name) // a folder stays if somebody else has written into it
			}
		}
	}()
	if err := os.MkdirAll(filepath.Clean(dir), 0o777); err != nil {
		return err
	}
	for _, f := range files {
		file, err := os.OpenFile(filepath.Join(dir, f.name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
		if err != nil {
			return err
		}
		made = append(made, file.Name())
		if err := fill(file, f.text); err != nil {
			return err
		}
	}
	return nil
}

func fill(file *os.File, text []byte) error {
	_, err := file.Write(text)
	return cmp.Or(err, file.Sync(), file.Close())
}
