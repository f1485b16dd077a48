package archiver

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"juno"
	"juno/datadir"
	"juno/internal/archive"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/coverage"
	"juno/internal/sys/vfs"
)

// Only a node's regular archive lets it drop entries: a copy for an auditor may be gone tomorrow.
// The regular archive is the one that the settings name. Without that setting, it is the first one
// that has let the node drop entries. If the node has no such setting and log_kept is not
// "archived", every destination counts as regular.

// otherDestinationsMax limits how many destinations besides the regular archive are remembered.
const otherDestinationsMax = 100

// destination is where one archiver writes.
type destination struct {
	address  string             // a bucket, or the absolute path of a folder
	dir      *datadir.Directory // of the ledger
	settings *datadir.Settings

	// stored is the content of the directory's file of destinations, and known is the same with the
	// changes that save has yet to write.
	stored, known coverage.Destinations
	// damage is why the stored destinations cannot be read, or nil.
	damage error
}

// drops reports whether the node deletes its entries once they are archived.
func (d *destination) drops() bool { return d.settings.LogKept == datadir.KeepUnarchived }

// identify finds out whether this is the regular archive, before a round adds to it. That needs
// deciding only if the node drops entries, and its settings name no archive.
func (d *destination) identify(ctx context.Context, o *archive.Options) error {
	if !d.drops() || d.settings.Archive != "" || slices.ContainsFunc(d.known.Others, d.is) {
		return nil
	}
	d.stored, d.damage = coverage.ReadDestinations(vfs.OS{}, d.dir.Path)
	d.known = d.stored
	if d.damage != nil {
		// A copy for an auditor could pass for the regular archive, so no destination counts.
		return nil
	}
	if d.is(d.known.Regular) || slices.ContainsFunc(d.known.Others, d.is) {
		return nil
	}
	regular, err := d.takesOver(ctx, o)
	if err != nil {
		return err
	}
	if regular {
		d.known.Regular = d.address
		return nil
	}
	// The oldest destinations are forgotten, so that the new one fits within the limit.
	kept := d.known.Others[max(len(d.known.Others)-otherDestinationsMax+1, 0):]
	d.known.Others = append(kept, d.address)
	// Making a copy must not need permission to write to the ledger's directory. An archiver that
	// lacks the permission cannot let the node drop entries either.
	_ = d.save()
	return nil
}

// takesOver reports whether a new address becomes the regular archive. That is so for the first
// archive, for one that an earlier release has written, and for the regular archive's folder after
// a move. This has nothing to do with the takeover of a copy.
func (d *destination) takesOver(ctx context.Context, o *archive.Options) (bool, error) {
	permitted, _ := d.dir.Archived() // a damaged file permits nothing
	named := d.known.Regular
	if named == "" && permitted.To.Index == 0 {
		return true, nil
	}
	// The regular archive still exists, or is a bucket, which does not move.
	if _, err := os.Stat(named); err == nil || archivefile.IsBucket(named) {
		return false, nil
	}
	// The address is the regular archive if it already has the entries that the node may drop.
	l, err := archivefile.ListAround(ctx, o.To, o.ID, permitted.To.Index)
	return len(l.Parts) > 0 && l.Last() >= permitted.To.Index, err
}

// save writes what identify has changed.
func (d *destination) save() error {
	if d.known.Regular == d.stored.Regular && slices.Equal(d.known.Others, d.stored.Others) {
		return nil
	}
	return d.known.Write(vfs.OS{}, d.dir.Path)
}

// objection returns a warning if this is not the regular archive. It returns "" if it is, or if the
// directory has no setting archive and drops no entries.
func (d *destination) objection(to string) string {
	const dropsNothing = ", so it lets the node drop no entry"
	switch configured := d.settings.Archive; {
	case d.is(configured), configured == "" && (!d.drops() || d.is(d.known.Regular)):
		return ""
	case configured != "":
		text := fmt.Sprintf("%s is not the configured archive of %s, %s", to, d.dir.Path,
			configured)
		if d.drops() {
			text += dropsNothing
		}
		return text
	}
	text := fmt.Sprintf("%s is not the regular archive of %s", to, d.dir.Path)
	if d.damage != nil {
		text = fmt.Sprintf("%v: %s may not be the regular archive", d.damage, to)
	}
	if d.known.Regular != "" {
		text += ", " + juno.Clean(d.known.Regular)
	}
	return fmt.Sprintf("%s%s; if it replaces that archive, add `archive = %s` to %s", text,
		dropsNothing, d.address, filepath.Join(d.dir.Path, "juno.conf"))
}

// is reports whether an address leads to this destination. It is false for an empty address.
func (d *destination) is(address string) bool { return archivefile.Same(address, d.address) }
