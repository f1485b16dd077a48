package history

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"juno"
)

// Save returns a function that makes the history durable up to the entry last, which must be the
// newest entry that was added. Another goroutine may run the function while more changes are added,
// but it must have succeeded before Save is called again. A large buffer is sealed into a segment.
// A small one stays in memory, and its new changes are written as unsealed changes (the records U).
func (h *History) Save(last juno.Index) func() error {
	b := h.live
	b.updated.reset()
	// With many keys, a segment must be larger than SealChanges, so that there are only about
	// segmentsPerImage segments between two images.
	least := max(h.layout.SealChanges, imageChanges*h.Keys()/segmentsPerImage)
	if b.count < least && !h.Full() {
		unsaved, from := b.contents, h.saved
		h.saved = len(b.changes)
		return func() error { return h.saveUnsealed(b, &unsaved, from) }
	}
	h.live, h.saved = newBuffer(last+1, b), 0
	h.change(func(l *layers) { l.sources = append(slices.Clip(l.sources), h.live) })
	return func() error { return h.seal(b, last) }
}

// change replaces the layers by an edited copy.
func (h *History) change(edit func(*layers)) {
	h.changing.Lock()
	defer h.changing.Unlock()
	l := *h.layers.Load()
	edit(&l)
	h.layers.Store(&l)
}

// seal replaces a buffer by a segment, and adds an image if a small one is due.
func (h *History) seal(b *buffer, last juno.Index) (err error) {
	l := h.layers.Load()
	segment := &writer{span: span{b.first, last}, layout: h.layout, put: h.store.Put}
	written := []*writer{segment}
	var image *writer
	if read, due := l.imageDue(b.first-1, b.count); due && read < uint64(h.layout.SmallImage) {
		image, err = h.writeImage(h.store, l, last)
		written = append(written, image)
	}
	if err == nil {
		err = h.asDamage(segment.copy(b.cursor(&scan{upto: last})))
	}
	if err == nil {
		err = link(h.store, written...)
	}
	if err != nil {
		return err
	}
	h.change(func(l *layers) {
		l.sources = slices.Clone(l.sources)
		// The sealed buffer is the last source but one, because Save has appended its successor.
		l.sources[len(l.sources)-2] = &table{span: segment.span, h: h, count: segment.count}
	})
	if image != nil {
		h.addImage(image)
	}
	return nil
}

// imageDue reports whether an image is due. It counts the changes since the last image: those in
// the segments up to the entry upto, and more further ones that are in no segment yet. read is the
// number of changes that writing the image would read.
func (l *layers) imageDue(upto juno.Index, more int) (read uint64, due bool) {
	image, changes := l.imageAt(upto), uint64(more)
	for _, s := range l.between(image.last+1, upto) {
		changes += s.(*table).count
	}
	return image.count + changes, changes > 0 && changes >= imageChanges*image.count
}

// LargeImage returns a function that writes an image which was too large for Save, or nil if none
// is due. That takes seconds for a million keys, and no sync point needs it. So another goroutine
// may run the function beside Add and Save, through own, a second Store on the same records.
//
// Call LargeImage only after the functions returned by the last Save and by the previous LargeImage
// have succeeded.
func (h *History) LargeImage(own Store) func() error {
	l, last := h.layers.Load(), h.live.first-1
	if read, due := l.imageDue(last, 0); !due || read < uint64(h.layout.SmallImage) {
		return nil
	}
	return func() error {
		image, err := h.writeImage(own, l, last)
		if err == nil {
			err = link(own, image)
		}
		if err == nil {
			h.addImage(image)
		}
		return err
	}
}

// writeImage writes the state at the end of a segment, without its link.
func (h *History) writeImage(to Store, l *layers, last juno.Index) (*writer, error) {
	w := &writer{span: span{0, last}, layout: h.layout, put: to.Put}
	return w, h.asDamage(w.copy(l.state(l.imageAt(last), nil, nil, last)))
}

func (h *History) addImage(w *writer) {
	h.change(func(l *layers) {
		l.images = append(slices.Clip(l.images), &table{span: w.span, h: h, count: w.count})
	})
	h.indexes.clear() // reads of the present state need few of the cached indexes, if any
}

// asDamage turns a writer's errOrder into the store's error for damage, and returns other errors
// unchanged.
func (h *History) asDamage(err error) error {
	if errors.Is(err, errOrder) {
		return h.store.Damaged(err)
	}
	return err
}

// link makes finished tables durable, and only then writes the records that mark them as complete.
func link(s Store, tables ...*writer) error {
	if err := s.Sync(); err != nil {
		return err
	}
	for _, w := range tables {
		if err := w.link(); err != nil {
			return err
		}
	}
	return s.Sync()
}

// unsealedBytes is the size of a U record from which the remaining changes of its entry go into
// another record.
const unsealedBytes = 512

func unsealedKey(index juno.Index, part uint32) []byte {
	return juno.AppendU32(juno.AppendU64([]byte{SpaceUnsealed}, uint64(index)), part)
}

// saveUnsealed writes the changes of a buffer from an offset on, entry by entry.
func (h *History) saveUnsealed(b *buffer, all *contents, offset int) error {
	var record []byte
	var part uint32
	for offset < len(all.changes) {
		c, key, next := b.decode(all.changes, offset)
		record, offset = juno.AppendBytes(juno.AppendBytes(record, all.name(key)), c.Value), next
		// more is true if the next change belongs to the same entry. A record ends with its entry,
		// or once it has unsealedBytes bytes.
		more := false
		if next < len(all.changes) {
			following, _, _ := b.decode(all.changes, next)
			more = following.Index == c.Index
		}
		if more && len(record) < unsealedBytes {
			continue
		}
		if err := h.store.Put(unsealedKey(c.Index, part), record, c.Index); err != nil {
			return err
		}
		if record, part = nil, part+1; !more {
			part = 0
		}
	}
	return h.store.Sync()
}

// loadUnsealed fills the buffer with what saveUnsealed wrote up to an entry.
func (h *History) loadUnsealed(at juno.Index) error {
	var malformed error
	err := h.store.Scan(unsealedKey(h.live.first, 0), at, func(key, rest []byte) bool {
		var c Change
		if len(key) == 1+8+4 {
			c.Index = juno.Index(binary.BigEndian.Uint64(key[1:]))
		}
		for len(rest) > 0 && malformed == nil {
			c.Key, rest = cutBytes(rest)
			if c.Value, rest = cutBytes(rest); len(c.Value) == 0 || c.Index == 0 || c.Index > at {
				malformed = h.store.Damaged(fmt.Errorf("malformed record %.80q", key))
			} else {
				h.live.addOne(&c, h.live.hash(c.Key))
			}
		}
		return malformed == nil
	})
	h.saved = len(h.live.changes)
	return errors.Join(err, malformed)
}
