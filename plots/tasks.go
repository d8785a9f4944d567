package plots

import (
	"cmp"
	"fmt"
	"image/color"
	"math"
	"slices"
	"strconv"
	"time"
)

// Tasks shows which machine worked on what, and when: a Gantt chart for each of
// some runs, one below the other, on one time axis.
type Tasks struct {
	Title, Caption string
	Provenance     Provenance
	Axis           string   // what the time axis is called; "" is "simulated time"; the unit is added
	Phases         []string // the sorts of tasks; each has a colour
	Backup, Wasted string   // what the legend calls such tasks; "" is "backup" and "wasted"
	Panels         []Schedule
	Names          map[string]string // replace those of Panels in the picture, but not in the table
}

// Schedule is the tasks of one run.
type Schedule struct {
	Name   string
	Places []Place // a row each
	Tasks  []Task  // in any order; those that overlap in a row get lanes
}

// Place is a machine, or several that are drawn as one.
type Place struct{ Name, Site string }

// Task is a bar in a row.
type Task struct {
	Place, Phase int // in Schedule.Places and Tasks.Phases
	From, To     time.Duration
	IsBackup     bool // it has a dark edge and begins with a diamond
	IsWasted     bool // it is pale and ends with a cross
}

// End returns when the last task ended.
func (s Schedule) End() (end time.Duration) {
	for _, t := range s.Tasks {
		end = max(end, t.To)
	}
	return end
}

// The measures of tasks, in points of their layout.
const (
	laneHeight     = 3.5
	lanesHeightMax = 42 // of a row; more lanes get thinner
	lanesGap       = 2  // between two rows
)

// phaseColours begin with three that differ in lightness too. Black is left to the marks.
var phaseColours = []color.NRGBA{blue, colours[5], colours[3], colours[4], colours[6], colours[1]}

// table returns one row for each task.
func (t Tasks) table() [][]string {
	rows := [][]string{{"panel", "machine", "site", "phase", "from_ns", "to_ns", "backup", "wasted"}}
	is := map[bool]string{true: "yes", false: "no"}
	for _, s := range t.Panels {
		for _, task := range s.Tasks {
			rows = append(rows, []string{
				s.Name, s.Places[task.Place].Name, s.Places[task.Place].Site, t.Phases[task.Phase],
				strconv.FormatInt(int64(task.From), 10), strconv.FormatInt(int64(task.To), 10), is[task.IsBackup], is[task.IsWasted],
			})
		}
	}
	return rows
}

func (t Tasks) compose(width float64) *sheet {
	p := newPage(t.Title, t.Provenance, width)
	from, to, names := time.Duration(math.MaxInt64), time.Duration(1), 0.0
	var all []Task
	for _, s := range t.Panels {
		for _, task := range s.Tasks {
			if task.From < 0 || task.To < task.From {
				panic(fmt.Sprintf("plots: a task from %v to %v", task.From, task.To))
			}
			from, to = min(from, task.From), max(to, task.To)
		}
		for _, place := range s.Places {
			names = max(names, min(ticked.room(place.Name), float64(rowNameShare*width)))
		}
		all = append(all, s.Tasks...)
	}
	if from <= to/2 || from >= to { // as in towardsZero
		from = 0
	}
	t.legend(p, all)
	x := newTimeScale(from, to, margin+names+4, p.right()-panelPadding)
	unit, ticks := timeTicks(from, to, 7)
	for _, s := range t.Panels {
		s.Name = cmp.Or(t.Names[s.Name], s.Name)
		p.schedule(s, x, notches(ticks, x.scale), inUnit(s.End(), unit))
	}
	p.foot(frame{x.low, p.y, x.high, p.y}, notches(ticks, x.scale), cmp.Or(t.Axis, "simulated time")+", "+unit)
	return p.close(t.Provenance, t.Caption)
}

// legend explains those looks that some of the tasks have.
func (t Tasks) legend(p *page, all []Task) {
	const sample, gap = 16, 7
	left := float64(margin)
	entry := func(name string, look Task, colour color.NRGBA) {
		name = named.shorten(name, p.right()-margin-sample-gap)
		if left > margin && left+sample+gap+named.room(name) > p.right() {
			left, p.y = margin, p.y+named.line()
		}
		at := frame{left, p.y + 4, left + sample, p.y + 10}
		p.task(look, at, colour)
		p.flags(look, at)
		p.write(named, name, at.right+gap, p.y+named.ascent(), 0)
		left = at.right + gap + named.room(name) + gap
	}
	for i, phase := range t.Phases {
		if slices.ContainsFunc(all, func(t Task) bool { return t.Phase == i }) {
			entry(phase, Task{}, phaseColour(i))
		}
	}
	if slices.ContainsFunc(all, func(t Task) bool { return t.IsBackup }) {
		entry(cmp.Or(t.Backup, "backup"), Task{IsBackup: true}, edge)
	}
	if slices.ContainsFunc(all, func(t Task) bool { return t.IsWasted }) {
		entry(cmp.Or(t.Wasted, "wasted"), Task{IsWasted: true}, edge)
	}
	p.y += named.line()
}

func phaseColour(phase int) color.NRGBA { return phaseColours[phase%len(phaseColours)] }

// lanes returns the lane of each task, and how many lanes each row has. A row has no more lanes
// than it had tasks at once. A task takes the lane that became free last, so that it stands
// behind the one that it follows.
func (s Schedule) lanes() (lane, lanes []int) {
	order := make([]int, len(s.Tasks))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(s.Tasks[a].From, s.Tasks[b].From) })
	lane, lanes = make([]int, len(s.Tasks)), make([]int, len(s.Places))
	ends := make([][]time.Duration, len(s.Places))
	for _, i := range order {
		t := s.Tasks[i]
		lane[i] = -1
		for k, end := range ends[t.Place] {
			if end <= t.From && (lane[i] < 0 || end > ends[t.Place][lane[i]]) {
				lane[i] = k
			}
		}
		if lane[i] < 0 {
			lane[i], ends[t.Place] = len(ends[t.Place]), append(ends[t.Place], 0)
		}
		ends[t.Place][lane[i]], lanes[t.Place] = t.To, len(ends[t.Place])
	}
	return lane, lanes
}

// inUnit prints an instant in the unit of an axis, with three digits or all whole ones.
func inUnit(t time.Duration, name string) string {
	v := float64(t) / float64(units[slices.IndexFunc(units, func(u unit) bool { return u.name == name })].size)
	if v >= 1000 {
		return plain(math.Round(v)) + " " + name
	}
	return three(v) + " " + name
}

// schedule draws one panel, and writes when it ends.
func (p *page) schedule(s Schedule, x timeScale, ticks []notch, when string) {
	p.y += 6
	end := x.time(s.End())
	p.paragraph(headed, s.Name)
	if s.Name == "" || margin+headed.room(s.Name)+6 > end-headed.width(when) { // the time needs a line of its own
		p.y += headed.line()
	}
	lane, lanes := s.lanes()
	tops := []float64{p.y + 2}
	for i, place := range s.Places {
		top := tops[i]
		bottom := top + max(ticked.line(), min(float64(float64(lanes[i])*laneHeight), lanesHeightMax)+lanesGap)
		if tops = append(tops, bottom); i%2 == 0 {
			p.add(path{points: rectangle(margin-2, top, x.high, bottom), fill: translucent(black, 12)})
		}
		p.write(ticked, ticked.shorten(place.Name, x.low-margin-3.99), margin, (top+bottom)/2+float64(ticked.size*0.35), 0)
	}
	f := frame{x.low, tops[0], x.high, tops[len(s.Places)]}
	p.columns(f, ticks)
	if len(s.Tasks) > 0 {
		p.add(path{points: []point{{end, f.top - 2}, {end, f.bottom}}, stroke: ink, width: 1, dashes: dashes[4]})
		p.write(headed, when, max(end+2, margin+headed.width(when)), f.top-5, 1)
	}
	bars := make([]frame, len(s.Tasks))
	for i, t := range s.Tasks {
		height := (tops[t.Place+1] - tops[t.Place] - lanesGap) / float64(lanes[t.Place])
		left, top := x.time(t.From), tops[t.Place]+lanesGap/2+float64(float64(lane[i])*height)
		// A hair's gap parts a task from the next one. The shortest task stays visible.
		length := x.time(t.To) - left
		bars[i] = frame{left, top, left + max(length-min(0.6, length/5), 0.2), top + height - min(0.6, height/5)}
		p.task(t, bars[i], phaseColour(t.Phase))
	}
	for i, t := range s.Tasks { // over all bars, because they are higher than a lane
		p.flags(t, bars[i])
	}
	p.y = f.bottom
}

// translucent returns a colour through which the ground is seen.
func translucent(c color.NRGBA, alpha uint8) color.NRGBA {
	c.A = alpha
	return c
}

// task draws the bar of a task.
func (p *page) task(t Task, at frame, colour color.NRGBA) {
	bar := path{points: rectangle(at.left, at.top, at.right, at.bottom), fill: colour}
	if t.IsWasted {
		bar.fill, bar.stroke, bar.width = translucent(colour, 55), colour, 0.5
	}
	if t.IsBackup {
		bar.stroke, bar.width = ink, 0.7
	}
	p.add(bar)
}

// flags marks backup and wasted tasks by shapes, which need no colour.
func (p *page) flags(t Task, at frame) {
	middle := (at.top + at.bottom) / 2
	if t.IsBackup {
		diamond := []point{{-1, 0}, {0, -1}, {1, 0}, {0, 1}}
		p.add(path{points: placed(diamond, point{at.left, middle}, markerRadius), fill: ink, stroke: white, width: 0.5})
	}
	if t.IsWasted {
		cross := []point{{-1, -1}, {1, 1}, {0, 0}, {-1, 1}, {1, -1}, {0, 0}}
		p.add(path{points: placed(cross, point{at.right, middle}, 2), stroke: ink, width: 0.8})
	}
}
