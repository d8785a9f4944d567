// Package tickets makes the protocol of nodes/coordination/tickets a kind of system that
// scenarios can name. It brings the lesson "hunt".
//
//	systems: {office: {kind: tickets, lease: 200ms, fencing: true}}
package tickets
