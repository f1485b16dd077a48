package node

import (
	"cmp"
	"context"
	"fmt"

	"juno"
	"juno/db/state"
	"juno/internal/archive/halt"
	"juno/internal/archive/tail"
	"juno/internal/directory/walport"
	"juno/internal/recovery/intake"
	"juno/internal/recovery/salvage"
	"juno/verify"
	"juno/wal"
)

// followedLog is the log of a ledger without a node, as a tail.Follower extends it. If the state is
// open, it also validates and executes the new entries.
type followedLog struct {
	l *Ledger
	// members are the memberships that the log proves.
	members *verify.Memberships
	// prefix is the validator at the end of the log. It is nil until it is needed.
	prefix *state.Prefix
	// listed says that ReadParts has listed the whole archive once.
	listed bool
}

// newFollower returns a follower that extends the ledger's open log.
func (l *Ledger) newFollower() (*tail.Follower, *followedLog, error) {
	m, _, err := l.newMember()
	if err != nil {
		return nil, nil, err
	}
	log := &followedLog{l: l}
	log.members, err = salvage.Members(l.dir, l.log.wal())
	return &tail.Follower{Member: m, Log: log}, log, err
}

// Tip implements tail.Log.
func (f *followedLog) Tip() juno.Pos { return f.l.log.wal().Tip() }

// HashAt implements tail.Log.
func (f *followedLog) HashAt(index juno.Index) (juno.Hash, bool) { return f.l.log.HashAt(index) }

// Voter implements tail.Log.
func (f *followedLog) Voter(after juno.Index) (juno.Member, bool) {
	voters := f.members.At(after + 1).Config().Voters
	return voters[0], len(voters) == 1
}

// Demote implements tail.Log.
func (f *followedLog) Demote() error { return f.l.guard.Demote() }

// Append implements tail.Log.
func (f *followedLog) Append(entries []juno.Entry, proof *juno.QuorumCertificate) error {
	log := f.l.log.wal()
	if len(entries) == 0 && f.l.proven() >= proof.Pos.Index {
		return nil
	}
	if _, err := f.members.Position(proof, nil); err != nil {
		return fmt.Errorf("%w: %w", tail.ErrInvalid, err)
	}
	records, err := f.recordsOf(entries, proof)
	if err == nil {
		err = f.validate(entries)
	}
	if err == nil {
		err = cmp.Or(log.Mend(), walport.FenceBefore(log, f.l.dir.Genesis, entries))
	}
	if err == nil {
		err = log.AppendSync(&wal.Batch{Entries: entries, Records: records, Tip: proof.Pos})
	}
	if err != nil {
		f.prefix = nil
		return err
	}
	return f.extended(proof.Head.Type == juno.EntryConfig)
}

// recordsOf returns the records with which the only voter can start from a certified entry.
func (f *followedLog) recordsOf(
	entries []juno.Entry, proof *juno.QuorumCertificate,
) (records []juno.Record, err error) {
	var last juno.Entry
	if len(entries) > 0 {
		last = entries[len(entries)-1]
	} else if last, err = f.l.log.Entry(proof.Pos.Index); err != nil {
		return nil, err
	}
	records, err = tail.Records(&last, proof)
	records = append(records, intake.PromisesAt(proof)...)
	halt.Keep(f.l.log.wal(), records)
	return records, err
}

// validate checks the signatures of the clients and the rules of the log, as a voter would. A start
// leaves that out, because it appends only what its own directory has uploaded, or is refused.
func (f *followedLog) validate(entries []juno.Entry) (err error) {
	if f.l.view.Load() == nil || len(entries) == 0 {
		return nil
	}
	if f.prefix == nil {
		if err := f.l.executeUpTo(f.Tip().Index, &Options{}); err != nil {
			return err
		}
		if f.prefix, err = f.l.Internal().Prefix(); err != nil {
			return err
		}
	}
	err = f.prefix.Verify(entries)
	for i := 0; err == nil && i < len(entries); i++ {
		err = f.prefix.Append(&entries[i])
	}
	if err != nil {
		return fmt.Errorf("%w: %w", tail.ErrInvalid, err)
	}
	f.prefix.Committed(f.prefix.Last())
	return nil
}

// extended executes the entries that were appended. epochs says that they may change the
// membership.
func (f *followedLog) extended(epochs bool) (err error) {
	l := f.l
	if epochs {
		if f.members, err = salvage.Members(l.dir, l.log.wal()); err != nil {
			return err
		}
		if err := l.log.noteEpochs(); err != nil {
			return err
		}
	}
	if l.view.Load() == nil {
		return nil
	}
	if err := l.executeUpTo(f.Tip().Index, &Options{}); err != nil || !epochs {
		return err
	}
	return l.readMembers()
}

// ReadParts implements tail.Log.
func (f *followedLog) ReadParts(ctx context.Context) error {
	tip, knownEnd := f.Tip(), juno.Index(0)
	if f.listed {
		knownEnd = tip.Index
	}
	err := f.l.repairer.Extend(ctx, f.l.log.wal(), knownEnd, f.Demote)
	f.listed = err == nil
	if f.Tip() == tip {
		return err
	}
	f.prefix = nil
	return cmp.Or(err, f.extended(true))
}
