package lab

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
)

func TestATitleNamesWhatCouldBeAnother(t *testing.T) {
	const scenario = `systems: {db: {kind: primary}, web: {kind: service, calls: {db: {}}}}
load: {left: {calls: db, open: 5/s}, right: {calls: web, open: 5/s}}
faults: {cut: {crash: db.1, at: 1s, for: 1s}}
measure: {to: 3s}
labels: {load: {left: users}, faults: {cut: partition}}
`
	for _, c := range []struct {
		measure, setting string
		want             Text
	}{
		{"stale(left, during cut)", "", Text{"Stale reads · users · during partition", "陈旧读比例 · 用户 · 网络分区期间"}},
		{"stale(left)", "load.right=~", Text{"Stale reads", "陈旧读比例"}},
		{"yield(left+right, reads)", "", Text{"Availability for reads · all clients", "读请求可用性 · 所有客户端"}},
		{"latency(right, p100)", "", Text{"Maximum latency · right", "延迟最大值 · right"}},
		{"calls(web, failed, db)", "", Text{"Failed calls · web · calls to db", "失败的调用数 · web · 对 db 的调用"}},
		{"queue(web)", "", Text{"Waiting requests · web", "排队的请求数 · web"}},
		{"lost(db)", "", Text{"Acknowledged writes lost", "丢失的已确认写入数"}},
		{"lost(db)", "systems.other={kind: raft}", Text{"Acknowledged writes lost · db", "丢失的已确认写入数 · db"}},
		{"rto(left, cut)", "", Text{"Recovery time · users", "恢复时间 · 用户"}},
	} {
		settings := []string{`measure.report=["` + c.measure + `"]`}
		if c.setting != "" {
			settings = append(settings, c.setting)
		}
		file, err := decode.File("a", []byte(scenario), settings, registry)
		if err != nil {
			t.Fatal(err)
		}
		if got := titleOf(file, file.Variants[0].Asked[0]); got != c.want {
			t.Errorf("%s is %q, want %q", c.measure, got, c.want)
		}
	}
}

// The page groups estimates by their titles.
func TestTitlesOfLessonsAreTranslatedAndDistinct(t *testing.T) {
	for _, name := range registry.Shipped(experiments.Lessons) {
		raw, _ := registry.Open(experiments.Lessons, name)
		file, err := Source{Name: name, Text: string(raw)}.Decode(registry)
		if err != nil {
			t.Fatal(err)
		}
		all, measures := candidates(file, Source{}.shown(file), registry), make(map[string]string)
		for _, v := range file.Variants {
			all = append(all, slices.DeleteFunc(slices.Clone(v.Measures), func(e experiments.Expression) bool { return !isAbout(file, e) })...)
		}
		for _, e := range all {
			title := titleOf(file, e)
			if brief, _, _ := strings.Cut(title.English, " · "); strings.HasPrefix(title.Chinese, brief) {
				t.Errorf("%s: add to experiments/internal/present/language/zh/briefs.txt, without the capital:\n< %s\n> THE CHINESE", name, brief)
			}
			for _, said := range []string{title.English, title.Chinese} {
				if other, taken := measures[said]; taken && other != e.Text {
					t.Errorf("%s: %q is the title of %s and of %s", name, said, other, e.Text)
				}
				measures[said] = e.Text
			}
		}
	}
}
