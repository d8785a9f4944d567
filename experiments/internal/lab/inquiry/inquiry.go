package inquiry

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/find"
	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/present"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/computed"
)

// Question is asked of one variant.
type Question struct {
	Sort    string `json:"sort"` // review, spof or most
	Name    string `json:"name"`
	Text    string `json:"text"`
	Variant string `json:"variant"`
	Load    string `json:"load"` // that grows, for most; empty: the first that can
}

// Answer is what is known.
type Answer struct {
	Tone    layout.Tone                        `json:"tone"` // empty if nothing was demanded
	Words   map[language.Language]layout.Brief `json:"words"`
	Plays   []*Play                            `json:"plays"` // for each finding; nil if no run can show it
	Marks   []Mark                             `json:"marks"`
	Command string                             `json:"command"` // gives these numbers, at least in the end
	Review  *Reviewed                          `json:"review"`  // nil for the other questions
}

// Mark belongs to a system or a zone.
type Mark struct {
	Name string `json:"name"`
	Sort string `json:"sort"` // stops, degrades, undecided or bottleneck
}

// Progress has an Answer if more is known than before.
type Progress struct {
	Share  float64 `json:"share"` // of the work that may be needed
	Answer *Answer `json:"answer,omitempty"`
}

// asking is one question under way.
type asking struct {
	Question
	registry *experiments.Registry
	file     *experiments.File
	scenario *experiments.Scenario
	tell     func(Progress)
	share    float64
	assumed  bool             // the file has typical rates that the text lacks
	plays    map[string]*Play // by the name of a failure mode

	products *document.Node // that the text defines itself; may be nil
}

// The defaults of the commands. A worker of a browser has one thread, and about so much room for runs.
const (
	seed    = 1
	workers = 1
	memory  = 1 << 30
)

var errNoUsers = errors.New("this design has no workload: add users, because each question is about their requests")

// Ask answers a question. An error says why there is no answer.
func Ask(q Question, reg *experiments.Registry, tell func(Progress)) (Answer, error) {
	raw := []byte(q.Text)
	doc, err := document.Parse(q.Name, raw)
	if err != nil {
		return Answer{}, err
	} else if doc.Root.Get("systems") == nil { // the empty design
		return Answer{}, errNoUsers
	}
	file, err := decode.File(q.Name, raw, answer.Ending(q.Name, raw, reg), reg)
	if err != nil {
		return Answer{}, err
	}
	i := slices.IndexFunc(file.Variants, func(s *experiments.Scenario) bool { return s.Name == q.Variant })
	ask := map[string]func(*asking) (Answer, error){"spof": (*asking).spof, "review": (*asking).review, "most": (*asking).most}[q.Sort]
	switch {
	case i < 0 || ask == nil:
		return Answer{}, fmt.Errorf("unknown question %q or variant %q", q.Sort, q.Variant)
	case file.Variants[i].Computed():
		return Answer{}, fmt.Errorf("with %s, no requests are simulated: remove that setting, because each question is about requests", computed.Setting(file.Variants[i]))
	case !slices.ContainsFunc(file.Variants[i].Loads, answer.CanGrow):
		return Answer{}, errNoUsers
	}
	s := file.Variants[i]
	a := &asking{
		Question: q, registry: reg, file: file, scenario: s, tell: tell,
		plays: map[string]*Play{}, products: doc.Root.Get("products"),
	}
	if reasons := judge.Unmodelled(s); reasons != nil {
		notEvaluated := func(l language.Language) layout.Document { return present.NotEvaluated(reasons, l) }
		return worded(notEvaluated, a.command("review", a.only()...), nil), nil
	}
	return ask(a)
}

func (a *asking) progress(done, total int64) { a.advance(min(1, float64(done)/float64(total))) }

// advance tells a hundred times at most.
func (a *asking) advance(share float64) {
	if share >= a.share+0.01 {
		a.share = share
		a.tell(Progress{Share: share})
	}
}

func (a *asking) command(verb string, flags ...string) string {
	return present.Program("nines").Command(slices.Concat([]string{verb, a.Name + ".yaml"}, flags)...)
}

// only returns the flag that chooses the variant.
func (a *asking) only() []string {
	if len(a.file.Variants) == 1 {
		return nil
	}
	return []string{"--variant", a.Variant}
}

// worded returns the answer that a document has in each language. play is asked for the key of each finding.
func worded(document func(language.Language) layout.Document, command string, play func(key string) *Play) Answer {
	out := Answer{Command: command, Words: make(map[language.Language]layout.Brief)}
	for _, l := range []language.Language{language.English, language.Chinese} {
		out.Words[l] = document(l).Brief()
	}
	out.Tone = out.Words[language.English].Tone
	for _, f := range out.Words[language.English].Findings {
		out.Plays = append(out.Plays, play(f.Key))
	}
	return out
}

// documentOf words an answer, which is running if more is to come.
func documentOf(found answer.Answer, running bool) func(language.Language) layout.Document {
	return func(l language.Language) layout.Document {
		return present.Document(found, present.Source{Language: l, Running: running})
	}
}

func (a *asking) spof() (Answer, error) {
	var study *spof.Study
	o := spof.Options{Registry: a.registry, Seed: seed, Workers: workers, Progress: a.progress}
	o.Interim = func(r *spof.Result) { a.tell(Progress{a.share, new(a.weaknesses(study, r, true))}) }
	study, err := spof.New(a.file, a.scenario, o)
	if err != nil {
		return Answer{}, err
	}
	r, err := study.Run()
	if err != nil {
		return Answer{}, err
	}
	return a.weaknesses(study, r, false), nil
}

func (a *asking) weaknesses(study *spof.Study, r *spof.Result, running bool) Answer {
	unnamed := *r
	unnamed.Variant = "" // the page shows which one it is
	found := &answer.Weaknesses{Result: &unnamed}
	found.Qualify(a.file)
	out := worded(documentOf(found, running), a.command("spof", a.only()...), func(key string) *Play {
		i := slices.IndexFunc(r.Losses, func(l *spof.Loss) bool { return present.LossKey(l) == key })
		return a.playLoss(study, r, r.Losses[i], key)
	})
	for _, outcome := range []spof.Outcome{spof.Stops, spof.Undecided, spof.Degrades} {
		for _, l := range r.Singles(outcome) {
			name := cmp.Or(l.System, l.Target)
			if !slices.ContainsFunc(out.Marks, func(m Mark) bool { return m.Name == name }) {
				out.Marks = append(out.Marks, Mark{name, string(outcome)})
			}
		}
	}
	return out
}

func (a *asking) most() (Answer, error) {
	path, goal := answer.Growing(a.scenario, a.Load)
	o := find.Options{Registry: a.registry, Goals: []string{goal}, Seed: seed, Rescue: answer.Rescue, WithoutRisks: true, Workers: workers, Progress: a.progress}
	climb, err := find.Most(a.file, a.scenario, path, o)
	if err != nil {
		return Answer{}, err
	}
	command := a.command("find", append(a.only(), "--most", path, "--goal", goal, "--without-risks")...)
	l, err := climb.Watch(func(l *find.Limit) {
		if l.Best != nil || l.Next != nil {
			a.tell(Progress{a.share, new(a.capacity(l, command, true))})
		}
	})
	if err != nil {
		return Answer{}, err
	} else if !answer.HasMeasured(l) {
		return Answer{}, fmt.Errorf("no value could be evaluated. With %s, %w", l.Probes[0], l.Probes[0].Err)
	}
	return a.capacity(l, command, false), nil
}

func (a *asking) capacity(l *find.Limit, command string, running bool) Answer {
	found := new(answer.Capacity)
	found.Take([]*find.Limit{l}, present.MeasureLabel)
	found.Qualify(a.file)
	found.Variant = "" // the page shows which one it is
	out := worded(documentOf(found, running), command, func(system string) *Play {
		if system == "" {
			return nil
		}
		return a.playOverload(l)
	})
	if system := found.LimitingSystem(); system != "" {
		out.Marks = []Mark{{system, "bottleneck"}}
	}
	return out
}
