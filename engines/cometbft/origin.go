package cometbft

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	cmtjson "github.com/cometbft/cometbft/libs/json"

	"juno"
	"juno/cluster/consensus"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/sys/vfs"
	"juno/verify/files"
	"juno/wal"
)

// Origin is the position and the state of a ledger when its nodes left Juno's own consensus for
// CometBFT. Nodes with different origins do not connect to each other.
type Origin struct {
	Ledger juno.ClusterID
	Last   juno.Pos
	Term   juno.Term // of the last entry
	Time   juno.Millis
	State  juno.Hash
	// Halt is the number of the order that had halted the ledger. It stays halted until
	// administrators resume it with a higher one.
	Halt uint64
	// Members are in force after the last entry.
	Members *juno.EpochConfig
}

const originTag = "juno1/comet-origin"

// ID returns the chain id of the blocks that begin here. It is derived from all fields of the
// origin.
func (o *Origin) ID() string {
	b := append([]byte(originTag), o.Ledger[:]...)
	b = juno.AppendU64(juno.AppendPos(b, o.Last), uint64(o.Term))
	b = append(juno.AppendU64(b, uint64(o.Time)), o.State[:]...)
	members := o.Members.Hash()
	return ChainID(juno.CommandID(append(juno.AppendU64(b, o.Halt), members[:]...)))
}

// roundStep is the least number of rounds that Origin.Rounds leaves free after the last entry. Its
// result is a multiple of roundStep.
const roundStep = 1 << 20

// Rounds returns how many rounds are reserved for Juno's own consensus. A term consists of an epoch
// and a round, and under that consensus each election begins a round. The round of an entry in a
// block is the result plus the block's height.
//
// No term in which a node may have voted before the move must occur again. So the result leaves a
// gap of over a million elections after the last entry. For example, it is 2,097,152 if the last
// entry has the round 7.
//
// The heights themselves begin at 1, because CometBFT cannot restart after a crash in a first block
// of any other height.
func (o *Origin) Rounds() int64 { return (int64(o.Term.Round())/roundStep + 2) * roundStep }

// Write writes genesis.json for a node whose files of CometBFT are in home.
func (o *Origin) Write(home string) error {
	said, err := json.Marshal(moved{o.Last.Index, o.Last.Hash.String(), o.Halt, o.Rounds()})
	if err != nil {
		return err
	}
	doc := newDocument(o.ID(), o.Time, o.State, o.Members)
	doc.AppState = said
	if err := doc.ValidateAndComplete(); err != nil {
		return err
	}
	text, err := cmtjson.MarshalIndent(doc, "", "  ")
	if err != nil {
		return err
	}
	return vfs.WriteFile(vfs.OS{}, genesisPath(home), append(text, '\n'))
}

// ErrNotEnded is returned for a ledger that is not ready to leave Juno's own consensus.
var ErrNotEnded = errors.New("it has not ended")

// ReadOrigin returns the origin from the directory of a stopped node, after verifying the directory
// as juno verify does.
//
// The ledger must be halted, and its log must end at a certificate. So the origin includes every
// entry that this node may have helped to acknowledge, and the node votes only for blocks that
// follow its own origin. Any quorum of validators includes a correct node that held a given
// acknowledged entry, so the move cannot lose that entry.
func ReadOrigin(
	ctx context.Context, dir *datadir.Directory, progress func(done, total int64),
) (*Origin, error) {
	v, err := files.Directory(ctx, dir.Path, files.Options{
		Pinned: dir.Genesis.ID(), Progress: progress,
	})
	if err != nil {
		return nil, err
	}
	if !v.Verified() {
		return nil, fmt.Errorf("%s: %s", dir.Path, v.Summary())
	}
	if n := v.Unproven(); n > 0 {
		return nil, fmt.Errorf("%s: %w: %d entries after %s are not proven to be final; start "+
			"all nodes, and stop them when juno status --connect has all of them at the same entry",
			dir.Path, ErrNotEnded, n, v.Head())
	}
	o := &Origin{Ledger: v.Ledger, Last: v.Head()}
	if err := o.readLog(dir); err != nil {
		return nil, fmt.Errorf("%s: %w", dir.Path, err)
	}
	return o, o.readState(ctx, dir.Path)
}

// readLog reads the last entry, and the order that has halted the ledger.
func (o *Origin) readLog(dir *datadir.Directory) error {
	log, err := wal.OpenReadOnly(wal.Options{FS: vfs.OS{}, Dir: dir.LogPath(), Cluster: o.Ledger})
	if err != nil {
		return err
	}
	defer log.Close() // only read from
	// The hard state is the record of what a voter must not forget, such as its term and a halt.
	record, found := log.Newest(juno.RecordHardState)
	var hard consensus.HardState
	if found {
		if hard, err = consensus.ParseHardState(record.Bytes); err != nil {
			return err
		}
	}
	if !hard.Halted {
		return fmt.Errorf("%w: it can still get entries; start it, halt it with juno freeze, and "+
			"stop it again", ErrNotEnded)
	}
	last, err := log.Entry(o.Last.Index)
	if err != nil {
		return err
	}
	o.Term, o.Time, o.Halt = last.Term, last.Time, hard.ModeNonce
	// The terms of blocks must be higher than every term in which the node has voted.
	if int64(hard.Term.Round()) >= o.Rounds() {
		return fmt.Errorf("its node has voted in term %s, long after that of the last entry, %s",
			hard.Term, last.Term)
	}
	return nil
}

// readState computes the state after the last entry.
func (o *Origin) readState(ctx context.Context, path string) (err error) {
	l, err := node.OpenReader(path, node.Options{})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.Close()) }()
	at, hash, err := l.StateHash(ctx)
	if err == nil && at != o.Last {
		err = fmt.Errorf("%s: the state is at %s, the log ends at %s", path, at, o.Last)
	}
	o.State, o.Members = hash, l.Membership()
	return err
}
