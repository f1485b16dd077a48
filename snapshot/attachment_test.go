package snapshot

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"slices"
	"testing"
)

type bytesFile struct{ *bytes.Reader }

func (bytesFile) Close() error { return nil }

// withAttachment returns an export, followed by an attachment with n elements.
func withAttachment(t testing.TB, n int) (file []byte, start int) {
	dir := t.TempDir()
	makeSnapshot(t, dir, 50, n)
	s, err := openNewest(t, dir)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	b := bytes.NewBuffer(carrier(t, 1, 3))
	start = b.Len()
	if err := Attach(context.Background(), b, testGenesis(), s); err != nil {
		t.Fatal(err)
	}
	return b.Bytes(), start
}

// readAttached returns the manifest and the elements of a file's attachment, or nil.
func readAttached(file []byte) (all []string, _ error) {
	r := bytes.NewReader(file)
	s, err := OpenAttachment(context.Background(), bytesFile{r}, r.Size())
	if s == nil {
		return nil, err
	}
	all = []string{string(s.Manifest.Bytes())}
	for e, err := range s.Elements {
		if err != nil {
			return nil, err
		}
		all = append(all, string(e.Key)+"="+string(e.Value))
	}
	return all, s.Close()
}

func TestAttachmentRoundTrip(t *testing.T) {
	file, start := withAttachment(t, 3)
	got, err := readAttached(file)
	want := []string{"a/000000=value 0", "a/000001=value 1", "a/000002=value 2"}
	if err != nil || !slices.Equal(got[1:], want) {
		t.Errorf("got %q, %v", got, err)
	}
	if err := Import(t.Context(), bytes.NewReader(file), &received{}, nil); err != nil {
		t.Errorf("a reader of exports does not pass over it: %v", err)
	}
	if got, err := readAttached(file[:start]); got != nil || err != nil {
		t.Errorf("a plain export has the attachment %q, %v", got, err)
	}
	piece, end := file[start:], file[len(file)-attachmentEndBytes:]
	heads := hex.EncodeToString(slices.Concat(piece[:4], end[:8]))
	if heads != "5b2a4d185c2a4d1808000000" || string(piece[8:22]) != "juno carrier 2" {
		t.Errorf("the frames begin with %s, and the first piece with %q", heads, piece[8:22])
	}
}

func TestAttachmentInManyPieces(t *testing.T) {
	file, start := withAttachment(t, 100)
	want, _ := readAttached(file)
	var cut bytes.Buffer
	frames := &skippableWriter{w: &cut, magic: pieceMagic}
	contents := file[start+skippableHeadBytes : len(file)-attachmentEndBytes]
	for piece := range slices.Chunk(contents, 7) {
		_, _ = frames.Write(piece)
	}
	frames.magic = attachmentEndMagic
	_, _ = frames.Write(binary.LittleEndian.AppendUint64(nil, frames.bytes))
	if got, err := readAttached(cut.Bytes()); err != nil || !slices.Equal(got, want) {
		t.Errorf("got %d elements, want %d: %v", len(got), len(want), err)
	}
}

// A flipped bit is noticed by one of the two readers, or changes nothing.
func TestEveryBitOfAnAttachment(t *testing.T) {
	file, start := withAttachment(t, 3)
	want, _ := readAttached(file)
	for at := start; at < len(file); at++ {
		// The bits of the compressed contents are sampled, because Import has its own test.
		bits := []int{at % 8}
		if at < start+skippableHeadBytes || at >= len(file)-attachmentEndBytes {
			bits = []int{0, 1, 2, 3, 4, 5, 6, 7}
		}
		for _, bit := range bits {
			file[at] ^= 1 << bit
			got, err := readAttached(file)
			if err == nil && !slices.Equal(got, want) {
				err = Import(t.Context(), bytes.NewReader(file), &received{}, nil)
			} else if err == nil {
				err = ErrCorrupt
			}
			if !errors.Is(err, ErrCorrupt) {
				t.Errorf("byte %d, bit %d: got %q, %v", at-start, bit, got, err)
			}
			file[at] ^= 1 << bit
		}
	}
}

func FuzzAttachment(f *testing.F) {
	file, start := withAttachment(f, 3)
	f.Add(file)
	f.Add(file[start:])
	f.Add(file[len(file)-attachmentEndBytes:])
	f.Fuzz(func(t *testing.T, file []byte) {
		if _, err := readAttached(file); err != nil && !errors.Is(err, ErrCorrupt) {
			t.Errorf("%v is no ErrCorrupt", err)
		}
	})
}
