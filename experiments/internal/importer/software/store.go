package software

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strings"
	"sync"

	"nines/experiments/document"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/systems"
)

// The kinds that stand in for products of which nines has no model.
const (
	OtherStore  = "primary"
	OtherBroker = "queue"
)

// Store describes a database, cache or broker.
type Store struct {
	Kind    string // as in a scenario
	SizeKey string // the key for its number of machines; "" for the usual one

	// Each of these is a space-separated list.
	Images    string // the last part of their names
	Words     string // in names of settings, images and hosts, and as schemes of URLs
	Ports     string // that no common web server has
	Commands  string
	Probes    string // the commands of health checks
	Variables string // that configure the server
	Volumes   string

	ClientCommands []string // client tools that are commonly run from its image
	ServerCommands []string // that start the server, anywhere in a command line that also runs a client
	Resources      []string // parts of the kinds or groups of custom resources that run it

	// SpanSystems are the names that tracers use for it, as the system or as the peer, each with its other spellings.
	SpanSystems map[string][]string
	SpanWords   []string // further names, which do not make a span a query or a message by themselves

	Failover *Failover // nil if no file can show it
	Traits   []Trait

	model      string // the kind that simulates a product
	precedence int64
}

// Failover has the signs of automatic failover.
type Failover struct {
	Program    *regexp.Regexp // in the name of the image, or the command
	Setting    *regexp.Regexp
	PlainImage string // the official one, which ignores such settings
}

// Trait is a property of a store that its kind does not imply.
type Trait string

// The traits, as the files of products spell them.
const (
	Database     Trait = "database"      // a setting such as DB_HOST may mean it
	Cache        Trait = "cache"         // a setting such as CACHE_URL may mean it
	HoldsJobs    Trait = "holds-jobs"    // a setting such as BROKER_URL may mean it, although it is no broker
	HTTP         Trait = "http"          // its clients speak HTTP
	Managed      Trait = "managed"       // its provider runs it, so it has no machines
	FixedAddress Trait = "fixed-address" // its clients do not discover the other members
	Peers        Trait = "peers"         // the members of a cluster have each other's addresses
	// ProviderReplicated marks software such as S3. An external one is not modelled as one machine.
	ProviderReplicated Trait = "provider-replicated"
)

var traits = []Trait{Database, Cache, HoldsJobs, HTTP, Managed, FixedAddress, Peers, ProviderReplicated}

// Has reports whether a store has a trait.
func (s *Store) Has(t Trait) bool { return slices.Contains(s.Traits, t) }

// IsStandIn reports whether nines has no model of a store.
func (s *Store) IsStandIn() bool { return s.Kind == OtherStore || s.Kind == OtherBroker }

// All returns the stores in the order of their precedence: where the signs of two fit, as in KAFKA_ZOOKEEPER_CONNECT,
// the first one counts. Those without a precedence come last, products before other software.
func All() []*Store { return all() }

var all = sync.OnceValue(func() (stores []*Store) {
	registry := systems.Builtin()
	for _, name := range product.Names(registry) {
		stores = append(stores, read(product.Open(registry, name)))
	}
	stores = append(stores, others...)
	rank := func(s *Store) int64 { return cmp.Or(s.precedence, math.MaxInt64) }
	slices.SortStableFunc(stores, func(a, b *Store) int { return cmp.Compare(rank(a), rank(b)) })
	return stores
})

func read(file product.File) *Store {
	s := &Store{Kind: file.Name, model: file.Kind.Kind, SpanSystems: map[string][]string{}}
	file.Read(product.ImporterSection, func(r *document.Reader, f *document.Fields) {
		list := func(key string) []string { return product.Texts(r, f.Get(key)) }
		words := func(key string) string { return strings.Join(list(key), " ") }
		s.precedence, s.SizeKey = r.Int(f.Get("precedence"), 1, math.MaxInt64), r.String(f.Get("size-key"))
		s.Images, s.Words, s.Ports = words("images"), words("words"), words("ports")
		s.Commands, s.Probes, s.Variables, s.Volumes = words("commands"), words("probes"), words("variables"), words("volumes")
		s.ClientCommands, s.ServerCommands = list("client-commands"), list("server-commands")
		s.Resources, s.SpanWords = list("resources"), list("span-words")
		for _, e := range r.Entries(f.Get("span-systems")) {
			s.SpanSystems[e.Key.Text] = product.Texts(r, e.Value)
		}
		for _, n := range r.List(f.Get("traits")) {
			if !slices.Contains(traits, Trait(n.Text)) {
				r.Errorf(n, "%q is none of the traits %q", n.Text, traits)
			}
			s.Traits = append(s.Traits, Trait(n.Text))
		}
		if n := f.Get("failover"); n != nil {
			s.Failover = readFailover(r, n)
		}
	})
	return s
}

func readFailover(r *document.Reader, n *document.Node) *Failover {
	f := r.Map(n)
	defer f.Done()
	return &Failover{
		Program:    document.Read(r, f.Need("program"), "a regular expression", regexp.Compile),
		Setting:    document.Read(r, f.Need("setting"), "a regular expression", regexp.Compile),
		PlainImage: r.String(f.Need("plain-image")),
	}
}

var unknown Store

// Of returns the store that a kind names. For a service or a generic kind, it is one without signs and traits.
func Of(kind string) *Store {
	for _, s := range All() {
		if s.Kind == kind && !s.IsStandIn() {
			return s
		}
	}
	return &unknown
}

// Model returns the kind that simulates a product. Any other kind is its own model.
func Model(kind string) string { return cmp.Or(Of(kind).model, kind) }

// IsBroker reports whether a kind hands messages to consumers.
func IsBroker(kind string) bool { return Model(kind) == OtherBroker || Of(kind).model == "log" }

// Alternatives returns a regular expression for the texts that any store has in one of its lists.
func Alternatives(list func(*Store) []string) string {
	var quoted []string
	for _, s := range All() {
		for _, text := range list(s) {
			quoted = append(quoted, regexp.QuoteMeta(text))
		}
	}
	return strings.Join(quoted, "|")
}
