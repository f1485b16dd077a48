package cometbft

import (
	"context"
	"errors"
	"fmt"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"

	"juno"
	"juno/cluster"
)

// block is a block that CometBFT has decided, with the entries that it adds to the log and their
// results.
type block struct {
	height  int64
	time    time.Time
	taken   []taken // one for each transaction
	entries []juno.Entry
	results []juno.Result // one for each entry
	// before is the membership in force before the block.
	before *juno.EpochConfig
}

// taken locates a transaction in its block: at is the position of its first entry, and count the
// number of its entries, which is 0 if it was refused.
type taken struct {
	transaction *transaction
	at, count   int
}

// FinalizeBlock implements abci.Application. An error stops CometBFT's consensus, and the node.
func (a *application) FinalizeBlock(
	ctx context.Context, r *abci.RequestFinalizeBlock,
) (*abci.ResponseFinalizeBlock, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	response, err := a.finalize(ctx, r)
	if err != nil {
		err = fmt.Errorf("execute block %d: %w", r.Height, err)
		a.failed(err)
	}
	return response, err
}

func (a *application) finalize(
	ctx context.Context, r *abci.RequestFinalizeBlock,
) (*abci.ResponseFinalizeBlock, error) {
	held, err := a.height()
	if err != nil {
		return nil, err
	}
	b := &block{height: r.Height, time: r.Time, before: a.prefix.Config()}
	// held is the height of the newest block in the log. After a restart CometBFT may deliver that
	// block again, and it must not be executed twice.
	switch {
	case r.Height < held:
		return nil, fmt.Errorf("the log goes on to block %d already: the blocks of CometBFT are "+
			"older than the log, put both back from the same backup", held)
	case r.Height == held:
		err = a.recall(b, r.Txs)
	default:
		err = a.extend(b, r)
	}
	if err != nil {
		return nil, err
	}
	_, state, err := a.options.StateHash(ctx)
	if err != nil {
		return nil, err
	}
	// The block has ended, so the cache of one large parsed transaction is emptied.
	a.finalized, a.large = r.Height, nil
	response := &abci.ResponseFinalizeBlock{
		AppHash: state[:], ValidatorUpdates: b.updates(a.prefix.Config(), a.prefix.Rules()),
	}
	for _, t := range b.taken {
		response.TxResults = append(response.TxResults, b.result(t))
	}
	a.answer(b)
	return response, nil
}

// extend brings the transactions of a block into the log, and executes them when they are durable.
func (a *application) extend(b *block, r *abci.RequestFinalizeBlock) error {
	// The times of entries never decrease.
	now := max(juno.Millis(r.Time.UnixMilli()), a.time)
	a.epoch = a.prefix.Config().Epoch
	all, errs := a.read(r.Txs)
	b.taken = make([]taken, len(all))
	for i, t := range all {
		if errs[i] != nil {
			continue
		}
		// An empty log first gets an entry that belongs to no transaction; see txChecker.begin.
		if a.prefix.Last() == 0 {
			first, err := a.begin(r.Height, r.Hash, now)
			if err != nil {
				return err
			}
			b.entries = first
		}
		entries, err := a.take(t, r.Height, now)
		if err != nil {
			// Every node skips this transaction in the same way.
			continue
		}
		b.taken[i] = taken{t, len(b.entries), len(entries)}
		b.entries = append(b.entries, entries...)
	}
	if len(b.entries) == 0 {
		return nil
	}
	tip := a.tip
	for i := range b.entries {
		tip = juno.Pos{Index: b.entries[i].Index, Hash: b.entries[i].ChainHash(tip.Hash)}
	}
	if err := a.commit(cluster.Group{Entries: b.entries, Tip: tip}); err != nil {
		return err
	}
	a.time = now
	return a.apply(b)
}

// commit writes and syncs entries that the prefix has accepted. They are then never rolled back.
func (a *application) commit(g cluster.Group) error {
	a.writing.Lock()
	defer a.writing.Unlock()
	if err := a.options.Log.Write(g); err != nil {
		return err
	}
	if err := a.options.Log.Sync(); err != nil {
		return err
	}
	a.tip = g.Tip
	a.prefix.Committed(g.Tip.Index)
	a.options.Log.Committed(g.Tip.Index)
	return nil
}

var errNotTheBlock = errors.New("the log holds another block of that height")

// recall reads a block back from the log, because it was executed before a crash or a stop. A
// transaction that was refused then is recognized by the absence of its entries.
func (a *application) recall(b *block, txs [][]byte) error {
	// Search backwards for the first entry of the block.
	first := a.tip.Index
	for ; first > a.options.Log.First(); first-- {
		e, err := a.options.Log.Entry(first - 1)
		if err != nil {
			return err
		}
		if a.chain.heightOf(e.Term) != b.height {
			break
		}
	}
	for index := first; index <= a.tip.Index; index++ {
		e, err := a.options.Log.Entry(index)
		if err != nil {
			return err
		}
		r, err := a.options.Machine.Result(index)
		if err != nil {
			return err
		}
		b.entries, b.results = append(b.entries, e), append(b.results, r)
	}
	// Match the transactions with the entries, in order. next is the first entry that is not
	// matched yet.
	next := 0
	if first == 1 {
		// The first entry of the log belongs to no transaction; see txChecker.begin.
		next = 1
	}
	for _, tx := range txs {
		t, err := parseTransaction(tx)
		if err != nil || !startsWith(b.entries[next:], t.entries()) {
			b.taken = append(b.taken, taken{})
			continue
		}
		count := len(t.entries())
		b.taken = append(b.taken, taken{t, next, count})
		next += count
	}
	if next != len(b.entries) {
		return fmt.Errorf("%w: entry %d is of no transaction", errNotTheBlock,
			b.entries[next].Index)
	}
	b.before = a.options.MembershipAt(first - 1)
	return nil
}

// startsWith reports whether entries begin with the wanted ones, by type and payload.
func startsWith(entries, wanted []juno.Entry) bool {
	if len(entries) < len(wanted) {
		return false
	}
	for i := range wanted {
		if entries[i].Type != wanted[i].Type || string(entries[i].Payload) !=
			string(wanted[i].Payload) {
			return false
		}
	}
	return true
}

// result returns the result of a transaction, which the validators sign in the next header.
func (b *block) result(t taken) *abci.ExecTxResult {
	if t.count == 0 {
		return &abci.ExecTxResult{Code: codeRefused}
	}
	leaves := make([]juno.Hash, 0, t.count)
	for i := t.at; i < t.at+t.count; i++ {
		leaves = append(leaves, resultLeaf(b.entries[i].Index, &b.results[i]))
	}
	root := juno.MerkleRoot(leaves)
	return &abci.ExecTxResult{Data: root[:]}
}

// resultLeaf returns the leaf of one entry in the Merkle tree of a transaction's result: its index
// (8) and the hash of its result.
func resultLeaf(index juno.Index, r *juno.Result) juno.Hash {
	hash := r.Hash()
	return juno.MerkleLeaf(append(juno.AppendU64(nil, uint64(index)), hash[:]...))
}
