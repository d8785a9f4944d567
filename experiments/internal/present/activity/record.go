package activity

import (
	"slices"
	"time"

	"nines/experiments"
)

// Record is what is kept of one run.
type Record struct {
	Machines int64 // that took part, whether or not they are kept
	All      int64 // tasks that they had; of a record of hauls, the sites that they are at
	Places   []Place
	Tasks    []Task
	Hauls    []Haul
}

// Place is a machine, or the machines of some sites.
type Place struct{ Name, Site string }

// Task is a task at a place.
type Task struct {
	Place, Phase       int
	From, To           time.Duration
	IsBackup, IsWasted bool
}

// Haul is all bytes of one reach that went from one place to another.
type Haul struct {
	From, To int
	Reach    int // 0: they stayed on their machine; 1: at their site; 2: they left it
	Bytes    int64
}

// The reaches, and their number.
const (
	sameMachine = iota
	sameSite
	otherSite
	reaches
)

// What a sample is, by its denominator.
const (
	isTotals = 1
	isPlace  = 2
	isName   = 3
	isSite   = 4
	isHaul   = 5 // and above, by reach
	isTask   = 8 // and above, by sort
)

// The parts of the sort of a task.
const (
	wasted = 1 << iota
	backup
	perPhase
)

// textBytes is how much of a name a sample holds. With one more it could be negative.
const textBytes = 7

// placeSamples is how many samples a place takes with its names, roughly.
const placeSamples = 8

// sampleWriter is the samples of a run while they are written.
type sampleWriter []experiments.Sample

func (t *sampleWriter) put(what, x, num int64) {
	*t = append(*t, experiments.Sample{X: x, Num: num, Den: what})
}

// place begins a place.
func (t *sampleWriter) place(name, site string) {
	t.put(isPlace, 0, 0)
	t.text(isName, name)
	t.text(isSite, site)
}

func (t *sampleWriter) text(what int64, text string) {
	for piece := range slices.Chunk([]byte(text), textBytes) {
		var number int64
		for _, b := range piece {
			number = number<<8 | int64(b)
		}
		t.put(what, 0, number)
	}
}

// letters returns the piece of a name that a number holds.
func letters(number int64) string {
	var piece []byte
	for ; number > 0; number >>= 8 {
		piece = append(piece, byte(number))
	}
	slices.Reverse(piece)
	return string(piece)
}

// Read returns what the samples of a TaskSeries or a HaulSeries say. It skips samples
// that make no sense, because they come from a file.
func Read(samples []experiments.Sample) (r Record) {
	for _, s := range samples {
		switch at := len(r.Places) - 1; {
		case s.X < 0 || s.Num < 0:
		case s.Den == isTotals:
			r.Machines, r.All = s.X, s.Num
		case s.Den == isPlace:
			r.Places = append(r.Places, Place{})
		case at < 0:
		case s.Den == isName:
			r.Places[at].Name += letters(s.Num)
		case s.Den == isSite:
			r.Places[at].Site += letters(s.Num)
		case s.Den >= isTask && s.Den < isTask+phasesMax*perPhase && s.X+s.Num >= 0:
			sort := s.Den - isTask
			r.Tasks = append(r.Tasks, Task{
				Place: at, Phase: int(sort / perPhase), From: time.Duration(s.X), To: time.Duration(s.X + s.Num),
				IsBackup: sort&backup != 0, IsWasted: sort&wasted != 0,
			})
		case s.Den >= isHaul && s.Den < isTask && s.X < placesMax && s.Num > 0:
			r.Hauls = append(r.Hauls, Haul{From: at, To: int(s.X), Reach: int(s.Den - isHaul), Bytes: s.Num})
		}
	}
	r.Hauls = slices.DeleteFunc(r.Hauls, func(h Haul) bool { return h.To >= len(r.Places) })
	return r
}
