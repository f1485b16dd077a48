package embedded

import (
	"cmp"
	"maps"
	"slices"

	"juno"
	"juno/cluster/consensus"
	"juno/internal/recovery/salvage"
)

// Checkpoint implements relay.Receiver.
func (i *importer) Checkpoint(k *juno.CheckpointCertificate) {
	i.audit.Checkpoint(k)
	if i.checkpoints == nil {
		i.checkpoints = map[juno.Index]*juno.CheckpointCertificate{}
	}
	i.checkpoints[k.Index] = cmp.Or(i.checkpoints[k.Index], k)
}

// signedCheckpoints returns the records of the checkpoints that voters have signed for the
// imported entries, so that later verifications of the copy can compare them.
func (i *importer) signedCheckpoints() (all []juno.Record, err error) {
	members, err := salvage.Members(i.dir, i.log)
	if err != nil {
		return nil, err
	}
	for _, index := range slices.Sorted(maps.Keys(i.checkpoints)) {
		k := i.checkpoints[index]
		// That of the snapshot lets a node offer its state to nodes without one.
		if salvage.Continues(i.log, k.Pos()) != nil || index == i.start.Index && i.state == nil {
			continue
		}
		if _, err := members.Checkpoint(k); err == nil {
			all = append(all, k.Record())
		}
	}
	return all, err
}

// noteEpochs writes the file of epochs. It includes the epochs that end among the imported entries,
// because a new node signs a snapshot that is older than the membership with its key.
func (i *importer) noteEpochs() error {
	logged, err := salvage.LoggedEpochs(i.log)
	if err != nil {
		return err
	}
	return i.dir.NoteEpochs(salvage.ExtendEpochs(i.audit.Epochs(), logged))
}

// promisesAt returns the records of the only voter whose log ends with a certificate, which may be
// nil. After the last entry of an epoch, such as a recovery, it has promised nothing yet.
func promisesAt(proof *juno.QuorumCertificate) []juno.Record {
	if proof == nil || proof.Head.Type == juno.EntryConfig {
		return nil
	}
	return consensus.AloneRecords(proof)
}
