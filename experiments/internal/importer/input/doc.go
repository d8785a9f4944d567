// Package input turns the files that a user names into spans and workloads.
//
//	files, directories, stdin → gunzip → UTF-8 ─┬─▶ traces (package spans)
//	                                            └─▶ descriptions (package discovery) → manifests or Compose
//
// It recognizes each file by its content, and gives advice about a file that it cannot use. A file that the user
// lists must be usable. From a directory it reads all traces and the best description. Each other description is
// reported as a [Choice]. Anything that may belong to the system but cannot be read is reported as a [Gap].
//
// A directory is searched in tiers, each only if those before it gave nothing: its ordinary files; tests, examples
// and documentation; code and other projects; and last the traces and manifests behind links that lead outside.
// Hidden entries are ignored, except .k8s, .kubernetes, .deploy and .helm. After 2,000 files, one whose first
// kilobyte has no known key counts as code. The files of package appconfig, hidden or not, are known by their names.
//
// What a file refers to is read only within the given paths, with the .env of a named Compose file. The package
// contacts nothing. [Sources.Read] and [Sources.ReadFiles] need no operating system.
//
// The first bytes of each binary format follow its specification, such as RFC 1952 for gzip and RFC 8878 for zstd.
package input
