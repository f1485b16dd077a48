package archiver

import (
	"context"
	"errors"
	"fmt"

	"juno/datadir"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
)

// certifyTail lets a round archive everything that a stopped single node has acknowledged. Such a
// node writes its certificates a little after its entries, so a crash leaves entries without one.
//
// The error says that those entries stay out of the archive. A switch-over relies on the exit code
// of the last round, so the round must then fail, although it still archives the earlier entries.
func (a *Archiver) certifyTail(ctx context.Context) error {
	if !a.ledger.ReadOnly() {
		// The node runs in this process, and writes its certificates when the round asks for them.
		return nil
	}
	ledger, dir := a.ledger.Internal(), a.to.dir
	certified, err := a.ledger.Certified(ctx)
	last := ledger.Acknowledged()
	// Nothing is to be done if every acknowledged entry has a certificate. If the directory is in
	// use, a running node is expected to write the certificate itself.
	if err != nil || last <= certified || isInUse(dir) {
		return err
	}
	if !a.guard.NeedsCertificate(ctx, a.to.address, last) {
		return nil
	}
	signed, err := ledger.CertifyTail()
	switch {
	case err != nil:
		return err
	case signed || backend.IsCopy(dir.Path):
		// A missing key is no error in a copy. Its source has acknowledged the entries, and is
		// responsible for archiving them.
		return nil
	}
	return fmt.Errorf("%s may have been acknowledged, and cannot be archived without a "+
		"certificate. Repeat the command as a user who can read the node's key %s, or start and "+
		"stop the node first", salvage.Entries(certified+1, last), dir.NodeKeyPath())
}

// isInUse reports whether another process holds the lock of a directory.
func isInUse(dir *datadir.Directory) bool {
	lock, err := dir.Lock()
	if err == nil {
		_ = lock.Close() // the lock also ends with the process
	}
	return errors.Is(err, datadir.ErrLocked)
}
