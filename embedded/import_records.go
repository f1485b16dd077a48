package embedded

import (
	"cmp"
	"maps"
	"slices"

	"juno"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/verify"
	"juno/wal"
)

// Checkpoint implements relay.Receiver.
func (i *importer) Checkpoint(k *juno.CheckpointCertificate) {
	i.audit.Checkpoint(k)
	if i.checkpoints == nil {
		i.checkpoints = map[juno.Index]*juno.CheckpointCertificate{}
	}
	i.checkpoints[k.Index] = cmp.Or(i.checkpoints[k.Index], k)
}

// signedCheckpoints returns the records of the checkpoints that this ledger's voters have signed
// for the imported entries, so that later verifications of the copy can compare them.
func (i *importer) signedCheckpoints() (all []juno.Record, err error) {
	g := i.dir.Genesis
	members, err := verify.FromGenesis(g, i.info.Cluster)
	if err != nil {
		return nil, err
	}
	epochs, err := endsOfEpochs(i.dir, i.log)
	if err == nil {
		err = members.ExtendAll(slices.Concat(i.audit.Epochs(), epochs))
	}
	for _, index := range slices.Sorted(maps.Keys(i.checkpoints)) {
		k := i.checkpoints[index]
		at, _ := i.log.Pos(index)
		if index <= i.start.Index || at != k.Pos() || g.IDOf(k.Epoch) != i.info.Cluster {
			continue
		}
		if _, err := members.Checkpoint(k); err == nil {
			all = append(all, k.Record())
		}
	}
	return all, err
}

// endsOfEpochs returns those in the file of a directory, and then those in a log, which may be nil.
func endsOfEpochs(dir *datadir.Directory, log *wal.Log) ([]juno.EpochChange, error) {
	all, err := dir.Epochs()
	if err != nil || log == nil {
		return all, err
	}
	logged, err := loggedEpochs(log)
	return append(all, logged...), err
}

// noteEpochs writes the file of epochs. It includes the epochs that end among the imported entries,
// because a new node signs a snapshot that is older than the membership with its key.
func (i *importer) noteEpochs() error {
	logged, err := loggedEpochs(i.log)
	if err != nil {
		return err
	}
	all := slices.Clip(i.audit.Epochs())
	for _, e := range logged {
		if int(e.Certificate.Term.Epoch()) == len(all) {
			all = append(all, e)
		}
	}
	return i.dir.NoteEpochs(all)
}

// promisesAt returns the records of the only voter whose log ends with a certificate, which may be
// nil. After the last entry of an epoch, such as a recovery, it has promised nothing yet.
func promisesAt(proof *juno.QuorumCertificate) []juno.Record {
	if proof == nil || proof.Head.Type == juno.EntryConfig {
		return nil
	}
	return consensus.AloneRecords(proof)
}
