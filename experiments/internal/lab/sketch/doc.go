// Package sketch edits a design by actions: add a part, connect two, set a key. The lab's
// designer is made of it.
//
//	text ──▶ the tree of each variant ──action──▶ changed trees ──▶ text
//
// The text of the scenario is the only state, and these invariants hold for every action:
//
//   - Its result decodes. Otherwise the action is refused, and the error says why.
//   - It changes only the variant and the part that it names. Other variants, and parts that are
//     like that one, get the entries that keep them as they were. A new name, title or goal holds for all variants.
//   - Comments and layout stay (package yamledit).
//
// The empty template is the only text without a system. It does not decode, and no action leads back to it.
//
// # The smallest program
//
//	edit, err := sketch.Apply(sketch.Source{Text: text}, sketch.Action{Do: "add", Value: "postgres"}, registry)
//	view, err := sketch.Look(edit.Source, registry)
//
// # Glossary
//
//   - part: a load or a system, named by its path: load.users, systems.db.
//   - design: one variant, with all that it inherits written out.
//   - patch: what turns one tree into another when it is laid over it, as a variant is.
package sketch
