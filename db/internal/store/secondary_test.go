package store

import (
	"encoding/hex"
	"testing"
)

func TestSecondaryIndexBytes(t *testing.T) {
	complete := CompleteRecord(7, 9)
	for want, got := range map[string][]byte{
		"480069": complete.Key, "010000000000000007": complete.Value,
		"480070e3b0c44298fc1c14": AccountPrefix(IndexPlaced, AnyAccount),
		"480061ca978112ca1bbdca": AccountPrefix(IndexAltered, "a"),
		"480063":                 IndexPrefix(IndexCosigned), "48006e": IndexPrefix(IndexCreated),
		"480072": IndexPrefix(IndexReversed), "480062": IndexPrefix(IndexCalled),
		"480065": IndexPrefix(IndexEvents),
	} {
		if hex.EncodeToString(got) != want {
			t.Errorf("got %x, want %s", got, want)
		}
	}
	if key := AppendSpillKey(nil, []byte("a"), 1); SecondaryIndexOf(key) != 0 {
		t.Errorf("the spilled change %q is taken for a record of an index", key)
	}
}
