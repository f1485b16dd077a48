package db

import (
	"bytes"
	"hash/maphash"

	"juno"
	"juno/db/state"
	"juno/internal/command/journal"
)

// controls lets execution skip the accounts above those that pay. Such an account matters only if
// it controls the accounts below it, by a status other than open, or by a min or a max. Few do, and
// looking up all of them would slow every payment. Nothing in this file changes a result.
type controls struct {
	// names has every account that has controlled others since the ledger was opened, except for
	// those from unread on that have not been written since.
	names writtenKeys
	// unread is the key of the next account that readControls will read, or nil once it has read
	// them all.
	unread []byte
	// asked counts the calls of Above that names could not answer since readControls last ran.
	asked int

	// written has, by the hash of a name, an entry at or after the newest one that wrote an account
	// below that name.
	written [controlsWritten]juno.Index
}

const (
	// The filter of names gets 1/controlsShare of the memory of the filter of written keys.
	controlsShare = 4
	// Once Above was called controlsAskedMin times in vain, readControls reads controlsPerAsked
	// accounts for each call. A process that makes few payments never reads them.
	controlsAskedMin, controlsPerAsked = 64, 32
	// controlsWritten is large enough for the new trees of a batch to rarely share a hash.
	controlsWritten = 4096
)

// newControls returns the controls of a ledger that has executed the entries up to an index.
func newControls(cacheBytes int, executed juno.Index) *controls {
	c := &controls{names: newWrittenKeys(cacheBytes / controlsShare)}
	// No account of a genesis controls others.
	if executed > 0 {
		c.unread = []byte{byte(state.KindAccount)}
	}
	return c
}

// Above implements decoded.Slots.
func (v *liveView) Above(name string) string {
	c := v.controls
	if c.unread == nil && c.names.added == 0 {
		return ""
	}
	name = journal.Parent(name)
	if c.unread != nil && name != "" {
		c.asked++
		return name
	}
	for name != "" && c.names.lacks([]byte(name)) {
		name = journal.Parent(name)
	}
	return name
}

// note adds an account to the names if its value controls others. A malformed one is added too, so
// that execution reads and reports it.
func (c *controls) note(name, value []byte) {
	if a, err := state.ParseAccount(value); len(value) > 0 && (err != nil || a.Terms().Controls()) {
		c.names.add(name)
	}
}

// noteWrite is called for each write of an account, with the index of its entry.
func (c *controls) noteWrite(name, value []byte, index juno.Index) {
	c.note(name, value)
	for end := bytes.LastIndexByte(name, ':'); end > 0; end = bytes.LastIndexByte(name[:end], ':') {
		at := c.writtenBelow(name[:end])
		*at = max(*at, index)
	}
}

func (c *controls) writtenBelow(name []byte) *juno.Index {
	return &c.written[maphash.Bytes(c.names.seed, name)%controlsWritten]
}

// hasProjectedTree reports whether a prefix selects the accounts below a name, and the store has
// the newest values of them all. Every Open with a limit scans such a prefix.
func (l *Ledger) hasProjectedTree(prefix []byte) bool {
	key, isTree := bytes.CutSuffix(prefix, []byte{':'})
	return isTree && state.KindOf(key) == state.KindAccount && len(key) > 1 &&
		*l.controls.writtenBelow(key[1:]) <= l.projector.projected()
}

// readControls reads the next accounts of the store into the names, if payments have missed them.
// The store may lack the newest writes, which noteWrite has seen.
func (l *Ledger) readControls() error {
	c := l.controls
	if c.asked < controlsAskedMin {
		return nil
	}
	from, left := c.unread, min(c.asked, 4*windowEntries)*controlsPerAsked
	c.asked, c.unread = 0, nil
	return l.store.ScanFrom(from[:1], from, l.executed, func(key, value []byte) bool {
		if left--; left < 0 {
			c.unread = bytes.Clone(key)
			return false
		}
		c.note(key[1:], value)
		return true
	})
}
