package node

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"juno"
	"juno/cluster"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/archive/tier"
	"juno/internal/directory/walport"
	"juno/wal"
)

// The log has these terms:
//
//   - A client's batch is a head entry followed by commands under one signature. The first entry of
//     a term is a term start.
//   - The file of epochs keeps the changes between epochs, so that the log may drop those.
//   - Besides its entries, the log has records, such as certificates and the hard state, which is
//     what a voter must not forget. A certificate has the votes of a quorum. A commit certificate,
//     also called a proof, shows that an entry and all before it are committed. It is detached if
//     it can be checked without the log.
//   - The log is stored in files called segments, and drops only whole segments. A torn tail is a
//     write that a crash has cut off, and that was never acknowledged. A log has lost its tail if
//     damage may have taken entries or records that were synced.
//   - The file "held" remembers a verified position of the log, which exposes a log that was
//     replaced by an older one (position.go).

// clusterLog implements cluster.Log on the write-ahead log. The files log_*.go add retention,
// repair and replacement to it.
type clusterLog struct {
	// mu guards the pointer log. It is held for writing while replace swaps the log, and for
	// reading while the node reads.
	mu       sync.RWMutex
	log      *wal.Log
	options  wal.Options
	dir      *datadir.Directory
	settings *datadir.Settings
	archive  *tier.Tier // nil without the setting
	// commit uploads entries, if the ledger needs that, before it lets them be written.
	commit func(entries []juno.Entry, write func() error) error
	// ownEngine is true if Juno's own consensus engine runs on the log. Unlike other engines, it
	// survives a failed read.
	ownEngine bool
	// certified is the index up to which the node no longer needs the entries, normally a certified
	// checkpoint. Certified sets it.
	certified atomic.Uint64
	// dropped is the index for which drop last dropped segments. Only the goroutine that writes the
	// log uses it.
	dropped  juno.Index
	readBack readBack
	// fatal stops the node. It is called after a failed read, if the engine cannot survive that.
	fatal  func(error)
	warn   func(string)
	damage *damageRecord
	// lastFailure is the text of the last failed read that was reported, so that it is not
	// repeated.
	lastFailure atomic.Value

	// noting is held while the file of epochs is written. It guards noted, the number of changes
	// that the file is known to have.
	noting sync.Mutex
	noted  int
}

var (
	_ cluster.Log          = (*clusterLog)(nil)
	_ cluster.ArchivingLog = (*clusterLog)(nil)
)

// wal returns the current log, which replace may close and replace later.
func (l *clusterLog) wal() *wal.Log {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.log
}

// Write implements cluster.Log. A group with a Reset replaces the whole log, because the node has
// taken a state from its peers (log_replace.go).
func (l *clusterLog) Write(g cluster.Group) error {
	b := wal.Batch{Entries: g.Entries, Records: g.Records, Tip: g.Tip}
	if g.Truncate != nil {
		b.Truncate, b.TruncateTo, b.TruncateHash = true, *g.Truncate, g.TruncateHash
	}
	if g.Reset != nil {
		return l.replace(*g.Reset, &b)
	}
	// Older releases must refuse the log once it has an entry that raises the rules version
	// (fence.go).
	if err := walport.FenceBefore(l.wal(), l.dir.Genesis, b.Entries); err != nil {
		return err
	}
	return l.wal().Append(&b)
}

// Commit implements cluster.ArchivingLog.
func (l *clusterLog) Commit(entries []juno.Entry, write func() error) error {
	return l.commit(entries, write)
}

// Sync implements cluster.Log.
func (l *clusterLog) Sync() error { return l.wal().Sync() }

// Entry implements cluster.Log.
func (l *clusterLog) Entry(index juno.Index) (juno.Entry, error) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.log.Entry(index)
}

// Committed implements cluster.Log. Right after a reset, the log may not reach index yet.
func (l *clusterLog) Committed(index juno.Index) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	l.log.SetFloor(index)
}

// First implements consensus.Log.
func (l *clusterLog) First() juno.Index { return l.wal().FirstIndex() }

// Start implements snapshot.History.
func (l *clusterLog) Start() juno.Pos { return l.wal().Start() }

// HashAt implements consensus.Log.
func (l *clusterLog) HashAt(index juno.Index) (juno.Hash, bool) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	p, err := l.log.Pos(index)
	if errors.Is(err, wal.ErrOutOfRange) {
		return juno.Hash{}, false
	}
	if err != nil {
		l.readFailed(err)
		return juno.Hash{}, false
	}
	return p.Hash, true
}

// HeaderAt implements juno.History.
func (l *clusterLog) HeaderAt(index juno.Index) (juno.EntryHeader, bool) {
	e, err := l.Entry(index)
	if err != nil {
		return juno.EntryHeader{}, false
	}
	return e.Header(), true
}

// Entries implements consensus.Log.
func (l *clusterLog) Entries(lo, hi juno.Index, bytesMax int) []juno.Entry {
	l.mu.RLock()
	defer l.mu.RUnlock()
	all, err := walport.Entries(l.log, lo, hi, bytesMax)
	if err != nil {
		l.readFailed(err)
	}
	return all
}

// Certificate implements consensus.Log.
func (l *clusterLog) Certificate(index juno.Index) (*juno.QuorumCertificate, bool) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	for r, err := range walport.Records(l.log, juno.RecordProof, index, 0) {
		if err != nil {
			break
		}
		c, err := juno.ParseProof(r.Bytes)
		if err == nil {
			return c, true
		}
		l.readFailed(fmt.Errorf("proof at %d: %w", r.Index, err))
	}
	return nil, false
}

// Stored implements cluster.Log. It returns what the core needs to start: the bounds of the log,
// the core's own records, the evidence of misbehaviour, the newest commit and checkpoint
// certificates, and all membership changes.
func (l *clusterLog) Stored() (_ *consensus.Stored, err error) {
	st := &consensus.Stored{
		Genesis: &l.dir.Genesis.Config, Ledger: l.dir.Genesis, Start: l.wal().Start(),
		Last: l.wal().Tip(), TailLost: l.wal().TailLost(),
	}
	if st.Records, err = nodeRecords(l.wal(), juno.RecordEvidence); err != nil {
		return nil, err
	}
	for _, k := range []juno.RecordKind{juno.RecordProof, juno.RecordCheckpoint} {
		if r, ok := l.newestBefore(k, 0); ok {
			st.Records = append(st.Records, r)
		}
	}
	epochs, err := l.epochs()
	// Damage is no error here, because the core sees which epochs are missing.
	if err != nil && !errors.Is(err, consensus.ErrDamaged) {
		return nil, err
	}
	st.Records = append(st.Records, epochRecords(epochs)...)
	return st, nil
}

// newestBefore returns the last record of a kind for the entries before end. If end is 0, there is
// no limit. A failed read is passed to readFailed.
func (l *clusterLog) newestBefore(
	k juno.RecordKind, end juno.Index,
) (newest juno.Record, found bool) {
	newest, found, err := walport.Newest(l.wal(), k, end)
	if err != nil {
		l.readFailed(err)
	}
	return newest, found
}
