package input

import (
	"errors"
	"fmt"
	"path"
	"slices"

	"nines/experiments/internal/importer/compose"
	"nines/experiments/internal/importer/discovery"
	"nines/experiments/internal/importer/manifests"
)

// listedMax bounds a listing, because a container may mount the whole repository.
const listedMax = 2000

// Why a file that exists has no text.
var (
	errDirectory = errors.New("it is a directory")
	errSpecial   = errors.New("it is a pipe, a socket or a device")
	errTooLarge  = fmt.Errorf("it has more than %d MiB", manifests.BytesMax>>20)
)

// text returns a file that another refers to, such as an env file, in UTF-8, and marks it as referred to. An error
// other than fs.ErrNotExist is a clause that tells the user why the file cannot be read.
func (s *search) text(name string) ([]byte, error) {
	e, err := s.volume.find(name)
	switch {
	case err != nil:
		return nil, err
	case e.mode.IsDir():
		return nil, errDirectory
	case !e.mode.IsRegular(): // opening a pipe could block forever
		return nil, errSpecial
	}
	file, err := s.volume.open(e)
	if err != nil {
		return nil, withoutPath(err)
	}
	defer file.Close()
	text, err := readText(file)
	if len(text) > manifests.BytesMax {
		return nil, errTooLarge
	}
	s.referred[name] = true
	return text, withoutPath(err)
}

// textForProject is text for a Compose project, which has its own notes on the files that it cannot read.
func (s *search) textForProject(name string) ([]byte, error) {
	s.ofProjects[name] = true
	return s.text(name)
}

// noteUnread names a file that exists, if err says that it cannot be read.
func (s *search) noteUnread(name string, err error) {
	if text := compose.NoteOnUnread(name, err); text != "" {
		s.note(text)
	}
}

// Open implements [discovery.Tree].
func (s *search) Open(name string) *discovery.File {
	if s.parsed[name] != nil {
		return s.parsed[name]
	}
	text, err := s.text(name)
	if err == nil {
		s.parsed[name] = discovery.Parse(name, text)
	} else if !errors.Is(err, errDirectory) { // a kustomization may list directories
		s.noteUnread(name, err)
	}
	return s.parsed[name]
}

// Text implements [discovery.Tree].
func (s *search) Text(name string) string {
	text, err := s.text(name)
	s.noteUnread(name, err)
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
