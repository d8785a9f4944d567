// Package grow makes room in the long lists that journals and ledgers keep during a run.
package grow
