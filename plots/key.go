package plots

import (
	"fmt"
	"strings"
)

// keyEntry is a name, and draws its sample around a place.
type keyEntry struct {
	name   string
	sample func(*page, point)
}

const keyWidth = 18 // of a sample

// key writes a legend, in as many rows as that takes.
func (p *page) key(entries []keyEntry) {
	x := float64(margin)
	for _, e := range entries {
		for k, name := range rowName(e.name, p.right()-margin-keyWidth-4) {
			if k > 0 || x > margin && x+keyWidth+4+named.room(name) > p.right() {
				x, p.y = margin, p.y+named.line()
			}
			if k == 0 {
				e.sample(p, point{x + keyWidth/2, p.y + named.line()/2 + 1})
			}
			p.write(named, name, x+keyWidth+4, p.y+named.ascent(), 0)
			x += keyWidth + 8 + named.room(name)
		}
	}
	p.y += named.line() + 5
}

// slots names categories below a frame. Names that have no room there are numbered and listed.
func (p *page) slots(f frame, names []notch, axis string) {
	if fitting(names, slotRoom((f.right-f.left)/float64(len(names))), rowLinesMax) {
		p.categories(f, names, axis)
		return
	}
	var list []string
	for i, n := range names {
		list, names[i].name = append(list, fmt.Sprintf("(%d) %s", i+1, n.name)), fmt.Sprintf("(%d)", i+1)
	}
	p.foot(f, names, axis)
	p.paragraph(ticked, strings.Join(list, "; "))
}
