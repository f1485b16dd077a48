package verify

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"juno"
)

func TestReceiptSizeBoundary(t *testing.T) {
	text, err := os.ReadFile("../internal/test/compat/testdata/ddd072e/cluster-receipt.json")
	if err != nil {
		t.Fatal(err)
	}
	text = append(text, bytes.Repeat([]byte{' '}, 32<<20+1-len(text))...)
	if _, err := juno.ParseReceipt(text[:32<<20]); err != nil {
		t.Errorf("32 MiB: %v", err)
	}
	if _, err := juno.ParseReceipt(text); err == nil || !strings.Contains(err.Error(), "at most") {
		t.Errorf("one byte more: %v", err)
	}
}

func TestCheckpointSizeBoundary(t *testing.T) {
	key := juno.NewPrivateKey([juno.SeedBytes]byte{1})
	head := TreeHead{Origin: OriginOf(juno.ClusterID{1}), Size: 8}
	signer, err := NewNoteKey(head.Origin, NoteByLog, key.Public())
	if err != nil {
		t.Fatal(err)
	}
	signed := func(extension int) []byte {
		text := head.String() + strings.Repeat("x", extension) + "\n"
		s := key.Sign([]byte(text))
		return []byte(text + "\n" + signer.SignatureLine(s[:]))
	}
	extension := 64<<10 - len(signed(0))
	_, at := OpenCheckpoint(signed(extension), signer)
	if _, above := OpenCheckpoint(signed(extension+1), signer); at != nil || above == nil {
		t.Errorf("64 KiB: %v; one byte more: %v", at, above)
	}
}
