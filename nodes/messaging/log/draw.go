package log

import (
	"strconv"

	"nines/nodes/internal/logrow"
	"nines/nodes/view"
)

// Draw adds the broker's copy of the key's partition, if it has one. The record at offset 0 is cell 1.
func (b *broker) Draw(d *view.Drawing) {
	r := b.replicas[b.partitionOf(d.Key)]
	if r == nil {
		return
	}
	log := logrow.Log{First: 1, Last: r.end(), Commit: r.watermark, Term: func(index int64) int64 { return r.log[index-1].epoch }}
	row := log.Row(logrow.Words{Certain: "committed", Uncertain: "not committed", Mark: "high watermark"})
	row.Title = view.Label{Words: "log of partition", Name: strconv.FormatInt(r.partition+1, 10)}
	d.Rows = append(d.Rows, row)
}
