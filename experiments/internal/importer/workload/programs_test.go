package workload

import (
	"strings"
	"testing"

	"nines/experiments/internal/importer/software"
)

func settings(text string) (all []Setting) {
	for pair := range strings.SplitSeq(text, " | ") {
		name, value, _ := strings.Cut(pair, "=")
		all = append(all, Setting{name, value})
	}
	return all
}

func TestIdentify(t *testing.T) {
	for _, c := range []struct {
		name, image, command, ports, volume, variables string
		product                                        string
		role                                           Role
	}{
		{image: "registry.example/rhel9/postgresql-15:1", product: "postgres"},
		{image: "mcr.microsoft.com/mssql/server:2022", product: software.OtherStore},
		{image: "nats:2", product: software.OtherBroker},
		{image: "acme/ledger", ports: "5432", product: "postgres"},
		{image: "acme/ledger", volume: "/var/lib/mysql/", product: "mysql"},
		{image: "acme/ledger", command: "/usr/bin/mongod --quiet", product: "mongodb"},
		{image: "acme/ledger-db", variables: "POSTGRES_DB=books", product: "postgres"},
		{image: "acme/shop-redis-replica", product: "redis"},
		{name: "rabbitmq", product: "rabbitmq"},
		{image: "registry.example/mysql/community-server:8.4", product: "mysql"},
		{image: "percona/percona-xtradb-cluster", product: "mysql"},
		{image: "citusdata/citus", product: "postgres"},
		{image: "bitnami/valkey-cluster", product: "redis"},
		{image: "acme/ledger", volume: "/opt/oracle/oradata", product: software.OtherStore},
		{image: "patroni", command: "etcd --name one", product: "etcd"},
		{image: "valkey/valkey", command: "sh -c valkey-server & redis-cli ping; wait", product: "redis"},

		{image: "acme/spring-mysql", ports: "8081"},
		{image: "acme/spring-mysql", variables: "MYSQL_ROOT_PASSWORD=x | MYSQL_HOST=db"},
		{image: "acme/api", variables: "POSTGRES_DB=books"},
		{image: "acme/api", ports: "9092"},
		{image: "acme/api", command: "sh -c migrate && serve"},
		{name: "backup", ports: "8080"},
		{name: "payload-generator"},
		{command: "sh -c while true; do curl config && break; done; exec serve"},
		{command: "serve --smtp mailpit:1025"},

		{image: "edoburu/pgbouncer", ports: "5432", role: Proxy},
		{image: "patroni", command: "haproxy", role: Proxy},
		{image: "axllent/mailpit", role: MailCatcher},
		{image: "mailhog/mailhog", role: MailCatcher},
		{image: "maildev/maildev", role: MailCatcher},
		{image: "rnwood/smtp4dev:v3", role: MailCatcher},
		{name: "mailcatcher", image: "ruby", role: MailCatcher},
		{image: "temporalio/admin-tools", role: Tool},
		{image: "registry.example/datadoghq/agent:7", role: Telemetry},
		{name: "shop-loadgenerator", role: Generator},
		{image: "mongo-express", role: Tool},
		{image: "prometheuscommunity/postgres-exporter", role: Telemetry},
		{image: "postgres", command: "psql -h db -f seed.sql", role: Job},
		{name: "kafka-init", image: "apache/kafka", role: Job},
		{image: "redis", command: "redis-server /s.conf --sentinel", role: Sentinel},
		{image: "grafana/k6", role: Generator},
		{command: "sh -c while true; do curl web; done", role: Generator},
		{command: "celery -A shop worker", role: Worker},
		{command: "celery -A shop beat", role: Scheduler},
		{variables: "KAFKA_GROUP_ID=billing", role: Worker},
	} {
		got := Identify(Container{
			Name: c.name, Image: c.image, Command: strings.Fields(c.command), Ports: strings.Fields(c.ports),
			Volumes: []string{c.volume}, Settings: settings(c.variables),
		})
		if got.Product != c.product || got.Role != c.role {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}
