package bundle

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"sync"

	"nines/experiments/internal/lab"
	"nines/experiments/internal/platform/tool"
	"nines/experiments/internal/present/language"
)

const (
	indexName    = "index.html"
	loaderName   = "wasm_exec.js"
	manifestName = "lab.json"
)

// Files are the contents of a lab by name. There are no folders among them.
type Files map[string][]byte

// Start is what the page shows first.
type Start struct {
	Language string    `json:"language"` // "en" or "zh"; empty: the page chooses
	Scenario *Scenario `json:"scenario"` // nil: the page chooses
}

// Scenario is a scenario that needs no other file.
type Scenario struct {
	Name string `json:"name"`
	Text string `json:"text"` // empty: the shipped lesson of that name
}

// manifest is the content of lab.json.
type manifest struct {
	Version  string   `json:"version"`
	Engine   download `json:"engine"`
	Reporter download `json:"reporter"`
	Lessons  download `json:"lessons"` // Units with their texts
	Catalog  download `json:"catalog"` // the Chinese one, which the programs lack
	Start
	Units []lab.Unit `json:"units"`
	Path  []string   `json:"path"` // the lessons for a newcomer
}

// awaited returns the programs that are not there yet.
func (m manifest) awaited() (all []*building) {
	for _, d := range []download{m.Engine, m.Reporter} {
		if d.Building != nil {
			all = append(all, d.Building)
		}
	}
	return all
}

// download tells the page where a file is, and how long its progress bar is.
type download struct {
	Building *building `json:"building,omitempty"` // there is no file yet
	File     string    `json:"file"`
	Bytes    int       `json:"bytes"`
}

// building is how far a program has come.
type building struct {
	Program string  `json:"program"` // its key in the manifest
	Share   float64 `json:"share"`
	Failed  bool    `json:"failed"`
}

// Assemble returns a lab. The files of the page lie at the root of site.
func Assemble(site fs.FS, programs Programs, start Start) (Files, error) {
	d, err := newDraft(site, start)
	if err != nil {
		return nil, err
	}
	d.add(programs)
	return d.snapshot(), nil
}

// draft is a lab whose manifest can still change.
type draft struct {
	files    Files
	manifest manifest
}

func newDraft(site fs.FS, start Start) (draft, error) {
	entries, err := fs.ReadDir(site, ".")
	if err != nil {
		return draft{}, err
	}
	files := Files{}
	for _, entry := range entries {
		if files[entry.Name()], err = fs.ReadFile(site, entry.Name()); err != nil {
			return draft{}, err
		}
	}
	d := draft{files, manifest{Version: tool.Version, Start: start}}
	d.manifest.Catalog = files.add("zh", ".txt.gz", packedCatalog())
	err = d.addCourse()
	return d, err
}

// packedCatalog fits the programs, because they are built from the source of this one.
var packedCatalog = sync.OnceValue(func() []byte { return gzipped([]byte(language.Source())) })

func (d *draft) add(programs Programs) {
	d.files[loaderName] = programs.Loader
	d.manifest.Engine = d.files.addProgram(engineName, programs.Engine)
	d.manifest.Reporter = d.files.addProgram(reporterName, programs.Reporter)
}

// snapshot returns the files with the manifest. Later changes do not reach them.
func (d *draft) snapshot() Files {
	files := maps.Clone(d.files)
	text, _ := json.MarshalIndent(d.manifest, "", "  ") // of texts and finite numbers
	files[manifestName] = append(text, '\n')
	return files
}

func (f Files) addProgram(name string, program []byte) download {
	if len(program) == 0 {
		return download{Building: &building{Program: name}}
	}
	return f.add(name, ".wasm.gz", program)
}

// add names a file after its content, so that no cache can deliver an older one.
func (f Files) add(name, extension string, data []byte) download {
	name += "-" + checksum(data)[:16] + extension
	f[name] = data
	return download{File: name, Bytes: len(data)}
}

func checksum(data []byte) string { return fmt.Sprintf("%x", sha256.Sum256(data)) }
