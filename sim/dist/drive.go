package dist

import (
	"fmt"
	"strings"
	"time"
)

const (
	day  = float64(24 * time.Hour)
	year = 365 * day
)

// driveModel is a row of a published table of failures.
type driveModel struct {
	name, kind     string
	months         float64 // the average age of the drives
	days, failures int64
}

const driveSource = "Backblaze Drive Stats, lifetime table up to 2026-03-31"

// driveModels are all rows of that table, and its totals.
var driveModels = [...]driveModel{
	{"HUH728080ALE600", "HGST 8 TB", 87.8, 3_252_052, 125},
	{"HUH721212ALE600", "HGST 12 TB", 74.5, 6_115_413, 104},
	{"HUH721212ALE604", "HGST 12 TB", 55, 24_018_962, 1_114},
	{"HUH721212ALN604", "HGST 12 TB", 77.4, 26_914_795, 1_678},
	{"ST8000DM002", "Seagate 8 TB", 105.5, 33_115_836, 1_380},
	{"ST8000NM0055", "Seagate 8 TB", 94.6, 45_131_414, 2_404},
	{"ST10000NM0086", "Seagate 10 TB", 89.9, 3_566_716, 306},
	{"ST12000NM0007", "Seagate 12 TB", 31.6, 37_325_724, 2_297},
	{"ST12000NM0008", "Seagate 12 TB", 67.2, 43_012_820, 2_466},
	{"ST12000NM000J", "Seagate 12 TB", 18.6, 632_857, 22},
	{"ST12000NM001G", "Seagate 12 TB", 59.5, 25_106_715, 679},
	{"ST14000NM001G", "Seagate 14 TB", 58.4, 20_025_909, 756},
	{"ST14000NM0138", "Seagate 14 TB", 53.8, 2_767_654, 438},
	{"ST16000NM001G", "Seagate 16 TB", 40.7, 44_065_062, 820},
	{"ST24000NM002H", "Seagate 24 TB", 9.3, 2_779_100, 220},
	{"MG07ACA14TA", "Toshiba 14 TB", 62.6, 75_018_084, 2_114},
	{"MG07ACA14TEY", "Toshiba 14 TB", 38.4, 1_235_801, 58},
	{"MG08ACA16TA", "Toshiba 16 TB", 30.4, 37_906_446, 1_113},
	{"MG08ACA16TE", "Toshiba 16 TB", 47.6, 9_544_691, 325},
	{"MG08ACA16TEY", "Toshiba 16 TB", 49.4, 8_035_780, 519},
	{"MG09ACA16TE", "Toshiba 16 TB", 6.5, 101_383, 4},
	{"MG10ACA20TE", "Toshiba 20 TB", 11.5, 7_206_903, 137},
	{"MG11ACA24TE", "Toshiba 24 TB", 4, 869_474, 10},
	{"WUH721414ALE6L4", "WDC 14 TB", 60.6, 16_344_031, 231},
	{"WUH721816ALE6L0", "WDC 16 TB", 50, 4_665_417, 133},
	{"WUH721816ALE6L4", "WDC 16 TB", 34.4, 28_463_214, 394},
	{"WUH722222ALE6L4", "WDC 22 TB", 16.1, 22_472_050, 360},
	{"WUH722626ALE6L4", "WDC 26 TB", 2.5, 274_161, 5},
	{"all", "these together", 0, 529_968_464, 20_212},
}

func driveDescription() Description {
	d := Description{
		Name:       "drive",
		Parameters: []Parameter{{Name: "model", Kind: Text, Meaning: "one of the models below"}},
		Yields:     Time,
		Sentence: "The time to failure of a hard disk model, from published failure statistics. It is exponential, with a mean of the drive " +
			"days divided by the failures. Real disks fail more often as they age, so a recent model looks more reliable than it " +
			"will turn out to be. A failure rate that is based on 100 failures is uncertain by about 20%; with 10 failures, it is " +
			"uncertain by a factor of 2. To use your own records, see `lifetimes`. Source: " + driveSource + ", published on 2026-07-09 at https://www.backblaze.com/blog/backblaze-drive-stats-for-q1-2026/",
		Example: "drive(MG10ACA20TE)",
		Choices: [][]string{{"model", "", "mean age", "drive days", "failures", "per year"}},
	}
	for _, m := range driveModels {
		age := ""
		if m.months > 0 {
			age = fmt.Sprintf("%.1fy", m.months/12)
		}
		d.Choices = append(d.Choices, []string{m.name, m.kind, age, fmt.Sprint(m.days), fmt.Sprint(m.failures), m.rate()})
	}
	return d
}

// life returns the mean time to failure.
func (m driveModel) life() time.Duration {
	return time.Duration(Saturate(float64(m.days) / float64(m.failures) * day))
}

// rate returns the annualized failure rate.
func (m driveModel) rate() string { return fmt.Sprintf("%.2f%%", 100*year/float64(m.life())) }

// drive is an exponential lifetime that prints as the name of its model.
type drive struct {
	*exponential
	model string
}

func (d *drive) String() string { return "drive(" + d.model + ")" }

// loadDrive looks up the model that a call names. The maker may stand before it,
// as smartctl prints it.
func (p Parser) loadDrive(n *node) (Distribution, error) {
	if len(n.arguments) != 1 || n.arguments[0].weight != nil || n.arguments[0].arguments != nil {
		return nil, faultf(n.offset, "write drive(model), for example %s", driveDescription().Example)
	}
	name := n.arguments[0].text
	name = name[strings.LastIndexByte(name, ' ')+1:]
	for _, m := range driveModels {
		if !strings.EqualFold(m.name, name) {
			continue
		}
		if p.Remark != nil {
			p.Remark(fmt.Sprintf("drive(%s): %s fail per year, from %d failures in %d drive days (%s)", m.name, m.rate(), m.failures, m.days, driveSource))
		}
		return &drive{Exponential(m.life()).(*exponential), m.name}, nil
	}
	// No suggestion: a model with a similar name is another disk.
	return nil, faultf(n.arguments[0].offset, "there are no statistics for %q: nines explain drive lists the models, and drive(all) is their average", name)
}

// IsExponential reports whether a distribution has no memory, as many closed
// forms require.
func IsExponential(d Distribution) bool {
	switch d.(type) {
	case *exponential, *drive:
		return true
	}
	return false
}
