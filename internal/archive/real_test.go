package archive_test

import (
	"context"

	"juno"
	"juno/internal/archive"
	"juno/internal/archive/objects"
	"juno/internal/node"
	"juno/internal/recovery/takeover"
	"juno/snapshot"
)

func init() {
	archive.OpenReal = func(path string, reader bool) (archive.RealLedger, error) {
		if reader {
			l, err := node.OpenReader(path, node.Options{})
			return realLedger{l}, err
		}
		// The intent lets a copy take over, and changes nothing for any other directory.
		l, err := node.OpenFor(takeover.Promote, path, node.Options{})
		return realLedger{l}, err
	}
}

type realLedger struct{ *node.Ledger }

func (l realLedger) Send(ctx context.Context, text string) ([]juno.Outcome, error) {
	bank, err := l.Client("bank")
	if err != nil {
		return nil, err
	}
	return bank.SubmitEach(ctx, []string{text}, juno.Single, nil)
}

func (l realLedger) options() node.ImportOptions {
	return node.ImportOptions{Pinned: l.Directory().Genesis.ID(), Keys: l.Directory().Path}
}

func (l realLedger) ImportState(ctx context.Context, path string) error {
	_, err := l.Export(ctx, path+".juno", false)
	if err == nil {
		_, err = node.Import(ctx, path+".juno", path, l.options())
	}
	return err
}

func (l realLedger) Restore(
	ctx context.Context, from objects.Store, path string,
) (juno.Pos, error) {
	o := l.options()
	info, err := node.ImportFrom(ctx, path, o, func(to snapshot.Receiver) error {
		return archive.Read(ctx, from, o.Pinned, to, nil)
	})
	return info.Tip, err
}
