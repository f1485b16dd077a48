package history

import (
	"bytes"

	"juno"
)

// builtSegmentsMax bounds the tables that a Builder has open, and so its memory.
const builtSegmentsMax = 1024

// Builder writes a whole history from changes that come in order of key and index.
type Builder struct {
	store    Store
	base     juno.Index
	length   juno.Index // the number of log entries in a segment
	segments []*writer
	images   []*writer
	newest   Change // the last change added, which is the newest of the current key
	image    int    // the first image that lacks the current key
}

// NewBuilder begins a history of the log entries from base to last. entries is the desired number
// of log entries per segment. keys is an estimate of the number of keys, which decides how often an
// image is written.
func NewBuilder(s Store, layout Layout, base, last juno.Index, entries, keys int) *Builder {
	b := &Builder{store: s, base: base}
	b.length = max(juno.Index(entries), (last-base)/builtSegmentsMax+1)
	sizes := layout.withDefaults()
	table := func(first, last juno.Index) *writer {
		return &writer{span: span{first, last}, layout: sizes, put: s.Put}
	}
	b.images = append(b.images, table(0, base))
	for end := base; end < last; {
		first := end + 1
		end = min(end+b.length, last)
		b.segments = append(b.segments, table(first, end))
		// An image is added at the end of the history, and whenever the segments since the last
		// image are estimated to have imageChanges changes for each key.
		const entryChanges = 2 // a transfer changes two balances
		since := end - b.images[len(b.images)-1].last
		if end == last || entryChanges*since >= juno.Index(imageChanges*keys) {
			b.images = append(b.images, table(0, end))
		}
	}
	return b
}

// Add appends a change. Its index must not be after the last entry.
func (b *Builder) Add(c Change) error {
	if !bytes.Equal(c.Key, b.newest.Key) {
		// The previous key has no further changes, so its newest one goes into all remaining
		// images.
		if err := b.fillImages(^juno.Index(0)); err != nil {
			return err
		}
		b.newest, b.image = Change{Key: append(b.newest.Key[:0], c.Key...)}, 0
	}
	if err := b.fillImages(c.Index); err != nil {
		return err
	}
	b.newest.Index, b.newest.Value = c.Index, append(b.newest.Value[:0], c.Value...)
	// A change up to the base belongs only to images.
	if c.Index <= b.base {
		return nil
	}
	return b.segments[(c.Index-b.base-1)/b.length].add(&c)
}

// fillImages adds b.newest, the newest change of the current key so far, to the images that still
// lack the key and whose entry is less than before. An image from before the key's first change
// gets nothing.
func (b *Builder) fillImages(before juno.Index) error {
	for ; b.image < len(b.images) && b.images[b.image].last < before; b.image++ {
		if b.newest.Value == nil {
			continue
		}
		if err := b.images[b.image].add(&b.newest); err != nil {
			return err
		}
	}
	return nil
}

// Finish makes the history durable. The image at the base is linked last, so the history exists
// only when all of it does. After a crash the same history must be built again.
func (b *Builder) Finish() error {
	if err := b.fillImages(^juno.Index(0)); err != nil {
		return err
	}
	all := append(b.images, b.segments...)
	for _, w := range all {
		if err := w.finish(); err != nil {
			return err
		}
	}
	if len(all) > 1 {
		if err := link(b.store, all[1:]...); err != nil {
			return err
		}
	}
	return link(b.store, all[0])
}
