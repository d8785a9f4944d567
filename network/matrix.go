package network

import (
	_ "embed"
	"encoding/csv"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"nines/sim/dist"
)

//go:embed cloud-regions.csv
var cloudRegions string

// Matrix is a table of round-trip times between regions.
type Matrix struct {
	regions   []region
	roundTrip [][]time.Duration // measured from, to; 0 within a region
}

// region is a row of a Matrix: its name in the source, and a shorter one.
type region struct{ name, alias string }

// CloudRegions returns round-trip times between ten regions of a public cloud
// in six continents. The file cloud-regions.csv names the source.
func CloudRegions() *Matrix {
	reader := csv.NewReader(strings.NewReader(cloudRegions))
	reader.Comment = '#'
	rows, err := reader.ReadAll()
	if err != nil {
		panic("network: cloud-regions.csv: " + err.Error())
	}
	m := &Matrix{}
	for _, row := range rows[1:] {
		m.regions = append(m.regions, region{row[0], row[1]})
		var times []time.Duration
		for _, cell := range row[3:] {
			milliseconds, _ := strconv.Atoi(cell) // none to the region itself
			times = append(times, time.Duration(milliseconds)*time.Millisecond)
		}
		m.roundTrip = append(m.roundTrip, times)
	}
	return m
}

// Regions returns the names of all regions, each followed by its alias.
func (m *Matrix) Regions() (names []string) {
	for _, r := range m.regions {
		names = append(names, r.name, r.alias)
	}
	return names
}

// between returns the time from one region to another and back: the mean of
// what was measured from either end. Within a region it is 0: the matrix does
// not tell.
func (m *Matrix) between(a, b string) time.Duration {
	i, j := m.find(a), m.find(b)
	return (m.roundTrip[i][j] + m.roundTrip[j][i]) / 2
}

func (m *Matrix) find(name string) int {
	i := slices.IndexFunc(m.regions, func(r region) bool { return name == r.name || name == r.alias })
	if i < 0 {
		panic(fmt.Sprintf("network: %q is not a region: there are %q", name, m.Regions()))
	}
	return i
}

// Place says in which region a site is.
type Place struct {
	Site   string
	Region string // name or alias
}

// SetMatrix joins sites in different regions by links that take half a round
// trip each way. What else is true of these links, Jitter for example, is
// taken from link. Sites of one region stay joined as they were. A region that
// the matrix does not have panics.
func (t *Topology) SetMatrix(m *Matrix, link Link, places ...Place) {
	if t.regions == nil {
		t.regions = make(map[string]string)
	}
	for i, a := range places {
		t.AddSite(a.Site)
		t.regions[a.Site] = m.regions[m.find(a.Region)].name
		for _, b := range places[:i] {
			if roundTrip := m.between(a.Region, b.Region); roundTrip > 0 {
				link.Latency = dist.Constant(roundTrip / 2)
				t.SetLink(a.Site, b.Site, link)
			}
		}
	}
}

// Region returns the name, not the alias, of the region in which SetMatrix has placed a site.
// It is empty for any other site.
func (t *Topology) Region(site string) string { return t.regions[site] }
