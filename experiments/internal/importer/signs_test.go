package importer_test

import (
	"strings"
	"testing"
)

func TestSignsOfFailover(t *testing.T) {
	const automatic, manual = "db.replicas = 3; db.failover = ~", "db.failover = false"
	db := func(image, variable, container string) string {
		p := podsOf{kind: "StatefulSet", name: "db", image: image, container: container}
		if name, value, found := strings.Cut(variable, "="); found {
			p.env = "{name: " + name + ", value: '" + value + "'}"
		}
		return webCalling("db") + p.String()
	}
	const repmgr = "bitnami/postgresql-repmgr"
	const byHand = "--- {apiVersion: v1, kind: ConfigMap, metadata: {name: tuning}, data: {REPMGR_FAILOVER: manual}}\n"
	tryClusters(t, []clusterCase{
		{"repmgr", db(repmgr, "", ""), automatic},
		{"repmgr by hand", db(repmgr, "REPMGR_FAILOVER=manual", ""), manual},
		{"by hand in a ConfigMap", db(repmgr, "", "envFrom: [{configMapRef: {name: tuning}}]") + byHand, manual},
		{"no candidates", db(repmgr, "REPMGR_NODE_PRIORITY=0", ""), manual},
		{"repmgr without its daemon", db("shop/postgres", "", "args: [repmgr, standby, clone]"), manual},
		{"Spilo", db("zalando/spilo-16", "", ""), automatic},
		{"a tag of Patroni", db("zalando/spilo-16", "SPILO_CONFIGURATION=tags: {nofailover: true}", ""), manual},
		{"Patroni's command", db("shop/db", "", "command: [/bin/patroni, /db.yml]"), automatic},
		{"Patroni's variable", db("shop/postgres", "PATRONI_SCOPE=shop", ""), automatic},
		{"an image without Patroni", db("postgres", "PATRONI_SCOPE=shop", ""), manual},
		{"the variable of another product", db("redis", "PATRONI_SCOPE=shop", ""), manual},
		{"a replica set", db("mongo", "", "args: [--replSet, shop]"), automatic},
		{"Bitnami's mode", db("bitnami/mongodb", "MONGODB_REPLICA_SET_MODE=secondary", ""), automatic},
		{"Bitnami's chart", db("bitnami/mongodb", "MONGODB_INITIAL_PRIMARY_HOST=db-0.db", ""), automatic},
		{"an empty mode", db("bitnami/mongodb", "MONGODB_REPLICA_SET_MODE=", ""), manual},
		{"only the name of a set", db("bitnami/mongodb", "MONGODB_REPLICA_SET_NAME=shop", ""), manual},
		{"an image that ignores the mode", db("mongo", "MONGODB_REPLICA_SET_MODE=primary", ""), manual},
	})
}

func TestSignsOfMeshes(t *testing.T) {
	const ambient, waypoint = "istio.io/dataplane-mode: ambient, ", "istio.io/use-waypoint: gate"
	const direct, meshed = "web.calls.cart.pool.size = 1; web.missing-calls = ~", "web.calls.cart = {}"
	const throughWaypoint = meshed + "; web.missing-calls = [waypoint]"
	shop := func(web podsOf) string {
		web.env = addressOf("cart")
		return web.String() + podsOf{name: "cart", service: "ports: [{name: grpc}]"}.String()
	}
	space := func(labels string) string { return resource("v1 Namespace shop, labels: {"+labels+"}", "") }
	linkerd := func(wish string) string {
		return resource("v1 Namespace shop, annotations: {linkerd.io/inject: "+wish+"}", "")
	}
	plain, onHost := shop(podsOf{}), shop(podsOf{pod: "hostNetwork: true"})
	annotated := strings.Replace(plain, "{labels:", "{annotations: {sidecar.istio.io/inject: 'true'}, labels:", 1)
	cartWith := func(label string) string {
		const head = "Service, metadata: {name: cart"
		return strings.Replace(plain, head, head+", labels: {"+label+"}", 1)
	}
	tryClusters(t, []clusterCase{
		{"ambient alone", plain + space(ambient), direct},
		{"a waypoint", plain + space(ambient+waypoint), throughWaypoint},
		{"a waypoint without the ambient mode", plain + space(waypoint), direct},
		{"the callee's waypoint", cartWith(waypoint) + space(ambient), throughWaypoint},
		{"a waypoint in an unknown namespace", cartWith(waypoint), throughWaypoint},
		{"the callee opts out", cartWith("istio.io/use-waypoint: none") + space(ambient+waypoint), direct},
		{"the caller opts out", shop(podsOf{labels: "istio.io/dataplane-mode: none"}) + space(ambient+waypoint), direct},
		{"an annotation alone", annotated + space(""), direct},
		{"an annotation in an unknown namespace", annotated, meshed},
		{"another word for false", shop(podsOf{labels: "sidecar.istio.io/inject: 'no'"}) + space("istio-injection: enabled"), direct},
		{"any policy beats a revision", plain + space("istio-injection: 'false', istio.io/rev: a"), direct},
		{"Istio on the host's network", onHost + space("istio-injection: enabled"), direct},
		{"Linkerd on the host's network", onHost + linkerd("enabled"), direct},
		{"Linkerd for an ingress", plain + linkerd("ingress"), meshed},
		{"Linkerd's container", shop(podsOf{sidecar: "{name: linkerd-proxy}"}), meshed},
	})
}
