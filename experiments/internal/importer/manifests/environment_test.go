package manifests

import (
	"fmt"
	"strings"
	"testing"
)

func TestTheDownwardAPI(t *testing.T) {
	for _, c := range []struct{ namespace, field, address, want string }{
		{"bank", "metadata.namespace", "http://pay.$(F).svc.cluster.local:80", "pay"},
		{"bank", "metadata.namespace", "pay.${F}:80", "pay"},
		{"shop", "metadata.namespace", "http://pay.$(F).svc", ""},
		{"", "metadata.namespace", "http://pay.$F.svc", "pay"},
		{"", "metadata.labels['Store']", "$(F):80", "db"},
		{"", "metadata.annotations['x.io/next']", "$(F):80", "orders"},
		{"", "metadata.labels['apps.kubernetes.io/pod-index']", "db-$(F).db:80", "db"},
		{"", "metadata.name", "db-$(F).db:80", "db"},
		{"", "spec.serviceAccountName", "pay.$(F):80", "pay"},
		{"", "status.hostIP", "http://$(F):80", ""},
	} {
		env := fmt.Sprintf("env: [{name: F, valueFrom: {fieldRef: {fieldPath: %q}}}, {name: A, value: %q}]", c.field, c.address)
		text := app{kind: "StatefulSet", namespace: c.namespace, labels: "Store: db", pod: "serviceAccountName: bank", container: env}.String()
		wantCalls(t, strings.Replace(text, "{labels:", "{annotations: {x.io/next: orders}, labels:", 1), c.want)
	}
}

func TestVariablesOfServices(t *testing.T) {
	for setting, want := range map[string]string{
		"A=http://$(DB_SERVICE_HOST):$(DB_SERVICE_PORT)": "db",
		"A=$(MY_CART_SERVICE_HOST)":                      "my-cart",
		"A=${DB_SERVICE_HOST:localhost}":                 "db",
		"A=$(DB_PORT_5432_TCP_ADDR)":                     "db",
		"A=$(DB_PORT)":                                   "db",
		"A=$(DB_SERVICE_PORT)":                           "",
		"A=$(PAY_SERVICE_HOST)":                          "", // of another namespace
		"NO_PROXY=$(DB_SERVICE_HOST)":                    "",
	} {
		wantCalls(t, served(app{name: "my-cart"})+withVariable(setting), want)
	}
	for _, setting := range []string{"PAY_URL=http://pay.$(WHERE).svc", "PAY_HOST=$(PAY_SERVICE_HOST)"} {
		wantNote(t, wantCalls(t, withVariable(setting), ""), "depends on a variable")
	}
}

func TestDefaultsOfVariables(t *testing.T) {
	for _, host := range []string{"${H:-db}", "${H-db}", "${H:=db}", "${H:db}", "${DB_SERVICE_HOST:-orders}"} {
		wantCalls(t, withVariable("A_URL=http://"+host+":${PORT:-80}"), "db")
	}
	for _, host := range []string{"${H:?unset}", "${H:-}", "${H:-localhost}"} {
		wantNote(t, wantCalls(t, withVariable("A_URL=http://"+host+":80"), ""), "depends on a variable")
	}
}

func TestVariablesInAndFromConfigMaps(t *testing.T) {
	maps := manifest("ConfigMap", "vars", "data: {NS: bank}") + manifest("ConfigMap", "files", "data: {app.yaml: 'url: http://pay.${NS}.svc'}")
	for _, a := range []app{
		{container: "envFrom: [{prefix: MY_, configMapRef: {name: vars}}], args: ['pay.$(MY_NS):80']"},
		{container: "env: [{name: NS, value: bank}]", pod: "volumes: [{configMap: {name: files}}]"},
	} {
		wantCalls(t, a.String()+maps, "pay")
	}
}
