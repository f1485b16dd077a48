package snapshot

import (
	"bufio"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"hash"
	"hash/crc32"
	"io"
	"strings"

	"github.com/klauspost/compress/zstd"

	"juno"
	"juno/internal/text/newer"
)

// An export file begins with the 16 bytes "juno carrier 2\n\x00" (3 in place of 2 in the cases that
// [Cargo.Fenced] describes), and then has one zstd stream. If there are checkpoints, the stream
// begins with a skippable frame: 0x184D2A5A and the length of the rest (4 each, little-endian),
// version 1 (1), certificates (each uvarint length and juno.AppendCheckpointCertificate), CRC-32C
// over all that (4).
//
// The contents of the stream are frames. A frame is type (1), length of the body (4, big-endian),
// body, CRC-32C over all that (4). In this order:
//
//	type  body
//	1     genesis (juno.AppendGenesis)
//	7     end of an epoch (juno.AppendEpochChange); one frame for each, in order
//	2     manifest; only where the entries do not begin with 1
//	3     elements: each uvarint length and key, uvarint length and value; many frames
//	4     entries: juno.AppendEntry, one after the other; many frames
//	5     record: kind (1), index (8), bytes; commit certificates and epochs, among the
//	      entries, each after the entry that it concerns
//	6     end: number of elements (8), of entries (8), SHA-256 over all frames before it (32)
//
// No frame is empty. Elements ascend by key, across frames too, and their number equals the
// manifest's. Entries begin right after the position in the manifest, after the export that this
// one continues, or with 1, and have no gaps. Nothing follows the end. The writer chooses how it
// divides the contents into frames, and the level of compression.

// An export file begins with one of these strings, whose digit is the version of the format.
// Version 1, which is still read, has no frames of epochs, and all records after all entries.
// Version 3 has the layout of version 2; see Cargo.Fenced.
const (
	exportMagic  = "juno carrier 2\n\x00"
	exportMagic3 = "juno carrier 3\n\x00"
	exportMagic1 = "juno carrier 1\n\x00"
)

type frameType uint8

const (
	frameGenesis  frameType = 1
	frameManifest frameType = 2
	frameElements frameType = 3
	frameEntries  frameType = 4
	frameRecord   frameType = 5
	frameEnd      frameType = 6
	frameEpoch    frameType = 7 // between genesis and manifest
)

var frameNames = [...]string{
	frameGenesis: "genesis", frameManifest: "manifest",
	frameElements: "elements", frameEntries: "entries", frameRecord: "record", frameEnd: "end",
	frameEpoch: "epoch",
}

// String names the frame in errors.
func (t frameType) String() string {
	if int(t) < len(frameNames) && frameNames[t] != "" {
		return frameNames[t]
	}
	return fmt.Sprintf("frame(%d)", uint8(t))
}

const (
	// frameBytesTarget is the size at which a frame of elements or entries is closed.
	frameBytesTarget = 256 << 10
	// frameBytesMax limits what a damaged length can make a reader allocate. It allows for a
	// genesis, a manifest, or a frame of the target size that ends with the largest entry or
	// element.
	frameBytesMax = 8 << 20
	// windowBytesMax bounds what a hostile zstd stream can make a reader allocate.
	windowBytesMax = 8 << 20
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// frameWriter writes the frames of an export file.
type frameWriter struct {
	zstd *zstd.Encoder
	sum  hash.Hash // over all frames
}

// newFrameWriter writes magic uncompressed, and starts the compressed stream after it. magic
// includes the frame of checkpoint certificates, if there is one.
func newFrameWriter(w io.Writer, magic string) (*frameWriter, error) {
	if _, err := io.WriteString(w, magic); err != nil {
		return nil, err
	}
	z, err := zstd.NewWriter(w, zstd.WithWindowSize(windowBytesMax/2), zstd.WithEncoderCRC(true))
	if err != nil {
		return nil, err
	}
	return &frameWriter{zstd: z, sum: sha256.New()}, nil
}

func (w *frameWriter) write(t frameType, body []byte) error {
	if len(body) > frameBytesMax {
		return fmt.Errorf("%s of %d bytes, at most %d", t, len(body), frameBytesMax)
	}
	head := juno.AppendU32([]byte{byte(t)}, uint32(len(body)))
	sum := crc32.Update(crc32.Checksum(head, castagnoli), castagnoli, body)
	tail := juno.AppendU32(nil, sum)
	for _, part := range [][]byte{head, body, tail} {
		w.sum.Write(part)
		if _, err := w.zstd.Write(part); err != nil {
			return err
		}
	}
	return nil
}

// abort releases the encoder of a stream that cannot be completed.
func (w *frameWriter) abort() {
	w.zstd.Reset(io.Discard) // so that closing writes nothing more to the file
	_ = w.zstd.Close()
}

// end writes the last frame and closes the stream.
func (w *frameWriter) end(elements, entries uint64) error {
	body := juno.AppendU64(juno.AppendU64(nil, elements), entries)
	if err := w.write(frameEnd, w.sum.Sum(body)); err != nil {
		return err
	}
	return w.zstd.Close()
}

// frameReader reads the frames of an export file.
type frameReader struct {
	r      *bufio.Reader
	zstd   *zstd.Decoder
	sum    hash.Hash
	offset int64  // the offset of the last frame read, in the uncompressed stream
	length int64  // the length of that frame
	before []byte // the SHA-256 of all frames before it
	// version is the layout of the file: 1, or 2 for the formats 2 and 3.
	version     int
	checkpoints []*juno.CheckpointCertificate
}

func newFrameReader(r io.Reader) (*frameReader, error) {
	magic := make([]byte, len(exportMagic))
	_, err := io.ReadFull(r, magic)
	version := 2
	switch {
	case err == nil && (string(magic) == exportMagic || string(magic) == exportMagic3):
	case err == nil && string(magic) == exportMagic1:
		version = 1
	default:
		// If a later release wrote the file, say so instead of calling it no export. The slice
		// drops the newline and the zero byte at the end of the magic string.
		name, newest := strings.TrimRight(string(magic), "\n\x00"), exportMagic3[:len(magic)-2]
		if err := newer.Format(name, newest); err != nil {
			return nil, fmt.Errorf("%w: %w", ErrCorrupt, err)
		}
		return nil, fmt.Errorf("%w: not a Juno export: it begins with %q, want %q", ErrCorrupt,
			magic, exportMagic)
	}
	buffered := bufio.NewReader(r)
	checkpoints, err := readCheckpoints(buffered)
	if err != nil {
		return nil, fmt.Errorf("%w: export before its contents: %w", ErrCorrupt, err)
	}
	z, err := zstd.NewReader(buffered, zstd.WithDecoderMaxWindow(windowBytesMax),
		zstd.WithDecoderConcurrency(1))
	if err != nil {
		return nil, err
	}
	return &frameReader{
		r: bufio.NewReaderSize(z, 1<<16), zstd: z, sum: sha256.New(), version: version,
		checkpoints: checkpoints,
	}, nil
}

func (r *frameReader) close() { r.zstd.Close() }

func (r *frameReader) corrupt(format string, args ...any) error {
	return fmt.Errorf("%w: export at byte %d of its contents: %w", ErrCorrupt, r.offset,
		fmt.Errorf(format, args...))
}

// next returns the next frame. The caller owns the body.
func (r *frameReader) next() (frameType, []byte, error) {
	r.before = r.sum.Sum(nil)
	r.offset, r.length = r.offset+r.length, 0
	var head [5]byte
	if _, err := io.ReadFull(r.r, head[:]); err != nil {
		return 0, nil, r.corrupt("it ends without an end frame: %w", err)
	}
	t, size := frameType(head[0]), binary.BigEndian.Uint32(head[1:])
	if t < frameGenesis || t > frameEpoch || size > frameBytesMax {
		return 0, nil, r.corrupt("%s of %d bytes, at most %d", t, size, frameBytesMax)
	}
	body := make([]byte, size+4)
	if _, err := io.ReadFull(r.r, body); err != nil {
		return 0, nil, r.corrupt("%s of %d bytes is cut off or damaged: %w", t, size, err)
	}
	r.sum.Write(head[:])
	r.sum.Write(body)
	want := binary.BigEndian.Uint32(body[size:])
	body = body[:size]
	got := crc32.Update(crc32.Checksum(head[:], castagnoli), castagnoli, body)
	if got != want {
		return 0, nil, r.corrupt("%s has checksum %08x, stored %08x", t, got, want)
	}
	r.length = int64(len(head)) + int64(size) + 4
	return t, body, nil
}

// checkEnd compares the end frame with what was read, and checks that nothing follows it.
func (r *frameReader) checkEnd(body []byte, elements, entries uint64) error {
	d := juno.NewDecoder(body)
	wantElements, wantEntries, sum := d.U64(), d.U64(), d.Hash()
	if err := d.Done(); err != nil {
		return r.corrupt("end: %w", err)
	}
	if wantElements != elements || wantEntries != entries {
		return r.corrupt("%d elements and %d entries came, the end says %d and %d", elements,
			entries, wantElements, wantEntries)
	}
	if got := juno.Hash(r.before); got != sum {
		return r.corrupt("the contents have SHA-256 %s, the end says %s", got, sum)
	}
	switch _, err := r.r.ReadByte(); {
	case err == nil:
		return r.corrupt("something follows the end")
	case !errors.Is(err, io.EOF):
		return r.corrupt("after the end: %w", err)
	}
	return nil
}
