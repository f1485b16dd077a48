package witness

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
	"sync"

	"juno"
	"juno/internal/sys/vfs"
	"juno/verify"
)

// The directory in which a ledger keeps what witnesses have cosigned:
//
//	checkpoints  checkpoints with their signatures, an empty line between two
//	tree         what Tree.Save writes
//	LOCK
const (
	checkpointsName = "checkpoints"
	treeName        = "tree"
)

// Ledger is the ledger's side of the protocol. It asks witnesses, and stores their cosignatures.
// Its methods may be called from many goroutines at once, but only one Ask may run at a time.
type Ledger struct {
	fsys   vfs.FS
	dir    string
	ledger juno.ClusterID

	mu     sync.Mutex // guards the fields below
	tree   *Tree
	loaded bool  // the tree's file has been read
	saved  int64 // the number of Tree's blocks that the file covers
}

// NewLedger returns a ledger that keeps what is cosigned in a directory, which need not exist.
func NewLedger(fsys vfs.FS, dir string, ledger juno.ClusterID, history History) *Ledger {
	return &Ledger{fsys: fsys, dir: dir, ledger: ledger, tree: NewTree(history)}
}

// KeyOf returns the key by which witnesses know a ledger, if the node with the given key asks them.
func KeyOf(ledger juno.ClusterID, node juno.PublicKey) (*verify.NoteKey, error) {
	return verify.NewNoteKey(verify.OriginOf(ledger), verify.NoteByLog, node)
}

// withTree calls do with the tree, which only one goroutine may use at a time.
func (l *Ledger) withTree(do func(*Tree) error) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.loaded {
		if err := l.tree.Load(l.fsys, filepath.Join(l.dir, treeName), l.ledger); err != nil {
			return err
		}
		l.loaded, l.saved = true, l.tree.blocks
	}
	return do(l.tree)
}

// save writes the tree's file if the tree has grown by more than an eighth since the last write.
// The total cost of all writes is thus proportional to the size of the tree.
func (l *Ledger) save() error {
	return l.withTree(func(t *Tree) error {
		if t.blocks-l.saved <= l.saved/8 {
			return nil
		}
		l.saved = t.blocks
		return t.Save(l.fsys, filepath.Join(l.dir, treeName), l.ledger)
	})
}

// kept is a stored checkpoint with its cosignatures.
type kept struct {
	signed string
	size   juno.Index
	by     map[string]bool // the names of the witnesses in its signature lines
}

// within reports whether every witness that cosigned k has also cosigned other.
func (k *kept) within(other *kept) bool {
	for name := range k.by {
		if !other.by[name] {
			return false
		}
	}
	return true
}

// read returns the stored checkpoints, from the oldest to the newest. An older one is kept as long
// as no single newer one has all of its witnesses.
func (l *Ledger) read() ([]kept, error) {
	file := filepath.Join(l.dir, checkpointsName)
	b, err := vfs.ReadFile(l.fsys, file, fileMax)
	if errors.Is(err, fs.ErrNotExist) || len(b) == 0 && err == nil {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	// A checkpoint has an empty line between its text and its signatures too, so every two parts of
	// the split are one checkpoint.
	blocks := strings.Split(string(b), "\n\n")
	var all []kept
	for i := 0; i+1 < len(blocks); i += 2 {
		signed := blocks[i] + "\n\n" + strings.TrimSuffix(blocks[i+1], "\n") + "\n"
		c, err := verify.OpenCheckpoint([]byte(signed))
		if err != nil || c.Origin != verify.OriginOf(l.ledger) {
			return nil, fmt.Errorf("%s: want checkpoints of %s; remove it, and ask the witnesses "+
				"again: %w", file, verify.OriginOf(l.ledger), errors.Join(ErrHead, err))
		}
		k := kept{signed: signed, size: juno.Index(c.Size), by: make(map[string]bool)}
		for line := range strings.Lines(blocks[i+1]) {
			// The node's own signature has the origin as its name, and is no cosignature.
			if name := nameIn(line); name != c.Origin {
				k.by[name] = true
			}
		}
		all = append(all, k)
	}
	return all, nil
}

// nameIn returns the signer's name from a signature line.
func nameIn(line string) string {
	name, _, _ := strings.Cut(strings.TrimPrefix(line, "— "), " ")
	return name
}

// keep stores a new checkpoint. It drops each older one whose witnesses have all cosigned the new
// one.
func (l *Ledger) keep(next kept) error {
	all, err := l.read()
	if err != nil {
		return err
	}
	var text strings.Builder
	for _, k := range all {
		if !k.within(&next) {
			text.WriteString(k.signed + "\n")
		}
	}
	return vfs.WriteFile(l.fsys, filepath.Join(l.dir, checkpointsName),
		[]byte(text.String()+next.signed))
}

// Checkpoints returns the cosigned checkpoints of a ledger that are stored in dir, from the oldest
// to the newest.
func Checkpoints(fsys vfs.FS, dir string, ledger juno.ClusterID) ([]string, error) {
	all, err := (&Ledger{fsys: fsys, dir: dir, ledger: ledger}).read()
	signed := make([]string, len(all))
	for i := range all {
		signed[i] = all[i].signed
	}
	return signed, err
}

// Proof returns the proof that witnesses have cosigned an entry: the checkpoint with the most
// cosignatures that covers it, and the entry's path to that checkpoint's root. It is nil if no
// checkpoint covers the entry.
func (l *Ledger) Proof(index juno.Index) (*juno.WitnessProof, error) {
	all, err := l.read()
	if err != nil {
		return nil, err
	}
	var best kept
	for _, k := range all {
		if k.size >= index && len(k.by) >= len(best.by) {
			best = k
		}
	}
	if best.size == 0 {
		return nil, nil
	}
	p := &juno.WitnessProof{Checkpoint: best.signed}
	return p, l.withTree(func(t *Tree) (err error) {
		p.Path, err = t.Path(index, best.size)
		return err
	})
}
