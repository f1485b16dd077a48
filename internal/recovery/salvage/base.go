package salvage

import (
	"cmp"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/internal/directory/walport"
	"juno/snapshot"
	"juno/verify"
	"juno/verify/files"
	"juno/wal"
)

// Base is a snapshot from which a log could be executed. Besides the errors of snapshot.List,
// its Err reports a log that does not continue the snapshot.
type Base struct {
	snapshot.Listed
	// Proven says that the manifest or a checkpoint in the log proves the state. Portable says that
	// the manifest alone proves it, as an export requires.
	Proven, Portable bool
}

// Bases returns the snapshots in a folder that are not before the start of a directory's log: first
// the proven ones, oldest first, and then the others. ring is as in snapshot.List.
func Bases(
	dir *datadir.Directory, log *wal.Log, folder string, ring *juno.Keyring,
) (proven []Base, _ error) {
	all, errList := snapshot.List(folder, ring)
	members, err := Members(dir, log)
	if err = cmp.Or(errList, err); err != nil {
		return nil, err
	}
	var others []Base
	for _, l := range all {
		if l.Index < log.Start().Index {
			continue
		}
		b := Base{Listed: l}
		if l.Err == nil {
			b.Portable = proves(members, l.Manifest, nil)
			b.Proven = b.Portable ||
				proves(members, l.Manifest, walport.Checkpoints(log, l.Index, l.Index+1))
			b.Err = Continues(log, l.Manifest.Pos)
		}
		if b.Proven {
			proven = append(proven, b)
		} else {
			others = append(others, b)
		}
	}
	return append(proven, others...), nil
}

// Continues returns an error unless the log has the position p, either as one of its entries or
// as its start.
func Continues(log *wal.Log, p juno.Pos) error {
	got, err := log.Pos(p.Index)
	if err == nil && got != p {
		err = fmt.Errorf("it is at %s, the log has %s", p, got)
	}
	return err
}

// proves reports whether a state is proven by its manifest, or by one of some checkpoints.
func proves(m *verify.Memberships, of *snapshot.Manifest, all []*juno.CheckpointCertificate) bool {
	_, err := files.StatesOf(m, all).Prove(of)
	return err == nil
}

// CertifyState returns the checkpoint certificate of a snapshot, which a node needs to fetch or
// inherit the state. If the manifest has none, and the only voter's signature alone proves the
// snapshot, it signs one with that voter's key from dir, which may be nil. If the manifest has
// none and none can be signed, the result is nil.
func CertifyState(
	dir *datadir.Directory, members *verify.Memberships, m *snapshot.Manifest,
) (*juno.CheckpointCertificate, error) {
	if len(m.Checkpoint) > 0 {
		return juno.ParseCheckpointCertificate(m.Checkpoint)
	}
	config := members.At(m.Pos.Index).Config()
	file := OnlyVoterKey(dir, config)
	if file == nil || !proves(members, m, nil) {
		return nil, nil
	}
	key, err := file.Key()
	if err != nil {
		return nil, err
	}
	k := &juno.CheckpointCertificate{
		Epoch: config.Epoch, Index: m.Pos.Index, Hash: m.Pos.Hash, StateRoot: m.StateHash,
	}
	claim := k.Checkpoint(&juno.CheckpointVote{Node: m.Node})
	vote := juno.Seal(key, m.Cluster, juno.KindSnapshot, claim.Body())
	k.Votes = []juno.CheckpointVote{{Node: m.Node, Key: vote.Key, Signature: vote.Signature}}
	return k, nil
}
