package inquiry

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/find"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/experiments/year"
	"nines/sim"
)

// Play is a scenario of its own that shows a finding.
type Play struct {
	Text string  `json:"text"`
	At   float64 `json:"at"` // seconds until the failure
}

// play leaves out the definitions of shipped products, which would be most of the text.
func (a *asking) play(tree *document.Node, title string, at time.Duration) *Play {
	tree = yamledit.With(tree, []string{"products"}, a.products)
	tree = yamledit.With(yamledit.With(tree, []string{"expect"}, nil), []string{"study", "replications"}, document.NewText("3"))
	tree = document.NewMap(slices.Insert(slices.Clone(tree.Entries), 0, document.NewEntry("title", document.NewText(title)))...)
	return &Play{string(document.Print(tree)), at.Seconds()}
}

// playLoss is the scenario that spof keeps for a loss, up to some time after its recovery.
func (a *asking) playLoss(study *spof.Study, r *spof.Result, l *spof.Loss, name string) *Play {
	if l.Outcome == spof.Unjudged {
		return nil
	}
	watched := max(r.Horizon, l.Recovered+10)
	if l.Outcome != spof.Recovers && l.Cost().Value < l.Failing/2 { // the harm comes late
		watched = l.Watched
	}
	prelude, delay := study.Prelude(l)
	tree := new(document.Reader).Apply(study.Scenario(l.Target), prelude...)
	end := document.NewText(sim.FormatDuration(delay + time.Duration(r.At+watched+1)*time.Second))
	return a.play(yamledit.With(tree, []string{"measure", "to"}, end), "Without "+name, delay+time.Duration(float64(r.At)*float64(time.Second)))
}

// playOverload is the design at the lowest load that misses the goal.
func (a *asking) playOverload(l *find.Limit) *Play {
	if l.Next == nil || l.Next.File == nil || l.Next.Err != nil {
		return nil
	}
	return a.play(yamledit.With(l.Next.File.Written, []string{"measure", "report"}, nil), "Too much load: "+l.Next.Settings[0].Text, 0)
}

// A risk is played once, and is repaired early, so that one can watch it to its end.
const (
	riskAt     = 10 * time.Second
	riskLength = time.Minute
)

// schedule has the keys of a fault that say when it strikes.
var schedule = []string{"at", "for", "every", "life", "repair", "until", "together", "hits", "stagger", "follows", "wait", "chance", "if", "availability", "assumed"}

// playRisk plays the failure mode of a name. A row that sums several has none.
func (a *asking) playRisk(all []year.Mode, name string) *Play {
	i := slices.IndexFunc(all, func(m year.Mode) bool { return m.Name == name })
	if _, known := a.plays[name]; !known && i >= 0 {
		a.plays[name] = a.strike(&all[i])
	}
	return a.plays[name]
}

// strike returns the design in which the faults of a row of its year strike, and no others that strike once.
func (a *asking) strike(mode *year.Mode) *Play {
	risk := mode.Cause
	design, err := decode.Design(a.file, a.Variant, nil, nil, a.registry)
	if err != nil || a.scenario.Fault(risk.Fault) == nil {
		return nil
	}
	end := document.NewEntry("to", document.NewText(sim.FormatDuration(2*riskAt+riskLength)))
	tree := yamledit.With(design.Written, []string{"measure"}, document.NewMap(end))
	for i, f := range a.scenario.Faults {
		path := []string{"faults", f.Name}
		if faultrate.FitOf(a.scenario, f.Name) != nil { // records has no schedule that could be changed
			tree = yamledit.With(tree, path, f.Node())
		}
		switch once := yamledit.At(tree, path...); {
		case f.Name == risk.Fault || f.Name == risk.With:
			for _, key := range schedule {
				once = yamledit.With(once, []string{key}, nil)
			}
			if f.Target.Each || f.Target.Rolling || f.Hits != nil {
				once = yamledit.With(once, []string{f.Kind.Name}, a.target(f, mode))
			}
			once = yamledit.With(once, []string{"at"}, document.NewText(sim.FormatDuration(riskAt)))
			tree = yamledit.With(tree, path, yamledit.With(once, []string{"for"}, document.NewText(sim.FormatDuration(riskLength))))
		case f.Follows == "" && !year.HasRisks(&experiments.Scenario{Faults: a.scenario.Faults[i : i+1]}):
			tree = yamledit.With(tree, append(path, "for"), document.NewText("0s")) // others may name it
		}
	}
	play := a.play(tree, fmt.Sprintf("One minute of %q", mode.Name), riskAt)
	if _, err := decode.File(a.Name, []byte(play.Text), nil, a.registry); err != nil {
		return nil
	}
	return play
}

// target returns what stands for each(), each-site(), rolling() or the target of a shock when a fault strikes once.
func (a *asking) target(f experiments.Fault, mode *year.Mode) *document.Node {
	var chosen string
	if f.Target.Sites != nil {
		chosen = a.sites(&f, mode)
	} else {
		chosen = a.victims(&f, mode)
	}
	among, err := experiments.ParseSelector(chosen)
	if !f.Kind.Groups || err != nil {
		return document.NewText(chosen)
	}
	// Two machines that are cut off form a group each, so each() stays.
	f.Target.Each, f.Target.Rolling = true, false
	f.Target = f.Target.Through(among)
	return f.Node().Get(f.Kind.Name)
}

// sites chooses those of a mode among the sites of a fault. Where the mode does not say which, the first will do.
func (a *asking) sites(f *experiments.Fault, mode *year.Mode) string {
	all := a.scenario.SitesOf(*f.Target.Sites)
	switch {
	case mode.Cause.Twice:
		return strings.Join(all[:min(max(2, mode.AtOnce), len(all))], "+")
	case mode.Site != "" && f.Name == mode.Cause.Fault:
		return mode.Site
	}
	return all[0]
}

// victims chooses the machines of a mode among the targets of a fault. Where the mode does not
// say which, the failure of a leader costs most.
func (a *asking) victims(f *experiments.Fault, mode *year.Mode) string {
	among, rank := f.Target.Groups[f.Target.Side].String(), modes.Leader
	if isPartOfRisk := mode.Name != mode.RiskName && mode.System != ""; isPartOfRisk && f.Name == mode.Cause.Fault {
		among, rank = mode.Part(), modes.Rank(mode.Rank)
	}
	if mode.Cause.Twice {
		return fmt.Sprintf("random(%d, %s)", max(2, mode.AtOnce), among)
	}
	system := among
	if among == mode.Part() {
		system = mode.System
	}
	if rank != "" && a.scenario.System(system) != nil {
		w := a.scenario.Start(sim.Options{Seed: seed})
		defer w.Engine.Close()
		_ = w.Engine.Run(sim.Time(riskAt)) // a run that fails has no leader
		for _, id := range w.System(system).Members() {
			switch n := w.Cluster.Node(id); {
			case among != system && w.RoleOf(id) != mode.Role:
			case rank == modes.Leader && trial.Leads(n) && among == system:
				return system + ".leader"
			case trial.Leads(n) == (rank == modes.Leader): // no selector says that
				return n.Name()
			}
		}
	}
	return "random(1, " + among + ")"
}
