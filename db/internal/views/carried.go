package views

import (
	"strings"

	"juno"
	"juno/db/internal/store"
	"juno/db/state"
	"juno/internal/sys/budget"
)

type balanceOf struct{ account, currency string }

// carriedMax bounds the balances and accounts that a scan carries along.
const carriedMax = 100_000

// carried are balances that a scan carries along from entry to entry, so that it reads each one
// once. A scan that does not meet every entry in order forgets them before each.
type carried struct {
	v       *View
	ordered bool
	// balances are behind pointers, so that a map keeps the key that it got first: those that come
	// later are parts of entries, and would keep the pieces of the log in memory that these are in.
	balances       map[balanceOf]*state.Balance
	held           budget.Buffer
	bytes, counted int64 // of balances, and in held
}

func newCarried(v *View, ordered bool) *carried {
	return &carried{
		v: v, ordered: ordered, balances: make(map[balanceOf]*state.Balance), held: v.buffer(),
	}
}

// along returns a scan that gives back the memory of the balances when it is closed.
func (c *carried) along(entries entryScan) entryScan { return carryingScan{entries, c} }

type carryingScan struct {
	entryScan
	carried *carried
}

func (s carryingScan) close() {
	s.entryScan.close()
	s.carried.held.Release()
}

// begin is called before each entry.
func (c *carried) begin() {
	const stepBytes = 64 << 10 // so that the budget is seldom asked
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

// shrink forgets the balances beyond the memory that is held. It keeps the others, because a sort
// or a join over the scan soon leaves no memory to spare.
func (c *carried) shrink() {
	for of := range c.balances { // order: any balance can be read again
		if c.bytes <= c.counted {
			return
		}
		c.forget(of)
	}
}

func (a balanceOf) bytes() int64 {
	const balanceBytes = 160
	return int64(balanceBytes + len(a.account))
}

// before returns a balance as it was before an entry. The caller makes it the one after it.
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

// forget is called where an entry has changed a balance in a way that is not known here.
func (c *carried) forget(of balanceOf) {
	if c.balances[of] != nil {
		delete(c.balances, of)
		c.bytes -= of.bytes()
	}
}
