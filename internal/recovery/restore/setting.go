package restore

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"juno/embedded"
	"juno/internal/recovery/salvage"
	"juno/internal/storage/archivefile"
	"juno/internal/storage/tail"
	"juno/internal/storage/takeover"
	"juno/vfs"
)

// A promotion stops the old primary only in the archive in which that commits. The settings beside
// the keys may be older than that archive, and a source may be only a mirror of it. This file
// chooses between the two.

// chooseArchive makes a source with a tail the "archive" setting of a copy that can take over,
// unless the settings name an archive that is at least as new.
func (r *run) chooseArchive(ctx context.Context, l *embedded.Ledger) error {
	dir, guard := l.Directory(), l.Internal().Guard()
	_, errKey := dir.NodePublic()
	_, overridden := os.LookupEnv("JUNO_ARCHIVE")
	// A standby that has followed a tail remembers its place there, so it cannot change to another.
	if errKey != nil || overridden || r.Sandbox || r.result.Rewound || r.result.Voters > 1 ||
		takeover.IsBound(vfs.OS{}, dir.Path) {
		return nil
	}
	source, last := r.sourceWithTail(ctx, guard.Archive)
	if last == nil {
		return nil
	}
	// A relative setting names one folder beside the keys, and another beside the copy.
	for _, named := range slices.Compact([]string{guard.Archive, archiveOf(r.keys)}) {
		if named == "" || archivefile.Same(named, source) || r.isOlder(ctx, guard, named, last) {
			continue
		}
		r.Warn(fmt.Sprintf("%s is taken for a mirror or an earlier archive, because the settings "+
			"name the archive %s, which is not older. If the primary commits in %[1]s, set "+
			"archive = %[3]s in %[4]s", salvage.NameOf(source), salvage.NameOf(named),
			salvage.NameOf(archivefile.Absolute(source)), filepath.Join(r.path, "juno.conf")))
		return nil
	}
	if guard.Archive != "" {
		r.Warn(fmt.Sprintf("%s gets the archive %s, because the settings name %s, which is older "+
			"or out of reach. If %[2]s is only a mirror, stop the primary before you promote "+
			"%[1]s, because a promotion in a mirror stops nobody", r.path, salvage.NameOf(source),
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
		// A source may be the folder of one ledger, and the setting names the archive above it.
		if above, ok := strings.CutSuffix(strings.TrimRight(source, "/"), r.ledger.String()); ok {
			source = strings.TrimRight(above, "/")
		}
		if archivefile.Same(source, setting) {
			break
		}
		if last := r.lastObject(ctx, source); last != nil && !last.Ends() {
			return source, last
		}
	}
	return "", nil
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

// isOlder reports whether an archive has nothing but a beginning of the source's history, whose
// tail ends with the object last. The original of a mirror is never older, because it is read
// second.
func (r *run) isOlder(
	ctx context.Context, guard *takeover.Guard, address string, last *tail.Object,
) bool {
	// The comparison comes first, because it does not wait long for a bucket that hangs.
	c := guard.CompareEnd(ctx, address)
	if !c.HasFiles() || c.Fork > 0 || c.Behind() {
		return !c.HasFiles()
	}
	own := r.lastObject(ctx, address)
	if own == nil {
		return true
	}
	// The log lacks the position if the source begins with a later snapshot.
	end := own.End()
	at, err := guard.Pos(end.Index)
	return end.Index < last.End().Index && (err != nil || at == end)
}
