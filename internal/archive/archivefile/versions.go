package archivefile

import (
	"context"
	"errors"
	"fmt"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/archive/tail"
)

// alteredError says that a bucket with versions hides or has replaced files of an archive.
type alteredError struct{ faultError }

// CheckVersions returns a snapshot.ErrCorrupt if a bucket shows a ledger's files otherwise than
// they were written. Juno changes no such file, and an archive without its newest ones looks like
// an older, complete archive. See objects.ListAltered for other errors.
func CheckVersions(ctx context.Context, at objects.Store, ledger juno.ClusterID) error {
	at = unwrap(at)
	var all []objects.Altered
	for _, folder := range []string{ledger.String(), timelinesFolder + "/" + ledger.String()} {
		altered, err := objects.ListAltered(ctx, objects.FolderOf(at, folder), "")
		if err != nil {
			return err
		}
		all = append(all, altered...)
	}
	hidden, err := tail.In(at, ledger).Hidden(ctx, 0)
	if err != nil {
		return err
	}
	return AlteredError(append(all, hidden...))
}

// AlteredError returns the error that names the first of some files, or nil if there is none.
func AlteredError(all []objects.Altered) error {
	if len(all) == 0 {
		return nil
	}
	count := ""
	if len(all) > 1 {
		count = fmt.Sprintf(" in %d files", len(all))
	}
	return alteredError{faultError{fmt.Errorf("the archive was altered%s: %s", count,
		juno.Clean(all[0].String()))}}
}

// MayBeAltered reports whether an error of CheckVersions is its finding, or says that the versions
// cannot be listed. Any other error is a failure of the store.
func MayBeAltered(err error) bool {
	return errors.As(err, new(alteredError)) || errors.Is(err, objects.ErrVersionsUnlisted)
}
