// Package yamledit changes the text of a document so that it reads as another
// tree. Comments, layout and all that is equal in both trees stay as they are.
//
// Rewrite finds the first difference between the trees, edits the text there,
// and parses it again, until no difference is left. So no edit is taken on
// trust, and one that reaches further through an anchor is taken back at the
// aliases. A part that is written in a way that the edits do not know is
// printed anew, below its comments.
package yamledit
