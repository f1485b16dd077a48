package db

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/db/state"
	"juno/internal/budget"
	"juno/internal/journal"
)

// Balances calls yield for the balances that are not zero at the end of an accounting date, in byte
// order of account and currency, of the accounts whose names begin with prefix. They are the stored
// balances after the last entry committed by that day, corrected by the entries that have another
// date than their commit day.
func (v *view) Balances(date journal.Date, prefix string, yield func(books.Balance) error) error {
	if err := v.checkDated(date); err != nil {
		return err
	}
	cut, err := v.committedBy(endOf(date))
	if err != nil {
		return err
	}
	held := v.buffer()
	defer held.Release()
	shifts, err := v.shifts(date, prefix, &held)
	if err != nil {
		return err
	}
	rest := slices.Sorted(maps.Keys(shifts))
	kinds := kindReader{v: v}
	emit := func(key string, stored juno.Amount) (err error) {
		if len(rest) > 0 && rest[0] == key {
			stored, err = stored.Add(*shifts[key])
			rest = rest[1:]
		}
		if err != nil || stored.Sign() == 0 {
			return cmp.Or(err, v.ctx.Err())
		}
		b := books.Balance{Stored: stored}
		b.Account, b.Currency, _ = strings.Cut(key, "\x00")
		if b.Kind, err = kinds.of(b.Account); err != nil {
			return err
		}
		return yield(b)
	}
	var failed error
	start := append([]byte{byte(state.KindBalance)}, prefix...)
	err = v.l.store.scan(start, cut, func(key, value []byte, _ juno.Index) bool {
		b, err := state.ParseBalance(value)
		if err != nil {
			failed = damaged(v.l.store.dir, fmt.Errorf("balance %.80q: %w", key, err))
		}
		for failed == nil && len(rest) > 0 && rest[0] < string(key[1:]) {
			failed = emit(rest[0], juno.Amount{})
		}
		if failed == nil {
			failed = emit(string(key[1:]), b.Amount)
		}
		return failed == nil
	})
	for err = cmp.Or(err, failed); err == nil && len(rest) > 0; {
		err = emit(rest[0], juno.Amount{})
	}
	return err
}

// checkDated refuses a date whose balances depend on entries that are neither held nor indexed.
func (v *view) checkDated(date journal.Date) error {
	lost := v.l.base
	if first := v.l.FirstEntry(); blockStart(blockOf(v.at+1)) < first {
		lost = min(first-1, v.at) // the log lacks entries after the last indexed block
	}
	if v.l.base == 0 && lost > 0 {
		// The state at every index is held, so only entries that named a date are an obstacle.
		if latest, err := v.latestDate(lost); latest == 0 {
			return err
		}
	}
	return v.checkLost(lost, date)
}

// HoldsAfter returns an error unless every entry with a later date is held. The date 0 is before
// all others.
func (v *view) HoldsAfter(date journal.Date) error {
	return v.checkLost(min(v.l.FirstEntry()-1, v.at), date)
}

// checkLost refuses a date if one of the entries up to lost may have a later one: by its commit
// day, or by the latest date that any of them named.
func (v *view) checkLost(lost juno.Index, date journal.Date) error {
	if lost == 0 {
		return nil
	}
	latest, err := v.latestDate(lost)
	if err != nil {
		return err
	}
	t, err := v.l.times.at(lost)
	if latest = max(latest, journal.DateOf(t)); err != nil || latest <= date {
		return err
	}
	return &juno.QueryError{
		Message: fmt.Sprintf("the report needs entries 1 to %d, which are not held here", lost),
		Hint: fmt.Sprintf("reports from %s on need none of them; for earlier ones, ask a node "+
			"that has the whole history, or restore an export made with --whole", latest),
		Offset: -1,
	}
}

// latestDate returns the latest date that an entry up to an index named, 0 if none did.
func (v *view) latestDate(at juno.Index) (journal.Date, error) {
	latest, _, err := parsed(v.l.store, []byte(journal.LatestKey), at, journal.ParseBooks)
	return latest, err
}

// shifts returns what must be added to the balances by commit day to get those by accounting date,
// by account, 0 and currency.
func (v *view) shifts(
	date journal.Date, prefix string, held *budget.Buffer,
) (map[string]*juno.Amount, error) {
	const shiftBytes = 128
	size := int64(0)
	sums, start := make(map[string]*juno.Amount), []byte(prefix)
	var tooLarge, refused error
	err := v.scanIndex([]byte{spaceShift}, func(_, value []byte) error {
		d := juno.NewDecoder(value)
		for d.Rest() > 0 && d.Err() == nil {
			days := shiftDays{journal.Date(d.Uvarint()), journal.Date(d.Uvarint())}
			group := juno.NewDecoder(d.Bytes(d.Rest()))
			if from, to := days.span(); date < from || date >= to {
				continue
			}
			for group.Rest() > 0 && group.Err() == nil {
				key, amount := group.Bytes(group.Rest()), group.Amount()
				if !bytes.HasPrefix(key, start) {
					continue
				}
				if days.date > date {
					amount = amount.Neg()
				}
				if sum := sums[string(key)]; sum == nil {
					sums[string(key)] = new(amount)
					size += shiftBytes + int64(len(key))
				} else if tooLarge == nil {
					*sum, tooLarge = sum.Add(amount)
				}
			}
			if err := group.Done(); err != nil {
				return err
			}
		}
		refused = hold(held, size)
		return cmp.Or(refused, d.Done())
	})
	return sums, cmp.Or(refused, err, tooLarge)
}

// kindReader reads the kinds of accounts that come in order.
type kindReader struct {
	v    *view
	name string
	kind journal.Kind
}

func (r *kindReader) of(name string) (journal.Kind, error) {
	if name == r.name {
		return r.kind, nil
	}
	a, _, err := r.v.accountOf(name)
	if err != nil {
		return 0, err
	}
	terms, err := r.v.termsOf(&a)
	if err != nil {
		return 0, err
	}
	r.name, r.kind = name, terms.Kind
	return r.kind, nil
}
