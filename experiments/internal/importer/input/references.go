package input

import (
	"cmp"
	"encoding/json"
	"errors"
	"path"
	"slices"
	"strings"

	"nines/experiments/internal/importer/compose"
	"nines/experiments/internal/importer/discovery"
	"nines/experiments/internal/importer/manifests"
)

// listedMax bounds a listing, because a container may mount the whole repository.
const listedMax = 2000

var errNoText = errors.New("it is no regular file, or too large")

// text returns a file that another refers to, in UTF-8.
func (s *search) text(name string) ([]byte, error) {
	e, err := s.volume.find(name)
	if errors.Is(err, errOutside) && path.Base(name) == ".env" {
		s.note("skipped links that lead outside the given paths: " + shown([]string{name}))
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

// List implements [discovery.Tree]. Of a large directory it returns the upper levels.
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
			case e.isOutside || isHidden(path.Base(e.path)):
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

// loaded is the outcome of reading a description of Compose.
type loaded struct {
	project *compose.Project
	err     error
}

func (s *search) load(d *discovery.Description) (*compose.Project, error) {
	l, known := s.loaded[d]
	if !known {
		l.project, l.err = s.loadOnce(d)
		s.loaded[d] = l
	}
	return l.project, l.err
}

func (s *search) loadOnce(d *discovery.Description) (*compose.Project, error) {
	var files []compose.File
	for _, f := range d.Files {
		if f.Problem != nil {
			return nil, f.Problem
		}
		files = append(files, compose.File{Path: f.Path, Text: f.Text})
	}
	o := compose.Options{Profiles: s.Profiles}
	if files[0].Path != stdinName { // which has no directory
		o.Read, o.List = s.text, s.List
	}
	if len(d.Projects) > 1 {
		files = []compose.File{including(d.Projects)}
	}
	return compose.Load(files, o)
}

// including returns a file that includes several projects, so that each keeps its directory and its .env.
func including(projects [][]*discovery.File) compose.File {
	text := "include:\n"
	for _, files := range projects {
		var paths []string
		for _, f := range files {
			paths = append(paths, strings.ReplaceAll(f.Path, "$", "$$"))
		}
		list, _ := json.Marshal(paths) // strings cannot fail
		text += "  - path: " + string(list) + "\n"
	}
	return compose.File{Path: "the joined projects", Text: []byte(text)}
}
