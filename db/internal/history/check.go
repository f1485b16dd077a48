package history

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"juno"
)

var errDiffers = errors.New("differs from what its changes give")

// Check reads all tables, and verifies that they agree with each other. It encodes each segment
// again from its own changes, and each image from the previous image and the segments in between,
// and compares every record with the stored one. If that succeeds, every way of reading the history
// agrees with Changes and with the state at the base.
func (h *History) Check(ctx context.Context) error {
	l := h.layers.Load()
	for _, s := range l.sources {
		if t, ok := s.(*table); ok {
			if err := t.check(ctx, t.cursor(&scan{upto: ^juno.Index(0)})); err != nil {
				return err
			}
		}
	}
	for i, t := range l.images {
		// The first image has none before it, and is encoded from itself.
		if err := t.check(ctx, l.state(l.images[max(i-1, 0)], nil, nil, t.last)); err != nil {
			return err
		}
	}
	return nil
}

// check encodes the given changes as the table t, and compares each record with the stored one.
func (t *table) check(ctx context.Context, changes cursor) error {
	w := &writer{span: t.span, layout: t.h.layout}
	w.put = func(key, want []byte, at juno.Index) error {
		got, err := t.h.store.Get(key, at)
		if err == nil && !bytes.Equal(got, want) {
			err = fmt.Errorf("%s: record %x %w", t.span, key, errDiffers)
		}
		return errors.Join(err, ctx.Err())
	}
	err := w.copy(changes)
	if err == nil {
		err = w.link()
	}
	if errors.Is(err, errOrder) || errors.Is(err, errDiffers) {
		return t.h.store.Damaged(err)
	}
	return err
}
