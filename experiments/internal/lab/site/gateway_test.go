//go:build !js && !wasip1

package site_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

func (d *designer) choose(part string) {
	d.use("#board [data-name=" + part + "]")
	d.wait(fmt.Sprintf(`text("#form-title").startsWith(%q)`, part))
	d.settle()
}

// fillIn replaces the value of a field, which is named by its action.
func (d *designer) fillIn(field, value string) {
	selector := fmt.Sprintf(`[data-field=%q]`, field)
	d.wait(fmt.Sprintf(`($(%q)?.select(), $(%[1]q))`, selector))
	d.press(selector, value, kb.Enter)
	d.settle()
}

func (d *designer) addBehind(caller, item, name string) {
	d.choose(caller)
	d.use("#palette [value=" + item + "]")
	d.settle()
	d.fillIn("rename//", name)
}

func (d *designer) drag(from, to string) {
	for i, event := range []input.DispatchMouseEventType{"mousePressed", "mouseMoved", "mouseReleased"} {
		at := d.placeOf("#board [data-name=" + []string{from, to, to}[i] + "]")
		d.do(chromedp.MouseEvent(event, at[0], at[1], chromedp.ButtonLeft))
	}
	d.settle()
}

// sketchGateway builds two services behind a gateway, with a cache, a database, and a worker behind Kafka.
func (d *designer) sketchGateway() {
	d.byMouse = true
	d.begin("empty")
	d.use("#palette [value=users]")
	d.choose("web")
	d.fillIn("rename//", "gateway")
	d.addBehind("gateway", "service", "orders")
	d.addBehind("gateway", "service", "catalog")
	d.addBehind("catalog", "redis", "redis")
	d.addBehind("orders", "postgres", "db")
	d.addBehind("orders", "kafka", "events")
	d.addBehind("events", "service", "worker")
	d.drag("worker", "db")
	d.drag("catalog", "db")
	d.drag("redis", "db")
	d.choose("gateway")
	d.use(".routing > button")
	d.fillIn("call/orders/share", "30%")
}

func TestAGatewayAndACacheAreSketched(t *testing.T) {
	d := newDesigner(t, "")
	d.sketchGateway()
	board := ask[string](d.tab, `$("#board").textContent`)
	for _, want := range []string{"gateway → catalog 70%", "redis → db misses and writes", "catalog → db on failure", "Kafkaa ■b ■c ■Controllers □□□Consumers □□□", "Balancers □□□"} {
		if !strings.Contains(board, want) {
			t.Errorf("want %q in %s", want, board)
		}
	}
	d.choose("db")
	d.lookEverywhere("gateway")
	d.drag("db", "orders")
	d.waitFor("#remark", `connect "orders" to "db"`)
	for _, part := range []string{"users", "gateway", "redis", "events"} {
		d.choose(part)
		ask[bool](d.tab, `[...document.querySelectorAll("#form details")].every((group) => (group.open = true))`)
		d.look("gateway-" + part)
	}
}
