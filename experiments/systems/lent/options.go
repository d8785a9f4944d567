package lent

import (
	"time"

	"nines/experiments"
	"nines/experiments/param"
	protocol "nines/nodes/storage/lent"
	"nines/sim/dist"
)

// options are the parameters of a system. Those that the protocol knows go straight into its options.
type options struct {
	experiments.Placement
	protocol.Options

	broker    []experiments.Site
	line      int64
	fidelity  fidelity
	threshold *int64
	byOwner   bool

	night   *night
	life    dist.Distribution
	goodbye bool
	cheats  *cheats

	repair repair
	audit  audit
	prices prices
}

type fidelity uint8

const (
	automatic fidelity = iota
	realBytes
	counters
)

const (
	month    = 30 * param.Day
	year     = 365 * param.Day
	codeMax  = 255
	priceMax = 1000
)

func (o *options) Params() []param.Param {
	return []param.Param{
		{Name: "machines", Label: "devices", Synonyms: []param.Synonym{{Name: "devices"}}, Value: param.Places(&o.Replicas), Doc: "storage devices, by site or region; default: all machines of all sites"},
		{Name: "broker", Value: param.Places(&o.broker), Doc: "where the broker runs, as in `{B: 1}`, on a machine in addition to the devices. By default it is at the first site"},
		{Name: "files", Value: param.Int(&o.Files, 0, piecesMax), Default: "100",
			Doc: "number of files that exist when the run begins; workloads address them as keys 0, 1, 2 and so on"},
		{Name: "size", Label: "file size", Value: param.Size(&o.FileSize), Default: "1MiB", Doc: "size of each file"},
		{Name: "needed", Label: "fragments needed", Value: param.Int(&o.Needed, 1, codeMax), Default: "2",
			Doc: "how many fragments are needed to read a file (k in a k-of-n erasure code). With 1, " +
				"each fragment is a full replica. Storj needs 29 of 80, and Tahoe-LAFS 3 of 10"},
		{Name: "pieces", Label: "fragments per file", Value: param.Int(&o.Pieces, 1, codeMax), Default: "3", Doc: "how many fragments each file is encoded into (n in a k-of-n erasure code)"},
		{Name: "threshold", Label: "repair threshold", Value: param.Maybe(&o.threshold, func(n *int64) param.Value { return param.Int(n, 0, codeMax) }),
			Doc: "the broker repairs a file that has fewer healthy fragments than this; 0: never repair. By default, it repairs as soon as one fragment is missing"},
		{Name: "write", Label: "fragments per write", Value: param.Int(&o.Write, 1, codeMax),
			Doc: "how many fragments of a file must be stored for a write to succeed; by default the larger of `threshold` and `needed`"},
		{Name: "line", Label: "device bandwidth", Value: param.Bandwidth(&o.line), Default: "12.5MB/s",
			Doc: "bandwidth of a device's internet connection, shared by all its reads and writes. The " +
				"fault `slow-disk` reduces it. The broker's bandwidth is set by `links.card`"},
		{Name: "timeout", Value: param.Duration(&o.Timeout, time.Millisecond, param.Day), Default: "10s", Doc: "how long a client or the broker waits for an unresponsive machine"},
		{Name: "fidelity", Value: param.Choice(&o.fidelity, "auto bytes counters", automatic, realBytes, counters), Default: "auto",
			Doc: "how much detail is simulated. `bytes`: each fragment holds up to 512 bytes of real data on a simulated disk, " +
				"with real erasure coding and hashes. `counters`: fragments hold no data; audits still detect cheating, but faults that " +
				"corrupt data have no effect. `auto`: `bytes` for up to 3,000 fragments, otherwise `counters`"},

		{Name: "night", Label: "nightly shutdown", Value: param.MaybeGroup(&o.night, "length"), Doc: "devices are switched off every night; default: they are always on"},
		{Name: "life", Label: "owner lifetime", Value: param.Times(&o.life),
			Doc: "how long a device owner stays in the network, such as exponential(180d). When an owner leaves, new devices with empty disks " +
				"replace that owner's devices. For the initial owners, the time counts from the start of the run; default: nobody leaves"},
		{Name: "goodbye", Label: "shutdown notice", Value: param.Bool(&o.goodbye), Default: "false", Idle: param.Unless(func() bool { return o.night != nil || o.life != nil }, "no device is switched off by its owner: set night or life"),
			Doc: "a device notifies the broker when its owner switches it off, without saying whether it will return; `false`: the " +
				"broker finds out when the device misses a check-in. A device stopped by a fault never notifies the broker"},
		{Name: "household", Label: "devices per owner", Value: param.Int(&o.Household, 1, param.MachinesMax), Default: "1",
			Doc: "number of devices per owner. Consecutively numbered devices belong to the same owner, share a time zone, and leave together"},
		{Name: "one-per-owner", Label: "one fragment per owner", Value: param.Bool(&o.byOwner), Default: "true", Idle: param.Unless(func() bool { return o.Household > 1 }, "each owner has one device: set household"),
			Doc: "place at most one fragment of a file with each owner, as Storj does for each /24 subnet; `false`: each of an owner's devices may hold a fragment"},
		{Name: "cheats", Label: "cheating", Value: param.MaybeGroup(&o.cheats, "share"),
			Doc: "makes some devices cheat: they accept fragments and are paid for them, but do not store them; default: all devices are honest"},

		{Name: "check-in", Label: "heartbeat interval", Value: param.Duration(&o.CheckIn, time.Millisecond, 10*year), Default: "1h",
			Doc: "time between a device's heartbeats to the broker. After 1.1 × `check-in` + `timeout` without a " +
				"message, the broker considers the device offline, and sends it no audits or new fragments"},
		{Name: "grace", Label: "grace period", Value: param.Duration(&o.Grace, 0, 10*year), Default: "4h",
			Doc: "grace period for an offline device: for this long after its last message, the broker still considers its fragments " +
				"healthy and pays for them. They never count as missing before the broker knows that the device is offline (see `check-in` and `goodbye`)"},
		{Name: "repair", Value: param.Group(&o.repair, "delay"), Default: "0s",
			Doc: "when the broker repairs a file that has fewer than `threshold` healthy " +
				"fragments. A repair reads `needed` fragments, and recreates all that are missing"},
		{Name: "audit", Value: param.Group(&o.audit, "every"), Default: "4h",
			Doc: "the broker audits each device by requesting random fragments, and disqualifies a device " +
				"that fails too often. A new device replaces it. Repair reads also count as audits"},
		{Name: "prices", Value: param.Group(&o.prices, "storage"), Default: "1.5",
			Doc: "what the broker pays device owners, in any currency, and its margin. A month has 30 days. The defaults are only examples"},
	}
}

type night struct {
	length dist.Distribution
	every  time.Duration
	zones  int64
	share  float64
}

func (n *night) Params() []param.Param {
	return []param.Param{
		{Name: "length", Label: "night length", Value: param.Times(&n.length), Needed: true,
			Doc: "how long a device is offline each night, such as 8h or uniform(6h, 10h); it is sampled again for each night"},
		{Name: "every", Label: "day length", Value: param.Duration(&n.every, time.Millisecond, year), Default: "1d",
			Doc: "the length of a day. In the first time zone, night begins half a day after the " +
				"start of the run. Each device switches off up to 1/24 of a day earlier or later"},
		{Name: "zones", Label: "time zones", Value: param.Int(&n.zones, 1, 1000), Default: "24",
			Doc: "number of time zones, evenly spaced around the world. Owners are spread over them regardless of their sites; if " +
				"there are few owners, their time zones are far apart. With 1, night falls at the same time for all devices"},
		{Name: "share", Label: "share offline at night", Value: param.Share(&n.share), Default: "100%", Doc: "share of the owners who switch their devices off at night; the other devices are always on"},
	}
}

type cheats struct {
	share, loses float64
	trick        protocol.Trick
}

func (c *cheats) Params() []param.Param {
	return []param.Param{
		{Name: "share", Label: "share of cheats", Value: param.Share(&c.share), Needed: true, Doc: "the probability that a device cheats, including devices that join later"},
		{Name: "loses", Label: "share that cheats discard", Value: param.Share(&c.loses), Default: "100%", Doc: "share of its fragments that a cheating device does not store"},
		{Name: "trick", Label: "cheating method", Value: param.Choice(&c.trick, "drop garble guess", protocol.Drop, protocol.Garble, protocol.Guess), Default: "drop",
			Doc: "how a device cheats. `drop`: it discards fragments; `garble`: it returns wrong data; `guess`: it keeps all " +
				"fragments until its first audit, then discards others in the hope that later audits request the same fragment"},
	}
}

type repair protocol.Repair

func (r *repair) Params() []param.Param {
	return []param.Param{
		{Name: "delay", Value: param.Times(&r.Delay), Default: "0s",
			Doc: "time from finding that a file needs repair until the repair begins, such as " +
				"exponential(12h). The repair is skipped if enough fragments have come back online by then"},
		{Name: "every", Label: "repair check interval", Value: param.Duration(&r.Every, 0, 10*year), Default: "0s",
			Doc: "how often the broker checks all files for missing fragments; the first check is this long " +
				"after the start of the run. With 0s, a file is checked whenever its fragments change"},
		{Name: "parallel", Label: "concurrent repairs", Value: param.Int(&r.Parallel, 1, 1000), Default: "16",
			Doc: "maximum number of concurrent repairs; queued files with the fewest fragments are repaired first"},
	}
}

type audit struct {
	protocol.Audit
	score float64
	fails func() bool // whether a device of the scenario can fail one
}

func (a *audit) Params() []param.Param {
	held := param.Unless(func() bool { return a.Every > 0 && (a.fails == nil || a.fails()) }, "no audit can fail: that needs "+
		"audits to be enabled, and either `cheats` or a fault that corrupts data")
	return []param.Param{
		{Name: "every", Label: "audit interval", Value: param.Duration(&a.Every, 0, 10*year), Default: "4h", Doc: "time between audits of a device; 0s disables audits"},
		{Name: "memory", Value: param.Int(&a.Memory, 1, 100_000), Default: "1000", Idle: held,
			Doc: "roughly how many recent audits determine a device's score. The score is a moving average of the share " +
				"of audits passed, and starts at 100%. Storj's forgetting factor of 0.999 corresponds to 1000"},
		{Name: "score", Label: "minimum audit score", Value: param.Share(&a.score), Default: "96%", Idle: held, Doc: "a device is disqualified when its audit score falls below this value; 0%: never disqualify"},
		{Name: "strike", Label: "discarding after an audit", Value: param.Bool(&a.Strike), Default: "true", Idle: held,
			Doc: "a fragment that fails an audit counts as missing, and is not audited again; `false`: a failed audit only lowers the device's score, unless it was a repair read"},
	}
}

type prices struct{ storage, repair, margin float64 }

func (p *prices) Params() []param.Param {
	return []param.Param{
		{Name: "storage", Label: "storage price", Value: param.Number(&p.storage, 0, priceMax), Default: "1.5", Doc: "what the broker pays owners per terabyte-month of fragments that it considers healthy"},
		{Name: "repair", Label: "repair traffic price", Value: param.Number(&p.repair, 0, priceMax), Default: "2",
			Doc: "what the broker pays per terabyte that a repair reads from a device; repair writes are free"},
		{Name: "margin", Label: "broker margin", Value: param.Share(&p.margin), Default: "20%", Doc: "the markup that the broker adds to its costs to set the price for clients"},
	}
}

// The roles of the machines.
const (
	device = "device"
	broker = "broker"
)

// Roles returns the sorts of machines.
func (o *options) Roles() []experiments.Role {
	return []experiments.Role{{Name: device}, {Name: broker, Places: append([]experiments.Site{}, o.broker...), Asked: true}}
}

// Restless returns what goes on without any fault.
func (o *options) Restless() string {
	switch {
	case o.night != nil:
		return "its devices go offline at night"
	case o.life != nil:
		return "its device owners join and leave"
	case o.cheats != nil:
		return "some of its devices cheat"
	}
	return ""
}

// Key returns what the key of an operation names.
func (o *options) Key() string { return "file" }

// Fanout returns to how many machines an operation leads.
func (o *options) Fanout() int64 { return 1 + 2*o.Pieces }

// Memory returns the bytes that the first files need, as measured.
func (o *options) Memory() int64 {
	if o.real() {
		return o.Files * o.Pieces << 10
	}
	return o.Files * (200 + 150*o.Pieces)
}
