package files

import (
	"errors"
	"fmt"

	"juno"
	"juno/verify"
	"juno/wal"
)

const checkWitnesses = "witnesses"

// witnessed compares the first entries of a log with what witnesses have cosigned.
type witnessed struct {
	tree   *verify.WitnessedTree // the largest tree that enough have cosigned; nil if none
	err    error                 // the reason, if tree is nil
	leaves juno.MerkleTree       // the tree over the entries observed so far
	at     juno.Pos              // the last entry among the leaves
}

// witnessed returns nil where the caller asks for no witnesses.
func (o *Options) witnessed(ledger juno.ClusterID) *witnessed {
	if o.Witnesses == nil {
		return nil
	}
	w := &witnessed{err: fmt.Errorf("%w: there is no cosigned checkpoint", verify.ErrWitnesses)}
	for _, signed := range o.Checkpoints {
		tree, err := o.Witnesses.Tree(signed, ledger)
		if err == nil && (w.tree == nil || tree.Size() > w.tree.Size()) {
			w.tree = tree
		}
		w.err = err
	}
	return w
}

// observe adds the next entry to the tree, up to the cosigned size. It ignores a history that does
// not begin with entry 1.
func (w *witnessed) observe(at juno.Pos) {
	if w == nil || w.tree == nil || at.Index != w.at.Index+1 || at.Index > w.tree.Size() {
		return
	}
	w.leaves.Add(juno.MerkleLeaf(at.Hash[:]))
	w.at = at
}

// read observes the entries of a log that the cosigned tree covers.
func (w *witnessed) read(r *wal.Reader) error {
	if w == nil || w.tree == nil || r.Start().Index > 0 {
		return nil
	}
	for c, err := range r.Chain(1, min(w.tree.Size(), r.Tip().Index)+1) {
		var corrupt *wal.CorruptError
		if errors.As(err, &corrupt) {
			return nil // the verification of the chain will report it
		}
		if err != nil {
			return err
		}
		w.observe(c.Pos())
	}
	return nil
}

// check adds the finding about the witnesses, if the caller asked for any. It must follow the
// checks that use v.Head, because it limits the head to the entry that the witnesses have seen.
func (w *witnessed) check(v *verify.Verdict) {
	if w == nil {
		return
	}
	if w.tree == nil {
		v.Findings = append(v.Findings, bad(checkWitnesses, v.Start.Index+1,
			"a checkpoint that enough witnesses have cosigned", "none", w.err))
		return
	}
	size := w.tree.Size()
	if w.at.Index != size {
		v.Findings = append(v.Findings, bad(checkWitnesses, w.at.Index+1,
			fmt.Sprintf("entries 1 to %d, which witnesses have seen", size),
			fmt.Sprintf("entries %d to %d", v.Start.Index+1, v.Held.Index),
			errors.New("this is an older copy, or a part of the ledger")))
		return
	}
	if err := w.tree.Matches(w.leaves.Root()); err != nil {
		v.Findings = append(v.Findings, bad(checkWitnesses, 1,
			"the history that witnesses have seen", "another", err))
		return
	}
	v.Findings = append(v.Findings, juno.Finding{
		Check: checkWitnesses, From: 1, To: size + 1, Items: uint64(len(w.tree.By())), OK: true,
	})
	v.Witnessed, v.Witnesses = &w.at, w.tree.By()
}
