package lab

import (
	"runtime"
	"syscall/js"

	"nines/experiments/internal/present/language"
)

// ballastBytes count as live, so that a small heap is not collected all the time. They are never touched.
const ballastBytes = 12 << 20

// Serve offers the calls to the worker's script as nines(name, request, tell), and never returns.
// By supply(catalog), which returns an error or "", the script passes on the Chinese catalog.
func (c Calls) Serve() {
	defer runtime.KeepAlive(make([]byte, ballastBytes))
	js.Global().Set("nines", js.FuncOf(func(_ js.Value, args []js.Value) any {
		tell := func(told []byte) { args[2].Invoke(string(told)) }
		return string(c.Answer(args[0].String(), []byte(args[1].String()), tell))
	}))
	js.Global().Set("supply", js.FuncOf(func(_ js.Value, args []js.Value) any {
		if err := language.Supply(args[0].String()); err != nil {
			return err.Error()
		}
		return ""
	}))
	select {}
}
