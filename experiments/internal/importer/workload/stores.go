package workload

import (
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/software"
)

// hasWord reports whether a space-separated list contains a word.
func hasWord(list, word string) bool {
	return strings.Contains(list, word) && slices.Contains(strings.Fields(list), word) // the first test avoids an allocation
}

func hasAnyWord(list string, words []string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return hasWord(list, word) })
}

// Generic stores, for settings such as DB_HOST that reveal a category but no product.
var (
	genericDatabase = &software.Store{Kind: software.OtherStore, Words: "db database datasource jdbc sql dbhost dbuser dbpass rds cloudsql connectionstrings"}
	genericCache    = &software.Store{Kind: "redis", Words: "cache"}
	genericBroker   = &software.Store{Kind: software.OtherBroker, Words: "broker brokers mq celery"}
	genericStores   = []*software.Store{genericCache, genericBroker, genericDatabase}
)

// findStore returns the first of some stores that fits, or nil.
func findStore(among []*software.Store, fits func(*software.Store) bool) *software.Store {
	if i := slices.IndexFunc(among, fits); i >= 0 {
		return among[i]
	}
	return nil
}

var plainWord = regexp.MustCompile(`[a-z0-9]+`)

func wordsOf(name string) []string { return plainWord.FindAllString(strings.ToLower(name), -1) }

func storeNamed(among []*software.Store, name string) *software.Store {
	words := wordsOf(name)
	return findStore(among, func(s *software.Store) bool { return hasAnyWord(s.Words, words) })
}

func storeAtPort(port string) *software.Store {
	return findStore(software.All(), func(s *software.Store) bool { return hasWord(s.Ports, port) })
}

// couldBe reports whether a setting about the store s could refer to the program p.
func couldBe(s *software.Store, p Program) bool {
	product := software.Of(p.Product)
	switch s {
	case genericDatabase:
		isUnmodelledDatabase := p.store != nil && p.store.IsStandIn() && p.store.Has(software.Database)
		return product.Has(software.Database) || p.store == s || isUnmodelledDatabase
	case genericCache:
		return product.Has(software.Cache)
	case genericBroker:
		return software.IsBroker(p.Product) || product.Has(software.HoldsJobs)
	}
	return p.store == s || !s.IsStandIn() && p.Product == s.Kind
}
