package input

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"nines/experiments/internal/importer/manifests"
	testtier "nines/sim/tier"
)

func TestAnOverrideNeedsNoServices(t *testing.T) {
	for _, override := range []string{
		"networks:\n  default: {external: true, name: edge}\n", "volumes:\n  data:\n", "name: shop\n", "version: '3'\nservices: {}\n",
		"x-notes: [a]\n", "---\nsecrets: {key: {file: key.txt}}\n---\n", `{"networks": {"default": {"name": "edge"}}}`,
		"services: {web: {mem_reservation: 1g}}\n", "services:\n  web:\n",
	} {
		tree(t, files{"compose.yaml": containers("web=2"), "more.yaml": override, "compose.override.yaml": override})
		for _, paths := range []string{"compose.yaml more.yaml", "more.yaml compose.yaml", "compose.yaml compose.override.yaml"} {
			if s := importPaths(t, strings.Fields(paths)...); s.summary() != "web=2" || s.Notes != nil {
				t.Errorf("%s with %q: got %q and %s", paths, override, s.summary(), s.told())
			}
		}
		const want = "more.yaml: this file is in no known format by itself: if it overrides a Compose file, name both"
		if err := new(Sources).ReadPaths([]string{"more.yaml"}, nil, nil); fmt.Sprint(err) != want {
			t.Errorf("%q alone: got %v", override, err)
		}
	}
}

func TestADefaultOverrideWithoutServicesIsApplied(t *testing.T) {
	tree(t, files{
		"compose.yaml":          "services: {edge: {image: nginx, configs: [site.conf]}, web: {image: a}}\nconfigs: {site.conf: {content: none}}",
		"compose.override.yaml": "configs: {site.conf: {content: 'proxy_pass http://web:8080;'}}",
	})
	s := importPaths(t, ".")
	if all, _ := s.Workloads(); fmt.Sprint(all[0].Calls) != "[web]" || s.Notes != nil {
		t.Errorf("edge calls %q; %s", all[0].Calls, s.told())
	}
}

func TestOtherFilesAreNoOverrides(t *testing.T) {
	for _, text := range []string{"networks: {}\nreplicaCount: 2\n", "[name]", "# nothing\n"} {
		tree(t, files{"compose.yaml": containers("web=2"), "more.yaml": text})
		if err := new(Sources).ReadPaths([]string{"compose.yaml", "more.yaml"}, nil, nil); !strings.HasPrefix(fmt.Sprint(err), "more.yaml: ") {
			t.Errorf("%q: got %v", text, err)
		}
	}
}

func TestAnInvalidOverrideIsRefusedWithItsLine(t *testing.T) {
	tree(t, files{"compose.yaml": containers("web=2"), "more.yaml": "volumes:\n\tdata: {}\n"})
	if err := new(Sources).ReadPaths([]string{"compose.yaml", "more.yaml"}, nil, nil); !strings.HasPrefix(fmt.Sprint(err), "more.yaml:2: ") {
		t.Errorf("got %v", err)
	}
}

func TestAnOversizedFileIsRefusedForItsSize(t *testing.T) {
	testtier.Middle(t)
	padding := strings.Repeat("x", manifests.BytesMax)
	for _, text := range []string{"services: {web: {image: a}}\n#" + padding, `{"x-a": "` + padding + `", "services": {"web": {"image": "a"}}}`, "x-a: " + padding} {
		if err := new(Sources).Read("f", strings.NewReader(text)); !strings.Contains(fmt.Sprint(err), "at most 16 MiB") {
			t.Errorf("%.30q: got %v", text, err)
		}
	}
}

// unreadables create something that has no text at a path, by the reason that a note must give.
var unreadables = map[string]func(path string) error{
	"it is a directory":   func(path string) error { return os.Mkdir(path, 0o777) },
	"it is a broken link": func(path string) error { return os.Symlink("gone", path) },
	"it is behind a link that leads outside the given paths": func(path string) error { return os.Symlink("../out", path) },
}

func TestAFileThatExistsButIsNotReadIsNamed(t *testing.T) {
	const web = "services: {web: {image: a, %s}}\n"
	for _, c := range []struct{ name, file, text string }{
		{".env", "compose.yaml", fmt.Sprintf(web, "")},
		{".env.example", "compose.yaml", fmt.Sprintf(web, "")},
		{"vars", "compose.yaml", fmt.Sprintf(web, "env_file: [{path: vars, required: false}]")},
		{"base", "compose.yaml", fmt.Sprintf(web, "extends: {file: base, service: a}")},
		{"part", "compose.yaml", fmt.Sprintf(web, "") + "include: [part]"},
		{"site", "compose.yaml", fmt.Sprintf(web, "volumes: ['./site:/etc/site.conf']")},
		{"vars", "kustomization.yaml", "resources: [.web.yaml]\nconfigMapGenerator: [{name: a, envs: [vars]}]"},
	} {
		for why, create := range unreadables {
			tree(t, files{"p/" + c.file: c.text, "p/.web.yaml": pods("web=1"), "out": "A=1"})
			if create("p/"+c.name) != nil {
				continue // not every system has links
			}
			s := importPaths(t, "p")
			_, notes := s.Workloads()
			told := fmt.Sprint(s.Notes, notes)
			if want := "p/" + c.name + " was not read: " + why + "."; strings.Count(told, want) != 1 {
				t.Errorf("got %s, want once %q", told, want)
			}
		}
	}
}
