package state

import (
	"bytes"
	"slices"
	"strings"

	"juno/internal/command/journal"
	"juno/internal/command/statekey"
)

// bookkeeping lists the prefixes of the elements that have no state key (package statekey). They
// usually change together with an element that has one, or with every command.
var bookkeeping = []string{
	string(KindProgress), string(KindWindow), string(kindClaim), journal.QuotaPrefix,
	journal.LatestKey, journal.FuturePrefix, journal.DailyPrefix, journal.DailySincePrefix,
	journal.QueuePrefix, string(kindReference) + journal.KeyPrefix, journal.BelowPrefix,
}

// keyOf returns the state key of an element, given the element's key. It returns "" if there is
// none.
func keyOf(element []byte) statekey.Key {
	var name, part string
	// has tests for a prefix. If that matches, it also sets name and part to the text after it,
	// split at the first zero byte.
	has := func(prefix string) bool {
		rest, found := bytes.CutPrefix(element, []byte(prefix))
		if found {
			name, part, _ = strings.Cut(string(rest), "\x00")
		}
		return found
	}
	switch {
	case bytes.Equal(element, keyLabels):
		return statekey.Labels
	case slices.ContainsFunc(bookkeeping, has):
		return ""
	case has(string(KindAccount)):
		return statekey.Settings.Key(name)
	case has(string(KindBalance)), has(journal.HeldPrefix):
		return statekey.OfBalance(name, part)
	case has(journal.IDPrefix), has(string(kindReference) + journal.IDMark):
		return statekey.ID.Key(name)
	case has(string(kindReference)), has(journal.AnnotationsPrefix):
		return statekey.Reference.Key(name)
	case has(journal.PendingPrefix):
		return statekey.Pending.Key(name)
	case has(string(KindRow)):
		_, row, _ := strings.Cut(part, "\x00")
		return statekey.OfRow(name, row)
	}
	return statekey.OfElement(element)
}

// keyOfScan returns the state key that covers all elements with a prefix, or "" if a transaction
// cannot depend on such a scan.
func keyOfScan(prefix []byte) statekey.Key {
	switch k := keyOf(prefix); {
	case k == "", KindOf(prefix) == KindKey,
		bytes.HasPrefix(prefix, []byte(journal.AssertionPrefix)):
		// Such a scan can decide a refusal or a warning, but no value that the transaction could
		// depend on.
		return ""
	case k.Kind() == statekey.Balance && bytes.IndexByte(prefix, separator) >= 0:
		// The prefix includes the whole name of an account, so the scan reads only its balances or
		// its pending sums. The state key of the account covers them.
		return k.Lock()
	}
	return statekey.Everything
}

// recordingView records which elements a command reads.
type recordingView struct {
	View
	// keys has the keys of the elements that were read, concatenated, and ends has the offset after
	// each of them.
	keys []byte
	ends []int
	// scanned has a state key for each scan.
	scanned []statekey.Key
}

func (v *recordingView) reset() { v.keys, v.ends, v.scanned = v.keys[:0], v.ends[:0], nil }

// Get implements View.
func (v *recordingView) Get(key []byte) ([]byte, error) {
	v.keys = append(v.keys, key...)
	v.ends = append(v.ends, len(v.keys))
	return v.View.Get(key)
}

// Scan implements View.
func (v *recordingView) Scan(prefix, from []byte, yield func(key, value []byte) bool) error {
	v.scanned = append(v.scanned, keyOfScan(prefix))
	return v.View.Scan(prefix, from, yield)
}

// Keys returns the state keys of the last command, as far as its sender and the reader may see
// them. read are the keys that the command's value depends on, created are the unique names that it
// has taken, and written are all other keys that it has changed.
func (h *Rehearsal) Keys() (read, created, written []string) {
	var s statekey.Sets
	for i := range h.fx.Writes {
		switch w := &h.fx.Writes[i]; {
		// The flags that payments set in an account are not part of its settings (see stateOfKey).
		case onlyMarks(w):
		case w.Before == nil && (KindOf(w.Key) == kindReference || keyOf(w.Key).Overwritten()):
			// The command has taken the name of a reference, a payment id, an account or a pending
			// entry.
			s.Created = append(s.Created, keyOf(w.Key))
		default:
			s.Written = append(s.Written, keyOf(w.Key))
		}
	}
	// A command without a value shows the transaction nothing of what it has read.
	if h.valued {
		s.Read = slices.Clone(h.reads.scanned)
		start := 0
		for _, end := range h.reads.ends {
			s.Read, start = append(s.Read, keyOf(h.reads.keys[start:end])), end
		}
	}
	return h.shown(s.Read), h.shown(s.Created), h.shown(s.Written)
}

// shown sorts state keys, and leaves out the ones that the sender or the reader may not see.
func (h *Rehearsal) shown(keys []statekey.Key) (all []string) {
	for _, k := range statekey.Sorted(keys) {
		if k == statekey.Everything || k != "" && h.run.shows(k) {
			all = append(all, string(k))
		}
	}
	return all
}
