package history

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"

	"juno"
)

var errOrder = errors.New("change out of order")

// writer encodes a table. The same changes always give the same records.
type writer struct {
	span
	layout *Layout
	put    func(key, value []byte, at juno.Index) error

	count     uint64     // the number of changes added
	key       []byte     // the key of the last change
	index     juno.Index // the log index of the last change
	page, run []byte     // the page and the run that are being encoded

	fences, root  []byte   // the encoded fences of the current index block, and of the root
	hashes        []uint64 // the hashes of the accounts in the current index block
	pages, blocks int      // pages begun in the current index block; index blocks begun
}

// add appends a change. Changes must come in order of key and index, lie within the table's
// entries, and have a value. An image has one change for each key. Any other change gives errOrder.
func (w *writer) add(c *Change) error {
	order := bytes.Compare(c.Key, w.key)
	if order < 0 || order == 0 && (c.Index <= w.index || w.isImage()) ||
		c.Index < w.first || c.Index > w.last || len(c.Value) == 0 {
		return fmt.Errorf("%w: %.80q at entry %d, in %s", errOrder, c.Key, c.Index, w.span)
	}
	// lengthsBytes allows for the lengths and the distance that are encoded with a change.
	const lengthsBytes = 16
	size := len(w.page) + len(w.run) + len(c.Key) + len(c.Value) + lengthsBytes
	if len(w.page) > 0 && size > w.layout.PageBytes {
		if err := w.endPage(false); err != nil {
			return err
		}
	}
	if order != 0 || len(w.page) == 0 {
		w.beginRun(c)
	}
	w.run = juno.AppendBytes(binary.AppendUvarint(w.run, uint64(c.Index-w.index)), c.Value)
	w.index = c.Index
	w.count++
	return nil
}

// beginRun begins the run of a change's key. The first run of a page also adds the page's fence,
// and the first page of an index block adds the block's fence to the root.
func (w *writer) beginRun(c *Change) {
	shared := 0
	if len(w.page) > 0 {
		w.endRun()
		for n := min(len(w.key), len(c.Key)); shared < n && w.key[shared] == c.Key[shared]; {
			shared++
		}
	} else {
		if w.pages++; w.pages == 1 {
			w.root = appendFence(w.root, c)
			w.blocks++
		}
		w.fences = appendFence(w.fences, c)
	}
	w.page = juno.AppendBytes(binary.AppendUvarint(w.page, uint64(shared)), c.Key[shared:])
	w.key, w.index = append(w.key[:0], c.Key...), w.first
	// An image gets no Bloom filter: nearly every key that is looked up there exists.
	if w.isImage() {
		return
	}
	if hash, _ := accountHash(c.Key); len(w.hashes) == 0 || hash != w.hashes[len(w.hashes)-1] {
		w.hashes = append(w.hashes, hash)
	}
}

func (w *writer) endRun() {
	w.page, w.run = juno.AppendBytes(w.page, w.run), w.run[:0]
}

// endPage writes the page, and its index block if that is full or the last.
func (w *writer) endPage(last bool) error {
	w.endRun()
	err := w.put(w.recordKey(w.blocks, w.pages), bytes.Clone(w.page), w.last)
	if w.page = w.page[:0]; err != nil || !last && w.pages < w.layout.BlockPages {
		return err
	}
	block := encodeIndex(w.pages, w.fences, w.hashes)
	w.fences, w.hashes, w.pages = w.fences[:0], w.hashes[:0], 0
	return w.put(w.recordKey(w.blocks, 0), block, w.last)
}

// finish writes the rest of the table.
func (w *writer) finish() (err error) {
	if len(w.page) > 0 {
		err = w.endPage(true)
	}
	return cmp.Or(err, w.put(w.recordKey(0, 0), encodeIndex(w.blocks, w.root, nil), w.last))
}

// copy writes all changes of a cursor as the table.
func (w *writer) copy(from cursor) error {
	for {
		c, err := from.next()
		if err != nil {
			return err
		}
		if c == nil {
			return w.finish()
		}
		if err := w.add(c); err != nil {
			return err
		}
	}
}

// link writes the record that marks the table as complete.
func (w *writer) link() error {
	return w.put(w.appendKey(nil, SpaceLinks), juno.AppendUvarint(nil, w.count), w.last)
}
