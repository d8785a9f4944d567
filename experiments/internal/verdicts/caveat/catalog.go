package caveat

import (
	"slices"
)

// entry says how a code is worded. Caveat.fill explains the placeholders.
type entry struct {
	code      Code
	direction Direction
	text      string
	warning   string // in place of text: a clause that is also a message on standard error
	remedy    string
}

// major are the caveats that could overturn an answer, by rank. A flaw of the model comes first, then harm
// that was seen and is not in the number, then gaps in the evidence, then doubts about the inputs.
var major = []entry{
	// These two come before all of those, so that no answer is ever read without them.
	{code: OtherArchitecture, text: "The setting {1} of {parts} selects {2}, which is not modelled, so nothing is judged and no number applies to it."},
	{code: AssumedRates, text: "This rests on assumed failure rates, which are guesses."},
	{
		code: MissingCall, direction: Optimistic,
		warning: "failures behind missing-calls ({few}) are not counted",
		remedy:  "See the import's .questions.yaml beside the scenario, or add the calls and remove that key.",
	},
	{
		code: Unreached, direction: Optimistic,
		text:   "No {1} reaches {parts}, so no request depends on {it|them} here.",
		remedy: "Add the missing calls, or a load.",
	},
	{
		code:   GuessedMix,
		text:   "Availability is an average over loads with guessed rates ({few}), so one of them may be much worse.",
		remedy: "Give each its real rate, or a goal of its own.",
	},
	{code: Unfulfilled, direction: Optimistic, text: "{1}"},
	{code: DataLoss, direction: Optimistic, text: "{1} loses acknowledged data {2} times a year."},
	{
		code: CanCollapse, direction: Optimistic,
		text:   "The design can collapse {1}: it did not recover from a stall of {few}.",
		remedy: "Add capacity, or let the overload end by itself: a short queue, cancel, or a budget of retries.",
	},
	{code: GuessedCapacity, text: "This is only a guess, because the capacity is guessed: {few}."},
	{
		code: Unfinished, direction: Optimistic,
		text:   "But that is about runs of {1}, and at the end of one {2}.",
		remedy: "A longer {parts} shows what follows.",
	},
	{
		code: ScarceStock, direction: Optimistic,
		text: "Each episode begins with a full stock, but that of {parts} may cover only {1} of a year's demand.",
	},
	{
		code: Unstruck, direction: Optimistic,
		text:   "The {fault|faults} {few} never struck{1}.",
		remedy: "For the long run, use {2}.",
	},
	{
		code: TooFewRequests, direction: Optimistic,
		text:   "{1} cannot show {parts}.",
		remedy: "For the long run, use {2}.",
	},
	{code: UnknownInRuns, text: "{parts} is unknown in {1} of {2}."},
	{code: ValueInRuns, text: "{parts} has a value in {1} of {2}."},
	{code: Unrecovered, direction: Optimistic, text: "The yield was not back for three steps by the end in {1} of {2}."},
	{
		code: WriteOutage, direction: Optimistic,
		text: "The writes of {parts} were down while reads went on{1}, which downtime and rto do not count: measure a load with reads: 0%.",
	},
	{code: DoubtfulData, warning: "{1}"},
	{code: UnsentMessage, warning: "{1}"},
	{code: MissedPeak, direction: Optimistic, warning: "{1}"},
	{
		code:   StalePool,
		text:   "After a failover, the pool of {parts} stays with the former primary of {1}.",
		remedy: "Give the pool a max-age, or reject-read-only: true.",
	},
	{code: AssumedRestart, text: "The estimate assumes that {parts} is restarted {1} after the repair (--rescue), to close its connections."},
	{
		code: NotPromoted, direction: Pessimistic,
		text:   "A standby of {parts} was not promoted, because it was more than {1} writes behind.",
		remedy: "That is failover-lag (Patroni's maximum_lag_on_failover) divided by write-size. A higher limit loses the writes instead.",
	},
	{code: Difference, text: "{parts} {differs|differ} from real {1}: {2}"},
	{
		code: NoFailureRate, direction: Optimistic,
		text:   "Failures that begin in {parts} are left out, because no risk is aimed there.",
		remedy: "Add a fault with a rate, or --assume-rates for your own machines.",
	},
	{
		code:    Guessed,
		warning: "what happens under overload is not known, because the scenario guesses {few}",
		remedy:  "Replace each guess(VALUE) with a measured value.",
	},
	{code: LongRun, text: "Not judged in so long a run, unless expected: {rules}."},
	{code: StoredWithAnswer, text: "{1}"},
}

// minor are the caveats that only delimit an answer, by rank.
var minor = []entry{
	{code: NotSimulated, text: "Not simulated: {1}. The interval allows for the worst in that time."},
	{code: RareRequests, direction: Optimistic, text: "A loss that stops only the rare requests of {parts} looks harmless in the table.", remedy: "Give them a higher rate."},
	{
		code:   NoSwitchover,
		text:   "A transfer did not move the primary of {parts}.",
		remedy: "Its target must be up, able to catch up, and allowed to lead: in Patroni's synchronous mode, only a synchronous standby is.",
	},
	{code: Bypassed, direction: Optimistic, text: "No load reaches {parts}."},
	{code: NotMonotonic, text: "{1} meets the goal although a lower value does not, so there may be no single limit."},
	{
		code:   NoOutlook,
		text:   "The system {parts} does not say until when it can change by itself.",
		remedy: "Implement experiments.Settling, or say with --watch how long it needs.",
	},
	{
		code: AssumedSettling, direction: Optimistic,
		text: "The system {parts} does not say until when it can change by itself. The result holds only if it needs at most {1}.",
	},
	{
		code: ColdStart, direction: Optimistic,
		text: "The system does not get going with empty caches at the full load. Episodes begin after the load has been raised slowly.",
	},
	{code: ProductSetting, warning: "{1}"},
	{code: LikelyMistake, warning: "{1}"},
	{code: NoEffect, warning: "{1}: it has no effect, because {2}"},
	{code: GuessedEncoding, warning: "{1}"},
	{
		code: FaultWithoutRate, direction: Optimistic,
		text: "The fault {parts} is left out, because it has no rate (life or every).",
	},
	{code: FaultThatEnds, direction: Optimistic, text: "The fault {parts} is left out, because it stops coming (until)."},
	{
		code: FloodWithoutRate, direction: Optimistic,
		text:   "The flood {parts} is left out, because it has no rate.",
		remedy: "Write it as a surge with every.",
	},
	{code: SurgeWithoutRate, direction: Optimistic, text: "A surge of {parts} is left out, because it has no rate (every)."},
	{
		code: FaultRestarts, direction: Optimistic,
		text:   "The fault {parts} begins anew in each episode, so its harm does not build up over the year.",
		remedy: "Give it a rate and an end, or say with --watch how long it needs.",
	},
	{
		code: LatentDamage, direction: Optimistic,
		text: "The damage of {parts} may stay until much later faults. Each episode begins without it.",
	},
	{
		code: IndependentFailures, direction: Optimistic,
		text:   "In {parts}, each machine fails by itself.",
		remedy: "For the loss of a whole site, write a fault for each site, without each().",
	},
	{
		code: LongRepairs, direction: Optimistic,
		text: "A few repairs of {parts} are extremely long. Faults that meet them may cost more than the interval says.",
	},
	{
		code: RareLosses, direction: Optimistic,
		text:   "Losses after {parts} are rare, so episodes may not show them.",
		remedy: "For their chance, use P(loss) with nines run.",
	},
	{
		code: NoLossMeasure, direction: Optimistic,
		text: "The system {parts} counts as never losing data, because the kind {1} has no measure lost.",
	},
	{
		code: NotRescued, direction: Pessimistic,
		text: "The operator does not end {parts}, because a fault without a rate and an end is a condition of the whole year.",
	},
	{code: LoadNotCounted, text: "The requests of {parts} are not counted, because it is not an open load that lasts."},
	{
		code: HarvestNotJudged, direction: Optimistic,
		text: "The harvest is not judged: an answer that lacks optional parts counts as a success.",
	},
	{
		code: SparseClients, direction: Pessimistic,
		text:   "Each of the {1} clients of {parts} asks only every {2} s, and finds out by itself that a machine is down.",
		remedy: "To see the failover alone, give the load users: 1.",
	},
	{
		code:   ThinLoad,
		text:   "The load has less than one request a second.",
		remedy: "If the real load is higher, write that: a thin load gives another number.",
	},
	{code: DemandBiased, direction: Optimistic, text: "{parts} is demand-biased: clients that wait hide an outage."},
	{code: NoVariation, text: "{parts} was the same in all {1} runs. Up to {2} of runs may differ."},
	{code: ShortRuns, direction: Optimistic, text: "The answer is about runs of {1}, as the scenario has them. {2}"},
	{code: Shortcut, text: "To show the long run, {1}."},
	{code: ShortCostRuns, text: "The cost is measured in runs of {1}, not over a year. Faults that are rarer hardly count."},
	{
		code:   RangeMiddle,
		text:   "Each range keeps its middle.",
		remedy: "nines year tries its ends too.",
	},
	{code: RulesNotJudged, text: "Not judged by {1}: {rules}."},
	{code: RulesNotHunted, text: "Not judged by hunt: {rules}.", remedy: "Use nines run for that."},
	{
		code:    TooManyOperations,
		warning: "a run of more than {1} operations leaves out what needs each of them: {parts}; name that in measure.report or expect to have it",
	},
	{code: FaultsLeftOut, direction: Optimistic, text: "The scenario's own faults are left out: {few}."},
	{
		code: FaultsNotInGoal, direction: Optimistic,
		text:   "The search leaves out the {fault|faults} {few}.",
		remedy: "A goal that names a fault keeps the faults, as in 'yield(LOAD, during {1}) >= 99%'.",
	},
	{code: PinnedClients, direction: Pessimistic, text: "Pinned clients turn to no other machine: {few}."},
	{code: ScriptsLeftOut, text: "Scripts are left out: {few}."},
	{code: FloodsLeftOut, direction: Optimistic, text: "Floods are left out: {few}."},
	{code: ConstantLoad, text: "These loads run all the time, without surges, and at the peak of any curve: {few}."},
	{code: Managed, direction: Optimistic, text: "A managed service fails only as a whole, which is no single point: {few}."},
	{code: NeverFails, direction: Optimistic, text: "No fault can be aimed at {few}, so that is taken never to fail."},
	{
		code: RandomConnections,
		text: "Chance decides which machines of {few} have the lasting connections, so each can cost as much as the worst.",
	},
	{
		code:   AxesLeftOut,
		text:   "The axes of the study are left out ({few}).",
		remedy: "For the year of each point, use nines sweep --year.",
	},
	{code: StoredRemark, text: "{1}"},
}

var catalog = slices.Concat(major, minor)

// rank is lower for what matters more. The code of a later version comes last.
func (c Code) rank() int {
	if i := slices.IndexFunc(catalog, func(e entry) bool { return e.code == c }); i >= 0 {
		return i
	}
	return len(catalog)
}

func (c Code) entry() entry {
	if i := c.rank(); i < len(catalog) {
		return catalog[i]
	}
	return entry{}
}

// Codes returns all codes by rank.
func Codes() (all []Code) {
	for _, e := range catalog {
		all = append(all, e.code)
	}
	return all
}
