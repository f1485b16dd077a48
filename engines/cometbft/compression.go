package cometbft

import (
	"fmt"

	"github.com/cometbft/cometbft/consensus"
	"github.com/cometbft/cometbft/p2p"
	"github.com/cosmos/gogoproto/proto"
	gogotypes "github.com/cosmos/gogoproto/types"
	"github.com/klauspost/compress/zstd"
)

// The channels of blocks and of transactions each have a second one with zstd frames. A
// peer lists its channels in the handshake, so one of release 0.6.0 gets the plain ones. All
// messages of a channel take the same way, because a proposal must arrive before its parts.
// The ids stay below 0x80, because CometBFT's limit for a packet allows them only one varint byte.
const compressedBit = 0x04

// The options are constant, so the constructors do not fail.
var (
	compressor, _ = zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest),
		zstd.WithWindowSize(256<<10), zstd.WithSingleSegment(true))
	decompressor, _ = zstd.NewReader(nil, zstd.WithDecodeAllCapLimit(true))
)

// compressedChannel is the compressed form of a reactor's channel.
type compressedChannel struct{ plain *p2p.ChannelDescriptor }

func compressedChannelOf(r p2p.Reactor, id byte) (t compressedChannel) {
	for _, c := range r.GetChannels() {
		if c.ID == id {
			t.plain = c
		}
	}
	return t
}

func (t compressedChannel) descriptor() *p2p.ChannelDescriptor {
	c := *t.plain
	c.ID, c.MessageType = c.ID|compressedBit, &gogotypes.BytesValue{}
	c.RecvMessageCapacity += c.RecvMessageCapacity / 64 // for data that do not compress
	return &c
}

// compress returns the form of a message that a peer understands.
func compress(to p2p.Peer, e p2p.Envelope) p2p.Envelope {
	info, _ := to.NodeInfo().(p2p.DefaultNodeInfo)
	if !info.HasChannel(e.ChannelID | compressedBit) {
		return e
	}
	plain, err := proto.Marshal(e.Message.(p2p.Wrapper).Wrap())
	if err != nil {
		return e
	}
	e.ChannelID |= compressedBit
	e.Message = &gogotypes.BytesValue{Value: compressor.EncodeAll(plain, nil)}
	return e
}

// receive hands a message to a reactor, under the limits of the plain channel.
func (t compressedChannel) receive(r p2p.Reactor, e p2p.Envelope) error {
	frame, ok := e.Message.(*gogotypes.BytesValue)
	if !ok {
		r.Receive(e)
		return nil
	}
	var h zstd.Header
	if h.Decode(frame.Value) != nil || h.FrameContentSize > uint64(t.plain.RecvMessageCapacity) {
		return fmt.Errorf("channel %#x: a zstd frame is damaged or too long", e.ChannelID)
	}
	plain, err := decompressor.DecodeAll(frame.Value, make([]byte, 0, h.FrameContentSize))
	if filter, ok := r.(p2p.MsgBytesFilter); ok && err == nil {
		err = filter.FilterMsgBytes(t.plain.ID, e.Src, plain)
	}
	m := proto.Clone(t.plain.MessageType)
	if err == nil {
		err = proto.Unmarshal(plain, m)
	}
	if err == nil {
		m, err = m.(p2p.Unwrapper).Unwrap()
	}
	if err == nil {
		r.Receive(p2p.Envelope{Src: e.Src, ChannelID: t.plain.ID, Message: m})
	}
	return err
}

// blockReactor is CometBFT's consensus reactor with compressed blocks.
type blockReactor struct {
	*consensus.Reactor
	data compressedChannel
}

// GetChannels implements p2p.Reactor.
func (r blockReactor) GetChannels() []*p2p.ChannelDescriptor {
	return append(r.Reactor.GetChannels(), r.data.descriptor())
}

// InitPeer implements p2p.Reactor. Only the gossip of the consensus sees the wrapped peer.
func (r blockReactor) InitPeer(p p2p.Peer) p2p.Peer {
	r.Reactor.InitPeer(compressingPeer{p})
	return p
}

// Receive implements p2p.Reactor.
func (r blockReactor) Receive(e p2p.Envelope) {
	if err := r.data.receive(r.Reactor, e); err != nil {
		r.Switch.StopPeerForError(e.Src, err)
	}
}

type compressingPeer struct{ p2p.Peer }

// Send implements p2p.Peer.
func (p compressingPeer) Send(e p2p.Envelope) bool { return p.Peer.Send(compress(p.Peer, e)) }
