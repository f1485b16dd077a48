package views

import (
	"cmp"
	"encoding/binary"
	"errors"
	"slices"
	"strings"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/internal/access/budget"
	"juno/internal/command/journal"
)

// correction is the amount that must be added to a balance by commit day to get the balance by
// accounting date.
type correction struct {
	balanceOf
	amount juno.Amount
}

const (
	// correctionBytes is about what a correction takes, without the name of its account.
	correctionBytes = 128
	// shiftIndexBytesMax is how much of the index of shifts is read for a report. Where it is
	// longer, many entries have a date of their own, and the rest is summed over the column blocks.
	shiftIndexBytesMax = 128 << 10
)

func (a balanceOf) compare(b balanceOf) int {
	if c := strings.Compare(a.account, b.account); c != 0 {
		return c
	}
	return strings.Compare(a.currency, b.currency)
}

// errEnough ends the reading of the index of shifts once column blocks have supplied the rest.
var errEnough = errors.New("db: enough of the index")

// shifts returns the corrections for a scan's balances as stored right after the entry cut, which
// is the last one committed by the scan's date. They are in order of account and currency. It reads
// about indexBytesMax bytes of the index of shifts (see index.go), and then switches to column
// blocks if it can. held counts the memory of the result.
func (v *View) shifts(
	scan *books.BalanceScan, cut juno.Index, indexBytesMax int, held *budget.Buffer,
) ([]correction, error) {
	x := indexedShifts{scan: scan, places: make(map[string]int)}
	var summed []correction
	// stop is an error that ends the reading of the index without being damage, as which scanIndex
	// would report it.
	var stop error
	charge := func() error { return cmp.Or(x.tooLarge, hold(held, x.bytes)) }
	if err := v.shiftLost(&x, charge); err != nil {
		return nil, err
	}
	read, triedColumns := 0, false
	err := v.scanIndex([]byte{store.SpaceShift}, func(key, value []byte) error {
		// The key of a record ends with the number of its block and the number of its part.
		from, part := blockOfKey(key[:len(key)-8]), binary.BigEndian.Uint64(key[len(key)-8:])
		// The switch to column blocks is tried once, at the first record of an index block. It also
		// waits for entries that the log holds, because only the index knows the lost ones.
		if read += len(value); read > indexBytesMax && part == 0 && !triedColumns &&
			from >= v.l.FirstEntry() {
			var ok bool
			triedColumns = true
			if summed, ok, stop = v.shiftsByColumn(scan, cut, from); ok || stop != nil {
				stop = cmp.Or(stop, errEnough)
				return stop
			}
		}
		if err := x.add(value); err != nil {
			return err
		}
		stop = charge()
		return stop
	})
	if err = cmp.Or(stop, err); err != nil && !errors.Is(err, errEnough) {
		return nil, err
	}
	if err := hold(held, x.bytes+correctionBytes*int64(len(summed))); err != nil {
		return nil, err
	}
	return mergeCorrections(append(summed, x.all...))
}

// mergeCorrections sorts corrections, and adds up the corrections of the same balance.
func mergeCorrections(all []correction) (_ []correction, err error) {
	slices.SortFunc(all, func(a, b correction) int { return a.compare(b.balanceOf) })
	merged := all[:0]
	for _, c := range all {
		if n := len(merged) - 1; n < 0 || merged[n].balanceOf != c.balanceOf {
			merged = append(merged, c)
		} else if merged[n].amount, err = merged[n].amount.Add(c.amount); err != nil {
			return nil, err
		}
	}
	return merged, nil
}

// indexedShifts adds up records of the index of shifts.
type indexedShifts struct {
	scan     *books.BalanceScan
	all      []correction
	places   map[string]int // the position in all, by account, a zero byte and currency
	bytes    int64
	tooLarge error // set if a sum has overflowed
}

// add adds a record. An error says that it is damaged.
func (x *indexedShifts) add(record []byte) error {
	d := juno.NewDecoder(record)
	for d.Rest() > 0 && d.Err() == nil {
		days := shiftDays{journal.Date(d.Uvarint()), journal.Date(d.Uvarint())}
		group := juno.NewDecoder(d.Bytes(d.Rest()))
		// A shift matters only if the scan's date is between its two days. If it is dated later,
		// the stored balance has it too early, and it is taken out. If it was committed later, the
		// stored balance lacks it, and it is added.
		if from, to := days.span(); x.scan.Date < from || x.scan.Date >= to {
			continue
		}
		for group.Rest() > 0 && group.Err() == nil {
			key, amount := group.Bytes(group.Rest()), group.Amount()
			if days.date > x.scan.Date {
				amount = amount.Neg()
			}
			x.shift(key, amount)
		}
		if err := group.Done(); err != nil {
			return err
		}
	}
	return d.Done()
}

// shift adds an amount to the correction of a balance, if the scan covers its account. key is the
// account, a zero byte and the currency.
func (x *indexedShifts) shift(key []byte, amount juno.Amount) {
	if i, ok := x.places[string(key)]; ok {
		if x.tooLarge == nil {
			x.all[i].amount, x.tooLarge = x.all[i].amount.Add(amount)
		}
		return
	}
	text := string(key)
	if account, currency, _ := strings.Cut(text, "\x00"); x.scan.Covers(account) {
		x.places[text] = len(x.all)
		x.all = append(x.all, correction{balanceOf{account, currency}, amount})
		x.bytes += correctionBytes + int64(len(key))
	}
}
