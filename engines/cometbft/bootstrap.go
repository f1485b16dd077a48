package cometbft

import (
	"bytes"
	"errors"
	"fmt"

	cmtstate "github.com/cometbft/cometbft/proto/tendermint/state"
	cmtproto "github.com/cometbft/cometbft/proto/tendermint/types"
	sm "github.com/cometbft/cometbft/state"
	"github.com/cometbft/cometbft/store"
	"github.com/cometbft/cometbft/types"
	"github.com/cometbft/cometbft/version"

	"juno"
	"juno/verify"
)

// bootstrap is what a node needs to continue from the state after a block, without the earlier
// blocks: Juno's certificate of that state, and CometBFT's own data.
//
// Canonical bytes: version (1), ends of epochs (count, then juno.AppendEpochChange each),
// juno.AppendCheckpointCertificate, and CometBFT's part. That part has the headers of the block and
// of the next one, each with its commit in CometBFT's encoding (length-prefixed), and then two
// turns, each as count (uvarint), priorities (8 each) and proposer (uvarint).
type bootstrap struct {
	ends       []juno.EpochChange // of all epochs up to the checkpoint
	checkpoint *juno.CheckpointCertificate
	// last is the header of the block, and next the header of the following one, which has the
	// state hash after the block.
	last, next *types.SignedHeader
	// turns decide who proposes the next block and the one after it. No signature covers them.
	turns [2]turns
	// state is CometBFT's state after the block. The method check computes it.
	state sm.State
}

// turns has the proposer priorities of a block's validators, in their order, and the position of
// its proposer. CometBFT computes from them whose turn it is to propose the following blocks.
type turns struct {
	priorities []int64
	proposer   uint64
}

const (
	bootstrapVersion = 1
	// epochsMax bounds the epochs of a bootstrap.
	epochsMax = 1 << 12
	// headerBytesMax bounds a header with its commit: a thousand signatures.
	headerBytesMax = 1 << 20
)

func (b *bootstrap) bytes() ([]byte, error) {
	to := juno.AppendUvarint([]byte{bootstrapVersion}, uint64(len(b.ends)))
	for i := range b.ends {
		to = juno.AppendEpochChange(to, &b.ends[i])
	}
	comet, err := b.comet()
	return append(juno.AppendCheckpointCertificate(to, b.checkpoint), comet...), err
}

// comet returns the bytes of CometBFT's part, which is the same from all correct members.
func (b *bootstrap) comet() (to []byte, err error) {
	for _, h := range []*types.SignedHeader{b.last, b.next} {
		text, err := h.ToProto().Marshal()
		if err != nil {
			return nil, err
		}
		to = juno.AppendBytes(to, text)
	}
	for _, t := range b.turns {
		to = juno.AppendUvarint(to, uint64(len(t.priorities)))
		for _, p := range t.priorities {
			to = juno.AppendU64(to, uint64(p))
		}
		to = juno.AppendUvarint(to, t.proposer)
	}
	return to, nil
}

// parseBootstrap reads what bootstrap.bytes wrote. For the headers it uses only decoders that
// CometBFT itself applies to the input of peers.
func parseBootstrap(from []byte) (*bootstrap, error) {
	d, b := juno.NewDecoder(from), &bootstrap{}
	d.Version(bootstrapVersion, "bootstrap")
	for range d.Count(epochsMax) {
		if d.Err() != nil {
			break
		}
		b.ends = append(b.ends, d.EpochChange())
	}
	b.checkpoint = d.CheckpointCertificate()
	b.last, b.next = decodeHeader(d), decodeHeader(d)
	for i := range b.turns {
		for range d.Count(juno.VotersMax) {
			if d.Err() != nil {
				break
			}
			b.turns[i].priorities = append(b.turns[i].priorities, int64(d.U64()))
		}
		b.turns[i].proposer = d.Uvarint()
	}
	return b, d.Done()
}

func decodeHeader(d *juno.Decoder) *types.SignedHeader {
	text, part := d.Bytes(headerBytesMax), &cmtproto.SignedHeader{}
	if d.Err() != nil {
		return nil
	}
	if err := part.Unmarshal(text); err != nil {
		d.Fail("header: %v", err)
		return nil
	}
	h, err := types.SignedHeaderFromProto(part)
	if err != nil {
		d.Fail("header: %v", err)
	}
	return h
}

// errNotYet says that a bootstrap cannot be built yet. The commit of the next block is stored only
// with the block after that, so two further blocks must exist.
var errNotYet = errors.New("the next two blocks are missing")

// newBootstrap reads what CometBFT holds about the state after a block.
func newBootstrap(height int64, blocks *store.BlockStore, states sm.Store) (*bootstrap, error) {
	b := &bootstrap{}
	for i, to := range []**types.SignedHeader{&b.last, &b.next} {
		at := height + int64(i)
		meta, commit := blocks.LoadBlockMeta(at), blocks.LoadBlockCommit(at)
		if meta == nil || commit == nil {
			return nil, errNotYet
		}
		*to = &types.SignedHeader{Header: &meta.Header, Commit: commit}
	}
	for i := range b.turns {
		set, err := states.LoadValidators(height + 1 + int64(i))
		if err != nil {
			return nil, err
		}
		proposer := set.GetProposer()
		for place, v := range set.Validators {
			b.turns[i].priorities = append(b.turns[i].priorities, v.ProposerPriority)
			if bytes.Equal(v.Address, proposer.Address) {
				b.turns[i].proposer = uint64(place)
			}
		}
	}
	return b, nil
}

// check verifies the bootstrap, and computes b.state. It requires three things:
//
//   - The memberships follow from the genesis and the ends of the epochs.
//   - A quorum of their voters has signed the state hash in the checkpoint.
//   - The next header, which the validators have signed, has the same hash.
//
// The argument members has the memberships that are already proven, and is extended with the new
// ones.
func (b *bootstrap) check(members *verify.Memberships, chain *types.GenesisDoc) error {
	for i := range b.ends {
		// ends[i] ends epoch i. Skip the ends that are already proven.
		if known := members.Newest().Config().Epoch; uint32(i) < known {
			continue
		}
		if err := members.Extend(&b.ends[i]); err != nil {
			return err
		}
	}
	if _, err := members.Checkpoint(b.checkpoint); err != nil {
		return err
	}
	if err := b.checkHeaders(chain); err != nil {
		return err
	}
	sets, err := b.validators(members, chain)
	if err != nil {
		return err
	}
	last, next := b.last, b.next
	b.state = sm.State{
		Version: cmtstate.Version{
			Consensus: next.Version, Software: version.TMCoreSemVer,
		},
		ChainID: chain.ChainID, InitialHeight: chain.InitialHeight,
		LastBlockHeight: last.Height, LastBlockID: last.Commit.BlockID, LastBlockTime: last.Time,
		LastValidators: sets[0], Validators: sets[1], NextValidators: sets[2],
		// CometBFT looks up validators and parameters at the height of their last change. This node
		// will have no earlier heights, so both count as having just changed.
		LastHeightValidatorsChanged: next.Height + 1, ConsensusParams: *chain.ConsensusParams,
		LastHeightConsensusParamsChanged: next.Height,
		AppHash:                          next.AppHash, LastResultsHash: next.LastResultsHash,
	}
	return nil
}

// checkHeaders verifies that the two headers are consecutive, and that the second has the
// checkpoint's state hash and the chain's consensus parameters.
func (b *bootstrap) checkHeaders(chain *types.GenesisDoc) error {
	last, next := b.last, b.next
	for _, h := range []*types.SignedHeader{last, next} {
		if err := h.ValidateBasic(chain.ChainID); err != nil {
			return err
		}
	}
	if next.Height != last.Height+1 || !next.LastBlockID.Equals(last.Commit.BlockID) ||
		!bytes.Equal(next.ValidatorsHash, last.NextValidatorsHash) {
		return fmt.Errorf("block %d does not follow block %d", next.Height, last.Height)
	}
	if !bytes.Equal(next.AppHash, b.checkpoint.StateRoot[:]) {
		return fmt.Errorf("the state after block %d is %x, a quorum has signed %s", last.Height,
			[]byte(next.AppHash), b.checkpoint.StateRoot)
	}
	if !bytes.Equal(next.ConsensusHash, chain.ConsensusParams.Hash()) {
		return fmt.Errorf("block %d has other parameters of the consensus", next.Height)
	}
	return nil
}

// validators returns the validator sets of the block and of the two blocks after it. It verifies
// that the first two sets have signed their blocks.
func (b *bootstrap) validators(
	members *verify.Memberships, chain *types.GenesisDoc,
) (sets [3]*types.ValidatorSet, err error) {
	for i, hash := range [][]byte{
		b.last.ValidatorsHash, b.next.ValidatorsHash, b.next.NextValidatorsHash,
	} {
		if sets[i] = votersWith(members, b.checkpoint.Index, hash); sets[i] == nil {
			return sets, fmt.Errorf("validators %x are not the voters of any epoch", hash)
		}
	}
	for i, h := range []*types.SignedHeader{b.last, b.next} {
		if err := sets[i].VerifyCommitLight(chain.ChainID, h.Commit.BlockID, h.Height,
			h.Commit); err != nil {
			return sets, err
		}
	}
	for i := range b.turns {
		if err := b.turns[i].give(sets[i+1]); err != nil {
			return sets, err
		}
	}
	return sets, nil
}

// give sets the proposer and the proposer priorities of a validator set.
func (t *turns) give(set *types.ValidatorSet) error {
	if len(t.priorities) != len(set.Validators) || t.proposer >= uint64(len(t.priorities)) {
		return fmt.Errorf("%d validators take turns, want %d", len(t.priorities),
			len(set.Validators))
	}
	for i, v := range set.Validators {
		v.ProposerPriority = t.priorities[i]
	}
	set.Proposer = set.Validators[t.proposer]
	return nil
}
