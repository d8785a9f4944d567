package inquiry

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/find"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/present"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/computed"
	"nines/sim/words"
)

// Question is asked of one variant.
type Question struct {
	Sort    string `json:"sort"` // review, spof or most
	Name    string `json:"name"`
	Text    string `json:"text"`
	Variant string `json:"variant"`
	Load    string `json:"load"` // that grows, for most; empty: the first that can
}

// Tone is how an answer is to be taken.
type Tone string

// An answer is Plain if nothing was demanded, and Open if it is undecided or not whole.
const (
	Plain Tone = "plain"
	Good  Tone = "good"
	Open  Tone = "open"
	Bad   Tone = "bad"
)

// Answer is what is known.
type Answer struct {
	Gist     language.Both   `json:"gist"`
	Facts    []language.Both `json:"facts"`
	Tone     Tone            `json:"tone"`
	Headline language.Pair   `json:"headline"`
	Findings []Finding       `json:"findings"`
	Marks    []Mark          `json:"marks"`
	Notes    []language.Pair `json:"notes"`
	Command  string          `json:"command"` // gives these numbers, at least in the end
	Review   *Reviewed       `json:"review"`  // nil for the other questions
}

// Finding is a row of an answer.
type Finding struct {
	Name language.Both `json:"name"`
	Says language.Both `json:"says"`
	Play *Play         `json:"play"` // nil if no run can show it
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
	file, err := decode.File(q.Name, raw, Ending(q.Name, raw, reg), reg)
	if err != nil {
		return Answer{}, err
	}
	i := slices.IndexFunc(file.Variants, func(s *experiments.Scenario) bool { return s.Name == q.Variant })
	answer := map[string]func(*asking) (Answer, error){"spof": (*asking).spof, "review": (*asking).review, "most": (*asking).most}[q.Sort]
	switch {
	case i < 0 || answer == nil:
		return Answer{}, fmt.Errorf("unknown question %q or variant %q", q.Sort, q.Variant)
	case file.Variants[i].Computed():
		return Answer{}, fmt.Errorf("with %s, no requests are simulated: remove that setting, because each question is about requests", computed.Setting(file.Variants[i]))
	case !slices.ContainsFunc(file.Variants[i].Loads, canGrow):
		return Answer{}, errNoUsers
	}
	s := file.Variants[i]
	a := &asking{
		Question: q, registry: reg, file: file, scenario: s, tell: tell,
		plays: map[string]*Play{}, products: doc.Root.Get("products"),
	}
	if reasons := judge.Unmodelled(s); reasons != nil { // any number or mark would be that of another design
		return a.answer(present.Brief{Gist: "Undecided", Caveats: reasons}, Open, a.command("review", a.only()...), nil), nil
	}
	return answer(a)
}

func canGrow(l experiments.Load) bool { return !l.Flood && (l.Open != nil || l.Closed != nil) }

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

func (a *asking) answer(b present.Brief, tone Tone, command string, play func(present.BriefRow) *Play) Answer {
	ofFile := present.WithoutWindow(a.file)
	if b.Caveats.Only(caveat.GuessedCapacity) != nil {
		ofFile = ofFile.Without(caveat.Guessed)
	}
	leading, rest := b.Caveats.With(ofFile...).Ranked().Split()
	out := Answer{
		Gist: language.Both(b.Gist), Facts: language.AllBoth(b.Facts), Tone: tone, Headline: paragraphs(b.Headline, leading...), Command: command,
	}
	for _, note := range b.Notes {
		out.Notes = append(out.Notes, paragraphs(note))
	}
	for _, c := range rest {
		out.Notes = append(out.Notes, paragraphs("", c))
	}
	for _, c := range leading.Only(caveat.Unreached) {
		out.Facts = append(out.Facts, language.Both("no request reaches "+words.Some(words.Quoted(c.Parts), 3)))
	}
	for _, row := range b.Rows {
		out.Findings = append(out.Findings, Finding{language.Both(row.Name), language.Both(row.Says), play(row)})
	}
	return out
}

// paragraphs returns a text, followed by a paragraph for each caveat.
func paragraphs(english string, caveats ...caveat.Caveat) language.Pair {
	in := func(l language.Language) string {
		return strings.TrimSpace(strings.Join(append([]string{l.Text(english)}, caveat.List(caveats).EachIn(l)...), "\n\n"))
	}
	return language.Pair{English: in(language.English), Chinese: in(language.Chinese)}
}

func (a *asking) spof() (Answer, error) {
	var study *spof.Study
	answer := func(r *spof.Result, whole bool) Answer {
		tone := map[spof.Status]Tone{spof.None: Good, spof.Unknown: Open, spof.Found: Bad}[r.Status]
		if tone == Good && (r.Singles(spof.Degrades) != nil || r.PodLosses() != nil || r.StrictStatus() != spof.None) {
			tone = Open
		}
		out := a.answer(present.SpofBrief(r, whole), tone, a.command("spof", a.only()...), func(row present.BriefRow) *Play {
			return a.playLoss(study, r, row.Loss, row.Name)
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
	o := spof.Options{Registry: a.registry, Seed: seed, Workers: workers, Progress: a.progress}
	o.Interim = func(r *spof.Result) { a.tell(Progress{a.share, new(answer(r, false))}) }
	study, err := spof.New(a.file, a.scenario, o)
	if err != nil {
		return Answer{}, err
	}
	r, err := study.Run()
	if err != nil {
		return Answer{}, err
	}
	return answer(r, true), nil
}

func (a *asking) most() (Answer, error) {
	path, goal := growing(a.scenario, a.Load)
	o := find.Options{Registry: a.registry, Goals: []string{goal}, Seed: seed, Rescue: Rescue, WithoutRisks: true, Workers: workers, Progress: a.progress}
	climb, err := find.Most(a.file, a.scenario, path, o)
	if err != nil {
		return Answer{}, err
	}
	answer := func(l *find.Limit, whole bool) Answer {
		tone, b := cmp.Or(map[find.Status]Tone{find.Met: Plain, find.Missed: Bad}[l.Status], Open), present.MostBrief(l, whole)
		command := a.command("find", append(a.only(), "--most", path, "--goal", goal, "--without-risks")...)
		out := a.answer(b, tone, command, func(present.BriefRow) *Play { return a.playOverload(l) })
		for _, row := range b.Rows {
			out.Marks = append(out.Marks, Mark{row.System, "bottleneck"})
		}
		return out
	}
	l, err := climb.Watch(func(l *find.Limit) {
		if l.Best != nil || l.Next != nil {
			a.tell(Progress{a.share, new(answer(l, false))})
		}
	})
	if err != nil {
		return Answer{}, err
	} else if !slices.ContainsFunc(l.Probes, func(p *find.Probe) bool { return p.Err == nil && p.Runs > 0 }) {
		return Answer{}, fmt.Errorf("no value could be evaluated. With %s, %w", l.Probes[0], l.Probes[0].Err)
	}
	return answer(l, true), nil
}
