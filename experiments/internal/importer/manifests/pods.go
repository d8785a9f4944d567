package manifests

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
)

// products are the kinds of nines, by the last part of the name of an image.
var products = map[string]string{
	"postgres": "postgres", "postgresql": "postgres", "postgis": "postgres", "pgvector": "postgres", "timescaledb": "postgres", "postgresql-repmgr": "postgres",
	"mysql": "mysql", "mysql-server": "mysql", "mariadb": "mysql", "mariadb-galera": "mysql", "percona-server": "mysql",
	"redis": "redis", "valkey": "redis", "redis-stack": "redis", "redis-stack-server": "redis", "redis-cluster": "redis",
	"mongo": "mongodb", "mongodb": "mongodb", "mongodb-community-server": "mongodb", "percona-server-mongodb": "mongodb",
	"kafka": "kafka", "cp-kafka": "kafka", "kafka-native": "kafka", "zookeeper": "zookeeper", "cp-zookeeper": "zookeeper",
	"cassandra": "cassandra", "rabbitmq": "rabbitmq", "memcached": "memcached", "etcd": "etcd",
}

var (
	telemetry = regexp.MustCompile(`(^|/)(jaegertracing/(all-in-one|jaeger.*)|openzipkin/zipkin.*|datadog/agent|grafana/(loki|tempo|alloy|promtail|agent)|grafana|prometheus|alertmanager|` +
		`kube-state-metrics|fluentd.*|fluent-bit|filebeat|opentelemetry-collector.*|(node|redis|mysqld|postgres|mongodb|kafka|rabbitmq|memcached|jmx|statsd|blackbox|prometheus)[-_]exporter)$`)
	helper = regexp.MustCompile(`sidecar|proxy$|exporter|envoy|-agent$|reloader|^daprd$|^metrics$`)
)

// pod returns what the pods of an object are made from.
func (o *object) pod() *podSpec {
	if o.Kind == "Pod" {
		return &o.Spec.Pod
	}
	return &o.Spec.Controller.Template.Spec
}

func (o *object) podMetadata() *metadata {
	if o.Kind == "Pod" {
		return &o.Metadata
	}
	return &o.Spec.Controller.Template.Metadata
}

func (o *object) labels() map[string]string { return o.podMetadata().Labels }

// role is the same for all versions of one program.
func (o *object) role() string {
	labels := o.labels()
	return cmp.Or(o.main().product(), labels["app"]+" "+labels["app.kubernetes.io/name"]+" "+labels["app.kubernetes.io/component"])
}

// replicas guesses three nodes for a DaemonSet, unless it was exported from a cluster.
func (o *object) replicas() count {
	if o.Kind == "DaemonSet" {
		return cmp.Or(o.Status.DesiredNumberScheduled, 3)
	}
	return given(o.Spec.Controller.Replicas, 1)
}

// main returns the container that serves the requests.
func (o *object) main() *container {
	all := o.pod().Containers
	return &all[max(0, cmp.Or(
		1+slices.IndexFunc(all, func(c container) bool { return c.Name == o.podMetadata().Annotations.Container }),
		1+slices.IndexFunc(all, func(c container) bool { return c.Name == o.Metadata.Name }),
		1+slices.IndexFunc(all, func(c container) bool { return !helper.MatchString(c.Name) && !c.observes() }),
	)-1)]
}

// repository is the name of the image without its tag and digest.
func (c *container) repository() string {
	image, _, _ := strings.Cut(c.Image, "@")
	folder, name := path.Split(image)
	name, _, _ = strings.Cut(name, ":")
	return folder + name
}

// product also knows one repository with a tag for each program, as in demo:2.1-kafka.
func (c *container) product() string {
	if _, tag, _ := strings.Cut(path.Base(c.Image), ":"); products[c.Name] != "" && strings.HasSuffix(tag, "-"+c.Name) {
		return products[c.Name]
	}
	return products[path.Base(c.repository())]
}

func (c *container) observes() bool { return telemetry.MatchString(c.repository()) }
