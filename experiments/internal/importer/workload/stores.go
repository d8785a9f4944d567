package workload

import (
	"regexp"
	"slices"
	"strings"
)

// The kinds that stand in for products of which nines has no model.
const (
	OtherStore  = "primary"
	OtherBroker = "queue"
)

// IsBroker reports whether a kind hands messages to consumers.
func IsBroker(kind string) bool {
	return kind == "kafka" || kind == "rabbitmq" || kind == "sqs" || kind == OtherBroker
}

// store describes how to recognize a product. Every string except kind is a space-separated list.
type store struct {
	kind      string
	images    string // the last part of their names
	words     string // in names of settings, images and hosts, and as schemes of URLs
	ports     string // that no common web server has
	commands  string
	probes    string // the commands of health checks
	variables string // that configure the server
	volumes   string
	// isProviderReplicated marks products such as S3, which the provider replicates. An external one is not modelled
	// as one machine.
	isProviderReplicated bool
}

// hasWord reports whether a space-separated list contains a word.
func hasWord(list, word string) bool {
	return strings.Contains(list, word) && slices.Contains(strings.Fields(list), word) // the first test avoids an allocation
}

func hasAnyWord(list string, words []string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return hasWord(list, word) })
}

// The signs of stores follow the Dockerfiles and manuals of their official images and of Bitnami's.
// Rarer names of images are those in common use.
var stores = []*store{
	{
		kind: "postgres", ports: "5432", commands: "postgres patroni", probes: "pg_isready",
		images:    "postgres postgresql postgis pgvector pgvecto-rs pgautoupgrade timescaledb timescaledb-ha postgresql-repmgr patroni spilo citus",
		words:     "postgres postgresql postgis pgsql pg pghost pguser pgpassword timescale",
		variables: "pgdata postgres_password postgres_password_file postgres_db postgres_host_auth_method postgresql_password",
		volumes:   "/var/lib/postgresql /var/lib/postgresql/data /var/lib/pgsql/data /bitnami/postgresql",
	},
	{
		kind: "mysql", ports: "3306", commands: "mysqld mariadbd", probes: "mysqladmin mariadb-admin",
		images:    "mysql mysql-server mariadb mariadb-galera mariadb-aria percona percona-server percona-xtradb-cluster",
		words:     "mysql mysql2 mariadb",
		variables: "mysql_root_password mysql_root_password_file mysql_random_root_password mysql_allow_empty_password mariadb_root_password",
		volumes:   "/var/lib/mysql /bitnami/mysql /bitnami/mariadb",
	},
	{
		kind: "redis", ports: "6379 6380 26379", commands: "redis-server valkey-server", probes: "redis-cli valkey-cli",
		images: "redis valkey keydb dragonfly redis-stack redis-stack-server redis-cluster valkey-cluster",
		words:  "redis rediss valkey",
	},
	{
		kind: "mongodb", ports: "27017", commands: "mongod", probes: "mongosh",
		images: "mongo mongodb mongodb-community-server percona-server-mongodb",
		words:  "mongo mongodb", variables: "mongo_initdb_root_username mongo_initdb_database",
		volumes: "/data/configdb /bitnami/mongodb", // applications also use /data/db
	},
	{
		kind: "kafka", ports: "9092 29092", commands: "kafka-server-start.sh",
		images: "kafka cp-kafka cp-server kafka-native",
		words:  "kafka", variables: "kafka_advertised_listeners kafka_cfg_advertised_listeners",
	},
	{
		kind: "rabbitmq", ports: "5672 5671", commands: "rabbitmq-server", probes: "rabbitmq-diagnostics", images: "rabbitmq",
		words: "rabbitmq rabbit amqp amqps pyamqp", variables: "rabbitmq_default_user rabbitmq_erlang_cookie", volumes: "/var/lib/rabbitmq",
	},
	{kind: "zookeeper", ports: "2181", images: "zookeeper cp-zookeeper", words: "zookeeper zk"},
	{kind: "cassandra", ports: "9042", images: "cassandra scylla", words: "cassandra scylla", volumes: "/var/lib/cassandra"},
	{kind: "memcached", ports: "11211", commands: "memcached", images: "memcached", words: "memcached memcache"},
	{kind: "etcd", ports: "2379", commands: "etcd", images: "etcd", words: "etcd etcd3"},
	{kind: "sqs", words: "sqs"},
	{kind: OtherStore, ports: "1433", images: "mssql mssql-server-linux azure-sql-edge", words: "mssql sqlserver", volumes: "/var/opt/mssql"},
	{kind: OtherStore, ports: "1521", images: "oracle-xe oracle-free", words: "oracledb", volumes: "/opt/oracle/oradata"},
	{
		kind: OtherStore, ports: "9200", images: "elasticsearch elasticsearch-oss opensearch",
		words: "elasticsearch elastic opensearch", volumes: "/usr/share/elasticsearch/data",
	},
	{kind: OtherStore, images: "clickhouse clickhouse-server", words: "clickhouse", volumes: "/var/lib/clickhouse"},
	{kind: OtherStore, ports: "7687", images: "neo4j memgraph", words: "neo4j"},
	{kind: OtherStore, ports: "5984", images: "couchdb", words: "couchdb", volumes: "/opt/couchdb/data"},
	{kind: OtherStore, ports: "26257", images: "cockroach", words: "cockroachdb"},
	{kind: OtherStore, images: "minio", words: "minio s3", isProviderReplicated: true},
	{kind: OtherStore, images: "dynamodb-local", words: "dynamodb", isProviderReplicated: true},
	{kind: OtherStore, images: "influxdb", words: "influxdb"},
	{kind: OtherStore, images: "arangodb azurite chroma couchbase eventstore meilisearch milvus qdrant questdb " +
		"rethinkdb seaweedfs solr surrealdb typesense weaviate yugabyte"},
	{kind: OtherBroker, ports: "4222", images: "nats nats-streaming", words: "nats"},
	{kind: OtherBroker, ports: "1883", images: "eclipse-mosquitto emqx", words: "mqtt", volumes: "/mosquitto/data"},
	{kind: OtherBroker, ports: "61616", images: "activemq activemq-classic activemq-artemis", words: "activemq"},
	{kind: OtherBroker, images: "beanstalkd pulsar redpanda"},
}

// Generic stores, for settings such as DB_HOST that reveal a category but no product.
var (
	genericDatabase = &store{kind: OtherStore, words: "db database datasource jdbc sql dbhost dbuser dbpass rds cloudsql connectionstrings"}
	genericCache    = &store{kind: "redis", words: "cache"}
	genericBroker   = &store{kind: OtherBroker, words: "broker brokers mq celery"}
	genericStores   = []*store{genericCache, genericBroker, genericDatabase}
)

// findStore returns the first of some stores that fits, or nil.
func findStore(among []*store, fits func(*store) bool) *store {
	if i := slices.IndexFunc(among, fits); i >= 0 {
		return among[i]
	}
	return nil
}

var plainWord = regexp.MustCompile(`[a-z0-9]+`)

func wordsOf(name string) []string { return plainWord.FindAllString(strings.ToLower(name), -1) }

func storeNamed(among []*store, name string) *store {
	words := wordsOf(name)
	return findStore(among, func(s *store) bool { return hasAnyWord(s.words, words) })
}

func storeAtPort(port string) *store {
	return findStore(stores, func(s *store) bool { return hasWord(s.ports, port) })
}

// couldBe reports whether a setting about the store s could refer to the program p.
func (s *store) couldBe(p Program) bool {
	switch s {
	case genericDatabase:
		isUnmodelledDatabase := p.store != nil && hasAnyWord(p.store.words, otherDatabases)
		return hasWord("postgres mysql mongodb cassandra", p.Product) || p.store == s || isUnmodelledDatabase
	case genericCache:
		return p.Product == "redis" || p.Product == "memcached"
	case genericBroker:
		return IsBroker(p.Product) || p.Product == "redis"
	}
	isStandIn := s.kind == OtherStore || s.kind == OtherBroker
	return p.store == s || !isStandIn && p.Product == s.kind
}

// otherDatabases are the stores without a model that an application would call its database.
var otherDatabases = []string{"mssql", "oracledb", "cockroachdb", "couchdb", "neo4j"}
