package cometbft

import (
	"fmt"

	"github.com/cometbft/cometbft/consensus"
	"github.com/cometbft/cometbft/p2p"
	"github.com/cosmos/gogoproto/proto"
	gogotypes "github.com/cosmos/gogoproto/types"
	"github.com/klauspost/compress/zstd"
)

// compressedBit is set in the id of a CometBFT channel to give the id of its compressed form, whose
// messages are zstd frames. The channels for blocks and for transactions each have such a form. A
// peer lists its channels in the handshake, which shows whether a channel has one.
//
// Even small messages are compressed, because the order is kept only within a channel, and a
// block's proposal must arrive before its parts. The ids stay below 0x80, because CometBFT's size
// limit for a packet assumes an id of one varint byte.
const compressedBit = 0x04

// The options are constant, so the constructors do not fail.
var (
	compressor, _ = zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest),
		zstd.WithWindowSize(256<<10), zstd.WithSingleSegment(true))
	decompressor, _ = zstd.NewReader(nil, zstd.WithDecodeAllCapLimit(true))
)

// compressedChannel is the compressed form of a reactor's channel, which plain describes.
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

// compress returns a message in compressed form if the peer has a compressed channel for it, and
// otherwise unchanged.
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

// receive passes a message to a reactor. It first decompresses a message of the compressed channel,
// and applies the size limit and the filter of the plain channel to it.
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

// compressingPeer compresses the messages that Send sends to a peer, if the peer accepts that.
type compressingPeer struct{ p2p.Peer }

// Send implements p2p.Peer.
func (p compressingPeer) Send(e p2p.Envelope) bool { return p.Peer.Send(compress(p.Peer, e)) }
