package cometbft

import (
	"errors"
	"math/rand/v2"
	"time"

	"github.com/cometbft/cometbft/consensus"
	"github.com/cometbft/cometbft/libs/log"
	"github.com/cometbft/cometbft/p2p"
	cmtproto "github.com/cometbft/cometbft/proto/tendermint/types"
	sm "github.com/cometbft/cometbft/state"
	"github.com/cometbft/cometbft/types"
	gogotypes "github.com/cosmos/gogoproto/types"

	"juno"
)

// CometBFT's gossip gives a node that is behind one block per round trip, and voters that are close
// to each other make blocks faster than that. So an observer requests many blocks at once, on a
// channel of Juno's own. A message has its kind (1) and the first height (8). An answer continues
// with each block and its commit, in CometBFT's encoding and length-prefixed.
const (
	followChannel = 0x48
	followAsk     = 1
	followAnswer  = 2

	// An answer has at most followBlocks blocks and followBytes bytes. A block that is too large
	// for that arrives by the gossip.
	followBlocks, followBytes = 128, 2 << 20
	// followLead is how many blocks a peer must be ahead to be asked.
	followLead = 2
	// followPause is the time between two looks for such a peer, and followWithin the time that it
	// has to answer.
	followPause, followWithin = 50 * time.Millisecond, 3 * time.Second
)

// follower is the reactor of that channel.
type follower struct {
	p2p.BaseReactor
	node    *Node
	answers chan p2p.Envelope
}

func newFollower(n *Node) *follower {
	f := &follower{node: n, answers: make(chan p2p.Envelope, 1)}
	f.BaseReactor = *p2p.NewBaseReactor("Follower", f)
	return f
}

// GetChannels implements p2p.Reactor.
func (*follower) GetChannels() []*p2p.ChannelDescriptor {
	return []*p2p.ChannelDescriptor{{
		ID: followChannel, Priority: 5, SendQueueCapacity: 1,
		RecvMessageCapacity: followBytes + 64, MessageType: &gogotypes.BytesValue{},
	}}
}

func followMessage(b []byte) p2p.Envelope {
	return p2p.Envelope{ChannelID: followChannel, Message: &gogotypes.BytesValue{Value: b}}
}

// Receive implements p2p.Reactor.
func (f *follower) Receive(e p2p.Envelope) {
	d := juno.NewDecoder(e.Message.(*gogotypes.BytesValue).Value)
	switch kind, from := d.U8(), int64(d.U64()); {
	case kind == followAsk && d.Done() == nil:
		e.Src.TrySend(followMessage(f.answer(from)))
	case kind == followAnswer && d.Err() == nil:
		select {
		case f.answers <- e:
		default:
		}
	}
}

// answer returns the message with the stored blocks from a height on, as many as fit. It may have
// none.
func (f *follower) answer(from int64) []byte {
	b, s := juno.AppendU64([]byte{followAnswer}, uint64(from)), f.node.stores.Load()
	for h := from; s != nil && h < from+followBlocks; h++ {
		meta, commit := s.blocks.LoadBlockMeta(h), s.blocks.LoadSeenCommit(h)
		if meta == nil || commit == nil || len(b)+meta.BlockSize > followBytes {
			break
		}
		block, errBlock := s.blocks.LoadBlockProto(h).Marshal()
		votes, errVotes := commit.ToProto().Marshal()
		longer := juno.AppendBytes(juno.AppendBytes(b, block), votes)
		if errBlock != nil || errVotes != nil || len(longer) > followBytes {
			break
		}
		b = longer
	}
	return b
}

// run fetches blocks until the node stops. Stop does not wait for it, because a consensus that has
// failed never takes the block that it was given.
func (f *follower) run() {
	for n := f.node; ; {
		select {
		case <-time.After(followPause):
		case <-n.life.Done():
			return
		}
		next := n.done.Load() + 1
		// WaitSync is true while CometBFT's own block sync or state sync is catching up.
		if !n.observesAt(next) || n.comet.ConsensusReactor().WaitSync() {
			continue
		}
		var ahead []p2p.Peer
		f.Switch.Peers().ForEach(func(p p2p.Peer) {
			if heightOfPeer(p) >= next+followLead {
				ahead = append(ahead, p)
			}
		})
		if len(ahead) == 0 {
			continue
		}
		if err := f.fetch(ahead[rand.N(len(ahead))], next); err != nil {
			n.log.Debug("blocks were not fetched", "height", next, "err", err)
		}
	}
}

// observesAt reports whether the node is no validator of the block at a height. Only then may it
// take the block from a peer without running the rounds of consensus for it. CometBFT does not
// promise that this is safe for a validator.
func (n *Node) observesAt(height int64) bool {
	_, votes := n.turn.Load().at(height).Voter(n.options.ID)
	return !votes
}

// fetch asks a peer for the blocks from a height on, and executes them. Late answers to earlier
// requests are skipped.
func (f *follower) fetch(from p2p.Peer, height int64) error {
	from.TrySend(followMessage(juno.AppendU64([]byte{followAsk}, uint64(height))))
	for late := time.After(followWithin); ; {
		select {
		case e := <-f.answers:
			d := juno.NewDecoder(e.Message.(*gogotypes.BytesValue).Value[1:])
			if e.Src.ID() == from.ID() && int64(d.U64()) == height {
				return f.ingestAll(d)
			}
		case <-late:
			return errors.New("no answer")
		case <-f.node.life.Done():
			return nil
		}
	}
}

// ingestAll executes the blocks of an answer. The gossip may have brought some of them already.
func (f *follower) ingestAll(d *juno.Decoder) error {
	for d.Rest() > 0 {
		block, commit, err := decodeCommitted(d)
		if err == nil {
			err = f.ingest(block, commit)
		}
		if err != nil && !errors.Is(err, consensus.ErrAlreadyIncluded) {
			return err
		}
	}
	return nil
}

func decodeCommitted(d *juno.Decoder) (*types.Block, *types.Commit, error) {
	var b cmtproto.Block
	var c cmtproto.Commit
	err := errors.Join(b.Unmarshal(d.Bytes(followBytes)), c.Unmarshal(d.Bytes(followBytes)))
	if err = errors.Join(err, d.Err()); err != nil {
		return nil, nil, err
	}
	block, errBlock := types.BlockFromProto(&b)
	commit, errCommit := types.CommitFromProto(&c)
	return block, commit, errors.Join(errBlock, errCommit)
}

// ingest executes a block, once CometBFT has verified it and the signatures of its commit.
func (f *follower) ingest(block *types.Block, commit *types.Commit) error {
	n, s := f.node, f.node.stores.Load()
	if s == nil || !n.observesAt(block.Height) {
		return errors.New("the node has stopped, or votes")
	}
	state, err := s.states.Load()
	if err != nil || block.Height <= state.LastBlockHeight {
		return err
	}
	parts, err := block.MakePartSet(types.BlockPartSizeBytes)
	if err != nil {
		return err
	}
	// The empty evidence pool skips the check of the block's evidence, which the quorum that signed
	// the commit has made.
	validator := sm.NewBlockExecutor(nil, log.NewNopLogger(), nil, nil, sm.EmptyEvidencePool{}, nil)
	candidate, err := consensus.NewIngestCandidate(block, parts, commit, nil,
		validator.ValidateBlock)
	if err == nil {
		err = candidate.Verify(state)
	}
	if err != nil {
		return err
	}
	return n.comet.ConsensusReactor().IngestVerifiedBlock(candidate)
}
