package witness

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"iter"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"juno"
	"juno/internal/sys/vfs"
)

// chain is a history of some entries; entry i+1 has hash i.
type chain struct {
	hashes []juno.Hash
	read   int // how many hashes were asked for
}

var errNotHeld = errors.New("not held")

func (c *chain) Hashes(lo, hi juno.Index) iter.Seq2[juno.Hash, error] {
	return func(yield func(juno.Hash, error) bool) {
		for i := lo; i < hi; i++ {
			if i == 0 || int(i) > len(c.hashes) {
				yield(juno.Hash{}, errNotHeld)
				return
			}
			if c.read++; !yield(c.hashes[i-1], nil) {
				return
			}
		}
	}
}

// chainOf returns a history. Those of two names are the same up to fork, and then are not.
func chainOf(name string, entries, fork int) *chain {
	c := &chain{}
	for i := range entries {
		text := fmt.Sprintf("entry %d", i)
		if i >= fork {
			text = name + text
		}
		c.hashes = append(c.hashes, sha256.Sum256([]byte(text)))
	}
	return c
}

// slowRoot is the root over the first entries, by the code that the receipts of batches use.
func (c *chain) slowRoot(size int) juno.Hash {
	return juno.MerkleRoot(c.leaves(size))
}

func (c *chain) leaves(size int) []juno.Hash {
	leaves := make([]juno.Hash, size)
	for i := range leaves {
		leaves[i] = juno.MerkleLeaf(c.hashes[i][:])
	}
	return leaves
}

// TestTree compares roots and paths with those of package juno, and checks every proof of growth.
func TestTree(t *testing.T) {
	c := chainOf("", 3000, 0)
	rapid.Check(t, func(t *rapid.T) {
		tree := NewTree(c)
		for range 3 {
			size := rapid.IntRange(1, len(c.hashes)).Draw(t, "size")
			index := rapid.IntRange(1, size).Draw(t, "index")
			old := rapid.IntRange(0, size).Draw(t, "old")
			root, err := tree.Root(juno.Index(size))
			if want := c.slowRoot(size); err != nil || root != want {
				t.Fatalf("root over %d entries: %s, %v, want %s", size, root, err, want)
			}
			path, err := tree.Path(juno.Index(index), juno.Index(size))
			if want := juno.MerklePath(c.leaves(size), index-1); err != nil ||
				!slices.Equal(path, want) {
				t.Fatalf("path of entry %d of %d: %v, %v, want %v", index, size, path, err, want)
			}
			proof, err := tree.Growth(juno.Index(old), juno.Index(size))
			if err != nil {
				t.Fatal(err)
			}
			err = CheckGrowth(proof, uint64(old), c.slowRoot(old), uint64(size), root)
			if err != nil {
				t.Fatalf("from %d entries to %d: %v", old, size, err)
			}
		}
	})
}

// TestTwoHistoriesHaveNoProof tries to show a witness another history than before.
func TestTwoHistoriesHaveNoProof(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		fork := rapid.IntRange(0, 600).Draw(t, "fork")
		old := rapid.IntRange(fork+1, 700).Draw(t, "old")
		size := rapid.IntRange(old, 900).Draw(t, "size")
		honest, other := chainOf("honest", 900, fork), chainOf("other", 900, fork)
		for _, liar := range []*chain{honest, other} {
			proof, err := NewTree(liar).Growth(juno.Index(old), juno.Index(size))
			if err != nil {
				t.Fatal(err)
			}
			err = CheckGrowth(proof, uint64(old), honest.slowRoot(old), uint64(size),
				other.slowRoot(size))
			if err == nil {
				t.Fatalf("%d entries grow to %d others that fork after %d", old, size, fork)
			}
		}
	})
}

func TestCheckGrowthOfNothing(t *testing.T) {
	c := chainOf("", 8, 0)
	for _, x := range []struct {
		old, new uint64
		proof    []juno.Hash
		ok       bool
	}{
		{0, 0, nil, true},
		{0, 8, nil, true},
		{8, 8, nil, true},
		{0, 8, []juno.Hash{{}}, false},
		{8, 8, []juno.Hash{{}}, false},
		{8, 7, nil, false},
		{4, 8, nil, false},
	} {
		err := CheckGrowth(x.proof, x.old, c.slowRoot(int(x.old)), x.new, c.slowRoot(int(x.new)))
		if (err == nil) != x.ok {
			t.Errorf("%d to %d with %d hashes: %v", x.old, x.new, len(x.proof), err)
		}
	}
	err := CheckGrowth(nil, 8, juno.Hash{1}, 8, juno.Hash{2})
	if !errors.Is(err, ErrTwoHistories) {
		t.Errorf("two roots over the same entries: %v", err)
	}
}

// TestTreeFile wants a tree that was saved to go on where it was, and one of another history, of
// another ledger or with a flipped bit to be computed anew.
func TestTreeFile(t *testing.T) {
	fsys, ledger := vfs.NewMem(), juno.ClusterID{7}
	c := chainOf("", 2000, 0)
	tree := NewTree(c)
	want, err := tree.Root(2000)
	if err == nil {
		err = tree.Save(fsys, "tree", ledger)
	}
	if err != nil {
		t.Fatal(err)
	}
	reads := func(history *chain, ledger juno.ClusterID) int {
		t.Helper()
		history.read = 0
		again := NewTree(history)
		if err := again.Load(fsys, "tree", ledger); err != nil {
			t.Fatal(err)
		}
		size := len(history.hashes)
		root, err := again.Root(juno.Index(size))
		if err != nil || root != history.slowRoot(size) || history == c && root != want {
			t.Fatalf("root %s, %v", root, err)
		}
		return history.read
	}
	if n := reads(c, ledger); n > 2*blockEntries {
		t.Errorf("with the file of a tree %d hashes are read again", n)
	}
	for name, n := range map[string]int{
		"another ledger":  reads(c, juno.ClusterID{8}),
		"a shorter one":   reads(chainOf("", 1000, 0), ledger) + 1000,
		"another history": reads(chainOf("other", 2000, 1500), ledger),
	} {
		if n < 2000 {
			t.Errorf("%s: %d hashes are read, want all", name, n)
		}
	}
	b, err := vfs.ReadFile(fsys, "tree", 1<<20)
	if err != nil {
		t.Fatal(err)
	}
	for bit := 0; bit < 8*len(b); bit += 97 {
		if err := vfs.FlipBit(fsys, "tree", int64(bit)); err != nil {
			t.Fatal(err)
		}
		if n := reads(c, ledger); n < 2000 {
			t.Fatalf("bit %d is flipped, and %d hashes are read, want all", bit, n)
		}
		if err := vfs.FlipBit(fsys, "tree", int64(bit)); err != nil {
			t.Fatal(err)
		}
	}
}

func TestTreeOfEntriesThatAreNotHeld(t *testing.T) {
	tree := NewTree(chainOf("", 300, 0))
	if _, err := tree.Root(301); !errors.Is(err, errNotHeld) {
		t.Errorf("root over more entries than there are: %v", err)
	}
	if _, err := tree.Path(300, 299); err == nil {
		t.Error("a path of an entry that is not in the tree")
	}
}
