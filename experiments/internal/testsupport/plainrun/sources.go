package plainrun

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"

	"nines/experiments"
)

// allKinds is the package that imports every kind. A run depends only on those that it has.
const allKinds = "nines/experiments/systems"

// core are the packages that, with their imports, read, run and evaluate any scenario.
var core = []string{allKinds, "nines/experiments/scenariotest"}

// source is a package as go list describes it.
type source struct {
	ImportPath, Dir     string
	GoFiles, EmbedFiles []string
	Imports             []string
	Module              struct {
		Main    bool
		Version string
	}

	version string // of its module, or in nines the hash of its files
}

// sources has packages by their import paths.
type sources map[string]source

// listed reads the files once, at about the time when the test was compiled from them.
var listed = sync.OnceValues(list)

func list() (sources, error) {
	command := exec.Command("go", append([]string{"list", "-deps", "-json=ImportPath,Dir,GoFiles,EmbedFiles,Imports,Module"}, core...)...)
	command.Stderr = os.Stderr
	out, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	all := make(sources)
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		var p source
		if err := decoder.Decode(&p); err != nil {
			return nil, err
		}
		if p.version, err = p.readVersion(); err != nil {
			return nil, err
		}
		all[p.ImportPath] = p
	}
	return all, nil
}

func (p source) readVersion() (string, error) {
	if !p.Module.Main {
		return p.Module.Version, nil
	}
	hash := sha256.New()
	for _, name := range slices.Concat(p.GoFiles, p.EmbedFiles) {
		text, err := os.ReadFile(filepath.Join(p.Dir, name))
		if err != nil {
			return "", err
		}
		fmt.Fprintf(hash, "%s %x\n", name, sha256.Sum256(text))
	}
	return fmt.Sprintf("%x", hash.Sum(nil)), nil
}

// behind returns the version of each package that can take part in a run, by import path.
func (all sources) behind(s *experiments.Scenario) map[string]string {
	pending := slices.Clone(core)
	for _, system := range s.Systems {
		pending = append(pending, packageOf(reflect.TypeOf(system.Options)))
	}
	for _, fault := range s.Faults {
		pending = append(pending, packageOf(reflect.TypeOf(fault.Harm)))
	}
	versions := make(map[string]string)
	for ; len(pending) > 0; pending = pending[1:] {
		path := pending[0]
		if _, seen := versions[path]; seen {
			continue
		}
		versions[path] = all[path].version
		for _, imported := range all[path].Imports {
			onlyRegistered := path == allKinds && strings.HasPrefix(imported, allKinds+"/")
			if !onlyRegistered {
				pending = append(pending, imported)
			}
		}
	}
	return versions
}

func packageOf(t reflect.Type) string {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t.PkgPath()
}
