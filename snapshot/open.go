package snapshot

import (
	"context"
	"errors"
	"fmt"
	"iter"

	"juno"
	"juno/internal/sys/vfs"
)

// Snapshot is an open snapshot whose state file has the hash that its manifest states. It is safe
// for concurrent reads.
type Snapshot struct {
	Manifest *Manifest
	file     vfs.File
}

// Open checks a listed snapshot's state file against its manifest and opens it. It reads the
// whole file once; progress, in bytes, may be nil.
func Open(
	ctx context.Context, l Listed, progress func(done, total int64),
) (*Snapshot, error) {
	if l.Err != nil {
		return nil, l.Err
	}
	f, err := vfs.OS{}.Open(l.Path)
	if err != nil {
		return nil, fmt.Errorf("open snapshot %d: %w", l.Index, err)
	}
	hash, size, err := hashOf(ctx, f, progress)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open snapshot %d: %w", l.Index, err), f.Close())
	}
	if m := l.Manifest; size != m.FileBytes || hash != m.FileHash {
		return nil, errors.Join(fmt.Errorf(
			"%w: %s: %d bytes with hash %s, the manifest says %d with %s", ErrCorrupt, l.Path, size,
			hash.Short(), m.FileBytes, m.FileHash.Short()), f.Close())
	}
	return &Snapshot{Manifest: l.Manifest, file: f}, nil
}

// Close closes the file.
func (s *Snapshot) Close() error { return s.file.Close() }

// errStop ends readTree when the consumer of Elements stops early.
var errStop = errors.New("stop")

// Elements yields all elements in the order of their keys, each key once. Keys and values are valid
// until the next step and must not be changed.
func (s *Snapshot) Elements() iter.Seq2[Element, error] {
	return func(yield func(Element, error) bool) {
		n := uint64(0)
		err := readTree(s.file, s.Manifest.FileBytes, func(e Element) error {
			if n++; !yield(e, nil) {
				return errStop
			}
			return nil
		})
		if err == nil && n != s.Manifest.Elements {
			err = fmt.Errorf("%w: %d elements, the manifest says %d", ErrCorrupt, n,
				s.Manifest.Elements)
		}
		if err != nil && !errors.Is(err, errStop) {
			yield(Element{}, fmt.Errorf("snapshot %d: %w", s.Manifest.Pos.Index, err))
		}
	}
}

// Hasher computes the state hash of a set of elements that come one by one (db/state.SetHash).
type Hasher interface {
	// Add puts an element into the set. It keeps neither slice.
	Add(key, value []byte)
	// Hash returns the state hash of the elements so far.
	Hash() juno.Hash
}

// progressEvery is the number of elements between two calls of progress.
const progressEvery = 4096

// Verify computes the state hash of the elements with h, which must be empty, and compares it with
// the manifest's. Open has already detected any damage to the file. Verify detects a node that
// signed a manifest whose state hash does not match its own file. progress, in elements, may be
// nil.
func (s *Snapshot) Verify(ctx context.Context, h Hasher, progress func(done, total uint64)) error {
	n := uint64(0)
	for e, err := range s.Elements() {
		if err == nil && n%progressEvery == 0 {
			err = ctx.Err()
			if progress != nil {
				progress(n, s.Manifest.Elements)
			}
		}
		if err != nil {
			return fmt.Errorf("verify snapshot %d: %w", s.Manifest.Pos.Index, err)
		}
		h.Add(e.Key, e.Value)
		n++
	}
	if progress != nil {
		progress(n, n)
	}
	if got, want := h.Hash(), s.Manifest.StateHash; got != want {
		return fmt.Errorf("%w: snapshot %d: its elements have state hash %s, the manifest says %s",
			ErrCorrupt, s.Manifest.Pos.Index, got, want)
	}
	return nil
}
