package queue

import (
	"maps"
	"slices"

	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/disk"
)

// records has the last committed record of each message that is not gone, by its serial number. A
// record has the whole state of its message, so a later one replaces it, and a snapshot is just
// these records.
type records map[uint64][]byte

func (all records) serials() []uint64 { return slices.Sorted(maps.Keys(all)) }

// Apply notes a record.
func (all records) Apply(_ uint64, record []byte) ask.Answer {
	if m := decode(record); m.state == gone {
		delete(all, m.serial)
	} else {
		all[m.serial] = record
	}
	return ask.Answer{Outcome: ask.OK}
}

// Items returns how many records a snapshot would have.
func (all records) Items() int64 { return int64(len(all)) }

// Snapshot returns the records, oldest first.
func (all records) Snapshot() []byte {
	snapshot := make([]byte, 0, len(all)*recordSize)
	for _, serial := range all.serials() {
		snapshot = append(snapshot, all[serial]...)
	}
	return snapshot
}

// Restore replaces all records.
func (all records) Restore(snapshot []byte) {
	clear(all)
	for record := range slices.Chunk(snapshot, recordSize) {
		all.Apply(0, record)
	}
}

// Logged returns the messages that the log of a replica has, be it among the dead letters.
func Logged(l *host.Log) []ask.ID {
	all := make(records)
	all.Restore(l.State())
	for _, record := range l.Commands {
		all.Apply(0, record)
	}
	return all.messages()
}

// Survey is Logged for the disk of a queue on one machine.
func Survey(d *disk.Disk) ([]ask.ID, disk.Health) {
	all := make(records)
	health := d.Survey(func(record []byte) { all.Apply(0, slices.Clone(record)) })
	return all.messages(), health
}

func (all records) messages() (ids []ask.ID) {
	for _, serial := range all.serials() {
		ids = append(ids, ask.ID(decode(all[serial]).content))
	}
	return ids
}
