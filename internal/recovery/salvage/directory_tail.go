package salvage

import (
	"context"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/internal/keys/keyfile"
	"juno/internal/recovery"
	"juno/internal/storage/walport"
	"juno/snapshot"
	"juno/vfs"
	"juno/wal"
)

// IncludeTail makes a directory show the entries after its newest certificate, which a backup of a
// running ledger has, although they were acknowledged. That takes the key of the only voter; of
// other directories it warns. It does nothing to other sources. After an error, such as the locked
// key of an embedded ledger, the source still shows its certified entries.
func (s *Source) IncludeTail() (err error) {
	if s.log == nil {
		return nil
	}
	last, alone := s.log.LastIndex(), recovery.Alone(s.dir.Genesis)
	if s.held > last { // its log is older than the rest of it
		s.had = max(s.had, s.held)
	}
	if s.proven >= last {
		return nil
	}
	members := s.dir.Genesis.FirstConfig()
	if known, err := s.dir.Memberships(s.ledger); err == nil {
		members = known.Newest().Config()
	}
	if !alone || onlyVoterKey(s.dir, members) == nil { // a running node defers its certificate
		committed, _ := s.log.Pos(s.proven) // the zero position only costs more hashing
		if s.proven, err = walport.AwaitProof(s.log, committed); err != nil {
			return err
		}
	}
	proof, err := CertifyTail(s.dir, s.log, members, s.proven, last)
	switch {
	case err != nil && alone:
		return err
	case err != nil:
		s.warn(err.Error())
	case proof != nil:
		read := s.read
		s.proven = proof.Pos.Index
		s.read = func(ctx context.Context, want Wanted, to snapshot.Receiver) error {
			if err := read(ctx, want, to); err != nil {
				return err
			}
			return to.Record(proof.Record())
		}
	}
	if s.proven < last {
		s.warnf("it has no commit certificate for %s, which only another source can supply",
			Entries(s.proven+1, last))
	}
	return nil
}

// CertifyTail signs a commit certificate for the entries (proven, last] of a directory's log, if it
// has the key of the only voter of members. That voter commits an entry by writing it, and writes
// the certificate later. The result is nil if nothing can be certified. A locked key is an error.
func CertifyTail(
	dir *datadir.Directory, log *wal.Log, members *juno.EpochConfig, proven, last juno.Index,
) (*juno.QuorumCertificate, error) {
	file := onlyVoterKey(dir, members)
	if file == nil {
		return nil, nil
	}
	end := tailEnd(log, members.Epoch, proven, last)
	at, err := log.Pos(end)
	if err != nil || end == proven {
		return nil, nil // the readers of the log report its damage
	}
	key, err := file.Key()
	if err != nil {
		return nil, fmt.Errorf("%s of %s may have been acknowledged, and cannot be used without "+
			"the node's key: %w", Entries(proven+1, end), dir.Path, err)
	}
	proof, err := recovery.Certify(key, dir.Genesis.ID(), members.Voters[0].ID, at, History{log})
	if err != nil {
		return nil, nil // this is damage too
	}
	return proof, nil
}

// onlyVoterKey returns nil if there are several voters, or the directory lacks the key. A retired
// key counts, because a recovery retires the old node before it seeds the new one.
func onlyVoterKey(dir *datadir.Directory, members *juno.EpochConfig) *keyfile.File {
	if len(members.Voters) != 1 {
		return nil
	}
	current, next := dir.NodeKeyPath(), dir.KeyPath(juno.RoleNode, "", true)
	for _, path := range []string{current, next, current + recovery.RetiredSuffix} {
		f, err := keyfile.Load(vfs.OS{}, path)
		if err == nil && f.Public == members.Voters[0].Public {
			return f
		}
	}
	return nil
}

// tailEnd returns the last entry of an epoch in (proven, last] at which a history can end, or else
// proven. It cannot end inside a batch, or at a membership change without its own record.
func tailEnd(log *wal.Log, epoch uint32, proven, last juno.Index) juno.Index {
	end, batchEnd := proven, proven
	for index := proven + 1; index <= last; index++ {
		e, err := log.Entry(index)
		if err != nil { // another source may supply it
			continue
		}
		if e.Type == juno.EntryBatchHead {
			head, _ := juno.ParseBatchHead(e.Payload) // the receiver verifies it
			batchEnd = index + juno.Index(head.Count)
		}
		if index >= batchEnd && e.Term.Epoch() == epoch && e.Type != juno.EntryConfig {
			end = index
		}
	}
	return end
}
