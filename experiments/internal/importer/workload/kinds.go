package workload

import (
	"cmp"
	"path"
)

// This file applies the kinds that the user's corrections (the file of import --with) give to stores and brokers.
// Product is the recognized kind, and "" for a service. Sign is the evidence for a guessed product. Operated means
// that a Kubernetes operator manages the workload.

// Service is the kind of a workload that is no store or broker.
const Service = "service"

// Kinds gives workloads, by name, another kind than the one that their files suggest. It may be nil.
type Kinds map[string]string

// certainImages leave no doubt that a container is the product that nines models. Add none: earlier releases import
// every other image as a service, and the corrections that were written for them must stay valid.
const certainImages = "postgres postgresql postgis pgvector timescaledb postgresql-repmgr " +
	"mysql mysql-server mariadb mariadb-galera percona-server " +
	"redis valkey redis-stack redis-stack-server redis-cluster " +
	"mongo mongodb mongodb-community-server percona-server-mongodb " +
	"kafka cp-kafka kafka-native zookeeper cp-zookeeper cassandra rabbitmq memcached etcd"

// MayBeService reports whether a service is also a fair model of a store or broker: its product is a guess, is only
// related to the one that nines models, or has no model.
func (w *Workload) MayBeService() bool {
	image, _ := splitImage(w.Image)
	isCertain := w.Operated || w.Sign == "" && hasWord(certainImages, path.Base(image))
	return w.Product != "" && !isCertain
}

// correctKind overrules the recognized product. It must run before the pods are counted or placed and before the
// keys are written, because all of these depend on the kind.
func (w *Workload) correctKind(kind string) {
	w.CorrectedKind = kind
	switch {
	case kind == Service:
		w.overruled, w.Program = w.Program, Program{}
		w.Failover, w.Sentinels, w.Replication = false, 0, Replication{}
	case kind != "" && w.Operated:
		w.Product = kind
	}
	// Any other store keeps its Product, by which the members of its cluster are found.
}

// recognized returns the program that the files suggest. The settings of callers refer to it, whatever its kind is.
func (w *Workload) recognized() Program { return cmp.Or(w.overruled, w.Program) }
