package views

import (
	"strings"

	"juno"
	"juno/db/internal/store"
	"juno/db/state"
	"juno/internal/sys/budget"
)

// balanceOf identifies a balance.
type balanceOf struct{ account, currency string }

// carriedMax bounds the balances and accounts that a scan carries along.
const carriedMax = 100_000

// carried holds the running balances that a scan carries from entry to entry, so that it need not
// read them from the store for each entry. A scan that cannot follow every change of those balances
// has ordered false, and forgets them before each entry.
type carried struct {
	v       *View
	ordered bool
	// The balances are behind pointers, so that updating one does not assign to the map. That would
	// replace the map's own copy of the key with strings that are part of an entry, and keep that
	// buffer of the log in memory.
	balances       map[balanceOf]*state.Balance
	held           budget.Buffer
	bytes, counted int64 // the memory of balances, and how much of it held counts
}

func newCarried(v *View, ordered bool) *carried {
	return &carried{
		v: v, ordered: ordered, balances: make(map[balanceOf]*state.Balance), held: v.buffer(),
	}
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

// begin must be called before each entry. It counts the memory of the balances. It forgets all of
// them if the scan is not ordered or they are too many, and some of them if memory is scarce.
func (c *carried) begin() {
	const stepBytes = 64 << 10 // so that the budget is seldom asked
	// If memory is plentiful, count the new balances. Otherwise shrink drops the excess below.
	if c.bytes >= c.counted+stepBytes && c.v.memory.Spare() && c.held.Resize(c.bytes) == nil {
		c.counted = c.bytes
	}
	if !c.ordered || len(c.balances) > carriedMax {
		if max(c.bytes, c.counted) >= stepBytes {
			c.balances = make(map[balanceOf]*state.Balance) // a cleared map keeps its size
		}
		clear(c.balances)
		c.held.Release()
		c.bytes, c.counted = 0, 0
	}
	if c.bytes >= c.counted+stepBytes {
		c.shrink()
	}
}

// shrink forgets balances until the rest fit in the memory that is already counted. It keeps the
// rest, because a sort or a join over the scan soon leaves no memory to spare.
func (c *carried) shrink() {
	for of := range c.balances { // order: any balance can be read again
		if c.bytes <= c.counted {
			return
		}
		c.forget(of)
	}
}

// bytes estimates the memory of a carried balance.
func (a balanceOf) bytes() int64 {
	const balanceBytes = 160
	return int64(balanceBytes + len(a.account))
}

// before returns a balance as it was before the entry at index. The caller must update it in place
// for each change that the scan passes, in the direction of the scan.
func (c *carried) before(index juno.Index, of balanceOf) (*state.Balance, error) {
	if b := c.balances[of]; b != nil {
		return b, nil
	}
	key := state.AppendBalanceKey(nil, of.account, of.currency)
	b, _, err := store.Parsed(c.v.l.store, key, index-1, state.ParseBalance)
	c.balances[balanceOf{strings.Clone(of.account), strings.Clone(of.currency)}] = &b
	c.bytes += of.bytes()
	return &b, err
}

// forget drops a running balance. It must be called if an entry has changed the balance in a way
// that the scan does not follow.
func (c *carried) forget(of balanceOf) {
	if c.balances[of] != nil {
		delete(c.balances, of)
		c.bytes -= of.bytes()
	}
}
