package table

import (
	"regexp"
	"slices"
	"strings"

	"nines/sim/words"
)

const devicesMax = 4096 // names that are enough to notice repeated ones

// Folded headings: of a serial number, and of a name that may be a disk's, a slot's or a host's.
var (
	serialHeading = regexp.MustCompile(`^(?:disk|drive|device|hdd|ssd)?(?:s[./]?n\.?|wwn|serial(?:no\.?|nr\.?|num|number|id)?)$|serienn(?:r\.?|ummer)$|desérie$|序列号$`)
	deviceHeading = regexp.MustCompile(`^(?:(?:disk|drive|device|hdd|ssd|platte|disque|硬盘|磁盘)(?:u?u?id|no\.?|nr\.?|number|name|编号)?|(?:unit)?id)$`)
	hostHeading   = regexp.MustCompile(`^(?:uuid|name|asset(?:id|tag)?|(?:host|server|node|machine)(?:id|name)?|编号)$`)
)

// bindDisks finds the columns that tell which disk a row is about.
func (t *reader) bindDisks() {
	first := func(pattern *regexp.Regexp) int {
		return slices.IndexFunc(t.heading, func(cell string) bool { return pattern.MatchString(fold(cell)) })
	}
	if t.serial, t.device = first(serialHeading), first(deviceHeading); t.device < 0 {
		t.device = first(hostHeading)
	}
	if day := t.named("date day datum tag jour 日期"); day >= 0 && day != t.value && max(t.serial, t.device) < 0 {
		t.warn("each row counts as a separate disk; if there is a row for each disk and %s, call the column that names the disk serial_number", t.heading[day])
	}
	if isOneOf(t.Failed, "censored iscensored alive isalive survived healthy working running ok up active isactive online inservice") {
		t.warn("1, true and yes in the column %q are read as failed; if they mean alive, add a column that says the opposite", t.Failed)
	}
}

// disks reduces a row for each disk and day, which Backblaze publishes, to one for each
// disk. The rows may come in any order.
type disks struct {
	all        []disk // in the order of their first rows
	index      map[string]int
	rows       int64
	again      tally // failures of disks that have failed already
	duplicates tally // rows whose serial number had another model before
	devices    map[string]bool
	models     map[string]string // by serial number: the first
}

type disk struct {
	Value
	at      place // of a row with its age; zero if there is none
	ageless bool  // it failed in a row without an age
}

// hasFailed reads how people and spreadsheets write that something has failed, or not yet.
func hasFailed(cell string) (failed, known bool) {
	switch strings.ToLower(cell) {
	case "1", "true", "t", "yes", "y", "failed", "dead", "wahr", "ja", "vrai", "oui", "verdadero", "是", "故障":
		return true, true
	case "0", "false", "f", "no", "n", "alive", "ok", "running", "working", "healthy", "censored", "falsch", "nein", "faux", "non", "falso", "否", "正常":
		return false, true
	}
	n, ok := splitNumeral(cell)
	x, isDuration, err := n.value("", 0)
	return x == 1, ok && err == nil && !isDuration && (x == 0 || x == 1)
}

// diskOf names the disk of a row; "" if it has no serial number.
func (t *reader) diskOf(cells []string) string {
	serial := cellAt(cells, t.serial)
	if serial == "" || !hasDigit(serial) && (fold(serial) == "" || isOneOf(serial, "? na n/a nan null none unknown redacted")) {
		return ""
	}
	// Two makers may use one number. But a dead disk may no longer report its model,
	// and other days may put the maker before it.
	switch model, first := cellAt(cells, t.model), t.disks.models[serial]; {
	case model == "", model == first:
	case first == "":
		t.disks.models[strings.Clone(serial)] = strings.Clone(model)
	case !strings.HasSuffix(fold(model), fold(first)) && !strings.HasSuffix(fold(first), fold(model)):
		t.disks.duplicates.add(t.here(0).line, serial)
		return serial + "\x00" + fold(model)
	}
	return strings.Clone(serial) // or the whole row stays in memory
}

func (s *disks) find(name string) *disk {
	i, known := s.index[name]
	if !known || name == "" {
		if s.index == nil {
			s.index = make(map[string]int)
		}
		i = len(s.all)
		s.index[name], s.all = i, append(s.all, disk{})
	}
	return &s.all[i]
}

// add keeps the age of a disk at its first failure, or else its highest.
func (s *disks) add(r row, age float64) {
	d := s.find(r.disk)
	switch s.rows++; {
	case r.failed && age == 0:
		d.ageless, d.at = true, r.at
	case d.Failed && r.failed:
		s.again.add(r.at.line, r.cell)
		d.Number = min(d.Number, age)
	case r.failed || !d.Failed && age >= d.Number:
		d.Value, d.at = Value{Number: age, Failed: r.failed}, r.at
	}
}

// keepFailure looks at a row without an age: a dead disk may no longer report its hours.
func (t *reader) keepFailure(cells []string) {
	if t.Failed != "" && cellAt(cells, t.failed) == "" && isQuantity(cellAt(cells, t.value)) {
		t.warn("rows with an empty cell in the column %q are ignored; if they are alive, write 0, or failures will be far too frequent", t.Failed)
	}
	if name := t.diskOf(cells); name != "" {
		if failed, known := hasFailed(cellAt(cells, t.failed)); failed && known {
			t.disks.find(name).ageless = true
		}
	}
}

// noticeDevice tells of a repeated name that may be that of a disk, but also of a slot or a model.
func (t *reader) noticeDevice(cells []string) {
	switch s, name := &t.disks, cellAt(cells, t.device); {
	case name == "" || t.serial >= 0:
	case s.devices == nil:
		s.devices = map[string]bool{name: true}
	case s.devices[name]:
		t.warn("%s is repeated in the column %q, and each row counts as a separate disk; to count only the last row of each, call the column serial_number",
			quoteLine(t.here(0).line, name), t.heading[t.device])
		t.device = -1
	case len(s.devices) < devicesMax:
		s.devices[name] = true
	}
}

func (t *reader) endDisks() error {
	s, count, ageless := &t.disks, int64(0), 0
	for _, d := range s.all {
		if d.at.line == 0 {
			continue // its rows are counted as lost
		}
		if count++; d.ageless && !d.Failed {
			d.Failed = true
			if d.Number > 0 {
				ageless++
			}
		}
		if err := t.emit(d.at, d.Value); err != nil {
			return err
		}
	}
	if count < s.rows {
		t.remark("%d rows describe %s, by serial number; each counts once, at its failure or its highest age, as if observed since it was new", s.rows, words.Count(count, "disk"))
	}
	if ageless > 0 {
		t.remark("%s failed in a row without an age; the highest known age is used", words.Count(ageless, "disk"))
	}
	if s.duplicates.n > 0 {
		t.warn("a serial number with another model counts as another disk, in %v; if it is the same, remove the column of models", s.duplicates)
	}
	if s.again.n > 0 {
		t.warn("a disk fails only once, but further failures are in %v; if each row is a separate disk, rename the column of serial numbers", s.again)
	}
	return nil
}
