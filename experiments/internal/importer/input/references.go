package input

import (
	"cmp"
	"errors"
	"path"
	"slices"

	"nines/experiments/internal/importer/discovery"
	"nines/experiments/internal/importer/manifests"
)

// listedMax bounds a listing, because a container may mount the whole repository.
const listedMax = 2000

var errNoText = errors.New("it is not a regular file, or is too large")

// text returns a file that another refers to, such as an env file, in UTF-8, and marks it as referred to.
func (s *search) text(name string) ([]byte, error) {
	e, err := s.volume.find(name)
	if errors.Is(err, errOutside) && path.Base(name) == ".env" {
		s.note("skipped links that lead outside the given paths: " + pathList([]string{name}))
	}
	if err != nil || !e.mode.IsRegular() {
		return nil, cmp.Or(err, errNoText)
	}
	file, err := s.volume.open(e)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	text, err := readText(file)
	if len(text) > manifests.BytesMax {
		return nil, errNoText
	}
	s.referred[name] = true
	return text, err
}

// Open implements [discovery.Tree].
func (s *search) Open(name string) *discovery.File {
	if s.parsed[name] == nil {
		if text, err := s.text(name); err == nil {
			s.parsed[name] = discovery.Parse(name, text)
		}
	}
	return s.parsed[name]
}

// Text implements [discovery.Tree].
func (s *search) Text(name string) string {
	text, _ := s.text(name) // what cannot be read is absent
	return string(text)
}

// List implements [discovery.Tree]. It walks breadth first, and stops after about listedMax entries.
func (s *search) List(dir string) (files []string) {
	top, err := s.volume.find(dir)
	if err != nil || !top.mode.IsDir() {
		return nil
	}
	for queue, n := []entry{top}, 0; len(queue) > 0 && n < listedMax; queue = queue[1:] {
		entries, _ := s.volume.entries(queue[0]) // what cannot be listed is absent
		n += len(entries)
		for _, e := range entries {
			switch {
			case e.isOutside || isHidden(path.Base(e.path)): // isOutside: a link that leaves the paths the user gave
			case e.mode.IsRegular():
				files = append(files, e.path)
			case e.mode.IsDir() && e.link == "":
				queue = append(queue, e)
			}
		}
	}
	slices.Sort(files)
	return files
}
