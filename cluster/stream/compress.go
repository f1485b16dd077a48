package stream

import (
	"bytes"
	"fmt"
	"sync"
	"weak"

	"github.com/klauspost/compress/zstd"

	"juno/internal/sys/network"
)

// If the handshake has negotiated compression, a frame that begins with zstd's magic number is a
// zstd frame that states its content size. Any other frame is uncompressed.

// compressBytesMin is the minimum length of a frame that is compressed to save space. Shorter
// frames consist mostly of hashes and signatures, which do not compress.
const compressBytesMin = 4 << 10

var zstdMagic = []byte{0x28, 0xb5, 0x2f, 0xfd}

// encoder and decoder return the zstd objects that all connections share. Their options are
// constant, so the constructors do not fail.
var (
	encoder = network.Shared(func() *zstd.Encoder {
		e, _ := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest),
			zstd.WithWindowSize(256<<10), zstd.WithSingleSegment(true), zstd.WithEncoderCRC(false))
		// The encoder creates its channels at its first use. That must happen here, where
		// network.Shared lets tests create them outside any synctest bubble.
		e.EncodeAll([]byte{0}, nil)
		return e
	})
	decoder = network.Shared(func() *zstd.Decoder {
		d, _ := zstd.NewReader(nil, zstd.WithDecodeAllCapLimit(true))
		return d
	})
)

// compressed is a channel whose long frames are compressed.
type compressed struct {
	Channel
	cache *compressCache
}

// compress returns a channel that compresses, if its handshake has negotiated that.
func (t *transport) compress(c Channel) Channel {
	if c.Compresses() {
		return compressed{c, &t.compressed}
	}
	return c
}

// Write implements Channel.
func (c compressed) Write(frame []byte) error {
	// An uncompressed frame that happens to begin with the magic number would be misread, so it is
	// always compressed.
	ambiguous := bytes.HasPrefix(frame, zstdMagic)
	if ambiguous || len(frame) >= compressBytesMin {
		if packed := c.cache.pack(frame); ambiguous || len(packed) < len(frame) {
			frame = packed
		}
	}
	return c.Channel.Write(frame)
}

// Read implements Channel. The limit applies to the frame both before and after decompression.
func (c compressed) Read(most int) ([]byte, error) {
	frame, err := c.Channel.Read(most)
	if err != nil || !bytes.HasPrefix(frame, zstdMagic) {
		return frame, err
	}
	var header zstd.Header
	if header.Decode(frame) != nil || !header.HasFCS {
		return nil, &FrameError{"a compressed frame without its size"}
	}
	if header.FrameContentSize > uint64(most) {
		return nil, TooLong(header.FrameContentSize, most)
	}
	plain, err := decoder().DecodeAll(frame, make([]byte, 0, header.FrameContentSize))
	if err != nil {
		return nil, &FrameError{fmt.Sprintf("a damaged compressed frame (%v)", err)}
	}
	return plain, nil
}

// compressCache lets a leader compress a frame of new entries once for all its connections, which
// all receive the same slice. Frames are identified by their address and length. The pointers are
// weak, so the cache keeps no frame in memory.
type compressCache struct {
	mu     sync.Mutex
	recent [8]weak.Pointer[compression]
	next   int
}

// compression is one frame with its compressed form, which packed computes at its first call.
type compression struct {
	plain  []byte
	packed func() []byte
}

func (c *compressCache) pack(frame []byte) []byte { return c.find(frame).packed() }

// find returns the cache's element for a frame. If there is none, it adds one in place of the
// oldest.
func (c *compressCache) find(frame []byte) *compression {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, p := range c.recent {
		if k := p.Value(); k != nil && len(k.plain) == len(frame) && &k.plain[0] == &frame[0] {
			return k
		}
	}
	k := &compression{frame, sync.OnceValue(func() []byte {
		return encoder().EncodeAll(frame, make([]byte, 0, len(frame)/2))
	})}
	c.recent[c.next], c.next = weak.Make(k), (c.next+1)%len(c.recent)
	return k
}
