package manifests

import (
	"fmt"
	"strings"
	"testing"
)

var callees = served(app{name: "db"}) + served(app{name: "orders"}) + served(app{name: "pay", namespace: "bank"}) +
	served(app{name: "traces", container: "image: jaegertracing/all-in-one"})

func withVariable(setting string) string {
	name, value, _ := strings.Cut(setting, "=")
	return app{namespace: "shop", container: fmt.Sprintf("env: [{name: N, value: orders}, {name: %s, value: %q}]", name, value)}.String()
}

func wantCalls(t *testing.T, text, want string) (notes string) {
	t.Helper()
	all, notes := read(t, callees, text)
	if got := strings.Join(all[len(all)-1].Calls, " "); got != want {
		t.Errorf("got calls to %q, want %q, with %s", got, want, text)
	}
	for _, call := range all[len(all)-1].MissingCalls {
		notes += "\n" + call.Why
	}
	for _, store := range all[len(all)-1].Outside {
		notes += "\nan outside " + store.Product
	}
	return notes
}

func TestVariables(t *testing.T) {
	for setting, want := range map[string]string{
		"A=orders:80": "orders", "DB_HOST=db": "db", "HOTEL_ADDR=orders": "orders", "A=http://orders/db": "orders", "A=dns:///orders": "orders", "A=http://$(N):80": "orders",
		"A=postgres://orders:p,w@x@db/orders": "db", "A=orders:1234@tcp(db)/orders": "db", "A=jdbc:mysql://db:3306/orders": "db", "A=Host=db;Database=orders": "db",
		"A=user=orders host=db": "db", "BROKERS=db,orders": "db orders", "A=db-0.db:9092,orders:${PORT}": "db orders", "JAVA_OPTS=-Dotel.service.name=orders -Ddb.host=db": "db",
		"A=pay.bank.svc.cluster.local": "pay", "PAY_HOST=pay.bank": "pay", "PAY_HOST=pay": "", "A=http://pay.shop": "",
		"DB_USER=orders": "", "OTEL_SERVICE_NAME=orders": "", "TOPIC=orders.created": "", "RABBIT_VHOST=orders": "", "A=https://orders.example.com": "", "A=https://db.io": "",
		"NO_PROXY=db:80": "", "CORS_ORIGINS=http://orders": "", "A=repo/orders:12": "", "A=http://traces:4317": "", "A=http://web": "",
	} {
		wantCalls(t, withVariable(setting), want)
	}
}

func TestArgumentsAndConfigMaps(t *testing.T) {
	settings := manifest("ConfigMap", "vars", "data: {DB_HOST: db, where: orders}") +
		manifest("ConfigMap", "files", `data: {app.yaml: "# url: http://pay.bank\nname: pay.bank\nhosts:\n- db\n- orders\nuser: pay.bank"}`) +
		manifest("ConfigMap", "json", `data: {app.json: '{"orders": {"addr": "db", "user": "orders"}}'}`)
	for a, want := range map[app]string{
		{container: "args: [--backend-url=http://orders:9898/echo, --name=db]"}:                      "orders",
		{container: "command: [run, --host, db, orders]"}:                                            "db",
		{container: "envFrom: [{configMapRef: {name: vars}}]"}:                                       "db",
		{container: "env: [{name: A_HOST, valueFrom: {configMapKeyRef: {name: vars, key: where}}}]"}: "orders",
		{pod: "volumes: [{configMap: {name: files}}]"}:                                               "db orders",
		{pod: "volumes: [{projected: {sources: [{configMap: {name: json}}]}}]"}:                      "db",
		{pod: "initContainers: [{args: ['db:80']}]"}:                                                 "db",
		{pod: "initContainers: [{args: ['until nc -z db 5432; do sleep 1; done']}]"}:                 "db",
	} {
		wantCalls(t, a.String()+settings, want)
	}
}

func TestDirectoryIsNoCall(t *testing.T) {
	const from = "envFrom: [{configMapRef: {name: all}}]"
	text := served(app{name: "x", container: from}) + served(app{name: "y", container: from}) + manifest("ConfigMap", "all", "data: {X: 'x:80', Y: 'y:80'}")
	wantNote(t, wantCalls(t, text, ""), "several services get each other's addresses")
}

func TestUnknownCallees(t *testing.T) {
	for setting, want := range map[string]string{
		"MAIL_ADDR=mail:25": "MAIL_ADDR is not in the files", "DB_URL=mysql://u:pw@store/x": "an outside mysql",
		"PAY_URL=https://pay.example.com": "PAY_URL is not in the files", "DB_HOST=10.1.2.3": "an outside primary",
	} {
		wantNote(t, wantCalls(t, withVariable(setting), ""), want)
	}
}

func TestValuesStayInside(t *testing.T) {
	texts := []string{
		app{container: "env: [{name: DB_URL, valueFrom: {secretKeyRef: {name: s, key: hush}}}]"}.String() +
			"--- {apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {hush: 'http://db:80/hush'}}",
	}
	for _, setting := range []string{
		"PASSWORD=hush", "A=hush:80", "API_URL=hush", "TOKEN_URL=https://hush.example.com/hush?hush", "DB_URL=mysql://hush:hush@lost/hush?hush",
		"DB_URL=mysql://hush:12/34@lost", "DB_URL=mysql://lost?password=a@hush", "DB_URL=hush:1234@lost", "OTEL_RESOURCE_ATTRIBUTES=key=hush",
	} {
		texts = append(texts, withVariable(setting))
	}
	for _, text := range texts {
		wantCalls(t, text, "")
		if all, notes := read(t, text); strings.Contains(show(all)+notes, "hush") {
			t.Errorf("%s gives\n%s%s", text, show(all), notes)
		}
	}
	wantNote(t, wantCalls(t, texts[0], ""), "DB_URL depends on a variable or secret")
}

func TestIndirectAddresses(t *testing.T) {
	alias := func(host string) string {
		return manifest("Service", "far", "spec: {type: ExternalName, externalName: "+host+"}")
	}
	wantCalls(t, withVariable("A=far:80")+alias("pay.bank.svc.cluster.local"), "pay")
	wantNote(t, wantCalls(t, withVariable("DB_HOST=far")+alias("x.mysql.example.com"), ""), "an outside mysql")

	ingress := manifest("Ingress", "in", "spec: {rules: [{host: shop.example.com, http: {paths: [{backend: {service: {name: orders}}}]}}]}")
	wantCalls(t, withVariable("API_URL=https://shop.example.com")+ingress, "orders")
	wantCalls(t, withVariable("SITE_URL=https://shop.example.com")+ingress, "")
}

func TestTheKeysOfASecretTellWhetherToAsk(t *testing.T) {
	whole, mounted := app{container: "envFrom: [{secretRef: {name: s}}]"}.String(), app{pod: "volumes: [{secret: {secretName: s}}]"}.String()
	secret := func(key string) string {
		return "--- {apiVersion: v1, kind: Secret, metadata: {name: s}, data: {" + key + ": x}}"
	}
	for text, want := range map[string]string{
		whole: "Secret-s", whole + secret("DB_URL"): "DB_URL", whole + secret("API_KEY"): "",
		mounted + secret("app.yaml"): "Secret-s", mounted + secret("tls.key"): "",
	} {
		all, _ := read(t, text)
		got := ""
		for _, call := range all[0].MissingCalls {
			got += call.Name
		}
		if got != want {
			t.Errorf("got the missing calls %q, want %q, with %s", got, want, text)
		}
	}
}
