package cli

import (
	"cmp"
	"errors"
	"fmt"
	"runtime"
	"strings"

	"nines/experiments/internal/present"
	"nines/experiments/replay"
	"nines/experiments/report"
	"nines/experiments/results"
	"nines/sim"
	"nines/sim/words"

	"github.com/spf13/cobra"
)

// replaying is one execution of the replay command.
type replaying struct {
	*app
	choice  choice
	stored  *results.Stored
	chosen  []int
	summary error    // why the summary is not that of the runs
	redrawn []string // files that this version would draw otherwise
}

func (a *app) replayCommand() *cobra.Command {
	r := &replaying{app: a}
	command := &cobra.Command{
		Use:   "replay DIR",
		Short: "Repeat the runs of a results folder, and verify each event",
		Long: `Repeat every run of a results folder, and compare each event and each measured
value with the stored ones. If all match, this binary reproduces the folder's runs
bit for bit on this machine, and the stored summary is consistent with them. If a
run differs, replay prints the first differing event and its cause (or the
differing measure, if all events match), and exits with code 4.

Before running anything, replay checks every file against its SHA-256 in
manifest.json. If a file was changed, it names the file and exits with code 2. If
all runs match, it also redraws the figures and the report, and lists those that
this version draws differently. That affects neither the numbers nor the exit
code.`,
		Example: `  nines replay results/latest
  nines replay out --variant abd --replication 3`,
		Args:              exactly("a results folder"),
		ValidArgsFunction: completeResults,
		RunE:              func(_ *cobra.Command, args []string) error { return r.do(args[0]) },
	}
	r.choice.add(command)
	flags := command.Flags()
	flags.BoolVar(&r.json, "json", false, "print one JSON document and nothing else")
	flags.BoolVarP(&r.quiet, "quiet", "q", false, "no progress on standard error, only warnings")
	flags.VarP(countFlag(&r.workers), "workers", "j", "number of parallel runs (default: one per core)")
	a.completeFlags(command, nil)
	return command
}

func (r *replaying) do(dir string) (err error) {
	if r.stored, err = r.app.stored(dir); err != nil {
		return err
	}
	if r.chosen, err = r.choice.runs(r.stored); err != nil {
		return err
	}
	if err := repeatable(r.stored); err != nil {
		return err
	}
	parted, err := r.verify()
	if err != nil {
		return err
	}
	if r.summary = r.stored.CheckSummary(); len(parted) > 0 || r.summary != nil {
		r.code = Diverged
	}
	if r.code == Met && !r.choice.isMade() {
		if r.redrawn, err = r.stored.Redrawn(); err != nil {
			return err
		}
	}
	if r.json {
		return r.app.document(r.replayed(parted))
	}
	return r.tell(parted)
}

// verify makes the runs again, with progress, until Ctrl-C.
func (r *replaying) verify() ([]replay.Divergence, error) {
	compact(r.stored.Plan)
	n := needOf(r.stored.Plan)
	n.firsts, n.page = nil, 0
	if r.workers = n.fitting(cmp.Or(r.workers, int64(runtime.GOMAXPROCS(0)))); r.workers == 0 {
		return nil, n.refusal()
	}
	defer collectAsItGrows(runGarbage)()
	stop := r.catchInterrupts()
	defer stop.release()
	p := r.newProgress("runs", int64(len(r.chosen)))
	defer p.end()
	r.interrupt.ifAbandoned(func() error { return p.interrupted(0, "run") })
	parted, err := replay.Verify(r.stored, r.chosen, replay.Options{
		Workers: r.workers, Interrupted: stop.wanted, Progress: p.update,
	})
	switch {
	case errors.Is(err, sim.ErrInterrupted) && len(parted) > 0:
		return nil, fmt.Errorf("%w\n%d of them diverged from the folder", p.interrupted(0, "run"), len(parted))
	case errors.Is(err, sim.ErrInterrupted):
		return nil, p.interrupted(0, "run")
	case err != nil:
		return nil, misused("%w", err)
	}
	return parted, nil
}

// digest is that of the chosen runs, as they were kept.
func (r *replaying) digest() report.Digest {
	if !r.choice.isMade() {
		return r.stored.Manifest.Digest
	}
	var digest sim.Digest
	for _, i := range r.chosen {
		digest.Word(r.stored.Runs[i].Digest)
	}
	return report.Digest(digest.Sum())
}

// here names this program and machine as maker names those of a folder.
func here() string { return "nines " + version() + " " + platform() }

// tell prints the answer for people.
func (r *replaying) tell(parted []replay.Divergence) error {
	p := newPage(r.out)
	if len(parted) == 0 {
		p.Line("%s %s %s, digest %v", p.Style.Mark(report.Good), words.Count(len(r.chosen), "run"), words.Agree(len(r.chosen), "agrees", "agree"), r.digest())
		r.tellSummary(p)
		if len(r.redrawn) > 0 {
			p.Line("%s drawn differently by this version, from the same runs: %s", p.Style.Mark(report.Doubtful), strings.Join(r.redrawn, ", "))
		}
		if r.summary != nil {
			r.tellVersions(p)
		}
		return p.Print()
	}
	p.Line("%s %d of %s did not match the stored results", p.Style.Mark(report.Bad), len(parted), words.Count(len(r.chosen), "run"))
	p.Line("")
	tellDivergence(p, &parted[0])
	tellOthers(p, parted[1:])
	r.tellSummary(p)
	r.tellVersions(p)
	return p.Print()
}

func (r *replaying) tellVersions(p *present.Page) {
	p.Line("")
	p.Paragraphs("made by  " + maker(&r.stored.Manifest) + "\nthis is  " + here())
}

// tellSummary tells if the summary is not that of the runs.
func (r *replaying) tellSummary(p *present.Page) {
	if r.summary != nil {
		p.Line("%s %v", p.Style.Mark(report.Bad), r.summary)
	}
}

// tellDivergence tells all that is known of one.
func tellDivergence(p *present.Page, d *replay.Divergence) {
	// A stack has lines of its own.
	first, more, _ := strings.Cut(d.String(), "\n")
	p.Paragraphs(first)
	for _, part := range []string{more, d.What(), d.Evidence()} {
		if part != "" {
			p.Verbatim("  " + strings.ReplaceAll(strings.TrimRight(part, "\n"), "\n", "\n  "))
		}
	}
	if e := d.Parting; e != nil && e.First != e.Last {
		p.Paragraphs("This late in a run, a digest is stored only every 4,096 events, so the first differing event cannot be located more precisely.")
	}
}

// othersMax is how many more divergences are told.
const othersMax = 9

func tellOthers(p *present.Page, parted []replay.Divergence) {
	for i := range parted {
		if i == othersMax && len(parted) > othersMax+1 {
			p.Line("… and %d more", len(parted)-othersMax)
			return
		}
		first, _, _ := strings.Cut(parted[i].String(), "\n")
		p.Paragraphs(first)
	}
}

// replayed is what replay --json prints.
type replayed struct {
	Results  string        `json:"results"`
	Scenario string        `json:"scenario"`
	Seed     report.Seed   `json:"seed"`
	Digest   report.Digest `json:"digest"` // of the runs, as they were kept
	Runs     int64         `json:"runs"`
	Agree    int64         `json:"agree"`
	Summary  string        `json:"summary,omitempty"` // why it is not that of the runs
	Parted   []partedRun   `json:"parted"`
	Redrawn  []string      `json:"redrawn"` // files that this version draws otherwise
	Kept     string        `json:"keptBy"`
	Here     string        `json:"here"`
}

// partedRun is a run that is not as it was kept, and its first event that is
// not, as far as it is known.
type partedRun struct {
	Variant     string             `json:"variant"`
	Coordinates report.Coordinates `json:"coordinates,omitempty"`
	Replication int64              `json:"replication"`
	Text        string             `json:"text"`
	First       uint64             `json:"first,omitempty"` // event, counted from 1
	Last        uint64             `json:"last,omitempty"`  // the same, unless only a window is known
	Event       *partingEvent      `json:"event,omitempty"`

	// Measures say otherwise of the same events.
	Measures []results.Difference `json:"measures,omitempty"`
}

type partingEvent struct {
	Time     sim.Time      `json:"nanoseconds,string"`
	Order    uint64        `json:"order,string"`
	Kind     string        `json:"kind"`
	Machine  string        `json:"machine"` // "" if it is nobody's
	Argument uint64        `json:"argument,string"`
	Cause    string        `json:"cause"`
	Digest   report.Digest `json:"digest"`
	Kept     string        `json:"kept"` // the last four digits of the kept one
}

func (r *replaying) replayed(parted []replay.Divergence) replayed {
	m := &r.stored.Manifest
	d := replayed{
		Results: r.stored.Dir, Scenario: m.Scenario.Name, Seed: m.Seed, Digest: r.digest(),
		Runs: int64(len(r.chosen)), Agree: int64(len(r.chosen) - len(parted)), Parted: []partedRun{}, Redrawn: append([]string{}, r.redrawn...),
		Kept: maker(m), Here: here(),
	}
	if r.summary != nil {
		d.Summary = r.summary.Error()
	}
	for i := range parted {
		d.Parted = append(d.Parted, newPartedRun(&parted[i]))
	}
	return d
}

func newPartedRun(d *replay.Divergence) partedRun {
	one := partedRun{
		Variant: d.Point.Variant, Coordinates: report.NewCoordinates(d.Point.Coordinates),
		Replication: d.Run.Replication, Text: d.String(), Measures: d.Measures,
	}
	if d.Parting == nil {
		return one
	}
	one.First, one.Last = d.Parting.First, d.Parting.Last
	if d.Known {
		e := &d.Parting.Event
		one.Event = &partingEvent{
			e.At, e.Order, e.Kind, d.Machine, e.Arg, d.Parting.Cause, report.Digest(e.Digest), fmt.Sprintf("%04x", d.Kept),
		}
	}
	return one
}
