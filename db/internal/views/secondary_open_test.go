package views

import (
	"bytes"
	"encoding/hex"
	"math/rand/v2"
	"testing"

	"juno"
	"juno/db/internal/store"
)

func TestOpenNodeBytes(t *testing.T) {
	node := openNode{0: 1, 9: 300, 63: 2}
	got := hex.EncodeToString(append(openPlace{1, 5}.key(), appendOpenNode(nil, &node)...))
	if want := "48006f" + "01" + "0000000000000005" + "8000000000000201" + "01ac0202"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func FuzzOpenNode(f *testing.F) {
	f.Add(appendOpenNode(nil, &openNode{}))
	f.Add(appendOpenNode(nil, &openNode{3: 1 << 31}))
	f.Add([]byte{0, 0, 0, 0, 0, 0, 0, 1, 0})
	f.Fuzz(func(t *testing.T, b []byte) {
		node, err := parseOpenNode(b)
		if err == nil && !bytes.Equal(appendOpenNode(nil, &node), b) {
			t.Errorf("%x is not canonical", b)
		}
	})
}

// The gaps between the entries are of every size, so that all levels are used.
func TestOpenTreeEqualsAList(t *testing.T) {
	s, err := store.Open(t.TempDir(), store.SmallMemTableBytes, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	const never = 1 << 60
	w, r, at := newOpenWriter(s), rand.New(rand.NewPCG(1, 2)), juno.Index(0)
	var holds []span
	var moments []juno.Index
	for range 400 {
		at += 1 + juno.Index(r.Int64N(1<<r.IntN(43)))
		records, err := w.advance(nil, at)
		if err != nil || s.Write(records) != nil {
			t.Fatal(err)
		}
		if r.IntN(2) == 0 { // the others are then read from the store
			clear(w.nodes)
		}
		if i := r.IntN(2*len(holds) + 1); i < len(holds) && holds[i].to == never {
			holds[i].to = at
			w.add(holds[i].from, -1)
		} else {
			holds = append(holds, span{at, never})
			w.add(at, 1)
		}
		moments = append(moments, store.BlockStart(store.BlockOf(at)))
	}
	for _, end := range moments[1:] {
		reader, from := &openReader{store: s, at: max(end, 1) - 1}, juno.Index(0)
		for _, h := range append(holds, span{end, never}) {
			if h.from > end || h.to < end || h.from < from {
				continue
			}
			if got, err := reader.next(from); got != h.from || err != nil {
				t.Fatalf("before %d, from %d: %d, %v, want %d", end, from, got, err, h.from)
			}
			from = h.from + 1
		}
	}
}
