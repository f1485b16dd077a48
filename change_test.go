package juno

import (
	"encoding/hex"
	"reflect"
	"testing"
)

func TestHoldBytes(t *testing.T) {
	hold := &ModeChange{HoldDeadlines: true, Nonce: 7, Reason: "x"}
	if got := hex.EncodeToString(hold.Payload()); got != "0407017800" {
		t.Errorf("bytes %s", got)
	}
	if got, err := ParseModeChange(hold.Payload()); err != nil || !reflect.DeepEqual(got, hold) {
		t.Errorf("%+v, %v", got, err)
	}
}

func TestRecoveryFlags(t *testing.T) {
	next := EpochConfig{
		Epoch: 1, FirstLeader: 1, CheckpointEvery: 1,
		Voters: []Member{{ID: 1, Public: PublicKey{1}}},
	}
	plain := (&ConfigChange{Next: next, Predecessor: ClusterID{1}}).Payload()
	for flags := range byte(9) {
		payload := append(append([]byte{3}, plain[1:]...), flags)
		got, err := ParseConfigChange(payload)
		if (err != nil) != (flags == 0 || flags == 8) {
			t.Fatalf("flags %d: %v", flags, err)
		}
		if err == nil && (got.Halted != (flags&1 > 0) || got.HoldDeadlines != (flags&2 > 0) ||
			got.Rewound != (flags&4 > 0) || string(got.Payload()) != string(payload)) {
			t.Errorf("flags %d: %+v", flags, got)
		}
	}
}
