package intake

import (
	"fmt"

	"juno"
	"juno/internal/directory/walport"
	"juno/internal/recovery/salvage"
	"juno/verify"
	"juno/wal"
)

// Precede begins the log where another log begins, if that is before the snapshot at Start, and
// copies the entries up to Start. The audit does not get them. They are proven by the hash of the
// snapshot's position, to which they must lead. Precede must run before the first entry or record.
func (w *Writer) Precede(from *wal.Log) (err error) {
	if from.Start().Index >= w.Start.Index {
		return nil
	}
	if w.Log, err = wal.Create(w.Options, from.Start()); err != nil {
		return err
	}
	for end := w.Start.Index + 1; err == nil && w.Log.LastIndex()+1 < end; {
		w.batch.Entries, err = walport.Entries(from, w.Log.LastIndex()+1, end, importBatchBytes)
		if err == nil {
			err = w.flush()
		}
	}
	if err != nil {
		return err
	}
	if tip := w.Log.Tip(); tip != w.Start {
		return fmt.Errorf("its log leads to %s, and not to the snapshot at %s", tip, w.Start)
	}
	return w.precedeProofs(from)
}

// precedeProofs copies the ends of epochs and the valid certificates before Start. A certificate
// that is left out loses nothing, because a later one proves its entries too.
func (w *Writer) precedeProofs(from *wal.Log) error {
	members, err := verify.FromGenesis(w.Dir.Genesis, juno.ClusterID{})
	if err != nil {
		return err
	}
	epochs, first := w.Audit.Epochs(), from.Start().Index+1
	if err := members.ExtendAll(epochs); err != nil {
		return err
	}
	for n := range epochs {
		if index := epochs[n].Entry.Index; first <= index && index < w.Start.Index {
			w.batch.Records = append(w.batch.Records, salvage.RecordOf(&epochs[n]))
		}
	}
	for r, err := range walport.Records(from, juno.RecordProof, first, w.Start.Index) {
		if err != nil {
			return err
		}
		c, err := juno.ParseProof(r.Bytes)
		if err != nil || c.Pos.Index != r.Index || salvage.Continues(w.Log, c.Pos) != nil {
			continue
		}
		if _, err := members.Position(c, salvage.HistoryOf(w.Log)); err == nil {
			w.batch.Records = append(w.batch.Records, r)
		}
	}
	return w.flush()
}
