package cache

import "nines/nodes/view"

// Draw shows the breaker and the pools around the calls to the store.
func (c *Cache) Draw(d *view.Drawing) { d.Callers(c.store) }
