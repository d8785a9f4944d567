package importer_test

import (
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

func TestANamesakeInAnotherNamespaceIsAskedAbout(t *testing.T) {
	db := podsOf{name: "db", image: "postgres"}.String()
	api := func(host string) string { return podsOf{name: "api", env: addressOf(host)}.String() }
	tryClusters(t, []clusterCase{
		{"one spelling", webCalling("db.shop.svc") + db, callsDB + "its manifest sets no namespace"},
		{"the default", webCalling("db,db.default.svc") + db, callsDB},
		{"two callers", webCalling("api,db.shop.svc") + api("db") + db, callsDB},
		{"one caller with two", webCalling("db,db.reports.svc") + db, "web.missing-calls = [another-db]"},
		{"two namespaces", webCalling("api,db.shop") + api("db-1.db.reports") + db, "web.missing-calls = [another-db]; api.missing-calls = [another-db]"},
	})
}

func TestPodsWithADatabaseInsideAreNoReplicas(t *testing.T) {
	beside := func(container string) string { return podsOf{sidecar: "{name: store, " + container + "}"}.String() }
	autoscaler := resource("autoscaling/v2 HorizontalPodAutoscaler web", "scaleTargetRef: {kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 9")
	tryClusters(t, []clusterCase{
		{"a database", beside("image: postgres") + autoscaler, "web.machines = ~; web.deploy.toleration = 1d; each pod has a database"},
		{"a cache", beside("image: redis"), "web.machines = 3"},
		{"a pooler", beside("image: shop/pool, ports: [{containerPort: 5432}]"), "web.machines = 3"},
	})
}

func TestKafkasOnlyControllerFailsWithItsBroker(t *testing.T) {
	kafka := func(name, roles, voter string, replicas int) string {
		env := "{name: KAFKA_PROCESS_ROLES, value: '" + roles + "'}, {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '1@" + voter + ":9093'}, " +
			"{name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: '3'}"
		return podsOf{kind: "StatefulSet", name: name, image: "kafka", replicas: replicas, env: env}.String()
	}
	combined := webCalling("bus") + kafka("bus", "broker,controller", "bus-0.bus", 3)
	dedicated := webCalling("bus") + kafka("bus", "broker", "bus-1", 3) + kafka("bus-1", "controller", "bus-1", 1)
	tryClusters(t, []clusterCase{
		{"combined", combined, "bus.on = bus-nodes; bus.controllers = 1; no topic partition can elect a new leader"},
		{"dedicated", dedicated, "bus.on = ~; bus.brokers = 3; bus.controllers = 1; bus-1 = ~; web.missing-calls = ~"},
	})
	for manifests, want := range map[string]string{combined: "yield(users) = 0%", dedicated: "yield(users) = 100%"} {
		made, _ := imported(t, "", manifests)
		scenariotest.Expect(t, systems.Builtin(), made.Scenario, want, "faults.f={crash: bus.controller1, at: 10s}", "measure.from=100s", "measure.to=120s")
	}
}

func TestVotersAreNoReplicas(t *testing.T) {
	member := func(name, mode string) string {
		return podsOf{kind: "StatefulSet", name: name, image: "bitnami/mongodb", replicas: 1, env: "{name: MONGODB_REPLICA_SET_MODE, value: " + mode + "}"}.String()
	}
	inZone := func(name, zone string, replicas int) string {
		return podsOf{kind: "StatefulSet", name: name, image: "mongo", replicas: replicas, container: "args: [--replSet, a]", pod: "nodeSelector: {" + byZone + ": " + zone + "}"}.String()
	}
	patroni := podsOf{kind: "StatefulSet", name: "db", image: "patroni", env: "{name: PATRONI_ETCD3_HOSTS, value: locks.example.com}"}.String()
	tryClusters(t, []clusterCase{
		{"an arbiter", webCalling("db2") + member("db1", "arbiter") + member("db2", "primary") + member("db3", "secondary"), "db2.replicas = 2; db2.arbiters = 1"},
		{"majority writes", webCalling("mongodb://db2/?w=majority") + member("db1", "arbiter") + member("db2", "primary") + member("db3", "secondary"), "db2.settings = {w: majority}"},
		{"a zone of its own", webCalling("db") + inZone("db", "east", 2) + inZone("db-arbiter", "west", 1), "db.replicas = {east: 2}; db.arbiters = {west: 1}"},
		{"of an operator", webCalling("db-svc") + resource("mongodbcommunity.mongodb.com/v1 MongoDBCommunity db", "members: 2, arbiters: 1"), "db.replicas = 2; db.arbiters = 1"},
		{"an outside etcd", webCalling("db") + patroni, "web.missing-calls = [db-coordinator]"},
	})
}

func TestTracesAnswerNoDoubtOfRedundancy(t *testing.T) {
	made, tree := imported(t, "", traces(30, plainCall), webCalling("api-0.api")+podsOf{kind: "StatefulSet", name: "api"}.String())
	wants(t, made, tree, "systems.web.missing-calls = [BACKEND_HOST]")
}
