package product_test

import (
	"strings"
	"testing"

	"nines/experiments/internal/course"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

func TestTheSpecificSettingWinsInAnyOrder(t *testing.T) {
	const rabbit, kafka, postgres = "rabbitmq, calls: w", "kafka, brokers: 3", "postgres, replicas: 3"
	for _, c := range []struct{ kind, loser, winner, named, key, want string }{
		{rabbit, "consumer_timeout: 5000", "arguments: {x-consumer-timeout: 60000}", "arguments.x-consumer-timeout", "visibility", "1m"},
		{rabbit, "consumer_timeout: 5000", "policy: {consumer-timeout: 60000}", "policy.consumer-timeout", "visibility", "1m"},
		{rabbit, "x-consumer-timeout: 90000", "policy: {consumer-timeout: 60000}", "policy.consumer-timeout", "visibility", "1m"},
		{rabbit, "delivery-limit: 9", "x-delivery-limit: 4", "x-delivery-limit", "deliveries", "5"},
		{rabbit, "arguments: {x-delivery-limit: -1}", "delivery-limit: 4", "delivery-limit", "deliveries", "5"},
		{rabbit, "policy: {message-ttl: 9000}", "x-message-ttl: 5s", "x-message-ttl", "retention", "5s"},
		{rabbit, "dead-letter-exchange: none", "x-dead-letter-exchange: dead", "x-dead-letter-exchange", "dead-letters", "true"},
		{rabbit, "default_queue_type: stream", "x-queue-type: classic", "x-queue-type", "deliveries", "unlimited"},
		{kafka, "num.partitions: 9", "partitions: 6", "partitions", "partitions", "6"},
		{kafka, "broker: {min.insync.replicas: 2}", "topic: {min.insync.replicas: 1}", "topic.min.insync.replicas", "min-insync", "1"},
		{kafka, "min.insync.replicas: 1", "topic: {config: {min.insync.replicas: 2}}", "topic.config.min.insync.replicas", "min-insync", "2"},
		{kafka, "server: {min.insync.replicas: 3}", "min.insync.replicas: 2", "min.insync.replicas", "min-insync", "2"},
		{kafka, "log.retention.hours: 1", "retention.ms: 5000", "retention.ms", "retention", "5s"},
		{postgres, "ttl: 50", "bootstrap: {dcs: {ttl: 40}}", "bootstrap.dcs.ttl", "detector.timeout", "40s"},
	} {
		for _, settings := range []string{c.loser + ", " + c.winner, c.winner + ", " + c.loser} {
			f := scenariotest.Decode(t, systems.Builtin(), scenario("{kind: "+c.kind+", settings: {"+settings+"}}, w: {kind: service}"))
			got, warnings := course.At(f.Variants[0].Resolved, "systems.db."+c.key), strings.Join(f.Warnings, "\n")
			if got == nil || got.Text != c.want || !strings.Contains(warnings, "the setting "+c.named+" overrides it") {
				t.Errorf("%s: %s is %v, want %s; warnings: %s", settings, c.key, got, c.want, warnings)
			}
		}
	}
}
