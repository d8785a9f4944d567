package handin

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"

	"nines/experiments/internal/platform/untrusted"
)

// budget is what a zip file may still unpack to, with the zip files in it.
type budget struct{ bytes, files uint64 }

// A zip file within another has a small budget, so that one student cannot use up that of the class.
var outermost, inner = budget{4 << 30, 50_000}, budget{64 << 20, 2_000}

const (
	zipDepthMax  = 4
	pathDepthMax = 32
)

var errTooLarge = errors.New("the zip file is too large or too deeply nested: unpack it")

func (e *entry) unzip(use func([]*entry)) error {
	file, err := e.open()
	if err != nil {
		return err
	}
	defer file.Close()
	own := outermost
	content, isOnDisk := file.(io.ReaderAt)
	if !isOnDisk {
		if own = inner; len(e.budgets) == zipDepthMax || uint64(e.info.Size()) > inner.bytes {
			return errTooLarge
		}
		raw, err := io.ReadAll(file)
		if err != nil {
			return err
		}
		content = bytes.NewReader(raw)
	}
	r, err := zip.NewReader(content, e.info.Size())
	if err != nil && err != zip.ErrInsecurePath {
		return err
	}
	budgets := append([]*budget{&own}, e.budgets...)
	if !charge(budgets, r.File) {
		return errTooLarge
	}
	members := make([]member, len(r.File))
	for i, f := range r.File {
		members[i] = member{f, pathOf(f)}
	}
	use(entriesOf(members, budgets))
	return nil
}

// charge goes by the sizes that the files declare; archive/zip reads no more than these.
func charge(budgets []*budget, files []*zip.File) bool {
	cost := budget{files: uint64(len(files))}
	for _, f := range files {
		cost.bytes += min(f.UncompressedSize64, outermost.bytes+1)
	}
	if slices.ContainsFunc(budgets, func(b *budget) bool { return b.bytes < cost.bytes || b.files < cost.files }) {
		return false
	}
	for _, b := range budgets {
		b.bytes, b.files = b.bytes-cost.bytes, b.files-cost.files
	}
	return true
}

// member is a file of a zip file, with its path from some folder. The fs.FS of archive/zip
// cannot open names that are not UTF-8 or come twice.
type member struct {
	*zip.File
	path []string
}

// pathOf returns the names in a path. The last is empty if it is that of a folder.
func pathOf(f *zip.File) (path []string) {
	for name := range strings.SplitSeq(f.Name, "/") {
		if strings.Contains(name, `\`) { // a separator of Windows, or half a character of GBK
			name = untrusted.Name(name, "")
		}
		path = append(path, strings.Split(name, `\`)...)
	}
	last := path[len(path)-1]
	// With .. a file could be listed under the name of another student.
	path = slices.DeleteFunc(path[:len(path)-1], func(name string) bool { return strings.Trim(name, ".") == "" })
	return append(path[:min(len(path), pathDepthMax)], strings.TrimRight(last, "."))
}

func entriesOf(members []member, budgets []*budget) (all []*entry) {
	folders := map[string][]member{}
	for _, m := range members {
		if name := m.path[0]; len(m.path) > 1 {
			folders[name] = append(folders[name], member{m.File, m.path[1:]})
		} else if name != "" {
			all = append(all, &entry{name: name, info: m.FileInfo(), open: m.Open, err: m.refusal(), budgets: budgets})
		}
	}
	for name, inside := range folders {
		all = append(all, &entry{name: name, entries: func() ([]*entry, error) { return entriesOf(inside, budgets), nil }})
	}
	slices.SortStableFunc(all, func(a, b *entry) int { return strings.Compare(a.name, b.name) })
	return all
}

func (m member) refusal() error {
	const encrypted = 1
	switch {
	case m.Flags&encrypted != 0:
		return errors.New("the zip file has a password: unpack it")
	case !m.Mode().IsRegular():
		return errIrregular
	}
	return nil
}
