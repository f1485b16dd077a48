package cluster

import (
	"errors"
	"testing"

	"juno"
)

// slowStates begins checkpoints, and leaves it to the test to end them.
type slowStates struct {
	States
	inBatch bool
	done    func(juno.Hash)
	fail    func(error)
}

func (s *slowStates) BeginCheckpoint(
	_ juno.Pos, done func(juno.Hash), fail func(error),
) (bool, error) {
	s.done, s.fail = done, fail
	return !s.inBatch, nil
}

func TestBackgroundCheckpointReachesTheNode(t *testing.T) {
	var signed juno.Index
	var failure error
	s := &slowStates{inBatch: true}
	a := &applier{
		states: s, config: &juno.EpochConfig{CheckpointEvery: 10},
		executed: func(index juno.Index, _ juno.Hash) { signed = index },
		fail:     func(err error) { failure = err },
	}
	execute := func(index juno.Index) {
		if err := a.checkpoint([]juno.Entry{{Index: index}}, juno.Pos{Index: index}); err != nil {
			t.Fatal(err)
		}
	}
	execute(10)
	s.inBatch = false
	execute(11)
	execute(12)
	if signed != 0 {
		t.Fatalf("entry %d is signed before its state is durable", signed)
	}
	s.done(juno.Hash{})
	if signed != 11 {
		t.Errorf("entry %d is signed, want 11, where the batch has ended", signed)
	}
	execute(20)
	full := errors.New("the disk is full")
	s.fail(full)
	if !errors.Is(failure, full) || signed != 11 {
		t.Errorf("the node has failed with %v, and has signed entry %d", failure, signed)
	}
}
