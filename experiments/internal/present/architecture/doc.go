// Package architecture draws who calls whom in a scenario, on which machines at which
// sites, and which calls failed in one run.
//
//	    ╭───────╮
//	    │ users │
//	    ╰───┬───╯
//	┌───────▼────────┐
//	│ web            │
//	│ a ◆■■  b ◆■■   │   ■ machine, ◆ balancer
//	│ db: 12% failed │
//	└───────┬────────┘
//	    ┌───▼───┐
//	    │ db    │
//	    └───────┘
//
// A Graph is drawn in two ways. For a screen, the boxes stand in layers. For a telephone they
// stand in one column, and the arrows run in lanes beside it. Shares are written in the box of
// the caller, because labels on many arrows would cover each other. The pictures take their
// colours from the variables of the page that they are in.
//
// # The smallest program
//
//	svg := architecture.Of(scenario, nil).Wide()
//
// # Glossary
//
//   - box: a load or a system
//   - layer: the boxes whose longest chain of callers is equally long
//   - lane: the place of an arrow that passes other boxes
//
// # Source
//
// K. Sugiyama, S. Tagawa, M. Toda: Methods for visual understanding of hierarchical system
// structures (1981), for the layers and the order within them.
package architecture
