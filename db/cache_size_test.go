package db

import (
	"bytes"
	"fmt"
	"testing"

	"juno/db/state"
	"juno/internal/access/budget"
	"juno/internal/sql/eager"
	"juno/internal/test/testenv"
)

// fillWithAccounts puts copies of a real account and its balance into a cache, and returns how many
// of these elements it still holds afterwards.
func fillWithAccounts(t *testing.T, c *cache, accounts int) (held int) {
	const name = "cust0000000"
	w := newBookWriter()
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.text("CreateCurrency USD 2"), w.text(`Open "bank" kind asset floor none`),
		w.text(`Open %q kind asset floor none`, name),
		w.text("transfer(bank->%s, 123456789.12 USD)", name))
	var elements []state.Element
	for _, key := range [][]byte{
		state.AppendAccountKey(nil, name), state.AppendBalanceKey(nil, name, "USD"),
	} {
		value, found := l.cache.get(nil, key)
		if !found {
			t.Fatalf("%q is not cached", key)
		}
		// In a long log its indexes and counters are longer.
		elements = append(elements, state.Element{Key: key, Value: append(value, 0, 0, 0, 0)})
	}
	each := func(do func(e state.Element)) {
		digits := make([]byte, 0, len(name))
		for i := range accounts {
			digits = fmt.Appendf(digits[:0], "cust%07d", i)
			for _, e := range elements {
				copy(e.Key[bytes.Index(e.Key, digits[:4]):], digits)
				do(e)
			}
		}
	}
	each(func(e state.Element) { c.put(e.Key, e.Value, 0) })
	each(func(e state.Element) {
		if _, found := c.get(nil, e.Key); found {
			held++
		}
	})
	return held
}

func TestDefaultCacheHoldsMillionAccounts(t *testing.T) {
	scale := testenv.Size(t, 16, 1)
	accounts := 1_000_000 / scale
	held := fillWithAccounts(t, newCache(cacheBytesDefault/scale), accounts)
	if want := 2 * accounts; held != want {
		t.Errorf("%d elements of %d accounts are held, want %d", held, accounts, want)
	}
}

func TestCacheTakesMemoryAsItFills(t *testing.T) {
	c := newCache(cacheBytesDefault)
	fillWithAccounts(t, c, 1000)
	if got := len(c.ring)*ringPartBytes + len(c.buckets)*bucketBytes; got > 4<<20 {
		t.Errorf("1000 accounts take %d bytes", got)
	}
}

// The last part of this ring is shorter than a record.
func TestCacheWrapsAcrossParts(t *testing.T) {
	c := newCache((ringPartBytes/ringPerBucket + 1) * (ringPerBucket + bucketBytes))
	for i := range 20_000 {
		key, value := fmt.Append(nil, i), bytes.Repeat([]byte{byte(i)}, 1+i%700)
		c.put(key, value, 0)
		if got, _ := c.get(nil, key); !bytes.Equal(got, value) {
			t.Fatalf("%s is %x, want %x", key, got, value)
		}
	}
	if len(c.ring) != 2 {
		t.Errorf("the ring has %d parts, want 2", len(c.ring))
	}
}

func TestOnlyTheSmallestCacheBecomesTiny(t *testing.T) {
	usual := newCache(cacheBytesDefault).size
	eager.TinyCache.Store(true)
	defer eager.TinyCache.Store(false)
	if got := newCache(budget.CacheBytesMin).size; got < cacheRecordMax || got > 2*cacheRecordMax {
		t.Errorf("the smallest cache has %d bytes, want one or two of the longest records", got)
	}
	if got := newCache(cacheBytesDefault).size; got != usual {
		t.Errorf("the default cache has %d bytes, want %d", got, usual)
	}
}
