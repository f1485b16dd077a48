package walport

import (
	"juno"
	"juno/wal"
)

// Checkpoints returns the checkpoint certificates of the entries [from, to) that can be read,
// ascending; to 0 is no end. The history does not depend on them, so a damaged one is left out.
func Checkpoints(log *wal.Log, from, to juno.Index) (all []*juno.CheckpointCertificate) {
	for r := range Records(log, juno.RecordCheckpoint, from, to) {
		if k, err := juno.ParseCheckpointCertificate(r.Bytes); err == nil {
			all = append(all, k)
		}
	}
	return all
}
