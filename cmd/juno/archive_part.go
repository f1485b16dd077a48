package main

import (
	"context"
	"fmt"
	"path/filepath"

	"juno"
	"juno/internal/recovery/salvage"
	"juno/snapshot"
	"juno/snapshot/relay"
)

// refuseLaterPart returns an error for a well-formed archive file that continues earlier ones.
// Read as an export, it would seem damaged.
func refuseLaterPart(ctx context.Context, path string) error {
	var from, last juno.Index
	// The name of an archive's file has its first and last entry. A file that begins with entry 1
	// continues nothing.
	if n, _ := fmt.Sscanf(filepath.Base(path), "%d-%d.juno", &from, &last); n < 2 || from < 2 {
		return nil
	}
	// Read the beginning of the file, to confirm that its content starts where its name says.
	_, start, err := relay.Peek(func(to snapshot.Receiver) error {
		return salvage.ReadExport(ctx, path, from-1, to)
	})
	if err != nil || start != from-1 {
		// The verifier reports any other problem with the file.
		return ctx.Err()
	}
	return fmt.Errorf("%s is a file of an archive that begins with entry %d, and cannot be "+
		"verified without the files before it: run juno verify on the whole archive", path, from)
}
