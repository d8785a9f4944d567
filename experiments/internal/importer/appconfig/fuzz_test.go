package appconfig

import (
	"fmt"
	"strings"
	"testing"

	"nines/experiments/internal/importer/workload"
)

func FuzzAsk(f *testing.F) {
	const secret = "hunter2"
	for _, text := range []string{
		"DB_URL=postgres://me:hunter2@hunter2.example.com\n",
		"default: &d {url: 'mysql://hunter2'}\nproduction: {<<: *d, a: [b, {c: *d}], host: <%= ENV['A'] %>}\n",
		`{"ConnectionStrings": {"hunter2": "Server=hunter2;Password=hunter2"}} // a`,
		"a: &a [*a, {b: *a}]",
		"a: &a {b: *a}",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, name := range []string{".env", "application.yml", "appsettings.json", "config/database.yml"} {
			all := []workload.Workload{{Name: "web"}}
			Ask([]File{{Path: name, Text: text}}, all, "")
			if got := fmt.Sprint(all); strings.Contains(got, secret) {
				t.Errorf("a part of %s is in %s", name, got)
			}
		}
	})
}
