package product_test

import (
	"testing"

	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

func TestSettingsSelectAnArchitecture(t *testing.T) {
	for _, c := range []struct{ kind, settings, want string }{
		{"redis", "redis-server --cluster-enabled yes", "Redis Cluster"},
		{"redis", "[REDIS_CLUSTER_ENABLED=true]", "Redis Cluster"},
		{"redis", "{cluster-enabled: no, cluster-node-timeout: 15000}", ""},
		{"mysql", "{galera: {wsrep_on: ON}}", "Galera Cluster"},
		{"mysql", "{wsrep_provider: /usr/lib/libgalera_smm.so}", "Galera Cluster"},
		{"mysql", "{wsrep_provider: /usr/lib/libgalera_smm.so, wsrep_on: OFF}", ""},
		{"mysql", "{loose-group_replication_group_name: a, group_replication_start_on_boot: off}", "Group Replication"},
		{"mysql", "{group_replication_consistency: EVENTUAL}", ""},
		{"mysql", "mysqld --ndbcluster --port 3306", "NDB Cluster"},
		{"mysql", `"[mysqld]\nndbcluster\n"`, "NDB Cluster"},
		{"mongodb", "{sharding: {clusterRole: shardsvr}}", "a sharded cluster"},
		{"mongodb", "mongod --configsvr --replSet a", "a sharded cluster"},
		{"postgres", "{citus: {group: 0}}", "Citus"},
		{"postgres", `{shared_preload_libraries: "citus,pg_cron"}`, "Citus"},
		{"postgres", "{shared_preload_libraries: pg_cron}", ""},
		{"postgres", "{bootstrap: {dcs: {standby_cluster: {host: a}}}}", "a standby cluster"},
		{"zookeeper", `{server.4: "d:2888:3888:observer;2181"}`, "an ensemble with observers"},
		{"zookeeper", `{server.1: "a:2888:3888", peerType: participant}`, ""},
		{"zookeeper", `{group.1: "1:2:3"}`, "a hierarchical quorum"},
		{"rabbitmq", "{arguments: {x-queue-type: stream}}", "a stream"},
		{"rabbitmq, machines: 3", "{x-queue-type: classic, policy: {ha-mode: all}}", "a mirrored classic queue"},
		{"rabbitmq", "{x-single-active-consumer: true}", "a single active consumer"},
	} {
		f, got := scenariotest.Decode(t, systems.Builtin(), scenario("{kind: "+c.kind+", settings: "+c.settings+"}")), ""
		if u := f.Variants[0].Systems[0].Unmodelled; u != nil {
			got = u.Title
		}
		if got != c.want {
			t.Errorf("%s with %s: got %q, want %q", c.kind, c.settings, got, c.want)
		}
	}
}
