package computed_test

import (
	"fmt"

	"nines/experiments/decode"
	"nines/experiments/internal/verdicts/computed"
	"nines/experiments/systems"
)

func ExampleSettings() {
	file, _ := decode.File("files.yaml", []byte(`
sites: {rack: {racks: 3, machines: 2}}
systems: {fs: {kind: hdfs}}
faults: {wear: {crash: each(fs.datanode), mtbf: 30d, mttr: 1h}}
measure: {to: 10m}
`), nil, systems.Builtin())
	fmt.Println(computed.Settings(file.Variants[0]))
	// Output: [systems.fs.fidelity=stripes measure.to=1y]
}
