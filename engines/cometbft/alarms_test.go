package cometbft

import (
	"strings"
	"testing"

	cmtproto "github.com/cometbft/cometbft/proto/tendermint/types"
	"github.com/cometbft/cometbft/types"

	"juno"
	"juno/internal/test/testcluster"
)

// TestConflictingVotes gives CometBFT two votes of one validator, whose evidence it puts into a
// block.
func TestConflictingVotes(t *testing.T) {
	_, path := newPair(t)
	_, n := runAlone(t, path, nil, `_interval = "5s"`, `_interval = "100ms"`)
	testcluster.Await(t, "blocks", func() bool { return n.done.Load() > 2 })
	if alarms := n.Status().Alarms; len(alarms) > 0 {
		t.Fatalf("a correct node has the alarms %v", alarms)
	}
	vote := func(block juno.Hash) *types.Vote {
		key, parts := privateKey(n.Secret()), types.PartSetHeader{Total: 1, Hash: block[:]}
		v := &types.Vote{
			Type: cmtproto.PrevoteType, Height: 2, ValidatorAddress: key.PubKey().Address(),
			BlockID: types.BlockID{Hash: block[:], PartSetHeader: parts},
		}
		v.Signature, _ = key.Sign(types.VoteSignBytes(n.chain.document.ChainID, v.ToProto()))
		return v
	}
	n.comet.EvidencePool().ReportConflictingVotes(vote(juno.Hash{1}), vote(juno.Hash{2}))
	testcluster.Await(t, "an alarm", func() bool { return len(n.Status().Alarms) > 0 })
	const want = "node1 signed conflicting votes for block 2,"
	if got := n.Status().Alarms[0].Text; !strings.HasPrefix(got, want) {
		t.Errorf("got the alarm %q, want %q", got, want)
	}
}
