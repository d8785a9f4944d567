package activity

import (
	"slices"
	"time"

	"nines/experiments"
)

// Record is the decoded activity of one run. It has either Tasks or Hauls.
type Record struct {
	Machines int64 // machines that took part, including those omitted from Places
	All      int64 // the total number of tasks or, in a record of hauls, of sites
	Places   []Place
	Tasks    []Task
	Hauls    []Haul
}

// Place is a machine, or the machines of some sites.
type Place struct{ Name, Site string }

// Task is one attempt at a task.
type Task struct {
	Place, Phase       int           // indexes into Record.Places and Measure.Phases
	From, To           time.Duration // since the start of the run
	IsBackup, IsWasted bool          // a speculative attempt; an attempt whose result was not used
}

// Haul is all bytes of one reach that went from one place to another.
type Haul struct {
	From, To int // indexes into Record.Places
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

// The tags that give the type of a sample. They are stored as its denominator, and must not change.
const (
	tagTotals = 1
	tagPlace  = 2
	tagName   = 3
	tagSite   = 4
	tagHaul   = 5 // plus the reach
	tagTask   = 8 // plus the flags
)

// The flags of a task: two bits, with the phase in the bits above them.
const (
	wasted = 1 << iota
	backup
	perPhase
)

// textBytes is the number of bytes of a name per sample. An eighth byte could set the sign bit.
const textBytes = 7

// placeSamples is a rough number of samples per place, including its names. It is used to estimate the
// size of a series.
const placeSamples = 8

// sampleWriter encodes a run as samples, in the format that the package comment describes.
type sampleWriter []experiments.Sample

func (t *sampleWriter) put(tag, x, num int64) {
	*t = append(*t, experiments.Sample{X: x, Num: num, Den: tag})
}

// place starts a new place. The tasks or hauls that follow belong to it.
func (t *sampleWriter) place(name, site string) {
	t.put(tagPlace, 0, 0)
	t.text(tagName, name)
	t.text(tagSite, site)
}

// text packs a name into as many samples as it needs.
func (t *sampleWriter) text(tag int64, text string) {
	for piece := range slices.Chunk([]byte(text), textBytes) {
		var number int64
		for _, b := range piece {
			number = number<<8 | int64(b)
		}
		t.put(tag, 0, number)
	}
}

// letters unpacks the part of a name that sampleWriter.text packed into one number.
func letters(number int64) string {
	var piece []byte
	for ; number > 0; number >>= 8 {
		piece = append(piece, byte(number))
	}
	slices.Reverse(piece)
	return string(piece)
}

// Read decodes the samples of a TaskSeries or a HaulSeries. It skips invalid samples, because they
// come from a file that may be damaged.
func Read(samples []experiments.Sample) (r Record) {
	for _, s := range samples {
		switch at := len(r.Places) - 1; {
		case s.X < 0 || s.Num < 0: // never written
		case s.Den == tagTotals:
			r.Machines, r.All = s.X, s.Num
		case s.Den == tagPlace:
			r.Places = append(r.Places, Place{})
		case at < 0: // all other samples need a place
		case s.Den == tagName:
			r.Places[at].Name += letters(s.Num)
		case s.Den == tagSite:
			r.Places[at].Site += letters(s.Num)
		case isValidTask(s):
			flags := s.Den - tagTask
			r.Tasks = append(r.Tasks, Task{
				Place: at, Phase: int(flags / perPhase), From: time.Duration(s.X), To: time.Duration(s.X + s.Num),
				IsBackup: flags&backup != 0, IsWasted: flags&wasted != 0,
			})
		case isValidHaul(s):
			r.Hauls = append(r.Hauls, Haul{From: at, To: int(s.X), Reach: int(s.Den - tagHaul), Bytes: s.Num})
		}
	}
	// A haul may refer to a later place, so receivers can be checked only now.
	r.Hauls = slices.DeleteFunc(r.Hauls, func(h Haul) bool { return h.To >= len(r.Places) })
	return r
}

// isValidTask reports whether a sample is a task whose end time does not overflow.
func isValidTask(s experiments.Sample) bool {
	hasTaskTag := s.Den >= tagTask && s.Den < tagTask+phasesMax*perPhase
	return hasTaskTag && s.X+s.Num >= 0
}

// isValidHaul reports whether a sample is a non-empty haul to a place that can exist.
func isValidHaul(s experiments.Sample) bool {
	hasHaulTag := s.Den >= tagHaul && s.Den < tagTask
	return hasHaulTag && s.X < placesMax && s.Num > 0
}
