package vfs

import (
	"bytes"
	"errors"
	"io"
	"math/rand/v2"
	"testing"
)

func TestReadStoredAt(t *testing.T) {
	f, data := createOS(t, "a"), make([]byte, 2*directBytes+100)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	if _, err := f.Write(data); err != nil {
		t.Fatal(err)
	}
	for _, offset := range []int{0, 1, directBytes - 1, directBytes, len(data) - 1, len(data)} {
		p := make([]byte, directBytes+7)
		n, err := f.ReadStoredAt(p, int64(offset))
		if errors.Is(err, errors.ErrUnsupported) {
			t.Skip("this file system has no direct I/O")
		}
		want := data[offset:min(offset+len(p), len(data))]
		if !bytes.Equal(p[:n], want) || (err == io.EOF) != (n < len(p)) {
			t.Errorf("at %d: got %d bytes, %v, want the %d that were written", offset, n, err,
				len(want))
		}
	}
}
