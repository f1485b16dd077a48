package views

import (
	"bytes"
	"slices"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
)

// keyWalk walks the elements whose keys consist of a prefix, a name within a range, and optionally
// a zero byte and more. The key of a balance, for example, has the account as its name, and the
// currency after the zero byte.
type keyWalk struct {
	*store.Walk
	prefix []byte
	names  books.Keys
	seeks  bool // whether the next step seeks to names.From
	over   bool // whether the walk has ended
}

// walkKeys returns a walk that stands before its first element. It must be closed.
func (v *View) walkKeys(prefix []byte, names books.Keys, at juno.Index) *keyWalk {
	prefix = slices.Clip(prefix)
	w := v.l.store.NewWalk(append(prefix, names.Prefix()...), at)
	return &keyWalk{Walk: w, prefix: prefix, names: names, seeks: true}
}

// skipTo makes the next step go to the first element at or after a later name.
func (w *keyWalk) skipTo(name string) { w.names.From, w.seeks = name, true }

// advance goes to the next element, and reports whether there is one.
func (w *keyWalk) advance() (more bool, err error) {
	// more stays false if the walk has ended, or if it would seek beyond the end of its range.
	switch {
	case w.over:
	case !w.seeks:
		more, err = w.Next()
	case !w.names.EndsBefore(w.names.From):
		more, err = w.Seek(append(w.prefix, w.names.From...))
	}
	if more = more && err == nil; more && w.names.To != "" {
		name, _, _ := bytes.Cut(w.rest(), []byte{0})
		more = string(name) < w.names.To
	}
	w.seeks, w.over = false, !more
	return more, err
}

// rest returns the key without the prefix; nothing before the first element.
func (w *keyWalk) rest() []byte { return w.Key[min(len(w.prefix), len(w.Key)):] }
