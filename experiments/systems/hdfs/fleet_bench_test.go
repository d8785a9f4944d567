package hdfs_test

import (
	"fmt"
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/experiments/systems/hdfs"
)

const (
	smallFleet = `
sites: {rack: {racks: 5, machines: 4}}
systems: {fs: {kind: hdfs, fidelity: stripes, size: 64MB, placement: random}}
faults: {reboot: {crash: each(fs.datanode), mtbf: 10d, mttr: 4h}}
measure: {to: 1y}
`
	largeFleet = `
sites: {rack: {racks: 10, machines: 10}}
systems: {fs: {kind: hdfs, fidelity: stripes, disks: 12, files: 1000000, size: 1GiB}}
faults:
  reboot: {crash: each(fs.datanode), mtbf: 30d, repair: "lognormal(10m, 1.5)"}
  wear: {fail: each(disk), mtbf: 50y, repair: 3d}
  burst: {crash: "random(2, fs.datanode)", every: exponential(90d), mttr: 1h}
  power: {crash: each-site(fs.datanode), mtbf: 2y, mttr: 2h}
measure: {to: 1y}
`
	threeCodes = "study.variants={copies: {}, rs-6-3: {systems.fs.erasure: {data: 6, parity: 3}}, rs-10-4: {systems.fs.erasure: {data: 10, parity: 4}}}"
)

// BenchmarkStripes decodes and computes two studies of codes, and one point at two sizes of the fleet.
func BenchmarkStripes(b *testing.B) {
	study := func(name, text string, settings ...string) {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				for _, point := range scenariotest.Decode(b, systems.Builtin(), text, settings...).Points {
					f, err := hdfs.FleetOf(point.Scenario, "fs")
					if err != nil {
						b.Fatal(err)
					}
					r := follow(b, f, 1)
					if r.Unreadable.Withheld != "" {
						b.Error(r.Unreadable.Withheld)
					}
				}
			}
		})
	}
	study("12 points", smallFleet, threeCodes, "study.axes={faults.reboot.mtbf: [1d, 3d, 10d, 30d]}")
	study("16 points", largeFleet, threeCodes, "study.variants.lrc={systems.fs.erasure: {data: 12, local: 2, parity: 2}}",
		"study.axes={faults.reboot.mtbf: [10d, 30d, 100d, 1y]}")
	for _, racks := range []int{25, 250} {
		study(fmt.Sprint(40*racks, " machines"), largeFleet, fmt.Sprintf("sites.rack={racks: %d, machines: 40}", racks), "systems.fs.erasure={data: 10, parity: 4}")
	}
}
