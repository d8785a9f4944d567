// Package trial simulates one incident of a failure mode, and returns what it costs. Of the packages
// behind nines year, only this one touches a world. Rates do not enter a trial, apart from where
// earlier faults have left leaders and pods.
//
//	fault               |------------------- 1 hour -------------------|
//	load        ###############...#.......#.....####(     skipped     )#####...#....###
//	requests    warm-up xxxxx                   sample                 x
//	                    |------- transient --------|----- steady -----|-- transient --|
//
// The load is the real one (#) while requests fail, a system changes its state, a level moves or
// a resource is near its capacity. Otherwise probes (.) wait for the timers, with windows at the
// real load between them. Once every system says that nothing can change any more
// ([experiments.Settling]), a sample stands for the rest of the fault.
//
// Package steady makes these decisions from readings of the world, and this package carries them out.
// Each wait has an allowance of work. A trial that uses it up skips the rest anyway, and that time is
// a doubt: wholly bad in the upper bound, and wholly good in the lower one if it may have healed. All harm
// and doubt goes into a [ledger.Ledger], whose sum is the result. Package hazard adds what no trial can see.
//
// The smallest program is
//
//	stage, err := trial.NewStage(scenario, options)
//	err = stage.Survey()
//	one, err := stage.Run(trial.Spec{Draft: stage.Modes().Modes[1].Take()})
//
// # Files
//
//   - stage, risk, demand, survey, classes, leaders, day, costs, memory: the survey.
//   - spec, response: the values that go in and come out.
//   - run, play, calm, stress, provoke, burst, soak, rare: the sorts of trials.
//   - begin, failovers, drift, layouts, scaling: a world as the year has it.
//   - watch, gauges, levels, backlog, catchup, view: what a run reads from its world.
//   - phase, thin, stride, skip, erratic, recovery: how it carries out a decision.
//   - books, states: its ledger, and the lasting states in that.
//   - follow, flow, fluid, undone: the work behind the answers.
//   - rules, pool, shares, renewal, operator, stock: what else a year judges.
//   - bench, driver: the same machinery for nines spof.
//
// # The work behind the answers
//
// Where an answer is not the end of a request, the same trials also give the share that is
// fulfilled. A phase then goes on until that work has shown its way. Skipped time loses work at the
// rate at which it was lost before. What would have piled up in it is a fluid on top of the
// simulated backlog: it is worked off at the rate that the repair shows, and it can outlast the
// load's fulfil-within or a retention. A rule on a share is added up like the yield. Any other
// rule is judged in each trial.
//
// # Alerts and operators
//
// An operator ([experiments.Operator]) may end a fault before its repair is over. Once the system is
// steady, the monitor scrapes twice more. Then its series are continued through the skipped time,
// which ends when the operator acts. If chance decides whether an alert fires, the trial stays at
// the full load, and time that it cannot await is unknown. The calendar draws the operator's mistakes,
// so that they have modes of their own.
//
// # Glossary
//
//   - run: one world. A trial has several where the harm of other faults must be subtracted.
//   - phase: the time from one beginning or end of a fault to the next.
//   - gap: a part of a phase that is skipped, or that goes by at a thin load.
//   - stress: a trial of the worst case of a mode, which may provoke a collapse.
//   - soak: a trial that holds one state at the real load for long.
//   - collapse: an overload that outlasts its cause (Bronson et al., Metastable Failures in
//     Distributed Systems, HotOS 2021).
//   - work: what a request leaves to be done. Of a trial: simulated events.
package trial
