package consensus

import (
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/command/headers"
)

// chain is the node's log. Its end is in memory: some of the newest committed entries, and all
// later entries up to the tip. Older entries are read from the host's Log. Every entry that is not
// on disk yet is in memory.
type chain struct {
	first   juno.Index // the index of entries[0]
	prev    juno.Hash  // the chain hash at first-1
	entries []juno.Entry
	hashes  []juno.Hash // the chain hash at each of entries
	// uncommittedBytes is the total payload size of the uncommitted entries, in bytes.
	uncommittedBytes int
	// long lists the client batches in memory that have more than juno.BatchCommandsMax commands.
	// wholeTo uses it, so that it never has to search far back for a batch head.
	long  []span
	store Log
	// anchor holds index, term, time and type of the entry right before the whole log, if the log
	// begins at a snapshot and a certificate has supplied that entry's header.
	anchor *juno.Entry
}

// span is the index range of a client batch, from its head to its last command inclusive.
type span struct{ head, last juno.Index }

// note updates uncommittedBytes and long for an entry that is being appended.
func (l *chain) note(e *juno.Entry) {
	l.uncommittedBytes += len(e.Payload)
	if n := groupSize(e); n > appendEntriesMax {
		l.long = append(l.long, span{e.Index, e.Index + juno.Index(n) - 1})
	}
}

// trimLong drops the spans that are not in memory any more.
func (l *chain) trimLong() {
	l.long = slices.DeleteFunc(l.long, func(b span) bool {
		return b.last < l.first || b.head > l.tip().Index
	})
}

// anchored sets the anchor from a certificate for the position after which the log begins. Only a
// detached certificate has the header of that entry.
func (l *chain) anchored(cert *juno.QuorumCertificate) {
	if cert != nil && cert.Detached {
		l.anchor = &juno.Entry{
			Index: cert.Pos.Index, Term: cert.Head.Term, Time: cert.Head.Time,
			Type: cert.Head.Type,
		}
	}
}

// readChain reads the entries (from, last] back into memory.
func readChain(store Log, from juno.Pos, last juno.Index) (*chain, error) {
	l := &chain{first: from.Index + 1, prev: from.Hash, store: store}
	const readBytesMax = 4 << 20
	for next := l.first; next <= last; next = l.tip().Index + 1 {
		for _, e := range store.Entries(next, last+1, readBytesMax) {
			if e.Index != l.tip().Index+1 {
				return nil, fmt.Errorf("log: read entry %d, want %d", e.Index, l.tip().Index+1)
			}
			l.append(e, e.Header().PayloadHash)
		}
		if l.tip().Index < next {
			return nil, fmt.Errorf("%w: entry %d cannot be read", ErrDamaged, next)
		}
	}
	return l, nil
}

// tip returns the position of the newest entry.
func (l *chain) tip() juno.Pos {
	if len(l.entries) == 0 {
		return juno.Pos{Index: l.first - 1, Hash: l.prev}
	}
	n := len(l.entries)
	return juno.Pos{Index: l.first + juno.Index(n) - 1, Hash: l.hashes[n-1]}
}

// append adds an entry after the tip. payloadHash is the hash of its payload.
func (l *chain) append(e juno.Entry, payloadHash juno.Hash) {
	tip := l.tip()
	if e.Index != tip.Index+1 {
		panic(fmt.Sprintf("append entry %d after %s", e.Index, tip))
	}
	l.entries = append(withCapacity(l.entries, 1), e)
	l.hashes = append(withCapacity(l.hashes, 1),
		headers.With(&e, payloadHash).Chain(tip.Hash, e.Index))
	l.note(&e)
}

// appendAll adds entries whose chain hashes are known.
func (l *chain) appendAll(entries []juno.Entry, hashes []juno.Hash) {
	if len(entries) > 0 && entries[0].Index != l.tip().Index+1 {
		panic(fmt.Sprintf("append entry %d after %s", entries[0].Index, l.tip()))
	}
	l.entries = append(withCapacity(l.entries, len(entries)), entries...)
	l.hashes = append(withCapacity(l.hashes, len(hashes)), hashes...)
	for i := range entries {
		l.note(&entries[i])
	}
}

// reserve allocates capacity for n more entries.
func (l *chain) reserve(n int) {
	l.entries, l.hashes = withCapacity(l.entries, n), withCapacity(l.hashes, n)
}

// withCapacity returns the slice with capacity for n more elements, and at least doubles it when it
// has to grow. The log grows at its end and shrinks at its beginning for ever. The built-in append,
// which grows a large slice by a quarter, would copy each entry several times.
func withCapacity[T any](all []T, n int) []T {
	if cap(all)-len(all) < n {
		all = slices.Grow(all, len(all)+n)
	}
	return all
}

// newest returns the entry at the tip, which must not be changed.
func (l *chain) newest() *juno.Entry { return &l.entries[len(l.entries)-1] }

// retract removes the newest entry, which was not sent or written yet.
func (l *chain) retract() {
	n := len(l.entries) - 1
	l.uncommittedBytes -= len(l.entries[n].Payload)
	l.entries, l.hashes = l.entries[:n], l.hashes[:n]
	l.trimLong()
}

// truncate makes index the tip. Slices that were handed out earlier stay valid, because the
// capacity is cut too and the next append must allocate.
func (l *chain) truncate(index juno.Index) {
	if index+1 < l.first || index > l.tip().Index {
		panic(fmt.Sprintf("truncate to %d a log in memory from %d to %s", index, l.first, l.tip()))
	}
	n := int(index + 1 - l.first)
	for _, e := range l.entries[n:] {
		l.uncommittedBytes -= len(e.Payload)
	}
	l.entries, l.hashes = l.entries[:n:n], l.hashes[:n:n]
	l.trimLong()
}

// markCommitted notes that the entries (after, last] are committed.
func (l *chain) markCommitted(after, last juno.Index) {
	for _, e := range l.slice(max(after+1, l.first), last+1) {
		l.uncommittedBytes -= len(e.Payload)
	}
}

// forget drops from memory the entries up to index, which must be on disk.
func (l *chain) forget(index juno.Index) {
	if index < l.first {
		return
	}
	n := int(index + 1 - l.first)
	l.prev = l.hashes[n-1]
	l.first = index + 1
	l.entries, l.hashes = l.entries[n:], l.hashes[n:]
	l.trimLong()
}

// HashAt implements juno.History.
func (l *chain) HashAt(index juno.Index) (juno.Hash, bool) {
	switch tip := l.tip(); {
	case index > tip.Index:
		return juno.Hash{}, false
	case index >= l.first:
		return l.hashes[index-l.first], true
	case index == l.first-1:
		return l.prev, true
	}
	return l.store.HashAt(index)
}

// has reports whether the position is on the log.
func (l *chain) has(p juno.Pos) bool {
	h, ok := l.HashAt(p.Index)
	return ok && h == p.Hash
}

// differs reports whether the log is known to have another hash at the index of a position. It is
// not the opposite of has: a hash that cannot be read contradicts nothing (X1).
func (l *chain) differs(p juno.Pos) bool {
	h, ok := l.HashAt(p.Index)
	return ok && h != p.Hash
}

// unreadable reports whether index is in the part of the log that is only on disk, and damage makes
// its hash unreadable. All such entries are committed.
func (l *chain) unreadable(index juno.Index) bool {
	if index+1 >= l.first || index+1 < l.lowest() {
		return false
	}
	_, ok := l.store.HashAt(index)
	return !ok
}

// entry returns the entry at index, if it can still be read.
func (l *chain) entry(index juno.Index) (juno.Entry, bool) {
	if index == 0 || index > l.tip().Index {
		return juno.Entry{}, false
	}
	if index >= l.first {
		return l.entries[index-l.first], true
	}
	if l.anchor != nil && index == l.anchor.Index {
		return *l.anchor, true
	}
	if index < l.store.First() {
		return juno.Entry{}, false
	}
	read := l.store.Entries(index, index+1, 1)
	if len(read) != 1 || read[0].Index != index {
		return juno.Entry{}, false
	}
	return read[0], true
}

// HeaderAt implements juno.History. It hashes the payload.
func (l *chain) HeaderAt(index juno.Index) (juno.EntryHeader, bool) {
	e, ok := l.entry(index)
	if !ok || (l.anchor != nil && index == l.anchor.Index) {
		return juno.EntryHeader{}, false
	}
	return e.Header(), true
}

// matches reports whether votes of term count at index. This is the rule of term match, on which
// the safety of the protocol depends (F1; see juno.TermMatch). It avoids hashing the payload.
func (l *chain) matches(index juno.Index, term juno.Term) bool {
	e, ok := l.entry(index)
	return ok && juno.TermMatch(juno.EntryHeader{Term: e.Term, Type: e.Type}, term)
}

// lowest returns the first index that can be read.
func (l *chain) lowest() juno.Index { return min(l.first, max(l.store.First(), 1)) }

// slice returns the entries [lo, hi), all of them in memory. The result must not be changed.
func (l *chain) slice(lo, hi juno.Index) []juno.Entry {
	if lo < l.first || hi < lo || hi > l.tip().Index+1 {
		panic(fmt.Sprintf("entries [%d,%d) of a log in memory from %d to %s",
			lo, hi, l.first, l.tip()))
	}
	return l.entries[lo-l.first : hi-l.first : hi-l.first]
}

// read returns the entries [lo, hi) from memory or disk, cut short once they take more than
// bytesMax, but at least one if lo can be read.
func (l *chain) read(lo, hi juno.Index, bytesMax int) []juno.Entry {
	hi = min(hi, l.tip().Index+1)
	if lo >= hi {
		return nil
	}
	if lo < l.first {
		if lo < l.store.First() {
			return nil
		}
		return l.readOn(l.store.Entries(lo, min(hi, l.first), bytesMax), hi, bytesMax)
	}
	entries := l.slice(lo, hi)
	return entries[:cutAt(entries, bytesMax)]
}

// readOn extends entries that were read from disk with the following entries in memory, as far as
// they fit into bytesMax. To stop where the disk part ends could split a client batch.
func (l *chain) readOn(entries []juno.Entry, hi juno.Index, bytesMax int) []juno.Entry {
	n := len(entries)
	if n == 0 || entries[n-1].Index+1 != l.first || l.first >= hi {
		return entries
	}
	all := append(entries[:n:n], l.slice(l.first, hi)...)
	return all[:max(n, cutAt(all, bytesMax))]
}

// cutAt returns how many of entries fit into bytesMax, at least one.
func cutAt(entries []juno.Entry, bytesMax int) int {
	size := 0
	for i := range entries {
		size += juno.EntryBytes(&entries[i])
		if size > bytesMax && i > 0 {
			return i
		}
	}
	return len(entries)
}

// errCommitted reports a chain that contradicts the commit index.
var errCommitted = errors.New("contradicts a committed entry")

// refusedEntry reports an entry that the validator refuses.
type refusedEntry struct {
	index juno.Index
	err   error
}

func (r *refusedEntry) Error() string { return fmt.Sprintf("entry %d: %v", r.index, r.err) }

func (r *refusedEntry) Unwrap() error { return r.err }

// replace atomically makes the log continue with entries after the index from. hashes are their
// chain hashes. Entries that the log already has, and committed entries, are kept. All other
// entries above from are truncated. If replace returns an error, such as errCommitted or a
// refusedEntry, it has changed nothing.
func (c *Core) replace(from juno.Index, entries []juno.Entry, hashes []juno.Hash) error {
	// Count the entries that the log already has.
	n := 0
	for n < len(entries) {
		h, ok := c.log.HashAt(entries[n].Index)
		// There is no hash to compare before the start of the log, or where it is damaged. The next
		// known hash decides, because it covers all entries before it.
		if unknown := !ok && entries[n].Index < c.log.first; !unknown && h != hashes[n] {
			break
		}
		n++
	}
	// If the entries end inside the damage, no known hash shows that they are the log's own.
	if n > 0 && n == len(entries) && c.log.unreadable(entries[n-1].Index) {
		return fmt.Errorf("chain to entry %d: %w there", entries[n-1].Index, ErrDamaged)
	}
	// fork is the last index that the old and the new chain share.
	fork, tip := from+juno.Index(n), c.log.tip().Index
	if n == len(entries) {
		fork = max(fork, min(tip, c.commit.Index)) // committed entries are kept
	}
	if fork < c.commit.Index {
		return fmt.Errorf("chain that forks off at %d: %w: %s", fork, errCommitted, c.commit)
	}
	if err := c.refold(fork, entries[n:]); err != nil {
		return err
	}
	if fork < tip {
		c.cut(fork)
	}
	c.dropTail()
	c.log.appendAll(entries[n:], hashes[n:])
	return nil
}

// refold rewinds the validator to fork, and then validates entries. If the validator refuses one of
// them, refold restores its previous state by giving it the log's entries again.
func (c *Core) refold(fork juno.Index, entries []juno.Entry) error {
	tip := c.log.tip().Index
	if fork < tip {
		c.validator.TruncateTo(fork)
	}
	for i := range entries {
		err := c.validate(&entries[i])
		if err == nil {
			continue
		}
		c.validator.TruncateTo(fork)
		old := c.log.slice(fork+1, tip+1)
		for j := range old {
			if again := c.validator.Append(&old[j]); again != nil {
				panic(fmt.Sprintf("entry %d was valid and is not any more: %v",
					old[j].Index, again))
			}
		}
		return &refusedEntry{entries[i].Index, err}
	}
	return nil
}

// replaceFailed handles an error of replace for a leader's append. An invalid entry inside the
// append is evidence against the leader. An invalid entry before it belongs to the base of the
// term, which a quorum has accepted, and so raises an alarm.
func (c *Core) replaceFailed(ae *Append, err error) error {
	var refused *refusedEntry
	if errors.As(err, &refused) && refused.index > ae.Prev.Index {
		return c.accuseInvalid(ae, err)
	}
	if errors.As(err, &refused) {
		c.alarm("N4: a quorum accepted an entry that the validator of this node refuses: %v", err)
	}
	return err
}

// cut truncates the log to index, in memory and in the next Ready. The caller must already have
// rewound the validator. The clients' entries that are removed return to the pool.
func (c *Core) cut(index juno.Index) {
	tip := c.log.tip().Index
	c.requeue(c.log.slice(index+1, tip+1))
	c.log.truncate(index)
	// c.out.handed is the last index that was passed to the host. Later entries need no truncation
	// on disk.
	if index < c.out.handed {
		c.truncateDisk(index)
	}
}

// truncateDisk truncates the log to index in the next Ready.
func (c *Core) truncateDisk(index juno.Index) {
	o := &c.out
	// The truncated entries no longer count as written or durable, even once the Readies that hold
	// them are persisted.
	o.handed, o.durable = index, min(o.durable, index)
	for i := range o.written {
		o.written[i].last = min(o.written[i].last, index)
	}
	if o.truncate == nil || index < *o.truncate {
		o.truncate = &index
		o.truncateHash, _ = c.log.HashAt(index)
	}
}

// requeue returns truncated entries to the pool. It leaves out term-start entries, which belong to
// their term. It also leaves out noops, because the next leader sees in its state which deadlines
// are still due (N16).
func (c *Core) requeue(entries []juno.Entry) {
	var lost []juno.Entry
	for _, e := range entries {
		if e.Type != juno.EntryTermStart && e.Type != juno.EntryNoop {
			lost = append(lost, juno.Entry{Type: e.Type, Payload: e.Payload})
		}
	}
	if len(lost) > 0 {
		c.pool.Requeue(lost)
	}
}
