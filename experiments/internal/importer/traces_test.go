package importer_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

const plainCall = `
	web server GET+/home 0+30
	 web client GET 5+12
	  api server GET+/list 6+10`

var traceCases = map[string]struct{ otlp, want string }{
	"own times and links": {traces(30, plainCall), `
		systems.web.service = 5ms
		systems.web.service-after = 13ms
		systems.web.calls = {api: {}}
		systems.api.service = 10ms
		links = {default: 1ms, internet: 0s}
		load.users.open = 1/s`},
	"a clock that is a second ahead": {traces(30, strings.Replace(plainCall, "6+10", "1006+10", 1)), `
		systems.web.calls = {api: {}}
		systems.web.service-after = 13ms
		links.default = 1ms`},
	"the same without a client's span": {traces(10, "web server x 0+30\n api server y 1006+10"), "systems.web.calls = {api: {}}"},
	"sampling":                         {traces(30, "web server GET+/home 0+30 state=ot=th:c"), "load.users.open = 4/s"},
	"a pause between two exports": {traces(30, plainCall) + outline(99, time.Hour, plainCall), `
		load.users.open = 1/s
		1 long pause`},
	"a retry is not among the times": {traces(10, `
		web server GET+/home 0+100
		 web client GET 0+12 fail
		  api server GET+/list 1+10 fail
		 web client GET 37+12
		  api server GET+/list 38+10
		 web client GET 49+12
		  api server GET+/list 50+10`), `
		systems.web.calls = {api: {times: 2, retry: {times: 1, backoff: constant, base: 25ms}}}
		systems.api.errors = 33%
		systems.web.errors = ~`},
	"errors count where they begin": {traces(10, plainCall, `
		web server GET+/home 0+18 fail
		 web client GET 5+12 fail
		  api server GET+/list 6+10 fail`), `
		systems.web.errors = ~
		systems.web.calls = {api: {}}
		systems.api.errors = 50%`},
	"a wrong request is no error": {traces(10, "web server GET+/home 0+30 http.response.status_code=404"), "systems.web.errors = ~"},
	"a time-out cuts only the client's span": {traces(10, plainCall, `
		web server GET+/home 0+70
		 web client GET 5+50.4 fail
		  api server GET+/list 6+90 fail`), `
		systems.web.calls = {api: {timeout: 50ms, optional: true}}
		systems.api.errors = ~`},
	"a call that outlives its request": {traces(10, `
		web server GET+/home 0+10
		 web client GET 5+102
		  mail server POST+/send 6+100 http.request.method=POST`), `
		systems.web.calls = {mail: {do: write, wait: false}}
		systems.web.service = 10ms`},
	"a count that varies keeps its mean": {traces(10, queries(2), queries(2), queries(5), queries(7)), `
		systems.web.calls = {db: {do: read, times: 2, query: 3ms}, db-2: {to: db, do: read, times: 4, chance: 50%, query: 3ms}}
		systems.db.kind = postgres`},
	"an untraced host": {traces(10, `
		web server GET+/home 0+30
		 web client POST 5+20 url.full=https://api.pay.example/v1/charges?key=1`), `
		systems.web.calls = {api-pay-example: {}}
		systems.api-pay-example.service = 20ms`},
	"a missing server span is no failure": {traces(10, plainCall, "web server GET+/home 0+30\n web client GET 5+12"), `
		systems.web.calls = {api: {}}
		systems.api.errors = ~`},
	"a span without its parent is no load": {traces(10, plainCall, "?api server GET+/list 0+10"), `
		load.api-users = ~
		10 spans have no parent`},
	"callers that are not traced": {traces(30, "?"+strings.TrimSpace(plainCall)), `
		load.users.open = 1/s
		They count as external traffic`},
	"sidecars": {traces(10, `
		web.shop server in 0+30 component=proxy
		 web server GET+/home 1+28
		  web client GET 5+14
		   web.shop client out 6+12 component=proxy
		    api.shop server in 7+10 component=proxy`), `
		systems.web.calls = {api: {}}
		systems.web-shop = ~`},
	"instances and zones": {traces(10, "web@1@east server GET+/ 0+5", "web@2@east server GET+/ 0+5", "web@3@west server GET+/ 0+5"), `
		sites = {east: 0, west: 0}
		systems.web.machines = {east: 2, west: 1}`},
	"a pod that has replaced another": {traces(60, "web@new server GET+/ 100000+5") + strings.ReplaceAll(traces(60, "web@old server GET+/ 0+5"), `"traceId":"0`, `"traceId":"f`),
		"systems.web.machines = guess(1)"},
	"a link joins a consumer to its producer": {traces(1, `
		web server POST+/order 0+10
		 web producer send 2+1 messaging.system=rabbitmq messaging.destination.name=orders`,
		"worker consumer process 0+40 messaging.system=rabbitmq messaging.destination.name=mail link=1:2",
		"worker server GET+/list 0+1"), `
		systems.web.calls = {rabbitmq-orders: {do: publish}}
		systems.rabbitmq-orders.calls = {worker: {do: on-orders}}
		systems.worker.endpoints.on-orders = {service: 40ms}
		load.rabbitmq-orders-users = ~`},
	"waiting for a message is no work": {traces(10, `
		worker internal loop 0+900
		 worker consumer receive 0+890 messaging.system=kafka messaging.destination.name=jobs messaging.operation=receive`), `
		systems.worker.service = 10ms
		load.users.calls = kafka-jobs`},
	"health checks are no users": {traces(10, plainCall, "web server GET+/healthz 0+1", "api server GET+/actuator/health/liveness 0+1", "api server grpc.health.v1.Health/Check 0+1"), `
		systems.web.endpoints = ~
		load.api-users = ~
		/actuator/health/liveness, /grpc.health.v1.Health/Check, /healthz are treated as health checks`},
	"requests that only look like them": {traces(10, "web server GET+/health/records 0+1", "web server POST+/ping 0+1", "web server GET+/status 0+3\n api server x 1+1"),
		"load.users.asks = {health-records: 34%, ping: 33%, status: 33%}"},
	"one query for a batch is needed by each message": {traces(30, `
		worker consumer process 0+40 messaging.system=kafka messaging.destination.name=jobs messaging.batch.message_count=10
		 worker client INSERT 10+30 db.system=mysql`), "systems.worker.calls = {mysql: {do: write, query: 3ms}}"},
	"a rolling update of one pod": {traces(40, "web@new server GET+/ 38000+5") + strings.ReplaceAll(traces(40, "web@old server GET+/ 0+5"), `"traceId":"0`, `"traceId":"f`),
		"systems.web.machines = guess(1)"},
	"a fallback": {traces(10, plainCall, plainCall, failing("")+"\n web client GET 17+12\n  spare server GET+/list 18+10"), "systems.web.calls = {api: {fallback: spare}}"},
	"a fallback to a store": {traces(10, plainCall, failing("")+"\n web client SELECT 17+12 db.system=mysql"), `
		systems.web.calls = {api: {fallback: mysql}}
		has no query time in the scenario, but takes 10ms in the traces`},
	"a call after a loop with failures is no fallback": {traces(1, loop("fail", "")+"\n web client GET 27+2\n  pay server x 27+1"), "systems.web.calls.pay = {}\nsystems.web.calls.api.fallback = ~"},
	"a fallback of two calls": {traces(10, plainCall, failing("")+"\n web client GET 17+4\n  x server x 18+2\n web client GET 22+4\n  y server y 23+2"), `
		systems.web.calls.api = {}
		key cannot express this case`},
	"only some failures are retried": {traces(10, plainCall, failing(""), failing("")+"\n web client GET 17+12\n  api server GET+/list 18+10"),
		"systems.web.calls = {api: {optional: true, retry: {times: 1, backoff: none}}}"},
	"workers on two hosts":                {traces(10, "web@1@a@p server x 0+5", "web@2@a@p server x 0+5", "web@3@a@q server x 0+5", "web@4@a@q server x 0+5"), "systems.web.machines = {a: guess(2)}"},
	"the last traces of each service":     {traces(200, "slow server x 0+5") + burst(100), "load.users.open = 100/s\nThe traces of \"fast\" cover only"},
	"a failure that is answered with 401": {traces(10, plainCall, failing("http.response.status_code=401")), "systems.web.calls = {api: {}}"},
	"a sampler that keeps few successes": {traces(10, append(slices.Repeat([]string{"web server GET+/ 0+5 state=ot=th:0 fail"}, 32), "web server GET+/ 0+5 state=ot=th:ff")...),
		"systems.web.errors = 9%"},
	"a public host with the name of a service": {traces(10, plainCall+"\n web client GET 20+5 server.address=api.io"), "systems.web.calls = {api: {}, api-io: {}}"},
	"a batch of messages": {traces(30, `
		worker consumer process 0+40 messaging.system=kafka messaging.destination.name=jobs messaging.batch.message_count=2
		 worker client INSERT 10+5 db.system=mysql
		 worker client INSERT 35+5 db.system=mysql`), `
		systems.worker.calls = {mysql: {do: write, query: 5ms}}
		systems.worker.service = 15ms
		load.users.open = 2/s`},
	"three queries for two messages": {traces(30, `
		worker consumer process 0+40 messaging.system=kafka messaging.destination.name=jobs messaging.batch.message_count=2
		 worker client INSERT 10+5 db.system=mysql
		 worker client INSERT 20+5 db.system=mysql
		 worker client INSERT 35+5 db.system=mysql`), `
		systems.worker.calls.mysql = {do: write, query: 5ms}
		systems.worker.calls.mysql-2.chance = 50%`},
	"workers on one host": {traces(10, "web@1@a@box server GET+/ 0+5", "web@2@a@box server GET+/ 0+5"), "systems.web.machines = {a: guess(1)}"},
	"a refusal is an error of the callee": {traces(10, plainCall, plainCall, plainCall, "web server GET+/home 0+6 fail\n web client GET 5+1 fail"), `
		systems.api.errors = 25%
		systems.web.errors = ~`},
	"a sampler that keeps all failures": {traces(100, "web server GET+/ 0+5 state=ot=th:e", "web server GET+/ 0+5 state=ot=th:0 fail"), `
		systems.web.errors = 11.5%
		to correct for oversampling`},
	"hosts that begin alike": {traces(10, `
		web server GET+/home 0+30
		 web client GET 1+2 db.system=redis server.address=master.carts.example
		 web client GET 4+2 db.system=redis server.address=master.logins.example
		 web client GET 7+2 db.system=mysql server.address=db.shop.svc.cluster.local
		 web client GET 10+2 server.address=web.partner.com`), `
		systems.web.calls = {master-carts-example: {do: read, query: 2ms}, master-logins-example: {do: read, query: 2ms}, db: {do: read, query: 2ms}, web-partner-com: {}}`},
	"a loop goes on after a failure": {traces(10, loop("", ""), loop("fail", ""), loop("", "fail")), "systems.web.calls = {api: {times: 2, optional: true}}"},
	"one cancellation is no time-out": {traces(1, plainCall, plainCall, "web server GET+/home 0+10 fail\n web client GET 5+5 fail\n  api server GET+/list 6+10"),
		"systems.web.calls = {api: {}}"},
	"a failure that is mostly fatal": {traces(10, plainCall, failing(""), failing("fail"), failing("fail")), "systems.web.calls = {api: {}}"},
	"counts with a long tail": {traces(10, queries(1), queries(1), queries(2), queries(2), queries(3), queries(9)), `
		systems.web.calls.db-2 = {to: db, do: read, chance: 33%, query: 3ms}
		systems.web.calls.db-4.times = 8`},
	"recursion": {traces(10, `
		a server GET+/x 0+30
		 b server GET+/y 2+20
		  a server GET+/x 4+15
		   b server GET+/y 6+10
		    a server GET+/x 8+5`), `
		systems.a.endpoints.x.calls = {b: {do: y}}
		systems.b.endpoints.y.calls = {a: {do: x-again}}
		a copy of that endpoint that makes no calls`},
}

func TestWhatTracesGive(t *testing.T) {
	for name, c := range traceCases {
		t.Run(name, func(t *testing.T) {
			made, tree := imported(t, "", c.otlp)
			wants(t, made, tree, c.want)
		})
	}
}

func loop(first, second string) string {
	return fmt.Sprintf("web server GET+/home 0+30\n web client GET 1+12 %[1]s\n  api server GET+/list 2+10 %[1]s\n web client GET 14+12 %[2]s\n  api server GET+/list 15+10 %[2]s", first, second)
}

// burst returns so many requests within a second.
func burst(n int) (otlp string) {
	for i := range n {
		otlp += outline(1000+i, time.Duration(i)*time.Second/time.Duration(n), "fast server x 0+1")
	}
	return otlp
}

func failing(root string) string {
	return "web server GET+/home 0+30 " + root + "\n web client GET 5+12 fail\n  api server GET+/list 6+10 fail"
}

// Each request makes one query, although the endpoints of the three services could be combined in 5,832 ways.
func TestManyEndpointsOnTheWayToAStore(t *testing.T) {
	var outlines []string
	for _, word := range strings.Fields("ann bob cy dan eve fay gus hal ida jo kim lee max ned oz pam quin ron") {
		outlines = append(outlines, fmt.Sprintf("a server GET+/%[1]s 0+9\n b server GET+/%[1]s 1+7\n  c server GET+/%[1]s 2+5\n   c client INSERT 3+1 db.system=mysql", word))
	}
	made, _ := imported(t, "", traces(2, outlines...))
	if fits := checked(t, made); len(fits) != len(outlines) {
		t.Errorf("%d entry points", len(fits))
	}
}

func TestARareRouteKeepsItsOwnDependency(t *testing.T) {
	var outlines []string
	for c := 'a'; c <= 'z'; c++ {
		outlines = append(outlines, fmt.Sprintf("web server GET+/page-%c 0+5", c), fmt.Sprintf("web server GET+/page-%c 0+5", c))
	}
	made, tree := imported(t, "", traces(1, append(outlines, "web server GET+/checkout 0+5\n pay server x 1+2")...))
	wants(t, made, tree, "systems.web.endpoints.checkout.calls = {pay: {}}\nsystems.web.endpoints.other.calls = ~")
}

func TestASlowSpellIsNoCapacity(t *testing.T) {
	var otlp strings.Builder
	random := newRandom(1)
	for i, at := 1, time.Duration(0); i <= 3000; i++ {
		length := time.Duration(10e6 + 20e6*random.Float64())
		if at += time.Duration(random.ExpFloat64() * 20e6); i/300 == 4 {
			length *= 10
		}
		otlp.WriteString(span{trace: i, id: 1, service: "web@1", kind: "server", start: at, length: length}.String())
	}
	made, tree := imported(t, "", otlp.String())
	wants(t, made, tree, "systems.web.threads = guess(100)")
}

func queries(n int) string {
	text := "web server GET+/home 0+50"
	for i := range n {
		text += fmt.Sprintf("\n web client SELECT %d+3 db.system=postgresql server.address=db", 4*i)
	}
	return text
}

func TestNamesOfThingsAreNoEndpoints(t *testing.T) {
	var outlines []string
	for _, word := range strings.Fields("ann bob cy dan eve fay gus hal ida jo kim lee") {
		outlines = append(outlines, "web server GET 0+5 url.path=/people/"+word+"/orders", "web server GET 0+5 url.path=/"+word+"s", "web server GET 0+5 url.path=/"+word+"z")
	}
	made, tree := imported(t, "", traces(1, outlines...))
	wants(t, made, tree, `"web" has more than 20 endpoints`)
	endpoints := tree.Get("systems").Get("web").Get("endpoints")
	if len(endpoints.Entries) != 21 || endpoints.Get("people-orders") == nil || endpoints.Get("other") == nil || strings.Contains(made.Scenario, "people-ann") {
		t.Error(made.Scenario)
	}
}

func TestNothingPrivateReachesTheScenario(t *testing.T) {
	made, _ := imported(t, "", traces(3, `
		web server GET+/find?q=hunter 0+30 url.full=https://root:hunter@shop.example/find?q=hunter#hunter
		 web client SELECT+*+FROM+t+WHERE+name='hunter' 1+2 db.system=mysql db.statement=hunter
		 web client GET+hunter 4+2 db.system=redis
		 web client GET 8+2 url.full=https://root:hunter@other.example/x?token=hunter
		 web internal hunter 11+1`, "web server GET 0+1 url.path=/token/hunter", "web server GET 0+1 url.path=/login/sk_live_hunter", "web server select+hunter,+ssn 0+1"), `
apiVersion: v1
kind: Secret
metadata: {name: hunter}
stringData: {url: "http://hunter"}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: jobs}
spec: {template: {spec: {containers: [{name: jobs, env: [{name: DB_URL, value: "postgres://me:hunter@web:5432/hunter"}, {name: PASSWORD, value: hunter}]}]}}}`)
	if all := fmt.Sprint(*made); strings.Contains(all, "hunter") {
		t.Error(all)
	}
}

func TestNamesStayText(t *testing.T) {
	names := []string{"true", "null", "1e3", "007", "a:b", "a/b", "a.b", "#x", "{y}", "*z", "users", "leader", "internet", "all", "web1", "商店", "\x1b[31m", "guess(1)", "p99", "read", strings.Repeat("long", 40)}
	text := "root server GET+/ 0+100"
	for i, name := range names {
		text += fmt.Sprintf("\n %s server %[1]s %d+1\n root server %[1]s %d+1", name, 4*i, 4*i+2)
	}
	otlp := strings.ReplaceAll(traces(2, text, "root server p99 0+1", "root server reads 0+1"), `\x1b`, `\u001b`)
	made, tree := imported(t, "", otlp)
	if got := len(tree.Get("systems").Entries); got != len(names)+1 || strings.Contains(made.Scenario, "\x1b") {
		t.Errorf("%d systems, want %d\n%s", got, len(names)+1, made.Scenario)
	}
}

func TestInputBeyondTheLimits(t *testing.T) {
	chain := func(n int, last int) string {
		var b strings.Builder
		for id := 1; id <= n; id++ {
			b.WriteString(span{trace: 1, id: id, parent: cmp.Or(id-1, last), service: "a", kind: "internal"}.String())
		}
		return b.String()
	}
	var many []string
	for i := range 501 {
		many = append(many, fmt.Sprintf("s%d server x 0+1", i))
	}
	for otlp, want := range map[string]string{
		chain(3, 3): "form a cycle", chain(1, 1): "form a cycle", chain(10_002, 0): "more than 10000 ancestors",
		traces(1, many...): "more than 500 services", `{"resourceSpans":[]}`: "no spans and no services",
	} {
		if _, err := tryImport("", otlp); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

// Two workers take 10 to 30 ms, and are 70% busy. Their requests take twice that.
func TestWaitsAreNoServiceTime(t *testing.T) {
	var otlp strings.Builder
	random, free := newRandom(1), []time.Duration{0, 0}
	for i, at := 1, time.Duration(0); i <= 3000; i++ {
		at += time.Duration(random.ExpFloat64() * 20e6 / 1.4)
		slices.Sort(free)
		free[0] = max(free[0], at) + time.Duration(10e6+20e6*random.Float64())
		otlp.WriteString(span{trace: i, id: 1, service: "web@1", kind: "server", start: at, length: free[0] - at}.String())
	}
	made, tree := imported(t, "", otlp.String())
	wants(t, made, tree, "systems.web.threads = guess(2)\nsystems.web.service = uniform(10ms, 30ms)")
	if fit := checked(t, made)[0]; fit.Status != "fits" {
		t.Errorf("%+v", fit)
	}
}

func TestAPartOfASpanThatOnlyAddsTags(t *testing.T) {
	made, tree := imported(t, "", `[
		{"traceId":"a","id":"1","kind":"SERVER","timestamp":1000000,"duration":9000,"localEndpoint":{"serviceName":"web"}},
		{"traceId":"a","id":"1","timestamp":1020000,"tags":{"a":"b"}}]`)
	wants(t, made, tree, "systems.web.service = 9ms\nsystems.unknown = ~")
}
