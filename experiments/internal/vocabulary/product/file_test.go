package product_test

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

func TestOnlyTheDefinitionIsStored(t *testing.T) {
	plain, described := systems.Builtin(), systems.Builtin()
	const definition = "title: Ours\nkeys: {ack: none}\n"
	const more = "names: {aliases: [mine]}\nintroduction:\n  example: |\n    keys: {}\ndesigner: {size: 3}\nimporter:\n  ports: [1]\n"
	plain.System("primary").Files = fstest.MapFS{"products/ours.yaml": {Data: []byte(definition)}}
	described.System("primary").Files = fstest.MapFS{"products/ours.yaml": {Data: []byte(more + definition)}}
	written := scenario("{kind: ours, replicas: 3}")
	want := string(document.Print(scenariotest.Decode(t, plain, written).Tree))
	if got := string(document.Print(scenariotest.Decode(t, described, written).Tree)); got != want {
		t.Errorf("stored:\n%s\nwant:\n%s", got, want)
	}
	if text := product.Find(described, "ours").Text; text != definition {
		t.Errorf("the definition is %q", text)
	}
	if got := product.SuggestedFor(described, "Mine"); got != "ours" {
		t.Errorf("the alias leads to %q", got)
	}
}

func TestOtherNamesAreUnambiguous(t *testing.T) {
	registry := systems.Builtin()
	owners := map[string]string{}
	for _, name := range product.Names(registry) {
		other := product.Open(registry, name).OtherNames()
		for _, word := range slices.Concat(other.Kinds, other.Terms) {
			if first := owners[word]; first != "" && first != name {
				t.Errorf("%s leads to %s and to %s", word, first, name)
			}
			owners[word] = name
		}
		for _, word := range other.Kinds {
			if word != mistake.Plain(word) {
				t.Errorf("%s: %s has a capital or a separator, so it never matches", name, word)
			}
		}
	}
}

func TestOtherNamesAreSuggested(t *testing.T) {
	registry := systems.Builtin()
	for written, want := range map[string]string{
		scenario("{kind: Postgre-SQL}"): `unknown value "Postgre-SQL"; did you mean "postgres"?`,
		scenario("{kind: kinesis}"):     `did you mean "kafka"?`,
		scenario("{kind: Valkey}") + "\nproducts: {valkey: {title: Valkey, kind: primary}}\n": `did you mean "valkey"?`,
	} {
		if _, err := decode.File("s.yaml", []byte(written), nil, registry); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", written, err, want)
		}
	}
}
