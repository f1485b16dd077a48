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
}

// errOutdated tells the caller to rehearse all commands again.
var errOutdated = &juno.QueryError{
	Message: "another command has changed an element that the transaction wrote", Offset: -1,
}

// Resume makes the rehearsal continue after the writes that Keep has returned, and takes ownership
// of them. It must be called before the first command. As after Add, nothing proves that those
// writes still have funds, so the ceilings of hidden accounts are not checked.
func (h *Rehearsal) Resume(kept View) {
	k := kept.(*keptWrites)
	k.base, h.state.base, h.first.ceilings = h.state.base, k, h.first.scope
}

// Keep returns the writes of the commands so far and their size in bytes, for Resume in a later
// rehearsal. Later commands do not change them, but another call of Keep does.
func (h *Rehearsal) Keep() (kept View, size int, _ error) {
	k, resumed := h.state.base.(*keptWrites)
	if !resumed {
		k = &keptWrites{newOverlay(h.state.base), make(map[string][]byte)}
	}
	for key, e := range h.state.byKey { // order: each by itself
		committed, err := k.base.Get(e.Key)
		if err != nil {
			return nil, 0, err
		}
		k.bytes += len(committed) - len(k.replaced[key])
		k.replaced[key] = bytes.Clone(committed)
		k.put([]Write{{Key: e.Key, After: e.Value}})
	}
	*h.state = *newOverlay(k)
	return k, k.bytes, nil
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
