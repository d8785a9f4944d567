// Package handin finds what students have handed in, in folders and zip files. Nobody may be
// missing from the grades, so what cannot be read is returned too, with the reason. Nothing is
// unpacked to the disk.
//
// A scenario may have any name. Names in GBK are decoded, and one that comes again gets "(2)". A zip
// file may unpack to 4 GiB and 50,000 files; one within another to 64 MiB and 2,000 files, four deep.
//
// A folder or zip file is a student's if there are others beside it. A report beside its only
// scenario is a remark on that one. Any other file, an empty folder, a link, a pipe, a .rar and a zip
// file with a password are invalid. Skipped are __MACOSX, Thumbs.db, desktop.ini, hidden folders,
// hidden files that are no scenario, the teacher's data files, and the table of grades.
package handin
