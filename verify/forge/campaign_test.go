package forge

import (
	"errors"
	"flag"
	"path/filepath"
	"runtime"
	"strconv"
	"sync"
	"testing"

	"juno/internal/test/testenv"
)

var (
	mutationsFlag = flag.Uint64("mutations", 20_000, "how many forgeries TestForger makes")
	seedFlag      = flag.Uint64("seed", 0, "make the forgery of this seed only, and tell about it")
	fromFlag      = flag.Uint64("from", 1, "the first seed")
)

// kindOf draws the kind of evidence of a seed. Receipts are cheap, files are not.
func kindOf(seed uint64) artifact {
	switch n := seed * 0x9e3779b97f4a7c15 >> 32 % 100; {
	case n < 50:
		return aReceipt
	case n < 82:
		return anExport
	case n < 97:
		return aDirectory
	}
	return aSnapshot
}

// seedOf returns the seed of a campaign's forgery. Every fourth is of a recovered ledger.
func seedOf(n uint64) uint64 {
	if n%4 == 3 {
		return recoveredFrom + *fromFlag + n/4
	}
	return *fromFlag + n
}

// forgeryOf returns the forgery of a seed.
func forgeryOf(seed uint64) *forger {
	f := newForger(seed, kindOf(seed))
	f.forge()
	return f
}

// tally counts what became of forgeries.
type tally struct {
	mu                           sync.Mutex
	forged, verified, impossible int
	found                        int
}

// foundMax is how many falsehoods are reported: they tend to be one.
const foundMax = 20

// try makes the forgery of a seed, shows it to the verifier, and fails the test if anything false
// is called proven.
func (c *tally) try(t *testing.T, seed uint64, scratch string) {
	f := forgeryOf(seed)
	out, err := f.p.judge(f.options, scratch)
	lie := ""
	if err == nil {
		lie = f.falsehood(out)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case errors.Is(err, errInput):
		c.impossible++
		return
	case err != nil:
		t.Errorf("seed %d: %v", seed, err)
	case lie != "":
		t.Errorf("seed %d: %s\n\t%s\n\tFALSE: %s", seed, out, f, lie)
		c.found++
	}
	if c.forged++; c.forged%100_000 == 0 {
		t.Logf("%d forgeries, %d of them verified; seed %d", c.forged, c.verified, seed)
	}
	if out != nil && out.verified {
		c.verified++
	}
	if *seedFlag != 0 {
		t.Logf("%s\n\t%s", f, out)
	}
}

// TestForger shows that nothing false is ever called proven. What a seed that fails was missing
// becomes a rule with a name, and a forgery in ruleForgeries.
func TestForger(t *testing.T) {
	testenv.Slow(t)
	c := &tally{}
	scratch := scratchDir(t)
	if *seedFlag != 0 {
		c.try(t, *seedFlag, scratch)
		return
	}
	mutations := testenv.Size(t, 1500, *mutationsFlag)
	workers := uint64(runtime.GOMAXPROCS(0))
	var group sync.WaitGroup
	for n := range workers {
		own := filepath.Join(scratch, strconv.Itoa(int(n)))
		group.Go(func() {
			for i := n; i < mutations && c.goesOn(); i += workers {
				c.try(t, seedOf(i), own)
			}
		})
	}
	group.Wait()
	t.Logf("%d forgeries, %d of them verified because nothing in them is false, %d impossible",
		c.forged, c.verified, c.impossible)
	if mutations > 1000 && (c.verified == 0 || c.forged < int(mutations)*9/10) {
		t.Errorf("the forger makes too little that can be judged")
	}
}

func (c *tally) goesOn() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.found < foundMax
}
