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
// A Graph has two layouts. Wide arranges the boxes in layers, for a desktop screen. Narrow stacks them
// in one column with the arrows in lanes beside it, for a phone. Error rates are written in the caller's
// box, because labels on many arrows would overlap. Colours come from the CSS variables of the report.
//
// # The smallest program
//
//	svg := architecture.Of(scenario, nil).Wide()
//
// # Glossary
//
//   - box: a workload or a system
//   - layer: the boxes whose longest chain of callers is equally long
//   - lane: the place of an arrow that passes other boxes
//
// # Source
//
// K. Sugiyama, S. Tagawa, M. Toda: Methods for visual understanding of hierarchical system
// structures (1981), for the layers and the order within them.
package architecture
