package outages_test

import (
	"fmt"
	"strings"

	"nines/experiments/internal/scenarios/outages"
)

func ExampleRead() {
	const file = `Host;Outage start;Outage end;Cause
db1;01/02/2025 06:00;01/02/2025 07:30;power
db2;01/02/2025 07:00;01/02/2025 07:10;kernel
db1;13/02/2025 06:00;;disk
`
	log, err := outages.Read(strings.NewReader(file), outages.Options{File: "outages.csv", To: "2025-03-01"})
	if err != nil {
		panic(err)
	}
	for _, o := range log.Outages {
		fmt.Println(log.Machines[o.Machine], o.Down, o.Up)
	}
	fmt.Println(strings.Join(log.Remarks, "\n"))
	// Output:
	// db1 0s 1h30m0s
	// db2 1h0m0s 1h10m0s
	// db1 288h0m0s 666h0m0s
	// outages.csv: without an end, and so taken to last until the end of the log: 1 outage (see line 4)
	// outages.csv: outages without an end, such as that of line 4, make up most of the downtime; if their ends were only lost, fill them in
	// outages.csv: 3 outages of 2 machines from 2025-02-01 06:00:00 to 2025-03-01 00:00:00, read from "Host", "Outage start" and "Outage end"
}
