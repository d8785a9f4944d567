package systems

import (
	"reflect"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/disk"
	"nines/nodes/replication/register"
)

// Store makes a system of a protocol of your own that serves register.Read and
// register.Write with a register.Result: it can then stand in a scenario, under
// its faults and before its checkers, like those that are shipped.
//
// boot makes the protocol of one incarnation of a machine. All machines of all
// sites are members, or as many as a scenario says with replicas. Each has a disk.
// If boot has a parameter, it gets the members, as Env.Members returns them.
//
// If the protocol implements [experiments.Settling], nines year can skip time.
//
// Each attempt of a write has another ID. A store that does what is retried only once
// knows it by ask.ID(m.ID).Operation(), which all attempts have in common.
func Store[Boot ~func() nodes.Protocol | ~func(members []nodes.ID) nodes.Protocol](kind, doc string, boot Boot) *experiments.System {
	// A type switch would miss function types that have a name.
	f, form := reflect.ValueOf(boot), reflect.TypeFor[plain]()
	if !f.CanConvert(form) {
		form = reflect.TypeFor[amongMembers]()
	}
	protocol := f.Convert(form).Interface().(Protocol)
	return StoreWith(kind, doc, func() Protocol { return protocol })
}

// Protocol is one of your own with parameters.
type Protocol interface {
	param.Grouped
	Boot() nodes.Protocol // for one incarnation of a machine
}

// StoreWith is Store for a protocol with parameters: options returns them with
// zero values, and a scenario fills them.
func StoreWith(kind, doc string, options func() Protocol) *experiments.System {
	return &experiments.System{
		Kind: kind, Doc: doc, Verbs: register.Verbs,
		New: func() experiments.Options { return &own{Protocol: options()} },
	}
}

// plain is a protocol without parameters.
type plain func() nodes.Protocol

func (plain) Params() []param.Param { return nil }

func (boot plain) Boot() nodes.Protocol { return boot() }

// amongMembers is a protocol without parameters that Build tells its members.
type amongMembers func(members []nodes.ID) nodes.Protocol

func (amongMembers) Params() []param.Param { return nil }

func (boot amongMembers) Boot() nodes.Protocol { return boot(nil) }

// own are the options of a store of your own.
type own struct {
	experiments.Placement
	Protocol
}

// Params are those of the protocol, and how many machines run it.
func (o *own) Params() []param.Param {
	return append(o.Protocol.Params(), param.Param{
		Name: "replicas", Value: param.Places(&o.Replicas), Doc: "machines, by site; default: all machines of all sites",
	})
}

// Build adds the machines.
func (o *own) Build(w *experiments.World, name string) experiments.Instance {
	var members []nodes.ID // complete before the first machine boots
	spec := nodes.Spec{Boot: o.Boot, Disk: new(disk.Options)}
	if boot, ok := o.Protocol.(amongMembers); ok {
		spec.Boot = func() nodes.Protocol { return boot(members) }
	}
	members = w.AddMachines(name, o.Replicas, spec)
	w.Cluster.SetMembers(members)
	servers := experiments.Servers{World: w, All: members, Codec: register.Codec{}}
	if outlook, ok := o.Protocol.(experiments.Settling); ok {
		return struct { // own hides the method
			experiments.Servers
			experiments.Settling
		}{servers, outlook}
	}
	return servers
}
