// Package circles finds the circles of a directed graph, such as that of who calls whom.
//
//	web ──▶ a ──▶ b ──▶ db        Of finds {a, b}
//	        ▲─────┘               Through(b) finds b, a, b
//
// A graph is given by a function that returns the successors of a node. Each function here
// looks at each edge once, because a graph may have more paths than anybody has time for.
//
// # Source
//
// Of is Tarjan's algorithm for strongly connected components.
package circles
