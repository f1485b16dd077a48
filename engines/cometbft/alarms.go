package cometbft

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cometbft/cometbft/types"

	"juno"
	"juno/cluster"
)

// alarmsMax bounds the alarms that are kept. An alarm is a warning for the operator, which the
// node's status shows.
const alarmsMax = 100

// raise adds an alarm, unless it repeats the newest one.
func (n *Node) raise(at time.Time, text string) {
	n.watching.Lock()
	defer n.watching.Unlock()
	if len(n.alarms) > 0 && n.alarms[len(n.alarms)-1].Text == text {
		return
	}
	kept := slices.Clip(n.alarms[max(0, len(n.alarms)+1-alarmsMax):]) // readers hold the old slice
	n.alarms = append(kept, cluster.AlarmStatus{Time: juno.Millis(at.UnixMilli()), Text: text})
}

// FinalizeBlock implements abci.Application. It also raises alarms for the conflicting votes that
// the block carries. The validators that signed the block have verified their signatures.
func (n *Node) FinalizeBlock(
	ctx context.Context, r *abci.RequestFinalizeBlock,
) (*abci.ResponseFinalizeBlock, error) {
	for _, m := range r.Misbehavior {
		n.raise(r.Time, fmt.Sprintf("%s signed conflicting votes for block %d, as block %d "+
			"proves: its key runs twice or is stolen; replace it with juno node recover",
			n.nameOf(m.Validator.Address), m.Height, r.Height))
	}
	n.checkRecord(r.Height - 1)
	return n.application.FinalizeBlock(ctx, r)
}

// checkRecord detects a node that was started from an old copy of its directory, whose voting
// record lacks votes that the key has cast. height is the block whose commit has just arrived.
//
// It looks at the blocks above the height that the voting record had at the start, and finds the
// first one whose commit has a vote of this node. If that vote is older than the start, the record
// lacks it. The vote's time is needed because a node that catches up votes again for blocks that
// are long decided, so the height alone proves nothing.
func (n *Node) checkRecord(height int64) {
	comet := n.stores.Load()
	if comet == nil || height <= n.recorded {
		return
	}
	own := publicKey(n.Secret().Public()).Address()
	for _, vote := range cmp.Or(comet.blocks.LoadBlockCommit(height), &types.Commit{}).Signatures {
		if !bytes.Equal(vote.ValidatorAddress, own) {
			continue
		}
		if vote.Timestamp.Before(n.started) {
			n.raise(time.Now(), "the key of this node has cast votes that its voting record "+
				"lacks, as in an old copy: give it a new key with juno node recover")
		}
		// Only the first vote is checked, so all later calls return at once.
		n.recorded = math.MaxInt64
	}
}

// nameOf returns the name of the voter that has a validator's address.
func (n *Node) nameOf(validator []byte) string {
	for _, m := range n.status.Load().Config.Voters {
		if bytes.Equal(publicKey(m.Public).Address(), validator) {
			return m.ID.String()
		}
	}
	return fmt.Sprintf("the former validator %X", validator)
}
