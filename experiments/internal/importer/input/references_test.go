package input

import (
	"fmt"
	"os"
	"path"
	"strings"
	"testing"
)

func TestNamedComposeFiles(t *testing.T) {
	tree(t, files{"p/compose.yaml": "include: [in.yaml, ../out.yaml]\n" + containers("web=${N:-1}"), "p/.env": "N=2",
		"p/a.yaml": scaled(3), "p/b.yaml": scaled(4), "p/in.yaml": containers("in=1"), "out.yaml": containers("out=1")})
	t.Setenv("N", "9")
	for paths, want := range map[string]string{
		"p/compose.yaml":                   "web=2",
		"p/.env p/compose.yaml":            "web=2",
		"p/compose.yaml p/a.yaml p/b.yaml": "web=4",
		"p/compose.yaml p/b.yaml p/a.yaml": "web=3",
		"p":                                "in=1 web=2",
		"p/compose.yaml .":                 "in=1 out=1 web=2",
	} {
		if got := importPaths(t, strings.Fields(paths)...).summary(); got != want {
			t.Errorf("%s: got %q, want %q", paths, got, want)
		}
	}
	t.Chdir("p")
	var s Sources
	if err := s.ReadPaths([]string{"-"}, strings.NewReader(containers("web=${N:-1}")), nil); err != nil || s.summary() != "web=1" {
		t.Errorf("standard input gives %q and %v", s.summary(), err)
	}
}

func TestDroppedFilesHaveNoOrder(t *testing.T) {
	s := drop(t, files{"compose.override.yaml": scaled(3), "compose.yaml": containers("api=$N web=1"), ".env": "N=2"}, "")
	if s.summary() != "api=2 web=3" {
		t.Errorf("got %q", s.summary())
	}
}

func TestLinks(t *testing.T) {
	tree(t, files{"out/env": "N=9", "out/compose.yaml": containers("out=1"), "out/db.yaml": pods("db=1"),
		"a/compose.yaml": "include: [link/compose.yaml]\n" + containers("web=${N:-1}"), "b/web.yaml": pods("web=1"), "c/README": "", "d/README": "",
		"e/dev/db/db.yaml": pods("db=1"), "e/prod/web.yaml": pods("web=3")})
	for link, target := range map[string]string{"a/.env": "../out/env", "a/link": "../out", "b/db.yaml": "../out/db.yaml",
		"c/db.yaml": "../out/db.yaml", "d/compose.yaml": "../out/compose.yaml", "e/prod/db": "../dev/db", "e/prod/up": ".."} {
		if err := os.Symlink(target, link); err != nil {
			t.Skip("this system has no links")
		}
	}
	for paths, want := range map[string]string{
		"a": "web=1", "a/compose.yaml": "web=1", "b": "web=1 ?unopened", "b out/db.yaml": "db=1 web=1", "c": "db=1", "d": "", "e": "db=1 web=3",
	} {
		if got := importPaths(t, strings.Fields(paths)...).summary(); got != want {
			t.Errorf("%s: got %q, want %q", paths, got, want)
		}
	}
}

func TestAnErrorHasTheCommandThatHelps(t *testing.T) {
	tree(t, files{"c/Chart.yaml": chartFile, "c/templates/web.yaml": template, "c/tests/a.yaml": pods("a=1"),
		"prod/kustomization.yaml": "resources: [../base]", "base/kustomization.yaml": "resources: [a.yaml]", "base/a.yaml": pods("a=1")})
	for name, want := range map[string]string{
		"c": "helm template shop c", "c/Chart.yaml": "helm template shop c",
		"prod": "kubectl kustomize prod", "base/kustomization.yaml": "kubectl kustomize base",
	} {
		if err := new(Sources).ReadPaths([]string{name}, nil, nil); !strings.HasSuffix(fmt.Sprint(err), "\n  "+want+" | nines import -") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func FuzzRepository(f *testing.F) {
	f.Add("a/kustomization.yaml", "resources: [../b.yaml]", "b.yaml", pods("web=1"))
	f.Add("compose.yaml", containers("web=1")+network, "a/compose.prod.yaml", scaled(2))
	f.Add("Chart.yaml", chartFile, "templates/a.yaml", template)
	f.Fuzz(func(t *testing.T, a, first, b, second string) {
		outcome := func(files ...File) string {
			var s Sources
			err := s.ReadFiles(files)
			return fmt.Sprint(err, s.summary(), s.told())
		}
		isOneFile := path.Join(".", a) == path.Join(".", b)
		for _, named := range []bool{false, true} {
			one, other := File{strings.NewReader(first), a, named}, File{strings.NewReader(second), b, named}
			if got, reversed := outcome(one, other), outcome(other, one); got != reversed && !isOneFile {
				t.Errorf("got %s, and in the other order %s", got, reversed)
			}
		}
	})
}
