package workload

import (
	"cmp"
	"crypto/sha256"
	"regexp"
	"slices"
	"strings"
)

// MissingCall is a dependency whose target the files do not show.
type MissingCall struct {
	Name string // of the setting or source, as missing-calls lists it
	Why  string // a clause, such as "the host in DB_HOST is not in the files"
	// Kind is that of the system to which it probably leads. It is "" for a source that may hold any calls, or none.
	Kind string
	// Likely is the workload to which it probably leads, or "".
	Likely string

	store  *store
	isHint bool // no address, but a sign of a store, which any call to such a store explains
}

// OutsideStore is one at a host that the files do not describe, such as a managed database.
type OutsideStore struct {
	Setting string // that has its address
	Program
	Host [sha256.Size]byte // a digest, which only tells whether two are the same
}

// Resolver returns the workloads to which an address leads. For an alias of an outside host it returns that host.
type Resolver func(Address) (found []*Workload, alias string)

// Call adds a call, once.
func (w *Workload) Call(to *Workload) {
	if i, found := slices.BinarySearch(w.Calls, to.Name); !found && to != w && to.Role != Telemetry {
		w.Calls = slices.Insert(w.Calls, i, to.Name)
	}
}

var notInName = regexp.MustCompile(`[^\w-]+`)

// Miss adds a missing call, once. Its name becomes fit for a dotted path.
func (w *Workload) Miss(call MissingCall) {
	call.Name = cmp.Or(strings.Trim(notInName.ReplaceAllString(call.Name, "-"), "-"), "settings")
	i, found := slices.BinarySearchFunc(w.MissingCalls, call.Name, func(m MissingCall, name string) int { return cmp.Compare(m.Name, name) })
	if !found {
		w.MissingCalls = slices.Insert(w.MissingCalls, i, call)
	}
}

var (
	// plainKey is surely that of an address, unlike EMAIL_BACKEND or LOG_TARGET.
	plainKey = regexp.MustCompile(`(host|hostname|addr|address|ur[li]|endpoint|dsn|servers|brokers|conn(ection)?_?str(ing)?|connectionstrings__\w+)s?$`)
	// linkKey is that of an address which an application shows or listens on, and does not call.
	linkKey = regexp.MustCompile(`^((app|server|http|web|base|pod|node|nextauth|aspnetcore)[_.-])*(host|hostname|addr|address|urls?)$|` +
		`(^|[_.-])(site|root|frontend|client|external|callback|home|docs|support|terms|privacy|logo|from|sender|static|media|metrics)([_.-]base)?[_.-](ur[li]|address)$|` +
		`mail[_.-]address$|xmlns|schemalocation|^href$`)
	credentialKey = regexp.MustCompile(`(password|pass|user|username|name|port)(_file)?$`)
	dottedHost    = regexp.MustCompile(`^(([\w-]+\.)+[a-z][\w-]*|\d+(\.\d+){3})$`)
	settingName   = regexp.MustCompile(`^[\w.-]{1,100}$`)
)

// Follow adds what the addresses in some settings tell: calls, outside stores and missing calls.
func (w *Workload) Follow(settings []Setting, resolve Resolver) {
	if w.Product != "" {
		w.Replication.Read(settings)
	}
	for _, s := range settings {
		var unknown []Address
		isExplained := false
		for _, a := range s.addresses() {
			found, alias := resolve(a)
			for _, to := range found {
				w.follow(a, to)
			}
			if a.Host = cmp.Or(alias, a.Host); found == nil && s.isDependency(a) {
				unknown = append(unknown, a)
			}
			isExplained = isExplained || found != nil
		}
		for i, a := range unknown {
			// Several hosts of one key are the members of one cluster.
			isMember := i > 0 && a.key == unknown[i-1].key && a.scheme == "" && !s.isFile()
			if !isMember {
				w.followUnknown(s, a, settings)
			}
		}
		if about := storeOfKey(s.key()); about != nil && credentialKey.MatchString(s.key()) && s.Value != "" && !isExplained {
			w.hint(s, about)
		}
	}
}

func (w *Workload) follow(a Address, to *Workload) {
	if to == w {
		w.knowsOwnAddress = w.knowsOwnAddress || !a.IsLocal()
		return
	}
	w.Call(to)
	if !w.Role.IsAuxiliary() {
		to.isAddressed, to.spokenTo = true, cmp.Or(to.spokenTo, a.protocol())
	}
}

// isDependency tells whether an address that leads to no workload is one that requests may need.
func (s Setting) isDependency(a Address) bool {
	isWholeValue := a.key == s.key() && s.Name != ""
	isNoHost := listed("true false none null", a.Host) || strings.Trim(a.Host, "0123456789") == ""
	switch {
	case isNoHost || anyListed("file unix sqlite sqlite3", wordsOf(a.scheme)) || otherKey.MatchString(a.Host):
		return false
	case a.protocol() != nil:
		return true
	case a.IsLocal():
		return a.store() != nil
	case strings.Contains(a.Host, ".svc"):
		return true
	case isWholeValue && a.IsLink():
		return false
	case strings.Contains(a.Host, Unknown):
		return plainKey.MatchString(a.key) || isWholeValue && isAddress(a.key) && a.store() != nil
	case strings.Contains(s.Value, "upstream "+a.Host): // a name within the file of nginx
		return false
	case a.scheme != "":
		return isAddress(a.key) || strings.Contains(s.Value, "_pass "+a.scheme+"://"+a.Host) || !dottedHost.MatchString(a.Host) || a.IsOfBackend()
	case a.Port != "":
		return isAddress(a.key) || isWholeValue && a.IsOfBackend()
	case dottedHost.MatchString(a.Host):
		return plainKey.MatchString(a.key) || strings.HasSuffix(a.key, "server")
	}
	return isWholeValue && strings.Contains(a.key, "host")
}

// title is what answers call a setting. A key within a value could be part of a secret, so it is never used.
func (s Setting) title() string {
	switch {
	case !settingName.MatchString(s.Name):
		return "arguments"
	case s.isFile():
		return s.Name
	}
	return strings.ToUpper(s.Name)
}

func (w *Workload) followUnknown(s Setting, a Address, others []Setting) {
	about := a.store()
	if about == nil && !a.isWeb() && !s.isFile() {
		about = storeOfKey(s.key())
	}
	if about == someDatabase {
		about = cmp.Or(databaseIn(others), about)
	}
	call := MissingCall{Name: s.title(), Kind: "service", store: about}
	switch {
	case a.IsLocal():
		w.hint(s, about)
		return
	case strings.Contains(a.Host, Unknown):
		call.Why = "the host in " + s.title() + " depends on a variable or secret that the files do not give"
	case about != nil && (dottedHost.MatchString(a.Host) || a.protocol() != nil):
		outside := OutsideStore{s.title(), Program{Product: about.kind, store: about}, sha256.Sum256([]byte(a.Host))}
		if !slices.Contains(w.Outside, outside) && len(w.Outside) < outsideMax {
			w.Outside = append(w.Outside, outside)
		}
		return
	default:
		call.Why = "the host in " + s.title() + " is not in the files"
	}
	if about != nil {
		call.Kind = about.kind
	}
	w.Miss(call)
}

// outsideMax bounds the outside stores of a workload. More are a list of hosts, and not what each request needs.
const outsideMax = 10

// databaseIn returns the product that a setting such as DB_PORT or DB_DRIVER tells, or nil.
func databaseIn(settings []Setting) *store {
	for _, s := range settings {
		if driverKey.MatchString(s.Name) {
			if found := cmp.Or(storeAtPort(s.Value), storeNamed(stores, s.Value)); found != nil {
				return found
			}
		}
	}
	return nil
}

var driverKey = regexp.MustCompile(`(?i)(db|database|sql)_(port|driver|type|engine|dialect|adapter|vendor|client|connection)$`)

func (w *Workload) hint(s Setting, about *store) {
	if w.Role != Proxy && !strings.Contains(s.Value, "sqlite") { // a proxy gets such settings only from a file that all share
		w.Miss(MissingCall{Name: s.title(), Why: s.title() + " is about a store whose address is not in the files", Kind: about.kind, store: about, isHint: true})
	}
}
