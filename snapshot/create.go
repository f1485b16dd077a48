package snapshot

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"path/filepath"

	"juno"
	"juno/internal/sys/owner"
	"juno/internal/sys/vfs"
)

const (
	stateSuffix     = ".state"
	manifestSuffix  = ".manifest"
	partSuffix      = ".part"  // a state that is being written
	otherSuffix     = ".other" // after partSuffix: the same state with another page size
	temporarySuffix = ".tmp"   // a manifest that is being written, see vfs.WriteFile
)

// Signer signs a manifest's body as juno.KindSnapshot.
type Signer func(body []byte) (juno.KeyID, juno.Signature)

// Create durably writes a snapshot to dir, and replaces any snapshot of the same index. m describes
// the state; Create fills in Elements, FileBytes, FileHash, Key and Signature. elements must come
// in key order, and the iterator may reuse their memory. If ctx ends, or anything fails, no
// incomplete snapshot is left behind. Memory use is bounded whatever the size of the state.
//
// The file has pages of 4 KiB. The exception reproduces a snapshot from a machine with another page
// size: if m already has FileBytes and FileHash, and another usual page size gives exactly that
// file, Create uses that size.
//
// Only one Create at a time may work in a directory; readers may list and read other snapshots
// meanwhile. After an error in writing or syncing, the disk is unreliable and the process should
// stop.
func Create(
	ctx context.Context, dir string, m Manifest, elements iter.Seq2[Element, error], sign Signer,
) (*Manifest, error) {
	return create(ctx, vfs.OS{}, dir, m, elements, sign)
}

// create takes a file system so that tests can inject faults. bbolt opens its file directly, so
// fsys must still use the operating system's paths.
func create(ctx context.Context, fsys vfs.FS, dir string, m Manifest,
	elements iter.Seq2[Element, error], sign Signer,
) (*Manifest, error) {
	if err := vfs.MkdirAllSync(fsys, dir); err != nil {
		return nil, fmt.Errorf("create snapshot: %w", err)
	}
	if err := removeParts(fsys, dir); err != nil {
		return nil, err
	}
	part := statePath(dir, m.Pos.Index) + partSuffix
	// Keep the caller's FileBytes and FileHash, which describe a file to reproduce if they are set.
	given := m
	n, err := fill(ctx, part, pageBytes, elements)
	if err == nil {
		m.Elements = n
		m.FileHash, m.FileBytes, err = hashFile(ctx, part)
	}
	if err == nil && given.FileBytes != 0 && given.FileHash != m.FileHash {
		err = refill(ctx, part, &m, &given)
	}
	// Give the file the owner of its directory, in case this process runs as root.
	if err == nil {
		err = owner.Inherit(part)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("create snapshot at %s: %w", m.Pos, err),
			ignoreMissing(os.Remove(part)))
	}
	m.Key, m.Signature = sign(m.Body())
	if err := publish(fsys, dir, part, &m); err != nil {
		return nil, fmt.Errorf("create snapshot at %s: %w", m.Pos, err)
	}
	return &m, nil
}

// CopyTo durably copies the snapshot to dir, unless that has one of the same index.
func (s *Snapshot) CopyTo(dir string) error {
	fsys, index := vfs.OS{}, s.Manifest.Pos.Index
	if _, err := fsys.Stat(manifestPath(dir, index)); err == nil {
		return nil
	}
	if err := vfs.MkdirAllSync(fsys, dir); err != nil {
		return err
	}
	part := statePath(dir, index) + partSuffix
	out, err := fsys.Create(part)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, io.NewSectionReader(s.file, 0, int64(s.Manifest.FileBytes)))
	if err = errors.Join(err, out.Sync(), out.Close()); err != nil {
		return errors.Join(err, fsys.Remove(part))
	}
	return publish(fsys, dir, part, s.Manifest)
}

// publish renames the synced state file part to its final name, and then writes its manifest.
func publish(fsys vfs.FS, dir, part string, m *Manifest) error {
	manifest := manifestPath(dir, m.Pos.Index)
	switch err := fsys.Remove(manifest); {
	case err == nil:
		// Make the removal durable first, so that no crash can pair the old manifest with the new
		// state.
		if err := fsys.SyncDir(dir); err != nil {
			return err
		}
	case !errors.Is(err, fs.ErrNotExist):
		return err
	}
	if err := fsys.Rename(part, statePath(dir, m.Pos.Index)); err != nil {
		return err
	}
	// A crash from here on leaves a state without a manifest, which is no snapshot; the next
	// Create removes it.
	if err := fsys.SyncDir(dir); err != nil {
		return err
	}
	return vfs.WriteFile(fsys, manifest, m.Bytes())
}

// Certify atomically adds a checkpoint certificate to a snapshot's manifest, and signs the manifest
// again. It stores checkpoint without verifying it; see Manifest.Checkpoint. Only one Create or
// Certify at a time may work in a directory.
func Certify(
	dir string, index juno.Index, ring *juno.Keyring, checkpoint []byte, sign Signer,
) (*Manifest, error) {
	path := manifestPath(dir, index)
	m, err := readManifest(path, index, ring)
	if err != nil {
		return nil, fmt.Errorf("certify snapshot: %w", err)
	}
	if len(checkpoint) > certificateBytesMax {
		return nil, fmt.Errorf("certify snapshot %d: certificate of %d bytes, at most %d",
			index, len(checkpoint), certificateBytesMax)
	}
	m.Checkpoint = checkpoint
	m.Key, m.Signature = sign(m.Body())
	if err := vfs.WriteFile(vfs.OS{}, path, m.Bytes()); err != nil {
		return nil, fmt.Errorf("certify snapshot: %w", err)
	}
	return m, nil
}

// baseName returns the name of a snapshot's files, without the suffix.
func baseName(index juno.Index) string { return fmt.Sprintf("%020d", index) }

func statePath(dir string, index juno.Index) string {
	return filepath.Join(dir, baseName(index)+stateSuffix)
}

func manifestPath(dir string, index juno.Index) string {
	return filepath.Join(dir, baseName(index)+manifestSuffix)
}

// hashBufferBytes is how much of a file is read at a time to be hashed.
const hashBufferBytes = 1 << 20

// hashFile returns SHA-256 and length of a file.
func hashFile(ctx context.Context, path string) (h juno.Hash, n uint64, err error) {
	f, err := vfs.OS{}.Open(path)
	if err != nil {
		return h, 0, err
	}
	defer func() { _ = f.Close() }() // only read from
	return hashOf(ctx, f, nil)
}

// hashOf returns SHA-256 and length of an open file. progress may be nil.
func hashOf(
	ctx context.Context, f vfs.File, progress func(done, total int64),
) (h juno.Hash, n uint64, err error) {
	size, err := f.Size()
	if err != nil {
		return h, 0, err
	}
	// The extra byte lets a small file end with the first read, and keeps the buffer from being
	// empty.
	sum, buffer := sha256.New(), make([]byte, min(hashBufferBytes, size+1))
	for {
		k, err := f.ReadAt(buffer, int64(n))
		sum.Write(buffer[:k])
		n += uint64(k)
		if progress != nil {
			progress(int64(n), size)
		}
		if errors.Is(err, io.EOF) {
			break
		}
		if err = errors.Join(err, ctx.Err()); err != nil {
			return h, 0, err
		}
	}
	copy(h[:], sum.Sum(nil))
	return h, n, nil
}

func ignoreMissing(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}
