package cli_test

import (
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments/cli"
)

var (
	generated      = regexp.MustCompile(`(?ms)^<!-- explain: .*?^<!-- end -->$`)
	commandLine    = regexp.MustCompile(`(?m)^ *(\$ |\./)?(nines [a-z]+|go (run|test|build|install)|\.ci/\w+)\b.*$`)
	indentedBlock  = regexp.MustCompile(`(?m)^\n(    .*\n)+`)
	commandInProse = regexp.MustCompile("(?:`|\\*\\*)nines ([a-z]+)([^`*]*)")
	flagInProse    = regexp.MustCompile(`\s(--?[a-z][a-z-]*)`)
	pathInProse    = regexp.MustCompile("(?:`|`go [^`]*? \\./)((?:\\.ci|docs|experiments|nodes|sim|network|workloads|plots)/[\\w./-]*\\w)[` ]")
)

// TestManualCommands runs only the blocks that are labelled sh, so no command may stand in another.
func TestManualHasNoUntestedBlock(t *testing.T) {
	for _, page := range manualPages(t) {
		text := projectFile(t, page)
		for _, m := range testedElsewhere.FindAllStringSubmatch(text, -1) {
			if file, name := m[1], m[2]; !strings.Contains(projectFile(t, file), name) {
				t.Errorf("%s: %s has no %s", page, file, name)
			}
		}
		if strings.HasPrefix(page, "docs/reference/") {
			continue
		}
		text = generated.ReplaceAllString(text, "")
		blocks := indentedBlock.FindAllString(fenced.ReplaceAllString(text, ""), -1)
		for _, b := range codeBlocks(text) {
			if !slices.Contains([]string{"sh", "text", "go"}, b.language) {
				blocks = append(blocks, b.text)
			}
		}
		for _, line := range commandLine.FindAllString(strings.Join(blocks, "\n"), -1) {
			t.Errorf("%s: no test runs %q", page, line)
		}
	}
}

// A sentence names a command without its files, so it cannot be run. Its words must exist.
func TestManualNamesWhatExists(t *testing.T) {
	t.Parallel()
	helps := map[string]string{}
	for _, page := range manualPages(t) {
		prose := fenced.ReplaceAllString(projectFile(t, page), "")
		for _, m := range commandInProse.FindAllStringSubmatch(prose, -1) {
			command := m[1]
			if _, known := helps[command]; !known {
				var out strings.Builder
				if cli.Main([]string{command, "--help"}, nil, &out, &out) != cli.Met {
					t.Errorf("%s: %s", page, &out)
				}
				helps[command] = out.String()
			}
			for _, flag := range flagInProse.FindAllStringSubmatch(m[2], -1) {
				if !regexp.MustCompile(`\s` + flag[1] + `[\s,]`).MatchString(helps[command]) {
					t.Errorf("%s: nines %s has no flag %s", page, command, flag[1])
				}
			}
		}
		for _, m := range pathInProse.FindAllStringSubmatch(prose, -1) {
			if _, err := fs.Stat(project, m[1]); err != nil {
				t.Errorf("%s: %v", page, err)
			}
		}
	}
}

// Messages and comments send their readers to pages, too.
func TestManualHasThePagesThatTheSourceNames(t *testing.T) {
	t.Parallel()
	pageName := regexp.MustCompile(`(?:^|[^\w/]|\.\./)(docs/(?:[a-z]+/)*[a-z-]+\.md)`)
	err := fs.WalkDir(project, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case slices.Contains([]string{".git", "_frozen", "e627590", "products"}, entry.Name()) || slices.Contains([]string{"docs", "results", "dist"}, name):
			return fs.SkipDir // products quote their makers' manuals
		case entry.IsDir() || !slices.Contains([]string{".go", ".txt", ".yaml", ".yml", ".html", ".js", ".md"}, path.Ext(name)) && path.Dir(name) != ".ci":
			return nil
		}
		if text := projectFile(t, name); strings.Contains(text, "docs/") {
			for _, m := range pageName.FindAllStringSubmatch(text, -1) {
				if _, err := fs.Stat(project, m[1]); err != nil {
					t.Errorf("%s: %v", name, err)
				}
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestManualPicturesTheFolders(t *testing.T) {
	var folders, pictured []string
	for _, pattern := range []string{"experiments/*", "experiments/internal/*/*"} {
		names, _ := fs.Glob(project, pattern) // the patterns are well formed
		for _, name := range names {
			if files, _ := fs.Glob(project, name+"/*.go"); len(files) > 0 {
				folders = append(folders, name)
			}
		}
	}
	picture := projectFile(t, "docs/pictures/architecture.svg")
	for _, m := range regexp.MustCompile(`class="(?:names|folder)"[^>]*>([^<]*)`).FindAllStringSubmatch(picture, -1) {
		pictured = append(pictured, strings.Fields(m[1])...)
	}
	for _, folder := range folders {
		group := strings.TrimPrefix(path.Dir(folder), "experiments/")
		if !slices.Contains(pictured, path.Base(folder)) || !slices.Contains(pictured, group) {
			t.Errorf("the picture lacks %s", folder)
		}
	}
	for _, name := range pictured {
		exists := slices.ContainsFunc([]string{"", "nodes/", "experiments/", "experiments/internal/*/"}, func(parent string) bool {
			found, _ := fs.Glob(project, parent+name)
			return len(found) > 0
		})
		if !exists {
			t.Errorf("the picture has %s, which is no folder", name)
		}
	}
	if strays, _ := fs.Glob(project, "experiments/internal/*"); slices.ContainsFunc(strays, func(name string) bool {
		return !slices.Contains(pictured, strings.TrimPrefix(name, "experiments/"))
	}) {
		t.Errorf("the picture lacks one of %v: put a new internal package under what it serves", strays)
	}
}

func TestManualMapsTheFilesOfTheRootPackage(t *testing.T) {
	section := captured(t, "(?s)## The files of `experiments`(.*?)\n## ", projectFile(t, "docs/architecture.md"))
	var mapped []string
	for _, name := range regexp.MustCompile(`\w+\.go`).FindAllString(section, -1) {
		mapped = append(mapped, "experiments/"+name)
	}
	slices.Sort(mapped)
	files, _ := fs.Glob(project, "experiments/*.go") // the pattern is well formed
	files = slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") })
	if !slices.Equal(mapped, files) {
		t.Errorf("docs/architecture.md maps\n%v\nbut the files are\n%v", mapped, files)
	}
}
