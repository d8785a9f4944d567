// Package forbidden says which characters nines neither accepts in a document nor prints.
package forbidden
