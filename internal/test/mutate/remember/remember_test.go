package remember

import (
	"encoding/binary"
	"testing"
)

// TestAnswers shows that every question gets its own answer, whatever is forgotten meanwhile, and
// that the newest questions are asked once.
func TestAnswers(t *testing.T) {
	var a Answers[uint64]
	calls := 0
	ask := func(n uint64) uint64 {
		return a.Of(func() uint64 { calls++; return n }, binary.BigEndian.AppendUint64(nil, n))
	}
	const asked = 5*answersMax/2 + 1
	for n := range uint64(asked) {
		if got := ask(n); got != n {
			t.Fatalf("answer %d, want %d", got, n)
		}
	}
	if len(a.recent) > answersMax || len(a.older) > answersMax {
		t.Errorf("%d and %d answers are kept, want at most %d", len(a.recent), len(a.older),
			answersMax)
	}
	calls = 0
	for n := uint64(asked - answersMax); n < asked; n++ {
		if got := ask(n); got != n {
			t.Fatalf("answer %d, want %d", got, n)
		}
	}
	if calls != 0 {
		t.Errorf("%d of the newest %d answers were forgotten", calls, answersMax)
	}
	// The same bytes, cut elsewhere, are other arguments.
	for want, arguments := range [][][]byte{
		{[]byte("ab"), []byte("c")}, {[]byte("a"), []byte("bc")}, {[]byte("abc")},
	} {
		if got := a.Of(func() uint64 { return uint64(want) }, arguments...); got != uint64(want) {
			t.Errorf("answer %d to %q, want %d", got, arguments, want)
		}
	}
}
