package cometbft

import (
	"context"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cometbft/cometbft/mempool"
	"github.com/cometbft/cometbft/types"
)

const (
	// gatherTick is how long the mempool must stay the same size before a block is proposed.
	gatherTick = 3 * time.Millisecond
	// gatherWithin is how long a block is held back at most. The others wait proposedWithin for it.
	gatherWithin = 200 * time.Millisecond
)

// PrepareProposal implements abci.Application. CometBFT asks for a block as soon as there is a
// transaction. It also asks right after a block that has changed the state, so that the new state
// hash gets signed. At that moment the clients of that block are about to send their next commands,
// which would have to wait for a nearly empty block. So the proposal is held back briefly, until no
// more transactions arrive.
func (n *Node) PrepareProposal(
	ctx context.Context, r *abci.RequestPrepareProposal,
) (*abci.ResponsePrepareProposal, error) {
	if n.comet != nil {
		r.Txs = gather(ctx, n.comet.Mempool(), r.MaxTxBytes)
	}
	return n.application.PrepareProposal(ctx, r)
}

// gather returns the transactions in the mempool once no more arrive, or after gatherWithin.
func gather(ctx context.Context, pool mempool.Mempool, bytesMax int64) [][]byte {
	ctx, cancel := context.WithTimeout(ctx, gatherWithin)
	defer cancel()
	look := time.NewTicker(gatherTick)
	defer look.Stop()
	// This call waits until the last block's transactions have left the mempool. The argument -1
	// means that there is no limit on gas.
	all := pool.ReapMaxBytesMaxGas(bytesMax, -1)
	for before := len(all); ctx.Err() == nil; {
		select {
		case <-look.C:
		case <-ctx.Done():
		}
		// An empty mempool does not end the wait, because the clients' next commands are still to
		// come.
		now := pool.Size()
		if now > 0 && now == before {
			break
		}
		before = now
	}
	return types.Txs(pool.ReapMaxBytesMaxGas(bytesMax, -1)).ToSliceOfBytes()
}
