package stream

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"slices"
	"testing"
)

// loop is a channel that reads the frame that it has written.
type loop struct {
	Channel
	frame []byte
}

func (l *loop) Write(frame []byte) error { l.frame = frame; return nil }
func (l *loop) Read(int) ([]byte, error) { return l.frame, nil }

func TestCompressedFrames(t *testing.T) {
	noise := make([]byte, 2*compressBytesMin)
	_, _ = rand.NewChaCha8([32]byte{}).Read(noise)
	for name, c := range map[string]struct {
		frame  []byte
		packed bool
	}{
		"short":        {make([]byte, compressBytesMin-1), false},
		"at the limit": {make([]byte, compressBytesMin), true},
		"longest":      {make([]byte, 25<<20), true},
		"noise":        {noise, false},
		"ambiguous":    {zstdMagic, true},
	} {
		wire := &loop{}
		channel := compressed{wire, &compressCache{}}
		_ = channel.Write(c.frame)
		if packed := !bytes.Equal(wire.frame, c.frame); packed != c.packed {
			t.Errorf("%s: compressed is %v", name, packed)
		}
		if got, err := channel.Read(len(c.frame)); err != nil || !bytes.Equal(got, c.frame) {
			t.Errorf("%s: %d bytes, %v; want %d", name, len(got), err, len(c.frame))
		}
		if _, err := channel.Read(len(c.frame) - 1); c.packed && !errors.As(err, new(*FrameError)) {
			t.Errorf("%s beyond the limit: %v", name, err)
		}
	}
}

func TestAFrameIsCompressedOnce(t *testing.T) {
	cache, frame := &compressCache{}, make([]byte, 2*compressBytesMin)
	first := cache.find(frame)
	if cache.find(frame[:compressBytesMin]) == first || cache.find(frame) != first {
		t.Error("the cache does not go by the address and the length of a frame")
	}
}

func FuzzCompressedFrame(f *testing.F) {
	const most = 8 << 10
	packed := encoder().EncodeAll(make([]byte, most), nil)
	f.Add(packed)
	f.Add(packed[:len(packed)-1])
	f.Add(slices.Concat(packed, packed)) // only the first size is in the header
	f.Add(zstdMagic)
	f.Fuzz(func(t *testing.T, frame []byte) {
		got, err := compressed{Channel: &loop{frame: frame}}.Read(most)
		if len(got) > max(most, len(frame)) || err != nil && !errors.As(err, new(*FrameError)) {
			t.Errorf("%d bytes, %v", len(got), err)
		}
	})
}
