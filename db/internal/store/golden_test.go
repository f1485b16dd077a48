package store

import (
	"encoding/hex"
	"testing"

	"juno"
	"juno/db/state"
)

// TestGoldenBytes holds the format of the store: these bytes are on disks.
func TestGoldenBytes(t *testing.T) {
	point := Point{
		Pos:  juno.Pos{Index: 0x0102, Hash: juno.Hash{0xaa}},
		Time: 0x0304, StateHash: juno.Hash{0xbb},
	}
	zeros := "00000000000000000000000000000000000000000000000000000000000000"
	block := make([]juno.Millis, TimeBlock)
	for i := range block {
		block[i] = 1000 + juno.Millis(i/128*300)
	}
	times := appendTimes(nil, block)
	cases := map[string]struct {
		got  []byte
		want string
	}{
		"result key":  {AppendResultKey(nil, 0x0102), "520000000000000102"},
		"time key":    {appendTimeKey(nil, 0x0102), "540000000000000102"},
		"request key": {AppendRequestKey(nil, "al", 0x0102), "51616c000000000000000102"},
		"bucket key": {
			AppendBucketKey(nil, []byte("bA\x00XXX"), 0x0102), "426241005858580000000102",
		},
		"sync point": {
			AppendPoint(nil, &point), "010000000000000102aa" + zeros + "0000000000000304bb" + zeros,
		},
		"first times":  {times[:4], "e8070000"},
		"middle times": {times[128:132], "00ac0200"},
	}
	for name, c := range cases {
		if got := hex.EncodeToString(c.got); got != c.want {
			t.Errorf("%s is %s, want %s", name, got, c.want)
		}
	}
	if got, err := ParsePoint(AppendPoint(nil, &point)); err != nil || got != point {
		t.Errorf("parsed %+v, %v, want %+v", got, err, point)
	}
	if n := len(times); n != 2+1+254+1 {
		t.Errorf("a block of times takes %d bytes", n)
	}
	if got, want := Version(7), uint64(8); got != want || IndexOf(got) != 7 {
		t.Errorf("version of entry 7 is %d, want %d", got, want)
	}
}

func FuzzStoreValues(f *testing.F) {
	f.Add(AppendPoint(nil, &Point{Time: 7}))
	f.Add(appendTimes(nil, make([]juno.Millis, TimeBlock)))
	f.Add(state.AppendBalance(nil, state.Balance{Amount: juno.NewAmount(-5), Changes: 1 << 40}))
	f.Add([]byte("\x80\x00\x04\x01\x00\x01\x05\x01\x04\x81\x00\x02\x06"))
	f.Fuzz(func(t *testing.T, b []byte) {
		_, _ = parseRun(b, 7) // never panics
		if p, err := ParsePoint(b); err == nil && string(AppendPoint(nil, &p)) != string(b) {
			t.Errorf("sync point %x parses and prints differently", b)
		}
		if block, err := parseTimes(b); err == nil && string(appendTimes(nil, block)) != string(b) {
			t.Errorf("times %x parse and print differently", b)
		}
		if v, err := state.ParseBalance(b); err == nil && ChangesOf(b) != v.Changes {
			t.Errorf("balance %x has %d changes, not %d", b, v.Changes, ChangesOf(b))
		}
		ChangesOf(b) // never panics
	})
}
