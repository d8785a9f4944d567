// Package handin finds what students have handed in, in folders and zip files. Nobody may be
// missing from the grades, so what cannot be read is returned too, with the reason. Nothing is
// unpacked to the disk.
package handin
