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

// A slot is the cached record of a balance with the number of its account's class. A class is all
// that a payment needs of an account: its owner, guard, status and limits. Most accounts share a
// few, which are decoded once. So a posting costs one lookup, and the element of its account need
// not be in memory. The numbers are local to the process (ADR 0088).
const (
	// classUnknown is that of a balance whose account was not read since it last changed.
	classUnknown = 0
	// classNone is that of a balance beyond the limits below. A payment reads its account.
	classNone = math.MaxUint16

	// classesShare is how many times smaller than the cache the memory of the classes is.
	classesShare = 32
	// A decoded class takes about classBytes, and classGrowth times its encoded length.
	classBytes, classGrowth = 256, 8
	// slotCurrenciesMax bounds the lookups that a change of an account costs.
	slotCurrenciesMax = 256
)

// classes numbers the classes of accounts. None is dropped before the ledger is closed.
type classes struct {
	numbers    map[string]uint16 // by decoded.AppendClass
	accounts   []*state.Account  // by number
	daily      []bool            // by number: the first posting of each day reads the account
	currencies []string          // of the slots
	bytesLeft  int
	scratch    []byte
}

func newClasses(cacheBytes int) classes {
	return classes{
		numbers: make(map[string]uint16), accounts: []*state.Account{classUnknown: nil},
		daily:     []bool{classUnknown: false},
		bytesLeft: max(cacheBytes, cacheBytesMin) / classesShare,
	}
}

// number returns the class for a balance, given the element of its account. It returns classNone
// for a malformed element, which execution then reads and reports.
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

// class returns the class of a record, which may be nil.
func (r record) class() uint16 {
	if r == nil {
		return classUnknown
	}
	return binary.LittleEndian.Uint16(r[recordClassAt:])
}

func (r record) setClass(n uint16) { binary.LittleEndian.PutUint16(r[recordClassAt:], n) }

func (r record) isSlot() bool { return r.class() != classUnknown && r.class() != classNone }

var _ decoded.Slots[state.Account] = (*liveView)(nil)

// Slot implements decoded.Slots.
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

// fillSlot caches a balance, given the newest element of its account, which is not the cache's own
// bytes. A value of the balance that is cached already stays. Programs read the element of the
// account too, so it is cached while that evicts nothing, and always if daily sums need it.
func (l *Ledger) fillSlot(key, account, balance []byte) {
	class := uint16(classNone)
	if len(account) > 0 {
		class = l.classes.number(account, key[bytes.IndexByte(key, 0)+1:])
		l.cache.fill(key, balance)
		if r := l.cache.find(key); r != nil {
			r.setClass(class)
			r.markUsed()
		}
	}
	if class == classNone || l.classes.daily[class] || !l.cache.nearlyFull() {
		var memory [1 + juno.NameBytesMax]byte
		l.cache.fill(decoded.AppendAccountKey(memory[:0], key), account)
	}
}

// cacheWrite is the one way in which execution changes the cache, because the slots of an account
// lose their class when it changes.
func (l *Ledger) cacheWrite(key, value []byte, index juno.Index) {
	l.cache.put(key, value, index)
	if state.KindOf(key) != state.KindAccount {
		return
	}
	c, name := &l.classes, string(key[1:])
	for _, currency := range c.currencies {
		c.scratch = state.AppendBalanceKey(c.scratch[:0], name, currency)
		if r := l.cache.find(c.scratch); r != nil {
			r.setClass(classUnknown)
		}
	}
}
