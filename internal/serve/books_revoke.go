package serve

import (
	"context"
	"sync"
	"time"

	"juno/internal/admin/revocations"
	"juno/internal/command/manage"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// A gateway that cannot read the archive admits a revoked token for revocations.TrustFor. So a
// managing call that revokes waits as long as juno token NAME revoke does. Its caller may give up
// meanwhile, and repeat it here or after a failover. The repeated call finds nothing to change, and
// waits for the rest of that time.

// lastRevocation is the newest revocation of a book that its archive is known to have. For example,
// two seconds after a call has revoked bob, line is the hash of bob's line, and archived is two
// seconds old.
type lastRevocation struct {
	mu   sync.Mutex
	line string
	// archived is when this process first knew that the archive has the revocation. It is the zero
	// time if the book has revoked nothing.
	archived time.Time
}

// note records the newest revocation that a book has archived, and returns when no gateway can
// admit that token or an earlier one. isNew says that the caller has just archived a revocation.
func (l *lastRevocation) note(book *revocations.Directory, isNew bool) time.Time {
	l.mu.Lock()
	defer l.mu.Unlock()
	if line := book.NewestArchived(); isNew || line != l.line {
		l.line, l.archived = line, time.Now()
	}
	return l.archived.Add(revocations.TrustFor + revocations.ReloadWithin)
}

// awaitGateways waits until no gateway admits a token that the book has revoked and archived. The
// caller must not hold the book, because the wait would delay a switch-over.
func (t *tenant) awaitGateways(ctx context.Context, isNew bool) error {
	if !takeover.IsBound(vfs.OS{}, t.path) {
		return nil
	}
	end := t.revoked.note(revocations.OfBook(t.path), isNew)
	wait := time.Until(end)
	if wait <= 0 {
		return nil
	}
	t.options.Log.Info("waiting until a gateway that cannot read the archive refuses the revoked "+
		"tokens too", "event", "message", "wait", wait.Round(time.Second))
	select {
	case <-time.After(wait):
		return nil
	case <-ctx.Done():
	case <-t.set.stopping:
	}
	return manage.Errorf(manage.Unknown, "the change is in the archive, but another gateway may "+
		"admit a revoked token for %s", time.Until(end).Round(time.Second))
}
