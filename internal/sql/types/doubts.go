package types

import (
	"hash/maphash"
	"slices"
	"strings"
	"sync"
)

// WatchedAmount is the name of an internal function that takes an amount, a number for its place in
// the statement, a currency and any keys. It returns the amount, and warns once a place has had two
// currencies under the same keys. Unless the amounts are ranked, the function's name continues with
// words that say what is done with them.
const WatchedAmount = "watched amount"

// The warnings for an ungrouped column whose row the statement does not determine.
const (
	AnyRowWarning  = "a column is read from any one row of its group: group by it, or aggregate it"
	TiedRowWarning = "several rows have the min or max of their group, and a column is read from " +
		"any one of them: use DISTINCT ON with an ORDER BY that leaves no ties"
)

const (
	// WarningsMax bounds the warnings of one execution.
	WarningsMax = 8
	// rememberedMax bounds the values that an execution remembers under keys.
	rememberedMax   = 1 << 14
	rememberedBytes = 128
)

// Doubts holds the warnings of one execution, and the values that lead to them. It is safe for
// concurrent use, and its zero value is ready.
type Doubts struct {
	mu       sync.Mutex
	warnings []string
	first    map[firstKey]Value
}

type firstKey struct {
	place int64
	keys  uint64
}

var firstSeed = maphash.MakeSeed()

// Warn adds a warning, unless it is already there or there are WarningsMax.
func (d *Doubts) Warn(text string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.warnings) < WarningsMax && !slices.Contains(d.warnings, text) {
		d.warnings = append(d.warnings, text)
	}
}

// Warnings returns the warnings so far, sorted.
func (d *Doubts) Warnings() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Sorted(slices.Values(d.warnings))
}

// First returns the first value that a place in the statement has had under some keys. If there was
// none, it remembers and returns v. ok is false if there is no memory for further keys, which never
// happens without keys.
func (e *Env) First(place int64, v Value, keys ...Value) (_ Value, ok bool) {
	key := firstKey{place: place}
	for _, k := range keys {
		key.keys = maphash.Comparable(firstSeed, struct {
			before uint64
			Value
		}{key.keys, k})
	}
	d := e.Doubts
	d.mu.Lock()
	defer d.mu.Unlock()
	if first, ok := d.first[key]; ok {
		return first, true
	}
	if len(keys) > 0 && (len(d.first) >= rememberedMax || e.Keep(rememberedBytes) != nil) {
		return v, false
	}
	if d.first == nil {
		d.first = map[firstKey]Value{}
	}
	v.Text = strings.Clone(v.Text)
	d.first[key] = v
	return v, true
}
