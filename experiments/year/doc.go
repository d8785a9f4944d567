// Package year estimates the availability of a year, risk by risk.
//
// A year has too many requests to simulate. But it has few faults, and most of the time
// nothing changes. So the work is divided:
//
//  1. A calendar lays out the faults of many thousand years, without any system. It tells
//     how often each risk strikes, and how often it meets others.
//  2. Some incidents of each sort are simulated as episodes. Each begins as the year has it:
//     caches are warm, earlier incidents have moved the leaders, and the hour is drawn.
//  3. An episode skips ahead when every system says that nothing can change any more
//     ([experiments.Settling]), and the requests show no change either. The skipped time counts
//     at the rate of failure that is measured then.
//
// An outage behind a cache that hides it for an hour looks like this:
//
//	fault          |-------------------- 4 hours --------------------|
//	requests  ..........(thin)..(thin)..(thin).xxxx(    skipped    )xx......
//	         warm-up      the values expire                        quiet
//
// While only timers run, the load is thin. Short windows at the full load stand for that time.
//
// The smallest program is
//
//	study, err := year.New(scenario, year.Options{Goal: 0.9995})
//	err = study.Refine(year.WorkPerSecond)
//	result := study.Result(0.95)
//
// # Faults that meet
//
// The cost of a year is the sum of what each fault adds to the faults before it. A fault f
// that meets the earlier faults E adds x(E, f) − x(E), where x is the bad time of a run. Of
// this, x(f) − x() goes to the row of f, and the rest to the row of the meeting. All four
// runs have the same weather. So nothing counts twice, and a harmless fault costs nothing.
// E may be any number of faults. The sum stays right if faults are frequent, and even if
// the system is never without one.
//
// Each row is a stratum with a regression estimator on the length of the fault, and on whether it
// hits a leader. Long repairs have strata of their own, and so have common causes and each number
// of faults at once. Meetings are told apart by their risks, and by the system that one risk hits
// twice, but not by other choices of their targets.
//
// Rows get episodes by Neyman allocation (Cochran, Sampling Techniques, chapters 5 and 7). The
// calendar finds rare meetings by importance sampling. In a [Sweep], points that differ only in
// rates and repair times share episodes.
//
// # Shared episodes
//
// Each point of a sweep lays out its own faults. Before it simulates an incident, it looks for an
// episode of a point that differs only in rates or repair times.
//
//   - Other rates. Machines fail independently. So once it is known which faults meet, their
//     lengths and overlaps do not depend on the rates. Only the weight of the episode changes.
//   - Other repair times. Once the system is steady, a longer repair only lengthens the skipped
//     time. An episode whose faults begin and end in the same order is added up again with the new
//     times. It is simulated anew if a fault would end before that state, or a timer could still
//     run out. With work behind the answers, an operator or a daily load, each repair time has its
//     own episodes.
//
// Points share nothing if their rates leave the leaders at other sites, or let plans meet
// otherwise. Each interval holds for its own point.
//
// # The work behind the answers
//
// Where an answer is not the end of a request, the same episodes also give the share that is
// fulfilled. A phase then goes on until that work has shown its way. Skipped time loses work at the
// rate at which it was lost before. What would have piled up in it is a fluid on top of the
// simulated backlog: it is worked off at the rate that the repair shows, and it can outlast the
// load's fulfil-within or a retention. A rule on a share is added up like the yield. Any other
// rule is judged in each episode.
//
// # Alerts and operators
//
// An operator ([experiments.Operator]) may end a fault before its repair is over. Once the system is
// steady, the monitor scrapes twice more. Then its series are continued through the skipped time,
// which ends when the operator acts. If chance decides whether an alert fires, the episode stays at
// the full load, and time that it cannot await is unknown. The calendar draws the operator's mistakes,
// so that they have rows of their own.
//
// # What was not seen
//
// Each wait has an allowance of work. An episode that uses it up skips the rest anyway, and that
// time is unknown: wholly bad in the upper bound, and wholly good in the lower one if the awaited
// change can heal. The same holds for the longer catching up after a backlog that would have grown
// in skipped time, and for repairs that are longer than any episode. So each episode gives bounds.
// Work goes either to new episodes, or to the same ones with a larger allowance, whichever takes
// away more doubt.
//
// Rare meetings of faults that got no episode count as wholly bad in the upper bound, too. A
// replica may catch up a hundred times faster than it fell behind. The upper bound then counts the
// real catching up at the largest share of requests that it can delay, judged by those sent during
// the simulated ones. The goal is undecided if nearly all requests are declined, or if a stock
// covers less than a tenth of the year's demand. If an autoscaler follows a daily load, episodes
// without a fault go through the whole day.
//
// # The budget of nines year
//
// No episode begins when the budget is used up, and none takes more than a third of it. A first
// estimate may take 0.4s whatever the budget. If the budget cannot buy a few episodes of each risk,
// the command refuses at once and says what it needs. Without --budget it stops once the goal is
// decided and the interval is within 2.5%, or within 10% after a sixth of the work.
//
// # Evidence
//
// Two long tests compare the estimate with other ways to get it:
//
//	NINES_LONG=1 go test ./experiments/year -run Differential -v -timeout 0
//	NINES_LONG=1 go test ./experiments/year -run SharedEpisodes -v
//
// The first makes long plain runs of 100 random scenarios. For the fulfilled share it takes 40
// further ones, and 10 of them again with longer faults. docs/questions/year.md has its results.
// The second makes 30 random studies. The intervals of all 90 points overlap those of separate
// estimates, and the ratio of their minutes is 0.997 [0.989, 1.006].
//
// # Glossary
//
//   - risk: a fault that has a rate.
//   - incident: one strike of a risk, with the faults that it brings along.
//   - episode: the simulation of an incident, until the system is quiet again.
//   - bad minute: a minute in which all requests fail, or two in which half of them do.
//   - budget: the bad minutes that the goal allows in a year.
//   - collapse: requests still fail although every fault is over.
//   - phase: the time from one beginning or end of a fault to the next.
//   - gap: a part of a phase that is skipped, or that goes by at a thin load.
//   - work: what a request leaves to be done. Of a study: simulated events.
//
// # Limits
//
// Of earlier incidents, an episode keeps only the places of leaders and pods. Stores begin empty,
// disks undamaged, and the windows of alerts clean. Rates are those of the long run, not of the first year of new machines.
package year
