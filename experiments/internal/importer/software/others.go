package software

// others is the software that has no product. Its signs follow the Dockerfiles and manuals of the official images and
// of Bitnami's, as those of the products do. Rarer names of images are those in common use.
var others = []*Store{
	{
		Kind: "etcd", precedence: 100, Ports: "2379", Commands: "etcd", Images: "etcd", Words: "etcd etcd3",
		SpanWords: []string{"etcd"}, Traits: []Trait{HTTP, Peers},
	},
	{
		Kind: OtherStore, Ports: "1433", Images: "mssql mssql-server-linux azure-sql-edge", Words: "mssql sqlserver", Volumes: "/var/opt/mssql",
		SpanSystems: map[string][]string{"mssql": {"microsoft.sql_server"}}, Traits: []Trait{Database},
	},
	{Kind: OtherStore, Ports: "1521", Images: "oracle-xe oracle-free", Words: "oracledb", Volumes: "/opt/oracle/oradata", Traits: []Trait{Database}},
	{
		Kind: OtherStore, Ports: "9200", Images: "elasticsearch elasticsearch-oss opensearch",
		Words: "elasticsearch elastic opensearch", Volumes: "/usr/share/elasticsearch/data",
		SpanSystems: map[string][]string{"elasticsearch": nil},
	},
	{Kind: OtherStore, Images: "clickhouse clickhouse-server", Words: "clickhouse", Volumes: "/var/lib/clickhouse"},
	{Kind: OtherStore, Ports: "7687", Images: "neo4j memgraph", Words: "neo4j", Traits: []Trait{Database}},
	{Kind: OtherStore, Ports: "5984", Images: "couchdb", Words: "couchdb", Volumes: "/opt/couchdb/data", Traits: []Trait{Database}},
	{Kind: OtherStore, Ports: "26257", Images: "cockroach", Words: "cockroachdb", Traits: []Trait{Database}},
	{Kind: OtherStore, Images: "minio", Words: "minio s3", Traits: []Trait{ProviderReplicated}},
	{
		Kind: OtherStore, Images: "dynamodb-local", Words: "dynamodb",
		SpanSystems: map[string][]string{"dynamodb": {"aws.dynamodb"}}, Traits: []Trait{ProviderReplicated},
	},
	{Kind: OtherStore, Images: "influxdb", Words: "influxdb"},
	{Kind: OtherStore, Images: "arangodb azurite chroma couchbase eventstore meilisearch milvus qdrant questdb " +
		"rethinkdb seaweedfs solr surrealdb typesense weaviate yugabyte"},
	{Kind: OtherBroker, Ports: "4222", Images: "nats nats-streaming", Words: "nats", SpanSystems: map[string][]string{"nats": nil}},
	{Kind: OtherBroker, Ports: "1883", Images: "eclipse-mosquitto emqx", Words: "mqtt", Volumes: "/mosquitto/data"},
	{
		Kind: OtherBroker, Ports: "61616", Images: "activemq activemq-classic activemq-artemis", Words: "activemq",
		SpanSystems: map[string][]string{"activemq": nil, "jms": nil},
	},
	{Kind: OtherBroker, Images: "beanstalkd pulsar redpanda", SpanSystems: map[string][]string{"pulsar": nil}},
}
