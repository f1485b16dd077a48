package cometbft

import (
	"context"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	abci "github.com/cometbft/cometbft/abci/types"

	"juno"
	"juno/datadir"
	"juno/internal/node"
)

// driven is a ledger whose blocks the test decides, as CometBFT would.
type driven struct {
	*node.Ledger
	t      testing.TB
	path   string
	node   *Node
	height int64
	*journal
}

// journal collects what a ledger has executed.
type journal struct {
	mu      sync.Mutex
	more    sync.Cond // of mu
	last    juno.Index
	entries []juno.Entry
	results []juno.Result
}

func newJournal() *journal {
	j := &journal{}
	j.more.L = &j.mu
	return j
}

// add is a node.Options.Answer.
func (j *journal) add(
	_ juno.Term, upto juno.Pos, entries []juno.Entry, results []juno.Result,
) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.entries, j.results = append(j.entries, entries...), append(j.results, results...)
	j.last = upto.Index
	j.more.Broadcast()
}

// take waits until the journal has what the ledger has executed, and returns what came since the
// last call.
func (j *journal) take(l *node.Ledger) ([]juno.Entry, []juno.Result) {
	j.mu.Lock()
	defer j.mu.Unlock()
	for j.last < l.Head().Index { // whoever submitted a command may be told before
		j.more.Wait()
	}
	entries, results := j.entries, j.results
	j.entries, j.results = nil, nil
	return entries, results
}

// drive opens the ledger in a directory. hook may put something between the application and its
// ports.
func drive(t testing.TB, path string, hook func(*node.EngineOptions)) *driven {
	t.Helper()
	return driveWith(t, path, hook, 0)
}

// driveWith does so with another size of the files of the log; 0 is that of the machine.
func driveWith(
	t testing.TB, path string, hook func(*node.EngineOptions), segmentBytes int64,
) *driven {
	t.Helper()
	dir, err := datadir.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	d := &driven{t: t, path: path, journal: newJournal()}
	d.Ledger, err = node.Open(path, node.Options{
		Answer: d.add, SegmentBytes: segmentBytes,
		Engine: node.Engine{
			Name: Name, Start: func(o node.EngineOptions) (node.Node, error) {
				if hook != nil {
					hook(&o)
				}
				d.node, err = newNode(&o, dir.Genesis, filepath.Join(path, HomeName))
				return d.node, err
			},
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	info, err := d.node.Info(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	d.height = max(info.LastBlockHeight, d.node.chain.document.InitialHeight-1)
	return d
}

// decide has a block executed that is the next one, after it has gone the way of a proposal.
func (d *driven) decide(now juno.Millis, txs ...[]byte) *abci.ResponseFinalizeBlock {
	d.t.Helper()
	ctx := d.t.Context()
	for _, tx := range txs[:min(1, len(txs))] {
		if r, err := d.node.CheckTx(ctx, &abci.RequestCheckTx{Tx: tx}); err != nil || r.Code != 0 {
			d.t.Fatalf("CheckTx: %v %v", r, err)
		}
	}
	p, err := d.node.PrepareProposal(ctx,
		&abci.RequestPrepareProposal{Txs: txs, Time: time.Now()})
	if err != nil || len(p.Txs) != len(txs) {
		d.t.Fatalf("PrepareProposal takes %d of %d transactions: %v", len(p.Txs), len(txs), err)
	}
	v, err := d.node.ProcessProposal(ctx, &abci.RequestProcessProposal{Txs: txs})
	if err != nil || !v.IsAccepted() {
		d.t.Fatalf("ProcessProposal: %v %v", v, err)
	}
	return d.finalize(now, txs...)
}

// finalize has a block executed that is the next one.
func (d *driven) finalize(now juno.Millis, txs ...[]byte) *abci.ResponseFinalizeBlock {
	d.t.Helper()
	d.height++
	r, err := d.node.FinalizeBlock(d.t.Context(), &abci.RequestFinalizeBlock{
		Height: d.height, Time: now.Time(), Txs: txs, Hash: make([]byte, juno.HashBytes),
	})
	if err != nil {
		d.t.Fatal(err)
	}
	if _, err := d.node.Commit(d.t.Context(), &abci.RequestCommit{}); err != nil {
		d.t.Fatal(err)
	}
	return r
}

// stateHash returns the hash of the state of a ledger.
func stateHash(t testing.TB, l *node.Ledger) juno.Hash {
	t.Helper()
	_, hash, err := l.StateHash(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	return hash
}

// newPair makes two directories of one ledger, which is kept by one voter.
func newPair(t testing.TB) (one, other string) {
	t.Helper()
	return newPairWith(t, datadir.Options{Clients: []string{"bank", "alice", "bob"}})
}

func newPairWith(t testing.TB, o datadir.Options) (one, other string) {
	t.Helper()
	base := t.TempDir()
	one, other = filepath.Join(base, "one"), filepath.Join(base, "other")
	if _, err := datadir.Create(one, o); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(other, os.DirFS(one)); err != nil {
		t.Fatal(err)
	}
	dir, err := datadir.Open(other)
	if err == nil {
		err = dir.SetEngine(Name)
	}
	if err != nil {
		t.Fatal(err)
	}
	return one, other
}

// transactionsOf returns the transactions that entries came in, and the time of each.
func transactionsOf(entries []juno.Entry) (txs [][]byte, times []juno.Millis) {
	for i := 0; i < len(entries); {
		count := 1
		if h, err := juno.ParseBatchHead(entries[i].Payload); err == nil &&
			entries[i].Type == juno.EntryBatchHead {
			count += h.Count
		}
		txs = append(txs, appendTransaction(nil, entries[i:i+count]))
		times = append(times, entries[i].Time)
		i += count
	}
	return txs, times
}

// TestSameOnBothEngines: the same commands give the same results and the same state on this engine
// and on Juno's own, whatever they are and however they fall into blocks.
func TestSameOnBothEngines(t *testing.T) {
	one, other := newPair(t)
	var now atomic.Int64
	now.Store(time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC).UnixMilli())
	said := newJournal()
	own, err := node.Open(one, node.Options{
		Clock:  func() juno.Millis { return juno.Millis(now.Load()) },
		Answer: said.add,
	})
	if err != nil {
		t.Fatal(err)
	}
	defer own.Close()
	comet := drive(t, other, nil)
	defer func() { comet.Close() }()
	random := rand.New(rand.NewPCG(*seed, 0))
	said.take(own) // both begin with an entry of their own
	spoken := newSpeaker(t, own, random)
	for stream := range *streams {
		for range 1 + random.IntN(4) {
			now.Add(int64(random.IntN(3)))
			spoken.say()
		}
		repeat(t, said, own, comet, random)
		if got, want := stateHash(t, comet.Ledger), stateHash(t, own); got != want {
			t.Fatalf("seed %d, stream %d: state %s, want %s", *seed, stream, got, want)
		}
		if random.IntN(200) == 0 { // a start must make no difference
			if err := comet.Close(); err != nil {
				t.Fatal(err)
			}
			comet = drive(t, other, nil)
			comet.height++ // the last block is executed already
		}
	}
	t.Logf("%d streams, up to entry %d, of %d commands %d refused", *streams, own.Head().Index,
		spoken.said, spoken.refused)
	if spoken.refused == 0 || spoken.refused == spoken.said {
		t.Error("the streams try nothing")
	}
}

// repeat gives what one ledger has executed to the other one, in blocks of any length, and compares
// the results.
func repeat(
	t *testing.T, said *journal, own *node.Ledger, comet *driven, random *rand.Rand,
) {
	t.Helper()
	entries, want := said.take(own)
	txs, times := transactionsOf(entries)
	for from := 0; from < len(txs); {
		to := from + 1
		for to < len(txs) && times[to] == times[from] && !bringsKey(txs[to-1]) &&
			random.IntN(4) > 0 {
			to++
		}
		comet.decide(times[from], txs[from:to]...)
		from = to
	}
	same, got := comet.take(comet.Ledger)
	if len(same) > 0 && same[0].Type == juno.EntryTermStart {
		same, got = same[1:], got[1:]
	}
	if len(same) != len(entries) {
		t.Fatalf("seed %d: %d entries, want %d", *seed, len(same), len(entries))
	}
	for i := range entries {
		if same[i].Index != entries[i].Index || !got[i].Agrees(&want[i]) {
			t.Fatalf("seed %d, entry %d: %+v at %d, want %+v", *seed, entries[i].Index, got[i],
				same[i].Index, want[i])
		}
	}
}

// bringsKey reports whether a transaction changes keys: a new one works from the next block on.
func bringsKey(tx []byte) bool {
	t, err := parseTransaction(tx)
	return err == nil && t.proposal.Entries()[0].Type == juno.EntryKeyOp
}
