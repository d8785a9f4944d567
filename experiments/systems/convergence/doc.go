// Package convergence measures stores whose copies may differ for a while. It knows no
// protocol. A kind of system tells a Ledger what each copy holds, leaves an Account when
// the run is over, and lists Measures as its own.
//
//	copy 1   a  b  b  b  b
//	copy 2   a  a  a  b  b
//	            |-----|      a Spell: the key is divergent
//
// A store converges if every spell ends once faults and writes have stopped (Vogels,
// Eventually Consistent, CACM 2009).
package convergence
