package primary

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/param"
	"nines/nodes/operations/backup"
	protocol "nines/nodes/replication/primary"
	"nines/sim"
	"nines/sim/dist"
)

// The roles of the machines of a store that has an archive or a delayed replica.
const (
	roleReplica = "replica"
	roleArchive = "archive"
	roleDelayed = "delayed"
)

// copies are the parameters of what protects data from mistakes, and of how it is brought back.
type copies struct {
	archive *archive
	delayed *delayed
	restore *restore // nil: the defaults
	apart   string   // the site with the fewest replicas
}

func (c *copies) params() []param.Param {
	return []param.Param{
		{Name: "archive", Label: "backup", Value: param.MaybeGroup(&c.archive, "every"),
			Doc: "adds a backup server, SYSTEM.archive, that takes snapshots and can archive the log. Data is restored from it after a " +
				"`delete` fault, or after all replicas have lost their disks. To target only the primary and its standbys with a fault, use " +
				"SYSTEM.replica. Default: none"},
		{Name: "delayed", Label: "delayed replica", Value: param.MaybeGroup(&c.delayed, "by"),
			Doc: "adds a delayed replica, SYSTEM.delayed, that receives the log once per heartbeat interval and applies it after a " +
				"delay. If it has not yet applied an accidental deletion, the data is restored from it without downloading a snapshot. It does not vote, " +
				"acknowledge writes or serve clients. Default: none"},
		{Name: "restore", Value: param.MaybeGroup(&c.restore, "after"), Idle: param.Unless(c.any, "there is neither an archive nor a delayed replica"),
			Doc: "how data is restored from the archive or the delayed replica; default: as given for each of its keys"},
	}
}

func (c *copies) any() bool { return c.archive != nil || c.delayed != nil }

// location says where a machine stands.
type location struct{ word, site string }

func (s *location) param() param.Param {
	return param.Param{Name: "at", Label: "%s site", Value: param.WordOrSite(&s.word, &s.site, "apart"), Default: "apart", Doc: "the site of this machine; `apart` picks the " +
		"site with the fewest replicas (the last such site if there is a tie)"}
}

type archive struct {
	backup.ArchiveOptions
	location
	size, bandwidth int64
}

func (a *archive) Params() []param.Param {
	const year = 365 * param.Day
	return []param.Param{
		{Name: "every", Label: "backup interval", Value: param.Duration(&a.Every, 100*time.Millisecond, year), Default: "24h", Doc: "time between the starts of two snapshots; the " +
			"schedule has a random offset in each run"},
		{Name: "takes", Label: "backup time", Value: param.Duration(&a.Takes, 0, year), Default: "0s", Doc: "time from the start of a snapshot until it can be " +
			"used. A snapshot holds the data as of its start. It is unusable if data is deleted or the store is lost while it is being taken"},
		{Name: "keep", Label: "backup retention", Value: param.Duration(&a.Keep, 100*time.Millisecond, 10*year), Default: "7d", Doc: "retention period of a completed snapshot"},
		{Name: "unreadable", Label: "share of corrupt backups", Value: param.Share(&a.Unreadable), Default: "0%", Doc: "share of snapshots that are corrupt. A restore " +
			"finds this out only after the download, and then tries the previous snapshot"},
		{Name: "log", Label: "log shipping interval", Value: param.Duration(&a.Log, time.Millisecond, year),
			Doc: "how often the log is shipped to the archive, for point-in-time recovery. A restore then replays the log from a " +
				"snapshot up to just before the deletion. Default: the log is not archived"},
		{Name: "size", Value: param.Size(&a.size), Default: "100GB", Doc: "size of a snapshot"},
		{Name: "bandwidth", Label: "restore bandwidth", Value: param.Bandwidth(&a.bandwidth), Default: "100MB/s", Doc: "speed at which a snapshot is downloaded and loaded"},
		a.param(),
	}
}

// download returns how long it takes to get one snapshot.
func (a *archive) download() time.Duration {
	return time.Duration(dist.Saturate(float64(a.size) / float64(a.bandwidth) * 1e9))
}

type delayed struct {
	by time.Duration
	location
}

func (d *delayed) Params() []param.Param {
	return []param.Param{
		{Name: "by", Label: "replica apply delay", Value: param.Duration(&d.by, time.Millisecond, 365*param.Day), Default: "1h", Doc: "how long the delayed replica waits before it " +
			"applies a log entry"},
		d.param(),
	}
}

type restore struct{ backup.OperatorOptions }

func (r *restore) Params() []param.Param {
	return []param.Param{
		{Name: "after", Label: "time to start a restore", Value: param.Times(&r.After), Default: "15m",
			Doc: "time until an operator notices the missing data and starts the restore. It counts from the deletion, or from the " +
				"election of a primary that has no data"},
		{Name: "replay", Label: "relative log replay time", Value: param.Share(&r.Replay), Default: "5%", Doc: "time to replay the log, as a share of the period that the " +
			"log covers; with 5%, replaying one hour of log takes 3 minutes"},
		{Name: "keys", Label: "restored keys", Value: param.Choice(&r.Scope, "all deleted", protocol.Everything, protocol.Deleted), Default: "all",
			Doc: "which keys are restored; `all`: the whole store is rolled back, so writes since the deletion are lost; `deleted`: only " +
				"the deleted keys are copied back, and later writes are kept"},
	}
}

// operator returns how a restore is done.
func (c *copies) operator() backup.OperatorOptions {
	r := c.restore
	if r == nil {
		r = new(restore)
		param.Set(r, "{}")
	}
	o := r.OperatorOptions
	if c.archive != nil {
		o.Download = c.archive.download()
	}
	return o
}

// usualRestore returns how long a restore can take from its beginning, if the first copy can be read.
func (c *copies) usualRestore() time.Duration {
	o, log := c.operator(), time.Duration(0)
	if c.delayed != nil {
		log = c.delayed.by
	}
	if a := c.archive; a != nil && a.Log > 0 {
		log = max(log, a.Every+a.Takes)
	}
	return o.Download + time.Duration(dist.Saturate(o.Replay*float64(log)))
}

// overlapMax is how many snapshots may be under way at one time.
const overlapMax = 10

// check returns what is wrong with the parameters together.
func (c *copies) check() (key string, err error) {
	switch a, text := c.archive, sim.FormatDuration; {
	case a == nil:
	case a.Keep < a.Every && a.Keep == 7*param.Day: // the default, which has no place in the file
		return "archive.every", fmt.Errorf("a snapshot would be erased after 7d, before the next one is complete: set keep to at least %s", text(a.Every))
	case a.Keep < a.Every:
		return "archive.keep", fmt.Errorf("a snapshot would be erased before the next one is complete: keep it for at least %s, the value of archive.every", text(a.Every))
	case a.Takes > overlapMax*a.Every:
		return "archive.takes", fmt.Errorf("more than %d snapshots would be in progress at once: archive.every must be at least %s", overlapMax, text(a.Takes/overlapMax))
	case a.Log >= a.Every:
		return "archive.log", fmt.Errorf("the log must be shipped more often than snapshots are taken, which is every %s", text(a.Every))
	case a.bandwidth <= 0 || a.download() > 365*param.Day:
		return "archive.bandwidth", fmt.Errorf("the download of a snapshot would take more than a year")
	}
	return "", nil
}

// Place finds the site for copies that are to be apart from the replicas.
func (o *options) Place(sites []experiments.Site, _ []experiments.Zone) {
	if o.voters() == o.Machines() {
		o.arbiters = nil
	}
	placed, fewest := o.Placement, int64(-1)
	if placed.Replicas == nil {
		placed.Replicas = sites
	}
	for _, site := range sites {
		if n := placed.At(site.Name); fewest < 0 || n <= fewest {
			o.apart, fewest = site.Name, n
		}
	}
}

func (c *copies) place(s location) []experiments.Site {
	s.site = cmp.Or(s.site, c.apart)
	return []experiments.Site{{Name: s.site, Machines: 1}}
}

// Roles names the machines that keep copies, the arbiters and the others. A store with only replicas has no roles.
func (o *options) Roles() (roles []experiments.Role) {
	c := &o.copies
	if c.any() || o.arbiters != nil {
		roles = append(roles, experiments.Role{Name: roleReplica})
	}
	if o.arbiters != nil {
		roles = append(roles, experiments.Role{Name: roleArbiter, Places: o.arbiters})
	}
	if c.archive != nil {
		roles = append(roles, experiments.Role{Name: roleArchive, Places: c.place(c.archive.location)})
	}
	if c.delayed != nil {
		roles = append(roles, experiments.Role{Name: roleDelayed, Places: c.place(c.delayed.location)})
	}
	return roles
}

// keepsCopies tells whether a machine is the archive or the delayed replica.
func (c *copies) keepsCopies(system, machine string) bool {
	isArchive := c.archive != nil && machine == system+"."+roleArchive+"1"
	return isArchive || c.delayed != nil && machine == system+"."+roleDelayed+"1"
}

// sharedFate warns of a fault that is aimed at the replicas' disks and takes the copies along.
func (o *options) sharedFate(s *experiments.Scenario) string {
	for _, f := range s.Faults {
		if !o.any() || f.Kind.Traits.Disk != faultkind.DiskErased || f.Target.Each || f.Target.Rolling {
			continue
		}
		for _, g := range f.Target.Groups {
			if p := s.System(g.Name); p != nil && p.Options.Places() == &o.Placement && g.Fixed() {
				return fmt.Sprintf("fault %q also erases the archive and the delayed replica, because they belong to system %q. To spare "+
					"them, target %[2]s.replica.", f.Name, g.Name)
			}
		}
	}
	return ""
}

// Specialize adds to the usual measures whether the data came back. A run that ends without
// its data has no RPO, and must not be left out of a judgement.
func (o *options) Specialize(kind experiments.System) *experiments.System {
	if !o.any() {
		return &kind
	}
	kind.Usual = append([]string{"restored(%s)"}, kind.Usual...)
	kind.Measures = slices.Clone(kind.Measures)
	for i, m := range kind.Measures {
		if strict := *m; m.Name == "lost" || m.Name == "rpo" {
			strict.Complete = true
			kind.Measures[i] = &strict
		}
	}
	return &kind
}
