package state

import (
	"iter"

	"juno"
	"juno/db/effects"
	"juno/db/internal/decoded"
	"juno/internal/command/journal"
)

// batchKeeper is a View that takes the effects of an atomic batch while Decide executes it. If the
// batch applies, its owner can use those effects, and need not execute the batch a second time. Its
// Get must show the effects that it has kept, and its Scan must not.
type batchKeeper interface {
	// Keep copies the effects of the next entry, and reports whether it has memory for more.
	Keep(e *juno.Entry, result *juno.Result, fx *Effects) (more bool, err error)
	// Kept yields the writes that it has kept, in order, without the writes of session elements.
	Kept() iter.Seq[[]Write]
	// Discard restores the state before the batch.
	Discard()
}

// attemptView is the state inside an atomic batch that is not decided yet. The writes of the batch
// are in a keeper, in an overlay, or in both.
type attemptView struct {
	*overlay
	// keeper is the base of the overlay. It is nil if the base is not a batchKeeper, or has
	// discarded the batch.
	keeper batchKeeper
	// partial is true while the overlay has only the session elements, and the keeper has the other
	// writes. omitted is an upper bound of the bytes that those would add to the overlay.
	partial bool
	omitted int
}

func newAttemptView(base View) *attemptView {
	k, keeps := base.(batchKeeper)
	return &attemptView{overlay: newOverlay(base), keeper: k, partial: keeps}
}

// add takes the effects of the next entry.
func (v *attemptView) add(e *juno.Entry, result *juno.Result, fx *Effects) error {
	for i := range fx.Writes {
		if w := &fx.Writes[i]; v.partial && !KindOf(w.Key).Session() {
			v.omitted += overlayKeyBytes(w.Key) + len(w.After)
		} else {
			v.put(fx.Writes[i : i+1])
		}
	}
	if v.keeper == nil {
		return nil
	}
	more, err := v.keeper.Keep(e, result, fx)
	if !more && err == nil {
		// The keeper is out of memory. Continue in the overlay alone.
		v.complete()
		v.discard()
	}
	return err
}

// complete copies the keeper's writes into the overlay, which also gets all later writes.
func (v *attemptView) complete() {
	if v.partial {
		for writes := range v.keeper.Kept() {
			v.put(writes)
		}
		v.partial, v.omitted = false, 0
	}
}

// exceeds reports whether an overlay with all writes would have more than limit bytes.
func (v *attemptView) exceeds(limit int) bool {
	// The estimate may be too high, and the verdict must not depend on whether there is a keeper.
	// So count exactly before refusing.
	if v.bytes+v.omitted > limit {
		v.complete()
	}
	return v.bytes > limit
}

// discard makes the keeper, if there is one, forget the batch.
func (v *attemptView) discard() {
	if v.keeper != nil {
		v.keeper.Discard()
		v.keeper = nil
	}
}

// Get implements View.
func (v *attemptView) Get(key []byte) ([]byte, error) {
	if v.keeper != nil {
		return v.base.Get(key)
	}
	return v.overlay.Get(key)
}

// Scan implements View.
func (v *attemptView) Scan(prefix, from []byte, yield func(key, value []byte) bool) error {
	// The keeper's Scan does not show its writes, so they must be in the overlay.
	v.complete()
	return v.overlay.Scan(prefix, from, yield)
}

// Slot implements decoded.Slots.
func (v *attemptView) Slot(key []byte) (class *Account, balance []byte, err error) {
	slots, ok := v.base.(slotSource)
	if ok && v.keeper != nil {
		return slots.Slot(key)
	}
	var memory [1 + juno.NameBytesMax]byte
	// If the batch has changed the account, the base's class is out of date. Without a class, the
	// caller reads the elements instead.
	if !ok || v.byKey[string(decoded.AppendAccountKey(memory[:0], key))] != nil {
		return nil, nil, nil
	}
	class, balance, err = slots.Slot(key)
	if e := v.byKey[string(key)]; e != nil {
		balance = e.Value
	}
	return class, balance, err
}

// Above implements decoded.Slots. Without a keeper, the base lacks the settings of the batch.
func (v *attemptView) Above(name string) string {
	if slots, ok := v.base.(slotSource); ok && v.keeper != nil {
		return slots.Above(name)
	}
	return journal.Parent(name)
}

// Decoded implements decoded.Source.
func (v *attemptView) Decoded(index juno.Index, rules uint8) *decodedCommand {
	if source, ok := v.base.(decodedSource); ok {
		return source.Decoded(index, rules)
	}
	return nil
}

// Executed implements decoded.Source.
func (v *attemptView) Executed(statements []effects.Applied) {
	// This is called only for a command that the base has decoded.
	v.base.(decodedSource).Executed(statements)
}
