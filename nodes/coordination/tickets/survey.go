package tickets

import (
	"encoding/binary"

	"nines/nodes/ask"
	"nines/nodes/disk"
)

// Survey returns the highest ticket on the disk of a keeper, for whoever judges a run.
func Survey(d *disk.Disk) (highest ask.Value, health disk.Health) {
	health = d.Survey(func(record []byte) { highest = max(highest, ask.Value(binary.BigEndian.Uint64(record[8:]))) })
	return highest, health
}
