package history

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"juno"
)

// Save returns the work that makes the history durable up to the entry last, which is the newest
// that was added. Another goroutine may do it while more is added, but it must have succeeded
// before the next call.
func (h *History) Save(last juno.Index) func() error {
	b := h.live
	least := max(h.layout.SealChanges, imageChanges*h.Keys()/segmentsPerImage)
	if b.count < least && !h.Full() {
		unsaved, from := b.contents, h.saved
		h.saved = len(b.changes)
		return func() error { return h.saveUnsealed(b, &unsaved, from) }
	}
	h.live, h.saved = newBuffer(last+1, b), 0
	l := *h.layers.Load()
	l.sources = append(slices.Clip(l.sources), h.live)
	h.layers.Store(&l)
	return func() error { return h.seal(b, last) }
}

// seal replaces a buffer by a segment, and adds an image if one is due.
func (h *History) seal(b *buffer, last juno.Index) error {
	l := *h.layers.Load()
	image, changes := l.imageAt(last), uint64(b.count)
	for _, s := range l.between(image.last+1, b.first-1) {
		changes += s.(*table).count
	}
	segment := &writer{span: span{b.first, last}, layout: h.layout, put: h.store.Put}
	written := []*writer{segment}
	var err error
	if changes >= imageChanges*image.count {
		next := &writer{span: span{0, last}, layout: h.layout, put: h.store.Put}
		written, err = append(written, next), next.copy(l.state(image, nil, nil, last))
		l.images = append(slices.Clip(l.images), &table{span: next.span, h: h, count: next.count})
	}
	if err == nil {
		err = segment.copy(b.cursor(&scan{upto: last}))
	}
	if errors.Is(err, errOrder) {
		return h.store.Damaged(err)
	}
	if err == nil {
		err = link(h.store, written...)
	}
	if err != nil {
		return err
	}
	l.sources = slices.Clone(l.sources)
	l.sources[len(l.sources)-2] = &table{span: segment.span, h: h, count: segment.count}
	h.layers.Store(&l)
	if l.imageAt(last) != image {
		h.indexes.clear() // the present no longer needs any of them
	}
	return nil
}

// link makes finished tables durable, and then the records that say so.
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

// unsealedBytes is from what size on the changes of an entry continue in another record.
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
