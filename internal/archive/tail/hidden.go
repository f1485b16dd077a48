package tail

import (
	"context"
	"slices"
	"strconv"

	"juno/internal/archive/objects"
)

// Hidden returns the objects that delete markers hide at the end of the tail, in a bucket with
// versions. The tail looks complete without them, although they have committed entries. from is a
// number that the tail is known to have reached, or 0.
//
// Trim deletes only before a kept object, so the markers before the newest kept object do not
// count. A reader that misses entries there finds a gap. Replaced objects do not count either: a
// claim may take a deleted name, and a reader refuses any object that the primary has not signed.
func (t Tail) Hidden(ctx context.Context, from uint64) ([]objects.Altered, error) {
	if !objects.MayHaveVersions(t.Folder) {
		return nil, nil
	}
	kept, err := t.newestKept(ctx, from)
	if err != nil {
		return nil, err
	}
	altered, err := objects.ListAltered(ctx, t.Folder, nameOf(max(kept, 1)-1))
	if err != nil || len(altered) == 0 {
		return nil, err
	}
	// The primary may have gone on, and have trimmed the tail meanwhile.
	kept, err = t.newestKept(ctx, kept)
	return slices.DeleteFunc(altered, func(a objects.Altered) bool {
		number, errName := strconv.ParseUint(a.Name, 10, 64)
		return !a.Hidden || errName != nil || number < kept
	}), err
}

// newestKept returns the number from which Trim has deleted nothing.
func (t Tail) newestKept(ctx context.Context, from uint64) (uint64, error) {
	numbers, err := t.list(ctx, from)
	return slices.Max(append(numbers, from)) / keptEvery * keptEvery, err
}
