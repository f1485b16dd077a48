package main

import (
	"bufio"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"juno"
	"juno/internal/recovery/restore"
	"juno/snapshot"
	"juno/verify/files"
)

// hasParts reports whether a directory is the folder of one ledger in an archive.
func hasParts(path string) bool {
	found, err := fs.Glob(os.DirFS(path), "[0-9]*-[0-9]*.juno")
	if err != nil || len(found) == 0 {
		return false
	}
	_, _, ok := restore.SplitLedgerFolder(path)
	return ok
}

// refuseLaterPart returns an error for a well-formed archive file that continues earlier ones.
// Read as an export, it would seem damaged.
func refuseLaterPart(ctx context.Context, path string) error {
	var from, last juno.Index
	if n, _ := fmt.Sscanf(filepath.Base(path), "%d-%d.juno", &from, &last); n < 2 || from < 2 {
		return nil
	}
	f, _, err := files.OpenExport(path)
	if err != nil {
		return err
	}
	defer f.Close()
	var part partReader
	read := snapshot.Continue(ctx, bufio.NewReader(f), from-1, &part, nil) == nil
	if !read || part.first != from || part.state {
		return ctx.Err() // the verifier says what it is
	}
	return fmt.Errorf("%s is a file of an archive that begins with entry %d, and cannot be "+
		"verified without the files before it: run juno verify on the whole archive", path, from)
}

// partReader is a snapshot.Receiver that notes how a file begins.
type partReader struct {
	first juno.Index
	state bool
}

// Genesis implements snapshot.Receiver.
func (*partReader) Genesis(*juno.Genesis) error { return nil }

// Epoch implements snapshot.Receiver.
func (*partReader) Epoch(*juno.EpochChange) error { return nil }

// Manifest implements snapshot.Receiver.
func (p *partReader) Manifest(*snapshot.Manifest) error {
	p.state = true
	return nil
}

// Element implements snapshot.Receiver.
func (*partReader) Element(snapshot.Element) error { return nil }

// ManifestEnd implements snapshot.Receiver.
func (*partReader) ManifestEnd() error { return nil }

// Entries implements snapshot.Receiver.
func (p *partReader) Entries(all []juno.Entry) error {
	if p.first == 0 {
		p.first = all[0].Index
	}
	return nil
}

// Record implements snapshot.Receiver.
func (*partReader) Record(juno.Record) error { return nil }

// End implements snapshot.Receiver.
func (*partReader) End() error { return nil }
