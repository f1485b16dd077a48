package walport

import (
	"cmp"

	"juno"
	"juno/wal"
)

// Checkpoints returns the checkpoint certificates of the entries [from, to) in ascending order. If
// to is 0, there is no upper bound. The history does not depend on them, so one that is damaged or
// cannot be read is left out.
func Checkpoints(log *wal.Log, from, to juno.Index) (all []*juno.CheckpointCertificate) {
	for r := range Records(log, juno.RecordCheckpoint, from, to) {
		if k, err := juno.ParseCheckpointCertificate(r.Bytes); err == nil {
			all = append(all, k)
		}
	}
	return all
}

// Newest returns the last intact record of a kind among the entries before end, or in the whole log
// if end is 0. It searches backwards in growing steps, because proofs are close to the end, but
// checkpoints may be anywhere.
func Newest(
	log *wal.Log, k juno.RecordKind, end juno.Index,
) (newest juno.Record, found bool, _ error) {
	last := cmp.Or(end, log.LastIndex())
	for reach := juno.Index(1024); ; reach *= 16 {
		from := last - min(reach, last)
		for r, err := range Records(log, k, from, end) {
			if err != nil {
				return juno.Record{}, false, err
			}
			newest, found = r, true
		}
		if found || from == 0 {
			return newest, found, nil
		}
	}
}

// CertificateOf returns the commit certificate in a proof or in an epoch record.
func CertificateOf(r juno.Record) (*juno.QuorumCertificate, error) {
	if r.Kind != juno.RecordEpoch {
		return juno.ParseProof(r.Bytes)
	}
	end, err := juno.ParseEpochRecord(r.Bytes)
	if err != nil {
		return nil, err
	}
	return end.Certificate, nil
}
