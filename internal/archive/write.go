package archive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/snapshot"
	"juno/snapshot/relay"
)

const (
	// partBytesCut is the size above which a part is cut in two. It is well below the 5 GiB that
	// one S3 PUT holds.
	partBytesCut = 1 << 30
	// partBytesMax is the longest part that is written or read. Only a part that cannot be cut,
	// such as a state alone, exceeds partBytesCut; a multipart upload carries it.
	partBytesMax = archivefile.BytesMax
)

// errLong means that a part has more bytes than it may have.
var errLong = errors.New("the part is too long")

// writeNext writes the part after an entry, and returns its last entry. A certificate proves that
// entry, so the archive is complete after every part.
func (o *Options) writeNext(ctx context.Context, after, certified juno.Index) (juno.Index, error) {
	// The part ends at index begin+least or later. Usually it continues the archive with at least
	// one entry. If the log has dropped the entries that would come next, the part begins with a
	// snapshot instead. begin is then the snapshot's index, and no entry has to follow it.
	begin, least := after, juno.Index(1)
	if after < o.Ledger.Dropped() {
		var err error
		if begin, err = o.stateIndex(ctx, certified); err != nil {
			return 0, err
		}
		least = 0
	}
	// shortest is the first entry with a certificate at which the part could end.
	shortest, err := o.end(ctx, begin, least, certified)
	if err != nil {
		return 0, err
	}
	// A part with too many bytes is tried again with half as many entries, until it ends at the
	// first possible certificate.
	for entries := min(cmp.Or(o.fitting, o.PartEntries, PartEntriesDefault), certified-begin); ; {
		to, err := o.end(ctx, begin, max(entries, least), certified)
		if err != nil {
			return 0, err
		}
		err = o.write(ctx, after, to, false)
		if errors.Is(err, errLong) && to > shortest {
			// Later parts of the round start with the smaller size, unless this one has a snapshot,
			// which may be what made it long.
			if entries /= 2; least > 0 {
				o.fitting = max(entries, 1)
			}
			continue
		}
		return o.settle(ctx, after, to, certified, err)
	}
}

// settle finishes the part (after, to], given the result err of writing it, and returns its last
// entry. A part that is too long and cannot be cut is written again with the higher limit. If its
// name is taken by a file that cannot be read, the part is extended until the name is free, but not
// beyond certified.
func (o *Options) settle(
	ctx context.Context, after, to, certified juno.Index, err error,
) (juno.Index, error) {
	for {
		if errors.Is(err, errLong) {
			err = o.write(ctx, after, to, true)
		}
		unreadable := errors.Is(err, snapshot.ErrCorrupt) || archivefile.IsCold(err)
		if !unreadable || to == certified {
			return to, err
		}
		// A damaged or cold file already has this name, and files are never replaced. A part that
		// ends at the next certificate has another name.
		if to, err = o.end(ctx, to, 1, certified); err != nil {
			return 0, err
		}
		err = o.write(ctx, after, to, false)
	}
}

// end returns the first entry that has a certificate and lies at least the given number of entries
// after begin. It returns at most certified.
func (o *Options) end(
	ctx context.Context, begin, entries, certified juno.Index,
) (juno.Index, error) {
	if certified-begin <= entries {
		return certified, nil
	}
	c, err := o.Ledger.Proof(ctx, begin+entries)
	if dropped := o.Ledger.Dropped(); err != nil && begin+entries <= dropped {
		// The entry is no longer in the log, and the ledger has looked for its certificate in the
		// archive, which is only being begun. Take the first certificate of the log instead.
		c, err = o.Ledger.Proof(ctx, dropped+1)
	}
	if err != nil || c == nil {
		return certified, err
	}
	return min(c.Pos.Index, certified), nil
}

// stateIndex returns the index of the snapshot with which the ledger begins a first part. It stops
// the export as soon as that is known.
func (o *Options) stateIndex(ctx context.Context, certified juno.Index) (juno.Index, error) {
	var errExport error
	_, index, err := relay.Peek(func(to snapshot.Receiver) (errRead error) {
		errExport, errRead = o.export(ctx, io.Discard, 0, certified, to)
		return errRead
	})
	if err == nil && index > 0 {
		return min(index, certified), nil
	}
	return 0, cmp.Or(errExport, err, errors.New("the first part has no state"))
}

// export writes a part to w, and decodes the same bytes into a receiver.
func (o *Options) export(
	ctx context.Context, w io.Writer, after, to juno.Index, receiver snapshot.Receiver,
) (errExport, errRead error) {
	out, in := io.Pipe()
	read := make(chan error, 1)
	go func() {
		err := snapshot.Continue(ctx, out, after, receiver, nil)
		_ = out.Close() // it never fails; the export stops at its next write
		read <- err
	}()
	errExport = o.Ledger.ExportPart(ctx, io.MultiWriter(w, in), after, to)
	_ = in.Close()
	if errRead = <-read; errRead != nil && errors.Is(errExport, io.ErrClosedPipe) {
		errExport = nil
	}
	return errExport, errRead
}

// write writes the part (after, to], and commits it only if it decodes. If the name exists already,
// for example because another process has written the part, write checks that file instead. The
// part may have partBytesCut bytes, or partBytesMax if long is set; beyond that the error is
// errLong.
func (o *Options) write(ctx context.Context, after, to juno.Index, long bool) error {
	p := o.newPart(after+1, to+1, after < o.Ledger.Dropped())
	create, most := o.To.CreateNew, cmp.Or(o.bytesCut, partBytesCut)
	if long {
		create, most = o.To.Create, cmp.Or(o.bytesMax, partBytesMax)
		// Create replaces a file, which must not happen to a part.
		if err := o.existing(ctx, &p); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	w, err := create(ctx, p.Name)
	if err != nil {
		return err
	}
	defer w.Abort()
	out := &boundedWriter{w: w, left: most}
	var logged newestOrder
	err, errRead := o.export(ctx, out, after, to,
		&joined{Tracer: &relay.Tracer{Receiver: &logged}, ledger: o.ID, part: &p})
	switch {
	case out.left < 0:
		return fmt.Errorf("%s: %w: it has more than %d bytes", p.Name, errLong, most)
	case err != nil || ctx.Err() != nil:
		return cmp.Or(err, ctx.Err())
	case errRead != nil: // rule: archive-readable
		return fmt.Errorf("%s was not written, because it cannot be read back: %s", p.Name,
			errRead.Error())
	// The part has a halt or a resume. Publish its order before the part is committed, because no
	// later round sees this entry again.
	case logged.order != nil:
		if err := o.halts().Publish(ctx, logged.order); err != nil {
			return err
		}
	}
	if err = w.Commit(); errors.Is(err, fs.ErrExist) {
		err = o.existing(ctx, &p)
	}
	if err != nil || p.State {
		return err
	}
	return o.track(after, to)
}

// existing checks a part that another process may have written. It returns nil if the file is
// intact and is not known to differ from the ledger, and an error that wraps fs.ErrNotExist if
// there is no such file.
func (o *Options) existing(ctx context.Context, p *Part) error {
	err := o.reader(ctx).check(p)
	if archivefile.IsCold(err) {
		return err
	}
	if err == nil {
		// A late upload of a former primary may have taken the name since the listing.
		differs, err := o.differs(ctx, p)
		if differs {
			return lateError(*p)
		}
		return err
	}
	return fmt.Errorf("%w; once the ledger has more entries, a round archives them all under "+
		"another name", err)
}

// boundedWriter fails once it is given more bytes than are left.
type boundedWriter struct {
	w    io.Writer
	left int64
}

// Write implements io.Writer.
func (b *boundedWriter) Write(p []byte) (int, error) {
	if b.left -= int64(len(p)); b.left < 0 {
		return 0, errLong
	}
	return b.w.Write(p)
}
