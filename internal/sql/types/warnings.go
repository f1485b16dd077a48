package types

import (
	"hash/maphash"
	"slices"
	"strings"
	"sync"
)

// WatchedAmount is the name of an internal function that the resolver wraps around an amount, in
// order to warn if amounts in different currencies meet. Its arguments are the amount, a number
// that identifies the call within the statement, a currency and any keys. It returns the amount,
// and warns once one call has had two currencies under the same keys. Unless the amounts are
// ranked, the function's name continues with words that say what is done with them.
const WatchedAmount = "watched amount"

const (
	// warningsMax bounds the warnings of one execution.
	warningsMax = 8
	// rememberedMax bounds the values that Env.First remembers under keys, and rememberedBytes is
	// the memory that is counted for each.
	rememberedMax   = 1 << 14
	rememberedBytes = 128
)

// Warnings holds the warnings of one execution, and the values that lead to them. It is safe for
// concurrent use, and its zero value is ready.
type Warnings struct {
	mu       sync.Mutex
	warnings []string
	first    map[firstKey]Value
}

// firstKey identifies a value of Env.First: by its place, and by a hash of its keys.
type firstKey struct {
	place int64
	keys  uint64
}

var firstSeed = maphash.MakeSeed()

// Warn adds a warning, unless it is already there or there are warningsMax.
func (w *Warnings) Warn(text string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.warnings) < warningsMax && !slices.Contains(w.warnings, text) {
		w.warnings = append(w.warnings, text)
	}
}

// All returns the warnings so far, sorted.
func (w *Warnings) All() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	all := slices.Clone(w.warnings)
	slices.Sort(all)
	return all
}

// First returns the first value that it was given in this execution for the same place and keys.
// place is a number that identifies the caller within the statement. If there was none, First
// remembers and returns v. ok is false if there is no memory for further keys, which never happens
// without keys. e.Warnings must not be nil.
func (e *Env) First(place int64, v Value, keys ...Value) (_ Value, ok bool) {
	key := firstKey{place: place}
	for _, k := range keys {
		key.keys = maphash.Comparable(firstSeed, struct {
			before uint64
			Value
		}{key.keys, k})
	}
	w := e.Warnings
	w.mu.Lock()
	defer w.mu.Unlock()
	if first, ok := w.first[key]; ok {
		return first, true
	}
	if len(keys) > 0 && (len(w.first) >= rememberedMax || e.Keep(rememberedBytes) != nil) {
		return v, false
	}
	if w.first == nil {
		w.first = map[firstKey]Value{}
	}
	v.Text = strings.Clone(v.Text)
	w.first[key] = v
	return v, true
}
