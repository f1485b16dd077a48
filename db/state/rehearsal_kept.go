package state

import (
	"bytes"
	"cmp"

	"juno"
	"juno/internal/command/journal"
)

// keptWrites is a View of a state with the writes of earlier rehearsals on top of it. Other entries
// may have been committed since those rehearsals ran, and may have changed the same elements.
type keptWrites struct {
	*overlay
	// replaced has the committed value that each write replaced, by key, so that such a change can
	// be detected.
	replaced map[string][]byte
	// tried has the writes of the commands after the last call of Keep, which the transaction may
	// still drop. Before is the committed value of each element.
	tried []Write
}

// errOutdated tells the caller to rehearse all commands again.
var errOutdated = &juno.QueryError{
	Message: "another command has changed an element that the transaction wrote", Offset: -1,
}

// Resume makes the rehearsal continue after the writes that Keep has returned, and takes ownership
// of them. If withTried is set, they include the writes that KeepTried has added. It must be called
// before the first command. As after Add, nothing proves that those writes still have funds, so the
// ceilings of hidden accounts are not checked.
func (h *Rehearsal) Resume(kept View, withTried bool) {
	k := kept.(*keptWrites)
	if withTried {
		k.adopt(k.tried)
	}
	k.base, k.tried, h.state.base, h.first.ceilings = h.state.base, nil, k, h.first.scope
}

// Keep returns the writes of the commands so far, for Resume in a later rehearsal. Later commands
// do not change them.
func (h *Rehearsal) Keep() (kept View, _ error) {
	k, resumed := h.state.base.(*keptWrites)
	if !resumed {
		k = &keptWrites{overlay: newOverlay(h.state.base), replaced: make(map[string][]byte)}
	}
	writes, err := k.overCommitted(h.state)
	if err != nil {
		return nil, err
	}
	k.adopt(writes)
	*h.state = *newOverlay(k)
	return k, nil
}

// KeepTried adds the writes of the commands since Keep to its result, as a part that Resume can
// leave out. It must be the last call of the rehearsal, and returns the size of both in bytes.
func (h *Rehearsal) KeepTried() (size int, err error) {
	k := h.state.base.(*keptWrites)
	k.tried, err = k.overCommitted(h.state)
	size = k.bytes + h.state.bytes
	for _, w := range k.tried {
		size += len(w.Before)
	}
	return size, err
}

// overCommitted returns the elements of an overlay as writes that replace the committed values.
func (k *keptWrites) overCommitted(o *overlay) ([]Write, error) {
	writes := make([]Write, 0, len(o.byKey))
	for _, e := range o.byKey { // order: each by itself
		committed, err := k.base.Get(e.Key)
		if err != nil {
			return nil, err
		}
		writes = append(writes, Write{Key: e.Key, Before: bytes.Clone(committed), After: e.Value})
	}
	return writes, nil
}

// adopt adds writes from overCommitted to the kept ones.
func (k *keptWrites) adopt(writes []Write) {
	for _, w := range writes {
		k.bytes += len(w.Before) - len(k.replaced[string(w.Key)])
		k.replaced[string(w.Key)] = w.Before
	}
	k.put(writes)
}

// Get implements View.
func (k *keptWrites) Get(key []byte) ([]byte, error) {
	committed, err := k.base.Get(key)
	own := k.byKey[string(key)]
	switch {
	case own == nil || err != nil:
		return committed, err
	case bytes.Equal(committed, k.replaced[string(key)]):
		return own.Value, nil
	}
	return rebased(key, [3][]byte{own.Value, committed, k.replaced[string(key)]})
}

// Scan implements View.
func (k *keptWrites) Scan(prefix, from []byte, yield func(key, value []byte) bool) error {
	var failed error
	err := k.overlay.Scan(prefix, from, func(key, value []byte) bool {
		if k.byKey[string(key)] != nil {
			value, failed = k.Get(key)
		}
		return failed == nil && yield(key, value)
	})
	return cmp.Or(err, failed)
}

// rebased returns the value of an element that both the transaction and other entries have changed.
// The argument values has the transaction's value, the committed value, and the value that the
// transaction replaced, in this order.
//
// If the element is a sum, the result is the first plus the second minus the third. Payments
// commute, so a busy account does not outdate a transaction. For any other element, and for a sum
// that cannot be combined in this way, rebased returns errOutdated.
func rebased(key []byte, values [3][]byte) ([]byte, error) {
	var s sums
	sum := func(a, b, c juno.Amount) juno.Amount { return s.add(a, s.sub(b, c)) }
	var value []byte
	var ok bool
	day, notDaily := journal.ParseDailyKey(key)
	switch {
	case KindOf(key) == KindBalance:
		v := parseAll(values, balanceOf, &ok)
		value = AppendBalance(nil, Balance{
			Amount:  sum(v[0].Amount, v[1].Amount, v[2].Amount),
			Changes: v[0].Changes + v[1].Changes - v[2].Changes,
		})
	case bytes.HasPrefix(key, []byte(journal.HeldPrefix)):
		v := parseAll(values, journal.ParseHeld, &ok)
		held := journal.Held{
			Debits:  sum(v[0].Debits, v[1].Debits, v[2].Debits),
			Credits: sum(v[0].Credits, v[1].Credits, v[2].Credits),
		}
		// A sum is negative if the transaction and another entry have both released the same
		// pending entry.
		ok = ok && held.Debits.Sign() >= 0 && held.Credits.Sign() >= 0
		value = journal.AppendHeld(nil, held)
	case bytes.HasPrefix(key, []byte(journal.BelowPrefix)):
		v := parseAll(values, journal.ParseTotal, &ok)
		value = journal.AppendTotal(nil, &journal.Total{
			Balance: sum(v[0].Balance, v[1].Balance, v[2].Balance),
			Held: journal.Held{
				Debits:  sum(v[0].Debits, v[1].Debits, v[2].Debits),
				Credits: sum(v[0].Credits, v[1].Credits, v[2].Credits),
			},
		})
	case notDaily == nil && day.Date != 0:
		v := parseAll(values, journal.ParseDaily, &ok)
		value = journal.AppendDaily(nil, sum(v[0], v[1], v[2]))
	case bytes.HasPrefix(key, []byte(journal.QuotaPrefix)):
		v := parseAll(values, journal.ParseQuota, &ok)
		v[0].Used += v[1].Used - v[2].Used
		value, ok = journal.AppendQuota(nil, v[0]), ok && v[1].Limit == v[2].Limit
	}
	if !ok || s.err() != nil {
		return nil, errOutdated
	}
	return value, nil
}

// parseAll parses three values, and sets *ok to whether all are well formed.
func parseAll[T any](values [3][]byte, parse func([]byte) (T, error), ok *bool) (all [3]T) {
	var errs [3]error
	for i, value := range values {
		all[i], errs[i] = parse(value)
	}
	*ok = cmp.Or(errs[:]...) == nil
	return all
}
