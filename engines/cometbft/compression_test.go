package cometbft

import (
	"bytes"
	"net"
	"slices"
	"testing"

	"github.com/cometbft/cometbft/consensus"
	"github.com/cometbft/cometbft/mempool"
	"github.com/cometbft/cometbft/p2p"
	"github.com/cometbft/cometbft/p2p/conn"
	protomem "github.com/cometbft/cometbft/proto/tendermint/mempool"
	gogotypes "github.com/cosmos/gogoproto/types"
)

// channelPeer has listed one channel in its handshake.
type channelPeer struct {
	p2p.Peer
	channel byte
}

func (p channelPeer) NodeInfo() p2p.NodeInfo {
	return p2p.DefaultNodeInfo{Channels: []byte{p.channel}}
}

type txReactor struct {
	p2p.Reactor
	txs [][]byte
}

func (r *txReactor) Receive(e p2p.Envelope) { r.txs = e.Message.(*protomem.Txs).Txs }

func TestCompression(t *testing.T) {
	const id = mempool.MempoolChannel
	tx := bytes.Repeat([]byte("payment "), 1000)
	message := &protomem.Txs{Txs: [][]byte{tx}}
	plain := p2p.Envelope{ChannelID: id, Message: message}
	if got := compress(channelPeer{channel: id}, plain); got != plain {
		t.Errorf("a channel without a compressed form gets a %T", got.Message)
	}
	sent := compress(channelPeer{channel: id | compressedBit}, plain)
	frame := sent.Message.(*gogotypes.BytesValue).Value
	if len(frame) > len(tx)/10 {
		t.Errorf("%d bytes are sent for %d", len(frame), len(tx))
	}
	size := message.Wrap().(*protomem.Message).Size()
	for _, row := range []struct {
		name  string
		frame []byte
		limit int
		want  bool
	}{
		{"at the limit", frame, size, true},
		{"beyond it", frame, size - 1, false},
		{"beyond it by a second frame", slices.Concat(frame, frame), size, false},
		{"cut off", frame[:len(frame)-5], size, false},
		{"empty", nil, size, false},
		{"no message", compressor.EncodeAll(tx[:7], nil), size, false},
	} {
		r, c := &txReactor{}, compressedChannel{&p2p.ChannelDescriptor{
			ID: id, RecvMessageCapacity: row.limit, MessageType: &protomem.Message{},
		}}
		err := c.receive(r, p2p.Envelope{Message: &gogotypes.BytesValue{Value: row.frame}})
		if got := bytes.Equal(slices.Concat(r.txs...), tx); got != row.want || got != (err == nil) {
			t.Errorf("%s: received %t, %v", row.name, got, err)
		}
	}
}

// A message that exactly fills its last packet makes the longest packet of a channel.
func TestCompressedChannelsCarryFullPackets(t *testing.T) {
	for _, id := range []byte{mempool.MempoolChannel, consensus.DataChannel} {
		channel := compressedChannel{&p2p.ChannelDescriptor{ID: id, Priority: 1}}.descriptor()
		result := make(chan any, 3)
		connect := func(end net.Conn) *conn.MConnection {
			c := conn.NewMConnection(end, []*p2p.ChannelDescriptor{channel},
				func(byte, []byte) { result <- nil }, func(err any) { result <- err })
			c.SetLogger(c.Logger) // its channels have none until then
			if err := c.Start(); err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = c.Stop() })
			return c
		}
		from, to := net.Pipe()
		connect(to)
		full := make([]byte, conn.DefaultMConnConfig().MaxPacketMsgPayloadSize)
		connect(from).Send(channel.ID, full)
		if err := <-result; err != nil {
			t.Errorf("channel %#x: %v", channel.ID, err)
		}
	}
}

// No frame unpacks beyond the limit of its channel, and every transaction within it arrives.
func FuzzCompressedFrame(f *testing.F) {
	const id, limit = mempool.MempoolChannel, 4096
	c := compressedChannel{&p2p.ChannelDescriptor{
		ID: id, RecvMessageCapacity: limit, MessageType: &protomem.Message{},
	}}
	send := func(tx []byte) p2p.Envelope {
		plain := p2p.Envelope{ChannelID: id, Message: &protomem.Txs{Txs: [][]byte{tx}}}
		return compress(channelPeer{channel: id | compressedBit}, plain)
	}
	for _, size := range []int{0, 100, limit - 8, 100 * limit} {
		frame := send(make([]byte, size)).Message.(*gogotypes.BytesValue).Value
		f.Add(frame)
		f.Add(slices.Concat(frame, frame))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		r := &txReactor{}
		err := c.receive(r, p2p.Envelope{Message: &gogotypes.BytesValue{Value: b}})
		if n := len(slices.Concat(r.txs...)); n > limit || err != nil && r.txs != nil {
			t.Fatalf("received %d bytes, %v", n, err)
		}
		b = b[:min(len(b), limit-8)]
		if err := c.receive(r, send(b)); err != nil || !bytes.Equal(r.txs[0], b) {
			t.Fatalf("%x has arrived as %x, %v", b, r.txs, err)
		}
	})
}
