package tier

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"slices"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/snapshot/relay"
)

// frameProofBytesMax bounds the certificates that follow one frame of entries: a frame has at most
// some thousand entries, and a certificate some kilobytes.
const frameProofBytesMax = 64 << 20

// file is a file of the archive, with the entries [From, To). At first both bounds come from its
// name. If State is set, the file begins with a snapshot, and From is raised once a cursor has
// looked for an entry that the snapshot replaces. To is lowered if cut is set.
type file struct {
	archivefile.Part
	// cut says that the file belongs to a predecessor of this ledger, and goes on with entries that
	// the recovery has discarded.
	cut bool
}

// frame is a run of consecutive entries of a file, with their certificates in ascending order.
type frame struct {
	entries []juno.Entry
	proofs  []juno.Record
}

// cursor decodes a file. It stays open between fetches, because a file can only be read from its
// beginning, and a scan asks for one chunk after the other.
type cursor struct {
	*file
	// frame has the unread rest of the frame that was decoded last.
	frame
	// next is the first entry that the cursor has not passed yet.
	next  juno.Index
	pull  func() (frame, error, bool)
	close func()
}

// openCursor returns a cursor at the beginning of a file. A missing, oversized or cold file gives a
// *fileError, and any other failure an unreachableError.
func openCursor(ctx context.Context, store objects.Store, f *file) (*cursor, error) {
	r, err := store.Open(ctx, f.Name, archivefile.BytesMax)
	if errors.Is(err, fs.ErrNotExist) || errors.As(err, new(interface{ TooLong() })) ||
		archivefile.IsCold(err) {
		return nil, &fileError{f.Name, err}
	}
	if err != nil {
		return nil, unreachableError{err}
	}
	// Decode needs the range in the file's name, and f.From may have been raised since.
	_, named, _ := archivefile.Parse(f.Name)
	pull, stop := iter.Pull2(func(yield func(frame, error) bool) {
		err := named.Decode(ctx, r, &framer{yield: yield}, nil)
		if err != nil && !errors.Is(err, errStopped) {
			yield(frame{}, err)
		}
	})
	return &cursor{file: f, next: f.From, pull: pull, close: func() { stop(); _ = r.Close() }}, nil
}

// advance skips to an entry, which then is c.entries[0]. It reports false without an error if the
// file's snapshot stands in place of that entry.
func (c *cursor) advance(index juno.Index) (bool, error) {
	for len(c.entries) == 0 || c.entries[len(c.entries)-1].Index < index {
		f, err, more := c.pull()
		switch {
		case err != nil:
			return false, &fileError{c.Name, err}
		case !more && c.State:
			c.From = c.To // it has nothing but the snapshot
			return false, nil
		case !more:
			return false, &fileError{c.Name, fmt.Errorf("it ends before entry %d", index)}
		}
		c.frame = f
	}
	first := c.entries[0].Index
	if first > index {
		if !c.State {
			return false, &fileError{c.Name, fmt.Errorf("it begins with entry %d", first)}
		}
		c.From = first
		return false, nil
	}
	c.entries, c.next = c.entries[index-first:], index
	for len(c.proofs) > 0 && c.proofs[0].Index < index {
		c.proofs = c.proofs[1:]
	}
	return true, nil
}

var errStopped = errors.New("the cursor is closed")

// framer is a receiver that groups entries with the certificates that follow them. It yields a
// frame when the next one begins, or the file ends.
type framer struct {
	relay.Discard
	frame
	bytes int // of proofs
	yield func(frame, error) bool
}

// Entries implements snapshot.Receiver.
func (f *framer) Entries(all []juno.Entry) error {
	err := f.End()
	f.frame, f.bytes = frame{entries: all}, 0
	return err
}

// Record implements snapshot.Receiver.
func (f *framer) Record(r juno.Record) error {
	if r.Kind != juno.RecordProof || len(f.entries) == 0 {
		return nil
	}
	// recordBytes is charged for each record, so that many empty ones reach the limit too.
	const recordBytes = 64
	if f.bytes += recordBytes + len(r.Bytes); f.bytes > frameProofBytesMax {
		return fmt.Errorf("more than %d bytes of certificates in a row", frameProofBytesMax)
	}
	f.proofs = append(f.proofs, r)
	return nil
}

// End implements snapshot.Receiver.
func (f *framer) End() error {
	if len(f.entries) == 0 {
		return nil
	}
	slices.SortStableFunc(f.proofs, compareRecords)
	if !f.yield(f.frame, nil) {
		return errStopped
	}
	return nil
}
