package archivefile

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"

	"juno/internal/archive/objects"
	"juno/snapshot"
)

// Read decodes a part, and passes its contents to a receiver. progress may be nil.
func (p Part) Read(
	ctx context.Context, at objects.Store, to snapshot.Receiver, progress func(uint64),
) error {
	file, err := at.Open(ctx, p.Name, BytesMax)
	if errors.As(err, new(interface{ TooLong() })) {
		return fmt.Errorf("%w: %w", snapshot.ErrCorrupt, err)
	} else if err != nil {
		return undeliveredError{err}
	}
	defer file.Close()
	if err := p.Decode(ctx, file, to, progress); err != nil {
		return fmt.Errorf("%s: %w", p.Name, err)
	}
	return nil
}

// Decode is Read for the open file of the part.
func (p Part) Decode(
	ctx context.Context, file objects.Reader, to snapshot.Receiver, progress func(uint64),
) error {
	size, err := file.Size()
	if err != nil {
		return err
	}
	in := bufio.NewReaderSize(io.NewSectionReader(file, 0, size), int(min(size, 256<<10)))
	return snapshot.Continue(ctx, in, p.From-1, to, progress)
}

// undeliveredError marks the error of a store that could not open a file, and has its message.
type undeliveredError struct{ error }

// Unwrap serves errors.Is and errors.As.
func (e undeliveredError) Unwrap() error { return e.error }

// IsUndelivered reports whether a read has failed because the store could not open a file. The file
// may well be intact.
func IsUndelivered(err error) bool { return errors.As(err, new(undeliveredError)) }

// IsCold reports whether a file is in a storage class from which it must first be restored.
func IsCold(err error) bool { return objects.IsCold(err) }
