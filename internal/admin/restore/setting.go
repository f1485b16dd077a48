package restore

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"juno/internal/archive/archivefile"
	"juno/internal/archive/tail"
	"juno/internal/node"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
)

// A promotion stops the old primary only in the archive in which that commits. The settings beside
// the keys may be older than that archive, and a source may be only a mirror of it. This file
// chooses between the two.

// chooseArchive makes a source with a tail the "archive" setting of a copy, unless the settings
// name an archive that may be at least as new. A copy without keys needs the setting too, because
// its gateway reads the later revocations of tokens there.
func (r *run) chooseArchive(ctx context.Context, l *node.Ledger) error {
	dir, guard := l.Directory(), l.Internal().Guard()
	_, overridden := os.LookupEnv("JUNO_ARCHIVE")
	// A standby that has followed a tail remembers its place there, so it cannot change to another.
	if overridden || r.Sandbox || r.result.Rewound || r.result.Voters > 1 ||
		takeover.IsBound(vfs.OS{}, dir.Path) {
		return nil
	}
	source, last := r.sourceWithTail(ctx, guard.Archive)
	if last == nil {
		return nil
	}
	if named, why := r.possibleOriginal(ctx, guard, source, last); named != "" {
		r.Warn(fmt.Sprintf("%s may be only a mirror, so the restored ledger keeps the archive %s "+
			"of its settings, which is %s. If the primary commits in %[1]s, set archive = %[4]s "+
			"in %[5]s",
			salvage.NameOf(source), salvage.NameOf(named), why,
			salvage.NameOf(archivefile.Absolute(source)), filepath.Join(r.path, "juno.conf")))
		return nil
	}
	if guard.Archive != "" {
		r.Warn(fmt.Sprintf("%s gets the archive %s in place of %s", r.path, salvage.NameOf(source),
			salvage.NameOf(guard.Archive)))
	}
	r.archive = archivefile.Absolute(source)
	guard.Archive, guard.RelativeArchive = r.archive, ""
	return dir.SetArchive(r.archive)
}

// sourceWithTail returns the first source whose tail has not ended, and the newest object there.
// The object is nil if there is no such source, or if the archive setting comes before it.
func (r *run) sourceWithTail(ctx context.Context, setting string) (string, *tail.Object) {
	for _, source := range r.Sources {
		if salvage.KindOf(source) != salvage.Archive {
			continue
		}
		source = r.archiveAbove(source)
		if archivefile.Same(source, setting) {
			break
		}
		if last := r.lastObject(ctx, source); last != nil && !last.Ends() {
			return source, last
		}
	}
	return "", nil
}

// archiveAbove returns the archive of a source, which may name the folder of the ledger in it.
func (r *run) archiveAbove(source string) string {
	if above, ok := strings.CutSuffix(strings.TrimRight(source, "/"), r.ledger.String()); ok {
		return strings.TrimRight(above, "/")
	}
	return source
}

// lastObject returns the newest object in the tail of an archive, or nil if none can be read.
func (r *run) lastObject(ctx context.Context, address string) *tail.Object {
	store, err := archivefile.Open(address)
	if err != nil {
		return nil
	}
	last, _ := tail.In(store, r.ledger).Last(ctx) // a failure shows no tail
	return last
}

// possibleOriginal returns the archive of the settings, if the source may be a mirror of it, and
// the reason. A promotion in a mirror would stop nobody, and would lack the last entries.
func (r *run) possibleOriginal(
	ctx context.Context, guard *takeover.Guard, source string, last *tail.Object,
) (address, reason string) {
	// A relative setting names one folder beside the keys, and another beside the copy.
	names := slices.Compact([]string{guard.Archive, archiveOf(r.keys)})
	reached := false
	for _, named := range slices.DeleteFunc(names, func(name string) bool { return name == "" }) {
		if archivefile.Same(named, source) {
			reached = true
			continue
		}
		// The comparison comes first, because it does not wait long for a bucket that hangs.
		c := guard.CompareEnd(ctx, named)
		if !c.HasFiles() {
			continue
		}
		if c.Fork > 0 || c.Behind() || !r.endsEarlier(ctx, guard, named, last) {
			return named, "not older"
		}
		reached = true
	}
	if reached {
		return "", ""
	}
	return guard.Archive, "out of reach or empty"
}

// endsEarlier reports whether the tail of an archive has nothing but a beginning of the source's
// history, whose tail ends with the object last. The original of a mirror never ends earlier,
// because it is read second.
func (r *run) endsEarlier(
	ctx context.Context, guard *takeover.Guard, address string, last *tail.Object,
) bool {
	own := r.lastObject(ctx, address)
	if own == nil {
		return true
	}
	// The log lacks the position if the source begins with a later snapshot.
	end := own.End()
	at, err := guard.Pos(end.Index)
	return end.Index < last.End().Index && (err != nil || at == end)
}
