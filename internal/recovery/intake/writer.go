// Package intake writes a history from an untrusted source into a log, and audits it on the way.
//
// Read writer.go first. A [Writer] makes the new log of an import. An [Extension] continues the
// log of an existing directory, for an update or a repair. It first stages the new entries in a
// separate log, and appends nothing unless the audit proves all of them. Neither type stores a
// snapshot or the ledger's state. A [SpaceLimit] keeps an endless source from filling the disk.
//
// The audit (files.ExportAudit) verifies the history, and its result is the verdict. A proof is
// a log record with the commit certificate of an entry. An epoch is a range of entries under
// one membership, and an epoch record proves its end. A checkpoint certificate has the voters'
// signatures on the hash of the state after an entry.
package intake

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/directory/walport"
	"juno/internal/query/known"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/verify"
	"juno/verify/files"
	"juno/wal"
)

// ErrNotProven means that the audit, or the execution during an import, has refused a history, or
// that the history contradicts the log which it should continue.
var ErrNotProven = errors.New("not proven")

// importBatchBytes is how many bytes of entries are collected before they are written and
// synced as one batch.
const importBatchBytes = 4 << 20

// Writer is the part of a snapshot.Receiver that takes entries and records. It passes them to the
// audit and writes them to a log. That log must not be used until the audit's verdict accepts it.
type Writer struct {
	Audit *files.ExportAudit
	// Progress, unless nil, is called with the number of entries and snapshot elements so far.
	Progress func(uint64)
	Dir      *datadir.Directory
	// Log is nil until the first entry or record arrives, or the history ends. It is then created
	// with Options, and begins after the position Start.
	Log     *wal.Log
	Options wal.Options
	Start   juno.Pos

	space *SpaceLimit
	// proof is the newest commit certificate so far, or nil.
	proof *juno.QuorumCertificate
	// batch has the entries and records that are not written yet, and size is the number of
	// bytes in those entries.
	batch wal.Batch
	size  int
	// taken counts the entries and the elements of a snapshot so far, for Progress.
	taken uint64
	// checkpoints has the first checkpoint certificate that came for each entry. They are not
	// verified yet.
	checkpoints map[juno.Index]*juno.CheckpointCertificate
}

// Begin prepares the writer for a log in dir that begins after the given position.
func (w *Writer) Begin(fsys vfs.FS, dir *datadir.Directory, after juno.Pos) (err error) {
	w.Dir, w.Start = dir, after
	w.Options = walport.Options(fsys, dir.LogPath(), dir.Genesis, juno.Pos{})
	w.space, err = NewSpaceLimit(fsys, dir.Path)
	return err
}

// Epoch implements snapshot.Receiver.
func (w *Writer) Epoch(e *juno.EpochChange) error { return w.Audit.Epoch(e) }

// Entries implements snapshot.Receiver.
func (w *Writer) Entries(all []juno.Entry) error {
	if err := errors.Join(w.Audit.Entries(all), w.openLog()); err != nil {
		return err
	}
	size := 0
	for n := range all {
		size += juno.EntryBytes(&all[n])
	}
	if err := w.Take(len(all), size); err != nil {
		return err
	}
	w.size += size
	w.batch.Entries = append(w.batch.Entries, all...)
	if w.size < importBatchBytes {
		return nil
	}
	return w.flush()
}

// Take counts n elements or entries with a total size of bytes. It reports the progress, and fails
// if the disk is getting too full.
func (w *Writer) Take(n, bytes int) error {
	w.taken += uint64(n)
	if w.Progress != nil {
		w.Progress(w.taken)
	}
	return w.space.Take(n, bytes)
}

func (w *Writer) openLog() (err error) {
	if w.Log == nil {
		w.Log, err = wal.Create(w.Options, w.Start)
	}
	return err
}

// flush writes and syncs the collected entries and records. If an entry may raise the rules
// version, it first marks the log so that an earlier release refuses to open it.
func (w *Writer) flush() error {
	if len(w.batch.Entries) == 0 && len(w.batch.Records) == 0 {
		return nil
	}
	if err := walport.FenceBefore(w.Log, w.Dir.Genesis, w.batch.Entries); err != nil {
		return err
	}
	err := w.Log.AppendSync(&w.batch)
	w.batch, w.size = wal.Batch{}, 0
	return err
}

// Record implements snapshot.Receiver.
func (w *Writer) Record(r juno.Record) error {
	if err := errors.Join(w.Audit.Record(r), w.openLog()); err != nil {
		return err
	}
	if r.Kind == juno.RecordProof && w.proof != nil && r.Index < w.proof.Pos.Index {
		// This proof is older than the previous one. A log keeps its records in order, and the
		// newer proof covers this entry too.
		return nil
	}
	switch r.Kind {
	case juno.RecordProof:
		c, err := juno.ParseProof(r.Bytes)
		if err != nil {
			return err
		}
		w.proof = c
	case juno.RecordEpoch:
	default:
		return fmt.Errorf("%s record of entry %d: an export holds proofs and ends of epochs",
			r.Kind, r.Index)
	}
	w.batch.Records = append(w.batch.Records, r)
	return nil
}

// End implements snapshot.Receiver.
func (w *Writer) End() error { return errors.Join(w.Audit.End(), w.openLog()) }

// Refusal returns nil if a verdict accepts a history, and otherwise the reason why it does not.
func Refusal(v *verify.Verdict) error {
	if v.Verified() {
		return nil
	}
	return cmp.Or(known.Undecided(v.Findings), errors.New(v.Problem()))
}

// Finish completes the log of an accepted history. alone says that its directory gets the key of
// the only voter.
func (w *Writer) Finish(alone bool) (err error) {
	if err := w.flush(); err != nil {
		return err
	}
	if err := w.noteEpochs(); err != nil {
		return err
	}
	if w.batch.Records, err = w.signedCheckpoints(w.Start.Index); err != nil {
		return err
	}
	if alone {
		w.batch.Records = append(w.batch.Records, PromisesAt(w.proof)...)
	}
	return w.flush()
}

// Close closes the log, if there is one.
func (w *Writer) Close() error {
	if w.Log == nil {
		return nil
	}
	return w.Log.Close()
}

// Checkpoint implements snapshot.Receiver.
func (w *Writer) Checkpoint(k *juno.CheckpointCertificate) {
	w.Audit.Checkpoint(k)
	if w.checkpoints == nil {
		w.checkpoints = map[juno.Index]*juno.CheckpointCertificate{}
	}
	w.checkpoints[k.Index] = cmp.Or(w.checkpoints[k.Index], k)
}

// signedCheckpoints returns the records of the checkpoints that voters have signed for the
// entries from first on, so that later verifications of the copy can compare them. It leaves
// out a certificate that is invalid, or is not for a position of the log.
func (w *Writer) signedCheckpoints(first juno.Index) (all []juno.Record, err error) {
	members, err := salvage.Members(w.Dir, w.Log)
	if err != nil {
		return nil, err
	}
	for _, index := range slices.Sorted(maps.Keys(w.checkpoints)) {
		k := w.checkpoints[index]
		// A checkpoint at first itself is kept. In an import that is the snapshot's checkpoint,
		// which lets a node offer its state to nodes without one.
		if salvage.Continues(w.Log, k.Pos()) != nil || index < first {
			continue
		}
		if _, err := members.Checkpoint(k); err == nil {
			all = append(all, k.Record())
		}
	}
	return all, err
}

// noteEpochs writes the directory's file of epochs, which proves the memberships without the
// log. It includes the epochs that end among the imported entries, because the signer of the
// snapshot may be a node that was admitted only after the snapshot's entry.
func (w *Writer) noteEpochs() error {
	logged, err := salvage.LoggedEpochs(w.Log)
	if err != nil {
		return err
	}
	return w.Dir.NoteEpochs(salvage.ExtendEpochs(w.Audit.Epochs(), logged))
}

// PromisesAt returns the consensus records that the only voter needs to start from a log that ends
// with the given certificate, which may be nil. After the last entry of an epoch, such as a
// recovery, the voter has promised nothing yet, and needs none.
func PromisesAt(proof *juno.QuorumCertificate) []juno.Record {
	if proof == nil || proof.Head.Type == juno.EntryConfig {
		return nil
	}
	return consensus.AloneRecords(proof)
}
