package cometbft

import (
	"bytes"
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"

	"juno"
	"juno/internal/node"
)

// application is the ledger as CometBFT's ABCI application.
//
// The term of an entry holds the height of its block, so after a crash the log shows the last block
// that added entries. CometBFT's own files may not have recorded its execution. So CometBFT is made
// to deliver that block again, unless the file of heights covers it. The method finalize then finds
// the block's entries in the log, and responds as before.
type application struct {
	abci.BaseApplication
	options *node.EngineOptions
	chain   *beginning
	// failed is called with an error that stops the node.
	failed func(error)
	log    *slog.Logger
	// peerLog is log without repeated messages. It takes those that peers can cause.
	peerLog *slog.Logger
	// changed is called after every block.
	changed func(*block)
	notary  *notary

	// keyring is a copy of the clients' keys. A copy is never modified, only replaced.
	keyring atomic.Pointer[juno.Keyring]
	// committed records up to which block CometBFT has committed; see heights.
	committed heights

	// writing is held while the log is written.
	writing sync.Mutex

	mu sync.Mutex // guards the rest
	txChecker
	deadlines
	waiting   waiting
	finalized int64 // height of the newest block that was executed
}

// codeRefused is the ABCI code of a refused transaction or query.
const codeRefused = 1

// Info implements abci.Application. At a start, CometBFT asks which block the application has
// executed last, and then delivers the later ones.
func (a *application) Info(
	ctx context.Context, _ *abci.RequestInfo,
) (*abci.ResponseInfo, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	held, err := a.height()
	if err != nil {
		return nil, err
	}
	r := &abci.ResponseInfo{Data: "juno " + a.options.Cluster.String()}
	// Report the block before the log's newest one, so that CometBFT delivers that one again.
	if held > a.chain.document.InitialHeight {
		r.LastBlockHeight = held - 1
	}
	// If the file of heights shows that CometBFT has committed that block, it need not be delivered
	// again. Later blocks up to the noted height have added no entries, so the state is the same.
	if noted := a.committed.read(); noted >= held && noted > 0 {
		_, state, err := a.options.StateHash(ctx)
		if err != nil {
			return nil, err
		}
		r.LastBlockHeight, r.LastBlockAppHash = noted, state[:]
	}
	return r, nil
}

// height returns the height of the block that has brought the ledger to the end of its log, or 0 if
// no block has added an entry yet.
func (a *application) height() (int64, error) {
	if a.tip.Index == 0 {
		return 0, nil
	}
	// The log ends at the origin of a ledger that has moved.
	if a.tip == a.chain.last || a.tip.Index == 0 {
		return 0, nil
	}
	// The log begins after an installed state, and has no entry yet.
	if a.tip.Index < a.options.Log.First() {
		return a.committed.last()
	}
	e, err := a.options.Log.Entry(a.tip.Index)
	return a.chain.heightOf(e.Term), err
}

// InitChain implements abci.Application.
func (a *application) InitChain(
	context.Context, *abci.RequestInitChain,
) (*abci.ResponseInitChain, error) {
	return &abci.ResponseInitChain{AppHash: a.chain.state[:]}, nil
}

// CheckTx implements abci.Application. A transaction that was valid may have become invalid since.
// The clients that wait for it then get the error, or its outcomes if the log has it already.
func (a *application) CheckTx(
	_ context.Context, r *abci.RequestCheckTx,
) (*abci.ResponseCheckTx, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	// The wake transaction is a dummy that makes CometBFT propose a block; see deadlines.wake.
	if a.wake != nil && bytes.Equal(r.Tx, a.wake) {
		return a.checkWake(), nil
	}
	all, errs := a.read([][]byte{r.Tx})
	err := errs[0]
	// Steps are added by the proposer of a block, and never come from the mempool.
	if err == nil && all[0].steps > 0 {
		all[0], err = nil, errStepsPlace
	}
	if err == nil {
		err = a.try(all[0])
	}
	if err == nil {
		return &abci.ResponseCheckTx{}, nil
	}
	if all[0] != nil {
		a.refuse(all[0], err)
	}
	return &abci.ResponseCheckTx{Code: codeRefused, Log: err.Error()}, nil
}

// PrepareProposal implements abci.Application.
func (a *application) PrepareProposal(
	_ context.Context, r *abci.RequestPrepareProposal,
) (*abci.ResponsePrepareProposal, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	return &abci.ResponsePrepareProposal{Txs: a.propose(r, time.Now())}, nil
}

// ProcessProposal implements abci.Application.
func (a *application) ProcessProposal(
	_ context.Context, r *abci.RequestProcessProposal,
) (*abci.ResponseProcessProposal, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	status := abci.ResponseProcessProposal_ACCEPT
	if a.accept(r.Txs) != nil {
		status = abci.ResponseProcessProposal_REJECT
	}
	return &abci.ResponseProcessProposal{Status: status}, nil
}

// Commit implements abci.Application. The block's entries have been durable since FinalizeBlock. An
// error in writing the file of heights is only logged, because returning it would stop CometBFT's
// consensus.
func (a *application) Commit(
	context.Context, *abci.RequestCommit,
) (*abci.ResponseCommit, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.warn(a.committed.commit(a.finalized))
	return &abci.ResponseCommit{}, nil
}

// warn logs an error, if there is one, in writing the file of heights or removing a temporary file.
func (a *application) warn(err error) {
	if err != nil {
		a.log.Warn("the next start executes more blocks again", "err", err)
	}
}
