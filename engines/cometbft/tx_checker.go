package cometbft

import (
	"crypto/sha256"
	"errors"
	"fmt"

	"juno"
	"juno/db/state"
)

// txChecker decides which transactions may follow the log. CheckTx, PrepareProposal,
// ProcessProposal and FinalizeBlock all use it, so they apply the same rules. Its prefix is the
// state of the log's keys, membership and request numbers, to which it appends entries on trial. It
// is not safe for concurrent use.
type txChecker struct {
	prefix *state.Prefix
	batch  *juno.BatchVerifier
	// seen has the recent transactions whose signatures were valid, so that they are not verified
	// again. The prefix still checks whether the key is valid.
	seen recent
	// large caches the newest transaction of more than forwardBytesMax until the next block.
	// CometBFT passes a transaction to the application several times, and parsing hashes all its
	// commands.
	large *transaction
	// tip is the end of the log, and time is the time of its last entry.
	tip  juno.Pos
	time juno.Millis
	// epoch is the epoch at the beginning of the block.
	epoch uint32
	// rounds is added to a block's height to give the round of its term; see Origin.Rounds.
	rounds int64
}

// errEnded refuses what would come after a change of the membership in its block. That change is
// the last entry of its epoch, and the validators have to sign the log's end right there.
var errEnded = errors.New("the epoch has ended: it has to wait for the next block")

// signaturesMax is how many signatures are verified together: more are not cheaper.
const signaturesMax = 512

func newTxChecker(prefix *state.Prefix, tip juno.Pos, time juno.Millis, rounds int64) txChecker {
	return txChecker{
		prefix: prefix, batch: juno.NewBatchVerifier(signaturesMax), tip: tip, time: time,
		rounds: rounds,
	}
}

// read parses transactions and verifies the signatures of clients, against the keys that the log
// has so far. So a new key works from the block after the one that adds it. For each transaction,
// read returns either the parsed form or an error.
func (c *txChecker) read(txs [][]byte) ([]*transaction, []error) {
	all, errs := make([]*transaction, len(txs)), make([]error, len(txs))
	var signed []int
	var envelopes []juno.Envelope
	for i, tx := range txs {
		t, err := c.parse(tx)
		if err == nil && t.steps > 0 && i > 0 {
			t, err = nil, errStepsPlace
		}
		if all[i], errs[i] = t, err; err != nil || t.steps > 0 || c.seen.has(t.key) {
			continue
		}
		if e, ok := t.proposal.Envelope(); ok { // the prefix verifies administrators
			signed, envelopes = append(signed, i), append(envelopes, e)
		}
	}
	next := c.prefix.Last() + 1
	for k, o := range c.prefix.Keyring().OpenAllWith(c.batch, envelopes, next) {
		i := signed[k]
		if o.Err != nil {
			all[i], errs[i] = nil, o.Err
			continue
		}
		c.seen.add(all[i].key)
	}
	return all, errs
}

// parse is parseTransaction, with the cache c.large.
func (c *txChecker) parse(tx []byte) (*transaction, error) {
	if len(tx) <= forwardBytesMax {
		return parseTransaction(tx)
	}
	if c.large != nil && c.large.key == sha256.Sum256(tx) {
		return c.large, nil
	}
	var err error
	c.large, err = parseTransaction(tx)
	return c.large, err
}

// take appends the entries of a transaction to the prefix, all or none, and returns them.
func (c *txChecker) take(t *transaction, height int64, now juno.Millis) ([]juno.Entry, error) {
	before := c.prefix.Last()
	payloads := t.entries()
	if c.prefix.Config().Epoch != c.epoch {
		return nil, errEnded
	}
	if t.steps > 0 {
		if err := c.checkSteps(); err != nil {
			return nil, err
		}
	}
	entries := make([]juno.Entry, 0, len(payloads))
	for i := range payloads {
		e := juno.Entry{
			Index: before + juno.Index(i) + 1, Term: c.termAt(height), Time: now,
			Type: payloads[i].Type, Payload: payloads[i].Payload,
		}
		if err := c.prefix.Append(&e); err != nil {
			c.prefix.TruncateTo(before)
			return nil, err
		}
		entries = append(entries, e)
	}
	return entries, nil
}

// begin appends the first entry of an empty log, whose payload is the hash of the block that the
// log begins with, and returns it. Both engines begin a log with an entry of that type, so the same
// commands have the same indexes.
func (c *txChecker) begin(height int64, hash []byte, now juno.Millis) ([]juno.Entry, error) {
	if c.prefix.Last() > 0 {
		return nil, nil
	}
	e := juno.Entry{
		Index: 1, Term: c.termAt(height), Time: now, Type: juno.EntryTermStart, Payload: hash,
	}
	return []juno.Entry{e}, c.prefix.Append(&e)
}

// termAt returns the term of the entries of a block: the epoch, and the height of the block plus
// c.rounds. It tells a restarted node which blocks its log holds, see beginning.heightOf.
func (c *txChecker) termAt(height int64) juno.Term {
	return juno.TermOf(c.prefix.Config().Epoch, uint32(c.rounds+height))
}

// attempt runs a function, and then removes the entries that it has appended to the prefix. If the
// log is empty, the function finds a stand-in for its first entry; see begin.
func (c *txChecker) attempt(run func()) {
	before := c.prefix.Last()
	defer func() { c.prefix.TruncateTo(before) }()
	c.epoch = c.prefix.Config().Epoch
	if _, err := c.begin(0, make([]byte, juno.HashBytes), c.time); err != nil {
		panic(fmt.Sprintf("the first entry of a log: %v", err))
	}
	run()
}

// try returns why a transaction cannot be the next one, or nil. Like choose and accept it uses the
// height 0, because the entries are removed again.
func (c *txChecker) try(t *transaction) (err error) {
	c.attempt(func() { _, err = c.take(t, 0, c.time) })
	return err
}

// choose returns those transactions that can follow the log in this order, within the budgets.
func (c *txChecker) choose(txs [][]byte) [][]byte {
	all, errs := c.read(txs)
	chosen, gas := make([][]byte, 0, len(txs)), budgets{}
	c.attempt(func() {
		for i, t := range all {
			if errs[i] != nil || !gas.admits(t, c.prefix.Keyring()) {
				continue
			}
			if _, err := c.take(t, 0, c.time); err == nil {
				chosen = append(chosen, txs[i])
			}
		}
	})
	return chosen
}

// accept returns nil if all transactions can follow the log in this order.
func (c *txChecker) accept(txs [][]byte) (err error) {
	all, errs := c.read(txs)
	c.attempt(func() {
		for i, t := range all {
			if err = errs[i]; err == nil {
				_, err = c.take(t, 0, c.time)
			}
			if err != nil {
				err = fmt.Errorf("transaction %d: %w", i, err)
				return
			}
		}
	})
	return err
}

// recent remembers the newest keys, at least recentMin and at most twice as many.
type recent struct{ young, old map[transactionKey]struct{} }

const recentMin = 1 << 16

func (r *recent) has(k transactionKey) bool {
	if _, ok := r.young[k]; ok {
		return true
	}
	_, ok := r.old[k]
	return ok
}

func (r *recent) add(k transactionKey) {
	if r.young == nil || len(r.young) >= recentMin {
		r.old, r.young = r.young, make(map[transactionKey]struct{})
	}
	r.young[k] = struct{}{}
}
