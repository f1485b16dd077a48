package statecheck

import (
	"bytes"
	"encoding/hex"
	"slices"
	"strings"
	"testing"

	"juno"
)

func TestCompare(t *testing.T) {
	// Each letter is a node's state, beginning with the node that compares. A dash is no report,
	// and observers follow the bar.
	for states, want := range map[string]string{
		"aaaa": "same", "abaa": "same", "abbb": "differs", "abb-": "differs", "aabb": "differs",
		"ab--": "", "abc-": "", "aa--": "", "ab--|bb": "", "abb": "differs", "ab": "",
		"aab": "same", "aa": "same", "aaaaabb": "same", "aaaabbb": "differs", "a|b": "",
	} {
		table, config := Table{}, &juno.EpochConfig{}
		for i, state := range []byte(states) {
			id := juno.NodeID(i + 1)
			if !strings.Contains(states[:i+1], "|") {
				config.Voters = append(config.Voters, juno.Member{ID: id})
			}
			if state != '-' {
				s := Sample{juno.Pos{Index: 7}, juno.Hash{state}}
				table.Add(id, s, s, Sample{Pos: juno.Pos{Index: juno.Index(8 + i)}})
			}
		}
		got := ""
		if v := table.Compare(1, config); v != nil && v.Err() != nil {
			got = "differs"
		} else if v != nil {
			got = "same"
		}
		if got != want {
			t.Errorf("%s: %q, want %q", states, got, want)
		}
	}
}

func TestTableIsBounded(t *testing.T) {
	table := Table{}
	for i := range juno.Index(samplesKept + 1) {
		table.Add(1, Sample{Pos: juno.Pos{Index: i}})
	}
	if got := table[1]; len(got) != samplesKept || got[0].Pos.Index != 1 {
		t.Errorf("%d samples from %s on", len(got), got[0].Pos)
	}
	frame := table.Report(1).Seal(key, juno.ClusterID{})
	if r, ok := Open(frame, member, juno.ClusterID{}); !ok || len(r.Samples) != samplesSent {
		t.Errorf("the longest report opens as %v, %v", r, ok)
	}
}

var (
	key    = juno.NewPrivateKey([32]byte{1})
	member = juno.Member{ID: 1, Public: key.Public()}
	report = Report{1, []Sample{{juno.Pos{Index: 7, Hash: juno.Hash{2}}, juno.Hash{3}}}}
)

func TestFrame(t *testing.T) {
	frame, zeros := report.Seal(key, juno.ClusterID{}), strings.Repeat("00", 31)
	want := "2001" + "00000001" + "01" + "0000000000000007" + "02" + zeros + "03" + zeros
	if got := hex.EncodeToString(frame[:len(frame)-juno.SignatureBytes]); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if _, ok := Open(frame, member, juno.ClusterID{1}); ok {
		t.Error("another ledger accepts it")
	}
	for i := range frame {
		changed := slices.Clone(frame)
		changed[i] ^= 1
		if _, ok := Open(changed, member, juno.ClusterID{}); ok {
			t.Errorf("accepted with byte %d changed", i)
		}
	}
}

func FuzzOpen(f *testing.F) {
	f.Add(report.Seal(key, juno.ClusterID{}))
	f.Fuzz(func(t *testing.T, frame []byte) {
		r, ok := Open(frame, member, juno.ClusterID{})
		if ok && !bytes.Equal(r.Seal(key, juno.ClusterID{}), frame) {
			t.Errorf("%x is not canonical", frame)
		}
	})
}
