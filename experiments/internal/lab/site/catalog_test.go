//go:build !js && !wasip1

package site_test

import (
	"compress/gzip"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const (
	chineseTitle = `/\p{sc=Han}/u.test(text("#title"))`

	// capStart begins the Chinese title of the lesson cap.
	capStart = "CAP：分区期间"
)

// writtenLab returns the folder of nines lab -o.
func writtenLab(t *testing.T) string {
	dir := t.TempDir()
	if out, err := exec.Command(program(t), "lab", "-q", "-o", dir).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return dir
}

// unpacked returns the content of the one gzipped file of a folder that matches a pattern.
func unpacked(t *testing.T, dir, pattern string) string {
	names, _ := filepath.Glob(filepath.Join(dir, pattern))
	if len(names) != 1 {
		t.Fatalf("%s matches %q", pattern, names)
	}
	file, err := os.Open(names[0])
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	r, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	content, err := io.ReadAll(r)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func TestCatalogIsInNoProgram(t *testing.T) {
	dir := writtenLab(t)
	for pattern, want := range map[string]bool{"zh-*": true, "engine-*": false, "reporter-*": false} {
		if has := strings.Contains(unpacked(t, dir, pattern), capStart); has != want {
			t.Errorf("%s has the catalog: %v", pattern, has)
		}
	}
}

// staticLab serves a written lab as any web server would, but lets a test answer for the catalog.
type staticLab struct {
	*tab
	fetches atomic.Int64 // of the catalog
	instead atomic.Pointer[http.HandlerFunc]
}

func newStaticLab(t *testing.T, dir string) *staticLab {
	s, files := &staticLab{}, http.FileServer(http.Dir(dir))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		handler := files
		if strings.HasPrefix(r.URL.Path, "/zh-") {
			s.fetches.Add(1)
			w.Header().Set("Cache-Control", "no-store")
			if instead := s.instead.Load(); instead != nil {
				handler = *instead
			}
		}
		handler.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	s.tab = newBrowser(t, server.URL)
	return s
}

func (s *staticLab) answerWith(handler http.HandlerFunc) { s.instead.Store(&handler) }

func TestCatalogComesWithTheFirstSwitch(t *testing.T) {
	s := newStaticLab(t, writtenLab(t))
	s.open(s.origin + "#lesson=cap")
	s.press("#time", kb.PageUp)
	s.wait(`parseFloat(text("#clock")) > 5`)
	s.press(".link")
	s.wait(`$(".link.troubled") && $(".plot .line[d^=M]") && ` + idle)
	const work = `[parseFloat(text("#clock")), $("#text").value, $("#undo").ariaDisabled].join()`
	before := ask[string](s.tab, work)
	if s.fetches.Load() != 0 {
		t.Error("the English page fetches the catalog")
	}

	s.switchLanguage()
	s.wait(chineseTitle)
	s.findEnglish("cap")
	s.look("switched")
	if after := ask[string](s.tab, work); after != before {
		t.Errorf("the switch turns\n%s\ninto\n%s", before, after)
	}
	s.switchLanguage()
	s.switchLanguage()
	if fetches := s.fetches.Load(); fetches != 1 {
		t.Errorf("the catalog is fetched %d times", fetches)
	}
}

func TestCatalogTranslatesAnEarlierAnswer(t *testing.T) {
	d := newDesigner(t, "")
	d.sketchShop()
	d.use(".ask[value=spof]")
	d.finish("spof")
	d.switchLanguage()
	d.wait(`/\p{sc=Han}/u.test(text(".spof .headline")) && !` + working)
	d.findEnglish("the losses")
}

func TestCatalogThatDoesNotComeIsSaid(t *testing.T) {
	dir := writtenLab(t)
	s := newStaticLab(t, dir)
	s.answerWith(http.NotFound)
	s.open(s.origin + "#lesson=cap&lang=zh")
	s.waitFor("#notice", ".txt.gz: 404")
	if ask[bool](s.tab, chineseTitle) {
		t.Error("the title is translated without a catalog")
	}

	s.answerWith(func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, filepath.Join(dir, "lab.css")) })
	s.press("#language")
	s.press("#language")
	s.waitFor("#notice", "服务器返回的不是 zh-")

	// A server may declare the packing, and then the browser unpacks.
	s.answerWith(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Encoding", "gzip")
		http.ServeFile(w, r, filepath.Join(dir, filepath.Base(r.URL.Path)))
	})
	s.press("#language")
	s.press("#language")
	s.wait(chineseTitle + ` && $("#notice").hidden`)

	s.do(chromedp.Navigate("about:blank"))
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.faults = slices.DeleteFunc(s.faults, func(fault string) bool { return strings.Contains(fault, "404") })
}
