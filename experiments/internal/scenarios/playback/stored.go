package playback

import (
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"
)

const heading = "outages 1 length %d tick %d"

var errDamaged = errors.New("its copy under `files` is damaged: remove it, so that the file is read again")

// String returns the text that is stored in the place of a large file. After a heading with the number of
// the format, each line has the outages of a machine, and its name. The outages are varints in base64: the
// ticks that the machine was up, and then down. Length and tick are nanoseconds.
func (l *Log) String() string {
	tick := l.tick()
	text := fmt.Appendf(nil, heading+"\n", l.Length, tick)
	var packed []byte
	for _, m := range l.Machines {
		packed = packed[:0]
		since := time.Duration(0)
		for _, o := range m.Outages {
			packed = binary.AppendUvarint(packed, uint64((o.Down-since)/tick))
			packed = binary.AppendUvarint(packed, uint64((o.Up-o.Down)/tick))
			since = o.Up
		}
		text = append(base64.RawStdEncoding.AppendEncode(text, packed), ' ')
		text = append(strconv.AppendQuoteToASCII(text, m.Name), '\n')
	}
	return string(text)
}

// tick returns the greatest common divisor of all times and of an hour.
func (l *Log) tick() time.Duration {
	tick := time.Hour
	for _, m := range l.Machines {
		for _, o := range m.Outages {
			tick = divisor(divisor(tick, o.Down), o.Up)
		}
	}
	return tick
}

func divisor(a, b time.Duration) time.Duration {
	for b %= a; b != 0; {
		a, b = b, a%b
	}
	return a
}

// Parse reads what String returned.
func Parse(text string) (*Log, error) {
	first, body, _ := strings.Cut(text, "\n")
	var length, tick time.Duration
	if _, err := fmt.Sscanf(first, heading, &length, &tick); err != nil || length <= 0 || tick <= 0 || body == "" {
		return nil, errDamaged
	}
	var machines []Machine
	for line := range strings.Lines(body) {
		encoded, quoted, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
		packed, errPacked := base64.RawStdEncoding.DecodeString(encoded)
		name, errName := strconv.Unquote(quoted)
		outages, ok := unpack(packed, length, tick)
		if errPacked != nil || errName != nil || !ok {
			return nil, errDamaged
		}
		machines = append(machines, Machine{name, outages})
	}
	return NewLog(machines, length), nil
}

// unpack reads the outages of a machine. ok is false if they are cut off, or do not fit into the log.
func unpack(packed []byte, length, tick time.Duration) (outages []Outage, ok bool) {
	now := time.Duration(0)
	for len(packed) > 0 {
		var times [2]time.Duration
		for i := range times {
			ticks, size := binary.Uvarint(packed)
			if size <= 0 || ticks > uint64((length-now)/tick) {
				return nil, false
			}
			now += time.Duration(ticks) * tick
			times[i], packed = now, packed[size:]
		}
		outages = append(outages, Outage{times[0], times[1]})
	}
	return outages, true
}
