package bundle

import (
	"bytes"
	"cmp"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"
)

// contentTypes does not come from the system, where Windows may call a script text/plain.
var contentTypes = map[string]string{
	".html": "text/html; charset=utf-8",
	".css":  "text/css; charset=utf-8",
	".js":   "text/javascript; charset=utf-8",
	".json": "application/json",
	".svg":  "image/svg+xml",
	".gz":   "application/gzip",
}

// ServeHTTP serves the files and nothing else, to a browser on the same machine.
func (f Files) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	header := w.Header()
	header.Set("X-Content-Type-Options", "nosniff")
	name := cmp.Or(strings.TrimPrefix(r.URL.Path, "/"), indexName)
	data, found := f[name]
	switch {
	case !isLoopback(r.Host):
		http.Error(w, "The lab only accepts requests for 127.0.0.1 or localhost. To publish it, use nines lab -o DIR.", http.StatusForbidden)
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		header.Set("Allow", "GET, HEAD")
		http.Error(w, "The lab only serves files.", http.StatusMethodNotAllowed)
	case !found:
		http.NotFound(w, r)
	default:
		header.Set("Content-Type", cmp.Or(contentTypes[path.Ext(name)], "application/octet-stream"))
		header.Set("Cache-Control", "no-cache") // the next lab on this port may be another one
		if path.Ext(name) == ".gz" {
			header.Set("Cache-Control", "max-age=31536000, immutable")
		}
		http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(data))
	}
}

// isLoopback tells whether a Host header names this machine. Another site can point its own
// name at 127.0.0.1 to read the scenario (DNS rebinding), but the browser then sends that name.
// Any port will do, because a tunnel may change it.
func isLoopback(host string) bool {
	name := (&url.URL{Host: host}).Hostname()
	return slices.Contains([]string{"127.0.0.1", "::1", "localhost"}, strings.ToLower(name))
}
