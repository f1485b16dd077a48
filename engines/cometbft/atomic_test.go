package cometbft

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cometbft/cometbft/types"

	"juno"
)

// The settings of earlier releases allow transactions of 4 MiB.
func TestTheLargestAtomicBatchFitsABlock(t *testing.T) {
	_, path := newPair(t)
	l, _ := runAlone(t, path, nil, fmt.Sprint("max_tx_bytes = ", atomicBytesMax),
		fmt.Sprint("max_tx_bytes = ", transactionBytesMax))
	bank, err := l.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	texts := make([]string, juno.AtomicCommandsMax)
	for i := range texts {
		text := fmt.Sprint("CreateAccount a", i)
		texts[i] = text + strings.Repeat(" ", juno.AtomicTextBytesMax/len(texts)-len(text))
	}
	for _, want := range []juno.Status{juno.StatusOK, juno.StatusRefused} {
		outcomes, err := bank.SubmitEach(t.Context(), texts, juno.Atomic, nil)
		if err != nil {
			t.Fatal(err)
		}
		other := func(o juno.Outcome) bool { return o.Err != nil || o.Result.Status != want }
		if i := slices.IndexFunc(outcomes, other); i >= 0 {
			t.Fatalf("command %d: %+v, want %s", i, outcomes[i], want)
		}
	}
	room := types.MaxDataBytesNoEvidence(types.DefaultBlockParams().MaxBytes, juno.VotersMax)
	if room < atomicBytesMax+8 {
		t.Errorf("a block has room for %d bytes, want %d", room, atomicBytesMax)
	}
}

func TestOnlyAnAtomicBatchMakesALargeTransaction(t *testing.T) {
	commands := slices.Repeat([]juno.Command{{Text: strings.Repeat("x", 60_000)}}, 80)
	for _, atomic := range []bool{false, true} {
		sign := juno.SignBatch
		if atomic {
			sign = juno.SignAtomicBatch
		}
		head, payloads := sign(juno.NewPrivateKey([32]byte{1}), juno.ClusterID{2}, 1, commands)
		entries := []juno.Entry{{Type: juno.EntryBatchHead, Payload: head.Payload()}}
		for _, p := range payloads {
			entries = append(entries, juno.Entry{Type: juno.EntryCommand, Payload: p})
		}
		if _, err := parseTransaction(appendTransaction(nil, entries)); (err == nil) != atomic {
			t.Errorf("atomic %v: %v", atomic, err)
		}
	}
}
