package db

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"

	"juno"
	"juno/db/internal/decoded"
	"juno/db/state"
)

// A slot is the cached record of a balance, together with the number of its account's class. A
// class is everything that a payment needs to know of an account: its owner, guard, status and
// limits. Most accounts share a few classes, which are decoded once. A posting therefore costs one
// lookup, and the element of its account need not be in memory. The class numbers are local to the
// process.
const (
	// classUnknown marks a balance whose account has not been read since the account last changed.
	classUnknown = 0
	// classNone marks a balance that has no class, because a limit below was reached or its account
	// is malformed. A payment then reads the element of the account.
	classNone = math.MaxUint16

	// The classes may take 1/classesShare of the cache size, in addition to the cache.
	classesShare = 32
	// A decoded class is estimated to take classBytes, plus classGrowth times its encoded length.
	classBytes, classGrowth = 256, 8
	// slotCurrenciesMax is the largest number of currencies that have slots. A change of an account
	// costs one lookup for each of them (see cacheWrite).
	slotCurrenciesMax = 256
)

// classes numbers the classes of accounts. No class is dropped before the ledger is closed.
type classes struct {
	// numbers maps the encoding of a class (decoded.AppendClass) to its number.
	numbers map[string]uint16
	// accounts has each decoded class, by number.
	accounts []*state.Account
	// daily says for each class, by number, whether its accounts have daily sums. The first posting
	// of each day then reads the element of the account.
	daily []bool
	// currencies are the currencies in which there may be slots.
	currencies []string
	// bytesLeft is the memory that remains for further classes.
	bytesLeft int
	scratch   []byte
}

func newClasses(cacheBytes int) classes {
	return classes{
		numbers: make(map[string]uint16), accounts: []*state.Account{classUnknown: nil},
		daily:     []bool{classUnknown: false},
		bytesLeft: max(cacheBytes, cacheBytesMin) / classesShare,
	}
}

// number returns the class number for a balance, given the value of its account and its currency.
// It adds the class if that is new. It returns classNone beyond the limits, and for a malformed
// account, which execution then reads and reports.
func (c *classes) number(account, currency []byte) uint16 {
	if !slices.Contains(c.currencies, string(currency)) {
		if len(c.currencies) == slotCurrenciesMax {
			return classNone
		}
		c.currencies = append(c.currencies, string(currency))
	}
	encoded, daily, err := decoded.AppendClass(c.scratch[:0], account)
	if err != nil {
		return classNone
	}
	c.scratch = encoded
	if n, known := c.numbers[string(c.scratch)]; known {
		return n
	}
	n, size := uint16(len(c.accounts)), classBytes+classGrowth*len(c.scratch)
	if n == classNone || size > c.bytesLeft {
		return classNone
	}
	class, err := state.ParseAccount(bytes.Clone(c.scratch))
	if err != nil {
		return classNone
	}
	c.numbers[string(c.scratch)], c.accounts = n, append(c.accounts, &class)
	c.daily, c.bytesLeft = append(c.daily, daily), c.bytesLeft-size
	return n
}

// class returns the class number of a record, or classUnknown for a nil record.
func (r record) class() uint16 {
	if r == nil {
		return classUnknown
	}
	return binary.LittleEndian.Uint16(r[recordClassAt:])
}

func (r record) setClass(n uint16) { binary.LittleEndian.PutUint16(r[recordClassAt:], n) }

func (r record) isSlot() bool { return r.class() != classUnknown && r.class() != classNone }

var _ decoded.Slots[state.Account] = (*liveView)(nil)

// Slot implements decoded.Slots. It returns the class of the account and the encoded balance for
// the key of a balance. The class is nil if the balance has no slot, and the caller must then read
// the elements itself.
func (v *liveView) Slot(key []byte) (class *state.Account, balance []byte, err error) {
	r := v.cache.find(key)
	if r.class() == classUnknown {
		err = v.loadSlot(key)
		r = v.cache.find(key)
	}
	if err != nil || !r.isSlot() {
		return nil, nil, err
	}
	r.markUsed()
	if value := r.value(); len(value) > 0 {
		v.scratch = append(v.scratch, value...)
		balance = slices.Clip(v.scratch[len(v.scratch)-len(value):])
	}
	return v.classes.accounts[r.class()], balance, nil
}

// loadSlot reads the balance with a key, and its account, into the cache.
func (v *liveView) loadSlot(key []byte) error {
	start := len(v.scratch)
	v.scratch = decoded.AppendAccountKey(v.scratch, key)
	account, _, err := v.read(v.scratch[start:])
	var balance []byte
	if account != nil && err == nil {
		balance, _, err = v.read(key)
	}
	if err == nil {
		(*Ledger)(v).fillSlot(key, account, balance)
	}
	return err
}

// fillSlot caches a balance as a slot, given the newest value of its account. That value must not
// point into the cache. If the cache already has the balance, its value stays.
func (l *Ledger) fillSlot(key, account, balance []byte) {
	class := uint16(classNone)
	if len(account) > 0 {
		// The key of a balance ends with a zero byte and the currency.
		class = l.classes.number(account, key[bytes.IndexByte(key, 0)+1:])
		l.cache.fill(key, balance)
		if r := l.cache.find(key); r != nil {
			r.setClass(class)
			r.markUsed()
		}
	}
	// Cache the account too if execution needs it: for a balance without a class, and for daily
	// sums. Programs also read accounts, so cache it as well while that evicts nothing.
	if class == classNone || l.classes.daily[class] || !l.cache.nearlyFull() {
		var memory [1 + juno.NameBytesMax]byte
		l.cache.fill(decoded.AppendAccountKey(memory[:0], key), account)
	}
}

// cacheWrite puts a write into the cache. Execution must write to the cache only through this
// function, because a change of an account has to clear the class of the account's slots.
func (l *Ledger) cacheWrite(key, value []byte, index juno.Index) {
	l.cache.put(key, value, index)
	if state.KindOf(key) != state.KindAccount {
		return
	}
	l.controls.noteWrite(key[1:], value, index)
	c, name := &l.classes, string(key[1:])
	for _, currency := range c.currencies {
		c.scratch = state.AppendBalanceKey(c.scratch[:0], name, currency)
		if r := l.cache.find(c.scratch); r != nil {
			r.setClass(classUnknown)
		}
	}
}
