package witness

import (
	"errors"
	"fmt"
	"io/fs"
	"iter"

	"golang.org/x/mod/sumdb/tlog"

	"juno"
	"juno/internal/sys/vfs"
)

// History is the ledger whose tree is computed.
type History interface {
	// Hashes returns the chain hashes of the entries [lo, hi), ascending; after an error there are
	// no more. None of them ever changes.
	Hashes(lo, hi juno.Index) iter.Seq2[juno.Hash, error]
}

// Tree is the Merkle tree over the chain hashes of a ledger's entries (RFC 6962). To save memory,
// it divides the entries into blocks of 256, and keeps only the roots of the complete blocks and
// the nodes above them. That takes a quarter of a byte for each entry. It computes the lower nodes
// from the history when they are needed. It is not safe for concurrent use.
type Tree struct {
	history History
	blocks  int64 // the number of complete blocks that have been hashed
	// above has the hashes of a tree whose leaves are the roots of the blocks, in tlog's storage
	// order.
	above []tlog.Hash
	last  juno.Hash // the chain hash of the last entry of those blocks

	block  int64       // the block that was read last
	leaves []juno.Hash // the cached leaf hashes of that block
}

// A block is a run of blockEntries entries, which is a subtree of blockLevels levels.
const (
	blockLevels  = 8
	blockEntries = 1 << blockLevels
)

// NewTree returns the tree of a history. Its first use reads the history up to the requested size,
// at a million entries a second, unless Load finds the saved hashes of an earlier tree.
func NewTree(h History) *Tree { return &Tree{history: h} }

// grow hashes the complete blocks of the first size entries, as far as they are not hashed yet.
func (t *Tree) grow(size int64) error {
	want := size >> blockLevels
	if want <= t.blocks {
		return nil
	}
	leaves := make([]juno.Hash, 0, blockEntries)
	from, to := indexOf(t.blocks<<blockLevels), indexOf(want<<blockLevels)
	for h, err := range t.history.Hashes(from, to) {
		if err != nil {
			return err
		}
		if leaves = append(leaves, juno.MerkleLeaf(h[:])); len(leaves) < blockEntries {
			continue
		}
		root := tlog.Hash(juno.MerkleRoot(leaves))
		more, err := tlog.StoredHashesForRecordHash(t.blocks, root,
			tlog.HashReaderFunc(t.readAbove))
		if err != nil {
			return err
		}
		t.above, t.blocks, leaves = append(t.above, more...), t.blocks+1, leaves[:0]
		t.last = h
	}
	if t.blocks < want {
		return fmt.Errorf("tree of %d entries: the history has fewer", size)
	}
	return nil
}

// indexOf returns the log index of the entry with the given leaf number.
func indexOf(leaf int64) juno.Index { return juno.Index(leaf) + 1 }

// readAbove is the tlog.HashReader for the tree whose leaves are the roots of the blocks.
func (t *Tree) readAbove(indexes []int64) ([]tlog.Hash, error) {
	out := make([]tlog.Hash, len(indexes))
	for i, at := range indexes {
		if at >= int64(len(t.above)) {
			return nil, fmt.Errorf("hash %d of a tree of %d blocks", at, t.blocks)
		}
		out[i] = t.above[at]
	}
	return out, nil
}

// reader returns a reader for the hashes of the tree over the first size entries. It takes the
// nodes at or above the level of a block from t.above, and computes the lower ones from the
// history.
func (t *Tree) reader(size int64) tlog.HashReaderFunc {
	return func(indexes []int64) ([]tlog.Hash, error) {
		out := make([]tlog.Hash, len(indexes))
		for i, at := range indexes {
			level, n := tlog.SplitStoredHashIndex(at)
			var err error
			if level >= blockLevels {
				at = tlog.StoredHashIndex(level-blockLevels, n)
				var one []tlog.Hash
				if one, err = t.readAbove([]int64{at}); err == nil {
					out[i] = one[0]
				}
			} else {
				out[i], err = t.below(level, n, size)
			}
			if err != nil {
				return nil, err
			}
		}
		return out, nil
	}
}

// below computes node n at a level inside a block, from the history. size is the number of entries
// in the tree.
func (t *Tree) below(level int, n, size int64) (tlog.Hash, error) {
	lo, hi := n<<level, (n+1)<<level
	block := lo >> blockLevels
	first := block << blockLevels
	// Read the block unless it is cached. A cached block may have been incomplete, and lack the
	// leaves of this node.
	if t.leaves == nil || t.block != block || hi > first+int64(len(t.leaves)) {
		t.leaves, t.block = t.leaves[:0], block
		end := min(first+blockEntries, size)
		for h, err := range t.history.Hashes(indexOf(first), indexOf(end)) {
			if err != nil {
				t.leaves = nil
				return tlog.Hash{}, err
			}
			t.leaves = append(t.leaves, juno.MerkleLeaf(h[:]))
		}
	}
	if hi > first+int64(len(t.leaves)) {
		return tlog.Hash{}, fmt.Errorf("tree: entries [%d, %d) are not in the history", indexOf(lo),
			indexOf(hi))
	}
	return tlog.Hash(juno.MerkleRoot(append([]juno.Hash(nil), t.leaves[lo-first:hi-first]...))), nil
}

// Root returns the root of the tree over the first size entries.
func (t *Tree) Root(size juno.Index) (juno.Hash, error) {
	if err := t.grow(int64(size)); err != nil {
		return juno.Hash{}, err
	}
	root, err := tlog.TreeHash(int64(size), t.reader(int64(size)))
	return juno.Hash(root), err
}

// Path returns the audit path of an entry in the tree over the first size entries.
func (t *Tree) Path(index, size juno.Index) ([]juno.Hash, error) {
	if index == 0 || index > size {
		return nil, fmt.Errorf("tree: entry %d is not among the first %d", index, size)
	}
	if err := t.grow(int64(size)); err != nil {
		return nil, err
	}
	p, err := tlog.ProveRecord(int64(size), int64(index-1), t.reader(int64(size)))
	return hashes(p), err
}

// Growth returns the proof that the tree over the first new entries continues the tree over the
// first old entries (RFC 6962 §2.1.2). The proof is empty if old is 0, or if old equals new.
func (t *Tree) Growth(old, new juno.Index) ([]juno.Hash, error) {
	if old > new {
		return nil, fmt.Errorf("tree: %d entries do not grow to %d", old, new)
	}
	if old == 0 || old == new {
		return nil, nil
	}
	if err := t.grow(int64(new)); err != nil {
		return nil, err
	}
	p, err := tlog.ProveTree(int64(new), int64(old), t.reader(int64(new)))
	return hashes(p), err
}

// CheckGrowth verifies a consistency proof, as Tree.Growth returns it: that the tree of new entries
// with the root newRoot continues the tree of old entries with the root oldRoot.
func CheckGrowth(proof []juno.Hash, old uint64, oldRoot juno.Hash, new uint64,
	newRoot juno.Hash,
) error {
	switch {
	case old > new:
		return fmt.Errorf("%d entries do not grow to %d", old, new)
	case old == 0 || old == new:
		if len(proof) > 0 { // rule: growth-needless
			return fmt.Errorf("%d hashes lead from %d entries to %d, want none", len(proof), old,
				new)
		}
		if old == new && oldRoot != newRoot { // rule: growth-same
			return fmt.Errorf("%w: two roots over the same %d entries", ErrTwoHistories, old)
		}
		return nil
	}
	p := make(tlog.TreeProof, len(proof))
	for i := range proof {
		p[i] = tlog.Hash(proof[i])
	}
	err := tlog.CheckTree(p, int64(new), tlog.Hash(newRoot), int64(old), tlog.Hash(oldRoot))
	if err != nil {
		return fmt.Errorf("the proof does not lead from the %d entries that were seen to these %d",
			old, new)
	}
	return nil
}

// ErrTwoHistories means that a ledger has shown two different roots for the same number of entries.
var ErrTwoHistories = errors.New("two histories")

func hashes[T ~[]tlog.Hash](all T) []juno.Hash {
	out := make([]juno.Hash, len(all))
	for i := range all {
		out[i] = juno.Hash(all[i])
	}
	return out
}

// The file of a tree has these fields, with their sizes in bytes: version (1), ledger (32), number
// of blocks (8), the chain hash at their end (32), the hashes above them (32 each), and a tagged
// SHA-256 of all that. The file is only a cache. Load ignores it if it is damaged or belongs to
// another history.
const (
	treeVersion  = 1
	treeHead     = 1 + juno.HashBytes + 8 + juno.HashBytes
	treeTag      = "juno1/tree"
	treeBytesMax = 1 << 32
)

// Load reads the file that Save wrote for a ledger. It ignores a file that is missing, damaged or
// of another history.
func (t *Tree) Load(fsys vfs.FS, name string, ledger juno.ClusterID) error {
	b, err := vfs.ReadFile(fsys, name, treeBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	body, ok := juno.CutSum(b, treeTag)
	if !ok { // rule: tree-sum
		return nil
	}
	d := juno.NewDecoder(body)
	d.Version(treeVersion, "tree")
	of, blocks, last := d.Hash(), int64(d.U64()), d.Hash()
	if d.Err() != nil || of != ledger || blocks <= 0 || blocks > treeBytesMax ||
		int64(d.Rest()) != tlog.StoredHashCount(blocks)*juno.HashBytes {
		return nil
	}
	// The chain hash covers all earlier entries, so comparing the last one suffices.
	end := int(blocks) << blockLevels
	for h, err := range t.history.Hashes(juno.Index(end), juno.Index(end)+1) {
		if err != nil || h != last { // rule: tree-history
			return nil
		}
	}
	t.blocks, t.last, t.above = blocks, last, make([]tlog.Hash, tlog.StoredHashCount(blocks))
	for i := range t.above {
		t.above[i] = tlog.Hash(d.Hash())
	}
	return d.Done()
}

// Save writes what was computed to a file.
func (t *Tree) Save(fsys vfs.FS, name string, ledger juno.ClusterID) error {
	b := make([]byte, 0, treeHead+(len(t.above)+1)*juno.HashBytes)
	b = juno.AppendU64(append(append(b, treeVersion), ledger[:]...), uint64(t.blocks))
	b = append(b, t.last[:]...)
	for i := range t.above {
		b = append(b, t.above[i][:]...)
	}
	return vfs.WriteFile(fsys, name, juno.AppendSum(b, treeTag))
}
