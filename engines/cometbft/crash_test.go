package cometbft

import (
	"bytes"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	abci "github.com/cometbft/cometbft/abci/types"

	"juno"
	"juno/cluster"
	"juno/internal/node"
)

// decided is a block, and what the application has to say of it whenever it is asked.
type decided struct {
	time     juno.Millis
	txs      [][]byte
	response []byte
}

// spy calls at between any two steps of an application.
type spy struct{ at func() }

func (s *spy) hook(o *node.EngineOptions) {
	o.Log, o.Machine = spyLog{o.Log, s}, spyMachine{o.Machine, s}
}

type spyLog struct {
	cluster.Log
	*spy
}

func (l spyLog) Write(g cluster.Group) error {
	l.at()
	defer func() { l.at() }()
	return l.Log.Write(g)
}

func (l spyLog) Sync() error {
	defer func() { l.at() }()
	return l.Log.Sync()
}

type spyMachine struct {
	cluster.Machine
	*spy
}

func (m spyMachine) Apply(entries []juno.Entry) ([]juno.Result, error) {
	defer func() { m.at() }()
	return m.Machine.Apply(entries)
}

func (m spyMachine) ApplySome(entries []juno.Entry) ([]juno.Result, error) {
	return m.Apply(entries)
}

func (spyMachine) Due() (juno.Millis, bool) { return 0, false }

// stepsOfBlock is how often a spy is called during a block with entries.
const stepsOfBlock = 7

// TestCrashes: whatever a crash leaves, between any two steps, the blocks that CometBFT has
// executed after the start lead to the same answers and the same state, and nothing is executed
// twice.
func TestCrashes(t *testing.T) {
	one, other := newPair(t)
	blocks := record(t, one)
	random := rand.New(rand.NewPCG(*seed, 1))
	for point := range stepsOfBlock {
		for _, computed := range []bool{true, false} {
			from, left := filepath.Join(t.TempDir(), "from"), filepath.Join(t.TempDir(), "left")
			if err := os.CopyFS(from, os.DirFS(other)); err != nil {
				t.Fatal(err)
			}
			crashIn := 1 + random.IntN(len(blocks)-1)
			crash(t, from, left, blocks[:crashIn+1], point)
			if !computed {
				if err := os.RemoveAll(filepath.Join(left, "state")); err != nil {
					t.Fatal(err)
				}
			}
			d := drive(t, left, nil)
			t.Logf("seed %d: crash at step %d of block %d, which goes on after block %d", *seed,
				point, crashIn+1, d.height)
			if d.height < int64(crashIn)-1 {
				t.Errorf("it goes on after block %d, far before %d", d.height, crashIn)
			}
			d.follow(blocks)
			if err := d.Close(); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// follow has all blocks executed that the ledger has not yet, and compares what it says.
func (d *driven) follow(blocks []decided) {
	d.t.Helper()
	for i := int(d.height); i < len(blocks); i++ {
		b := &blocks[i]
		got, err := d.finalize(b.time, b.txs...).Marshal()
		if err != nil {
			d.t.Fatal(err)
		}
		if b.response == nil {
			b.response = got
		}
		if !bytes.Equal(got, b.response) {
			d.t.Fatalf("seed %d, block %d: another answer than without a crash", *seed, i+1)
		}
	}
}

// record makes blocks of random commands.
func record(t *testing.T, path string) []decided {
	t.Helper()
	said := newJournal()
	own, err := node.Open(path, node.Options{Answer: said.add})
	if err != nil {
		t.Fatal(err)
	}
	defer own.Close()
	random := rand.New(rand.NewPCG(*seed, 2))
	spoken := newSpeaker(t, own, random)
	for range 60 {
		spoken.say()
	}
	entries, _ := said.take(own)
	txs, times := transactionsOf(entries[1:])
	blocks := make([]decided, 0, len(txs))
	for len(txs) > 0 {
		n := min(1+random.IntN(5), len(txs))
		b := decided{time: times[n-1], txs: txs[:n]}
		if random.IntN(3) == 0 { // what no correct node would propose is refused by all
			b.txs = append([][]byte{[]byte("nonsense"), txs[0]}, b.txs...)
		}
		blocks, txs, times = append(blocks, b), txs[n:], times[n:]
	}
	return blocks
}

// crash has blocks executed, and copies what is on the disk at a step of the last one.
func crash(t *testing.T, path, left string, blocks []decided, point int) {
	t.Helper()
	armed, step := false, 0
	s := &spy{at: func() {
		if armed && step == point {
			if err := os.CopyFS(left, os.DirFS(path)); err != nil {
				t.Error(err)
			}
		}
		if armed {
			step++
		}
	}}
	d := drive(t, path, s.hook)
	d.follow(blocks[:len(blocks)-1])
	armed = true
	d.follow(blocks)
	armed = false
	if step != stepsOfBlock {
		t.Fatalf("%d steps, want %d", step, stepsOfBlock)
	}
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
}

// TestHeights: only what was written as a whole counts.
func TestHeights(t *testing.T) {
	path := filepath.Join(t.TempDir(), "executed")
	h := &heights{path: path}
	for height := int64(1); height <= heightsEvery+1; height++ {
		if err := h.commit(height); err != nil {
			t.Fatal(err)
		}
	}
	if got := (&heights{path: path}).read(); got != heightsEvery {
		t.Errorf("%d is noted, want %d", got, heightsEvery)
	}
	if err := h.write(); err != nil {
		t.Fatal(err)
	}
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if got := (&heights{path: path}).read(); got != heightsEvery+1 {
		t.Errorf("%d is noted, want %d", got, heightsEvery+1)
	}
	for i := range b {
		spoilt := bytes.Clone(b)
		spoilt[i] ^= 1
		if err := os.WriteFile(path, spoilt, 0o600); err != nil {
			t.Fatal(err)
		}
		if got := (&heights{path: path}).read(); got != 0 {
			t.Fatalf("with byte %d changed %d is noted", i, got)
		}
	}
}

// TestEmptyBlocks: blocks without transactions leave no trace, and are not executed again once
// their height was noted.
func TestEmptyBlocks(t *testing.T) {
	_, path := newPair(t)
	d := drive(t, path, nil)
	d.node.committed.path = filepath.Join(path, "executed")
	before := d.finalize(1).AppHash
	for range 20 {
		if got := d.finalize(2).AppHash; !bytes.Equal(got, before) {
			t.Fatalf("an empty block changes the state to %x", got)
		}
	}
	if _, err := d.node.InitChain(t.Context(), &abci.RequestInitChain{}); err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(before, d.node.chain.state[:]) {
		t.Errorf("state %x after no entry, want %s", before, d.node.chain.state)
	}
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	d = drive(t, path, func(*node.EngineOptions) {})
	defer d.Close()
	d.node.committed.path = filepath.Join(path, "executed")
	info, err := d.node.Info(t.Context(), nil)
	if err != nil || info.LastBlockHeight != 21 || !bytes.Equal(info.LastBlockAppHash, before) {
		t.Errorf("it goes on after %v, %v", info, err)
	}
}
