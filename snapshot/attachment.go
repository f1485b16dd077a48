package snapshot

import (
	"bufio"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"iter"

	"juno"
)

// An attachment is a snapshot that accompanies a history, and does not replace any of its entries.
// It follows an export file, or is a file of its own in an archive. It consists of skippable frames
// of zstd (RFC 8878, 3.1.2), so a reader of exports passes over it:
//
//	size  field
//	4     0x184D2A5B, little-endian
//	4     length of the piece, little-endian
//	…     a piece; these three fields are repeated
//	4     0x184D2A5C, little-endian
//	4     8, little-endian
//	8     number of bytes in the frames of pieces, little-endian
//
// The pieces together are an export file with a genesis and a snapshot, and without entries. That
// file has the version and the checksums.
const (
	pieceMagic, attachmentEndMagic = 0x184d2a5b, 0x184d2a5c
	skippableHeadBytes             = 8
	attachmentEndBytes             = skippableHeadBytes + 8
	// pieceBytes is the size of the pieces that Attach writes.
	pieceBytes = 1 << 20
)

// Stream is a snapshot whose elements can be read in order. Nothing about it is proven.
type Stream struct {
	Manifest *Manifest
	// Elements is like Snapshot.Elements.
	Elements iter.Seq2[Element, error]
	io.Closer
}

// Stream returns the snapshot as a Stream, which closes it.
func (s *Snapshot) Stream() *Stream { return &Stream{s.Manifest, s.Elements(), s} }

// Attach writes a snapshot of the ledger g as an attachment.
func Attach(ctx context.Context, w io.Writer, g *juno.Genesis, s *Snapshot) error {
	frames := &skippableWriter{w: w, magic: pieceMagic}
	pieces := bufio.NewWriterSize(frames, pieceBytes)
	err := Export(ctx, pieces, Cargo{
		Genesis: g, Snapshot: s,
		Entries: func(func(juno.Entry, error) bool) {},
		Records: func(func(juno.Record, error) bool) {},
	})
	if err = cmp.Or(err, pieces.Flush()); err != nil {
		return err
	}
	frames.magic = attachmentEndMagic
	_, err = frames.Write(binary.LittleEndian.AppendUint64(nil, frames.bytes))
	return err
}

// skippableWriter makes a skippable frame of each write.
type skippableWriter struct {
	w     io.Writer
	magic uint32
	bytes uint64
}

// Write implements io.Writer.
func (s *skippableWriter) Write(b []byte) (int, error) {
	head := binary.LittleEndian.AppendUint32(nil, s.magic)
	if _, err := s.w.Write(binary.LittleEndian.AppendUint32(head, uint32(len(b)))); err != nil {
		return 0, err
	}
	s.bytes += skippableHeadBytes + uint64(len(b))
	return s.w.Write(b)
}

// AttachmentFile is a file that may end with an attachment.
type AttachmentFile interface {
	io.ReaderAt
	io.Closer
}

// OpenAttachment reads the manifest of the attachment at the end of a file of size bytes. It
// returns nil if the file has none. The result closes the file; without a result, OpenAttachment
// does.
func OpenAttachment(ctx context.Context, file AttachmentFile, size int64) (_ *Stream, err error) {
	start, err := attachmentStart(file, size)
	if start < 0 {
		return nil, cmp.Or(err, file.Close())
	}
	read := func(to *attachmentReceiver) error {
		frames := io.NewSectionReader(file, start, size-attachmentEndBytes-start)
		pieces := &pieceReader{frames: bufio.NewReaderSize(frames, pieceBytes)}
		if err := Import(ctx, pieces, to, nil); err != nil && !errors.Is(err, errStop) {
			return fmt.Errorf("the attached snapshot: %w", err)
		}
		return nil
	}
	head := &attachmentReceiver{}
	if err := read(head); head.manifest == nil {
		return nil, errors.Join(cmp.Or(err, errNoSnapshot), file.Close())
	}
	elements := func(yield func(Element, error) bool) {
		if err := read(&attachmentReceiver{yield: yield}); err != nil {
			yield(Element{}, err)
		}
	}
	return &Stream{head.manifest, elements, file}, nil
}

var errNoSnapshot = fmt.Errorf("%w: an attachment must have a snapshot, and no entries", ErrCorrupt)

// attachmentStart returns the offset of a file's attachment, or -1 if there is none or an error.
func attachmentStart(file io.ReaderAt, size int64) (int64, error) {
	end := size - attachmentEndBytes
	if end < 0 {
		return -1, nil
	}
	var b [attachmentEndBytes]byte
	if n, err := file.ReadAt(b[:], end); n < len(b) {
		return -1, err
	}
	// zstd skips 16 magic numbers. All of them count here, so that a flipped bit cannot hide the
	// attachment from a verifier.
	magic, length := binary.LittleEndian.Uint32(b[:]), binary.LittleEndian.Uint64(b[8:])
	if magic>>4 != attachmentEndMagic>>4 || binary.LittleEndian.Uint32(b[4:]) != 8 {
		return -1, nil
	}
	if magic != attachmentEndMagic || length > uint64(end) {
		return -1, fmt.Errorf("%w: the last frame of the attached snapshot is damaged", ErrCorrupt)
	}
	return end - int64(length), nil
}

// pieceReader reads the pieces of an attachment as one file.
type pieceReader struct {
	frames io.Reader
	piece  io.LimitedReader
}

// Read implements io.Reader.
func (r *pieceReader) Read(b []byte) (int, error) {
	for r.piece.N == 0 {
		var head [skippableHeadBytes]byte
		if _, err := io.ReadFull(r.frames, head[:]); err != nil {
			return 0, err
		}
		if binary.LittleEndian.Uint32(head[:]) != pieceMagic {
			return 0, errors.New("a piece has a wrong magic number")
		}
		r.piece = io.LimitedReader{R: r.frames, N: int64(binary.LittleEndian.Uint32(head[4:]))}
	}
	n, err := r.piece.Read(b)
	if err == io.EOF && r.piece.N > 0 {
		err = errors.New("a piece is cut off")
	}
	return n, err
}

// attachmentReceiver passes the elements of an attachment to yield. If that is nil, it stops after
// the manifest.
type attachmentReceiver struct {
	manifest *Manifest
	yield    func(Element, error) bool
}

func (r *attachmentReceiver) Manifest(m *Manifest) error {
	r.manifest = m
	if r.yield == nil {
		return errStop
	}
	return nil
}

func (r *attachmentReceiver) Element(e Element) error {
	if !r.yield(e, nil) {
		return errStop
	}
	return nil
}

func (*attachmentReceiver) Genesis(*juno.Genesis) error   { return nil }
func (*attachmentReceiver) Epoch(*juno.EpochChange) error { return errNoSnapshot }
func (*attachmentReceiver) ManifestEnd() error            { return nil }
func (*attachmentReceiver) Entries([]juno.Entry) error    { return errNoSnapshot }
func (*attachmentReceiver) Record(juno.Record) error      { return errNoSnapshot }
func (*attachmentReceiver) End() error                    { return nil }
func (*attachmentReceiver) After() juno.Pos               { return juno.Pos{} }

func (*attachmentReceiver) Checkpoint(*juno.CheckpointCertificate) {}
