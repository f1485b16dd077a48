package submit

import (
	"slices"
	"testing"

	"juno"
)

func TestRekeying(t *testing.T) {
	unknown, refused := juno.ErrUnknown, juno.ErrRefused
	before := []juno.Outcome{
		{Request: 1},
		{Request: 2, Err: refused},
		{Request: 3, Err: unknown},
		{Request: 9, Err: unknown},
		{Err: juno.ErrSigner},
	}
	for _, rotates := range []bool{false, true} {
		var key juno.PublicKey
		run := func(s *Submission, _ juno.Progress) []juno.Outcome {
			if rotates {
				key[0] = 1
			}
			switch [2]int{int(s.First), len(s.Commands)} {
			case [2]int{0, 5}:
				return slices.Clone(before)
			case [2]int{2, 2}:
				return []juno.Outcome{{Request: 2}, {Request: 3}}
			case [2]int{9, 1}:
				return []juno.Outcome{{Request: 9, Err: juno.ErrBusy}}
			}
			t.Fatalf("sent %d commands from %d on", len(s.Commands), s.First)
			return nil
		}
		want := slices.Clone(before)
		if rotates {
			want[1].Err, want[2].Err = nil, nil
		}
		run = Rekeying(run, func(bool) juno.PublicKey { return key })
		got := run(&Submission{Commands: make([]juno.Command, 5)}, nil)
		if !slices.Equal(got, want) {
			t.Errorf("rotates %v: got %+v", rotates, got)
		}
	}
}
