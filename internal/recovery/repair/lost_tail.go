package repair

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/archive/halt"
	"juno/internal/recovery/intake"
	"juno/internal/recovery/salvage"
	"juno/wal"
)

// findEnd returns the certificate of the entry with which a log that has lost its tail
// (wal.Log.TailLost) ends once x is appended. It fails unless the sources repair all damage. It
// tries that repair in memory, so that a failure leaves the log's files as they are. o opens the
// log, and had is the remembered position.
func (r *Repairer) findEnd(
	ctx context.Context, o wal.Options, x *intake.Extension, had juno.Pos,
	sources []*salvage.Source,
) (_ *juno.QuorumCertificate, err error) {
	trial, err := wal.OpenReadOnly(o)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, trial.Close()) }()
	// A backup remembers no position that would bound the loss. So a source must reach the newest
	// entry of which the log has a trace.
	if had.Index == 0 {
		newest, reached := newestTrace(trial), x.Source.Index
		if x.Tip != x.Start {
			reached = x.Tip.Index
		}
		if reached < newest {
			return nil, fmt.Errorf("no source reaches entry %d, which the log has had; name a "+
				"newer one", newest)
		}
	}
	if err := salvage.Fill(ctx, r.Dir, trial, sources); err != nil {
		return nil, err
	}
	for _, d := range trial.Damage() {
		if d.First != 0 {
			return nil, fmt.Errorf("no source has %s", salvage.Entries(d.First, d.Last))
		}
	}
	if x.Tip != x.Start {
		return proofOfTip(x.Log)
	}
	if proof, err := proofOfTip(trial); err == nil || x.SourceProof == nil {
		return proof, err
	}
	// The log was copied before its last entry had a certificate.
	members, err := salvage.Members(r.Dir, trial)
	if err == nil {
		_, err = members.Position(x.SourceProof, salvage.HistoryOf(trial))
	}
	return x.SourceProof, err
}

// newestTrace returns the index of the newest entry that a damaged log has, or that its remaining
// records show it to have had.
func newestTrace(log *wal.Log) juno.Index {
	accepted, _ := log.Newest(juno.RecordAccepted)
	newest := max(log.LastIndex(), accepted.Index)
	for proof, err := range log.Records(juno.RecordProof, newest, 0) {
		// An error stands for records that the damage may hide.
		if err == nil {
			newest = max(newest, proof.Index)
		}
	}
	return newest
}

// proofOfTip returns the certificate that a log has for its last entry.
func proofOfTip(log *wal.Log) (*juno.QuorumCertificate, error) {
	last := log.LastIndex()
	record, err := log.Find(juno.RecordProof, last)
	if err != nil {
		return nil, fmt.Errorf("no source has a certificate for entry %d: %w", last, err)
	}
	if record.Index > last {
		return nil, fmt.Errorf("no source has %s", salvage.Entries(last+1, record.Index))
	}
	return juno.ParseProof(record.Bytes)
}

// settleTail accepts the present end of a repaired log that had lost its tail. end is the
// certificate of its last entry.
func (r *Repairer) settleTail(log *wal.Log, end *juno.QuorumCertificate) error {
	if len(log.Damage()) > 0 {
		// The start of the ledger reports the damage.
		return nil
	}
	// The lost tail may have had the voter's consensus records, so they are made anew from the
	// certificate. They must be durable before AcceptTailLoss clears the mark of the loss.
	records := consensus.AloneRecords(end)
	halt.Keep(log, records)
	if _, err := log.Find(juno.RecordProof, end.Pos.Index); errors.Is(err, wal.ErrNoRecord) {
		records = append(records, end.Record())
	}
	if err := log.AppendSync(&wal.Batch{Records: records}); err != nil {
		return err
	}
	if err := log.AcceptTailLoss(); err != nil {
		return err
	}
	r.Repaired(r.Dir.LogPath()+" may have lost its end", fmt.Sprintf(", and now ends with entry "+
		"%d, the newest that this directory and the sources know of", end.Pos.Index))
	return nil
}
