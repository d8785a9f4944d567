package log

import "nines/nodes/view"

// Show tells how many partitions of the topic the broker believes that it leads.
func (b *broker) Show(v *view.View) {
	var led int64
	for partition := range b.Partitions() {
		if b.Leads(partition) {
			led++
		}
	}
	v.Count(led, "leads {}", "leads {}")
}

// Show tells whether it is the active controller.
func (v *voter) Show(seen *view.View) {
	seen.Leads = v.member.Leader()
	seen.Number("epoch {}", int64(v.member.Status().Term))
}

// Show tells how many partitions the consumer reads.
func (c *consumer) Show(v *view.View) {
	v.Count(int64(len(c.partitions)), "{} partition", "{} partitions")
	v.Breakers(c.caller)
}
