package embedded

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/snapshot"
)

// stateFiller turns the elements that come one by one into a snapshot file, in a goroutine of its
// own. The audit checks their state hash.
type stateFiller struct {
	manifest *snapshot.Manifest
	in       chan snapshot.Element
	done     chan error
	made     *snapshot.Manifest // after done
	ended    bool
}

func newStateFiller(ctx context.Context, dir string, m *snapshot.Manifest) *stateFiller {
	in := make(chan snapshot.Element, 256)
	f := &stateFiller{manifest: m, in: in, done: make(chan error, 1)}
	go func() {
		made, err := snapshot.Create(ctx, dir, *m, func(yield func(snapshot.Element, error) bool) {
			for e := range in {
				if !yield(e, nil) {
					return
				}
			}
			if !f.ended {
				yield(snapshot.Element{}, errors.New("the export file is incomplete"))
			}
		}, func([]byte) (juno.KeyID, juno.Signature) { return m.Key, m.Signature })
		f.made = made
		f.done <- err
		for range in { // let put go on until end sees the error
			continue
		}
	}()
	return f
}

func (f *stateFiller) put(e snapshot.Element) error {
	f.in <- snapshot.Element{Key: bytes.Clone(e.Key), Value: bytes.Clone(e.Value)}
	return nil
}

// end finishes the snapshot. Its file must be, byte for byte, the one that was signed.
func (f *stateFiller) end() error {
	f.ended = true
	close(f.in)
	f.in = nil
	if err := <-f.done; err != nil {
		return err
	}
	if f.made.FileHash != f.manifest.FileHash {
		return fmt.Errorf("%w: the elements give the file %s, the manifest names %s",
			snapshot.ErrCorrupt, f.made.FileHash.Short(), f.manifest.FileHash.Short())
	}
	return nil
}

func (f *stateFiller) abort() error {
	if f.in == nil {
		return nil
	}
	close(f.in)
	f.in = nil
	<-f.done // it wrote into the directory
	return nil
}
