package views

import (
	"strings"

	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
)

// balanceOf identifies a balance.
type balanceOf struct{ account, currency string }

// carried holds the running balances that a scan carries from entry to entry, so that it need not
// read them from the store for each entry. A scan that cannot follow every change of those balances
// has ordered false, and forgets them before each entry.
type carried struct {
	scanCache[balanceOf, state.Balance]
	v       *View
	ordered bool
	// first is the entry from which the scan ascends. It is 0 if that is unknown, or once a balance
	// has been forgotten.
	first juno.Index
	// complete is set if there was no balance before first. A balance that is not carried yet is
	// then zero, and need not be looked up.
	complete bool
}

func newCarried(v *View, ordered bool) *carried {
	c := &carried{v: v, ordered: ordered}
	c.held = v.buffer()
	return c
}

// from declares that the scan covers a range, and meets there every change of each balance that it
// asks for. It returns c.
func (c *carried) from(r sql.Range) *carried {
	if !r.Descending {
		c.first = max(r.From, c.v.l.FirstEntry())
	}
	return c
}

// begin must be called before each entry. It counts the memory of the balances. It forgets all of
// them if the scan is not ordered, and some of them if memory is scarce.
func (c *carried) begin() {
	if !c.ordered {
		c.forgetAll()
	} else if c.trim() {
		c.first, c.complete = 0, false
	}
}

// forgetAll must be called if the scan skips a change of a balance that it may ask for.
func (c *carried) forgetAll() {
	c.reset()
	c.first, c.complete = 0, false
}

// before returns a balance as it was before the entry at index. The caller must update it in place
// for each change that the scan passes, in the direction of the scan.
func (c *carried) before(index juno.Index, of balanceOf) (_ *state.Balance, err error) {
	// A scan that needs fewer than lookupsMin balances does not ask whether it is complete.
	const lookupsMin, balanceBytes = 4, 160
	if b := c.get(of); b != nil {
		return b, nil
	}
	if len(c.items) == lookupsMin && c.first != 0 {
		c.complete = true
		err = c.v.l.store.Scan([]byte{byte(state.KindBalance)}, c.first-1,
			func(_, _ []byte, _ juno.Index) bool {
				c.complete = false
				return false
			})
	}
	var b state.Balance
	if !c.complete && err == nil {
		key := state.AppendBalanceKey(nil, of.account, of.currency)
		b, _, err = store.Parsed(c.v.l.store, key, index-1, state.ParseBalance)
	}
	own := balanceOf{strings.Clone(of.account), strings.Clone(of.currency)}
	return c.put(own, b, balanceBytes+len(of.account)), err
}

// along wraps a scan so that closing it also releases the memory of the balances.
func (c *carried) along(entries entryScan) entryScan { return carryingScan{entries, c} }

type carryingScan struct {
	entryScan
	carried *carried
}

func (s carryingScan) close() {
	s.entryScan.close()
	s.carried.held.Release()
}
