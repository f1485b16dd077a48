package verify

import (
	"errors"
	"fmt"
	"strings"

	"juno"
)

// Witnesses names the witnesses whose cosignatures a verifier requires. A witness is a third
// party's process that cosigns the head of a ledger only if it extends the head that the witness
// saw before. So a verifier that requires enough witnesses sees only one history, even if all keys
// of the ledger's nodes were stolen.
type Witnesses struct {
	Keys  []*NoteKey
	Least int // the minimum number that must have cosigned
}

// ErrWitnesses means that fewer witnesses than required have cosigned the evidence.
var ErrWitnesses = errors.New("not enough witnesses")

// Check requires distinct witness keys, and Least to be between 1 and their number.
func (w *Witnesses) Check() error {
	if w.Least < 1 || w.Least > len(w.Keys) { // rule: witness-least
		return fmt.Errorf("cosignatures of %d of %d witnesses: want from 1 to all of them", w.Least,
			len(w.Keys))
	}
	for i, k := range w.Keys {
		if k.kind != NoteByWitness && k.kind != NoteByWitnessMLDSA {
			return fmt.Errorf("%s is the key of a log, want that of a witness", k.name)
		}
		for _, other := range w.Keys[:i] {
			if k.public == other.public { // rule: witness-twice
				return fmt.Errorf("%s and %s have the same key: want different witnesses",
					other.name, k.name)
			}
		}
	}
	return nil
}

// Seen is a witness that has cosigned a checkpoint.
type Seen struct {
	Name string
	At   juno.Millis // by the clock of the witness
}

// WitnessedTree is the Merkle tree over the chain hashes of the first entries of a ledger (RFC
// 6962), as enough witnesses have cosigned it. The leaf of entry 1 is the first.
type WitnessedTree struct {
	head TreeHead
	by   []Seen
}

// Size returns how many entries are in the tree.
func (t *WitnessedTree) Size() juno.Index { return juno.Index(t.head.Size) }

// By returns who cosigned it. The caller must not change it.
func (t *WitnessedTree) By() []Seen { return t.by }

// Tree proves what witnesses have seen of a ledger, from a checkpoint with their cosignatures.
func (w *Witnesses) Tree(signed string, ledger juno.ClusterID) (*WitnessedTree, error) {
	if err := w.Check(); err != nil {
		return nil, err
	}
	c, err := openCheckpointOf(ledger, signed, w.Keys...)
	if err != nil {
		return nil, err
	}
	t := &WitnessedTree{head: c.TreeHead}
	for i, k := range c.By {
		t.by = append(t.by, Seen{Name: k.name, At: juno.Millis(c.Times[i]) * 1000})
	}
	if len(t.by) < w.Least { // rule: witness-count
		return nil, fmt.Errorf("%w: of the %d that you name %d cosigned the checkpoint of %d "+
			"entries, want %d", ErrWitnesses, len(w.Keys), len(t.by), c.Size, w.Least)
	}
	return t, nil
}

// openCheckpointOf is like OpenCheckpoint, and also requires the checkpoint to belong to the given
// ledger.
func openCheckpointOf(
	ledger juno.ClusterID, signed string, keys ...*NoteKey,
) (*Checkpoint, error) {
	c, err := OpenCheckpoint([]byte(signed), keys...)
	if err != nil {
		return nil, err
	}
	if origin := OriginOf(ledger); c.Origin != origin { // rule: witness-origin
		return nil, fmt.Errorf("the checkpoint is of %.80q, want %s", c.Origin, origin)
	}
	return c, nil
}

// Matches checks that root, the Merkle root over a ledger's first Size entries, is the one that the
// witnesses have cosigned.
func (t *WitnessedTree) Matches(root juno.Hash) error {
	if t.head.Root != root { // rule: witness-root
		return fmt.Errorf("the first %d entries have the root %s, %s cosigned %s: this is another "+
			"history than theirs", t.head.Size, root, seenBy(t.by), t.head.Root)
	}
	return nil
}

// Holds checks by its audit path that an entry is in the tree.
func (t *WitnessedTree) Holds(at juno.Pos, path []juno.Hash) error {
	return t.head.inTree(at, path)
}

// inTree checks by its audit path that an entry is in the tree of a checkpoint.
func (h *TreeHead) inTree(at juno.Pos, path []juno.Hash) error {
	leaf, leafIndex := juno.MerkleLeaf(at.Hash[:]), int(at.Index)-1
	leads := juno.CheckMerklePath(leaf, leafIndex, int(h.Size), path, h.Root)
	if !leads { // rule: witness-path
		return fmt.Errorf("no path leads from entry %d to the root over %d entries", at.Index,
			h.Size)
	}
	return nil
}

func seenBy(all []Seen) string {
	names := make([]string, len(all))
	for i := range all {
		names[i] = juno.Clean(all[i].Name)
	}
	return strings.Join(names, ", ")
}
