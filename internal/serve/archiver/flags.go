package archiver

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"time"

	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/health"
	"juno/internal/recovery/salvage"
	"juno/internal/serve/backend"
	"juno/internal/storage/lineage"
	"juno/objects"
	"juno/vfs"
)

// Flags are --archive and --archive-every, with which a gateway or a node archives the directories
// that it serves. Without --archive, and on a nil *Flags, the methods archive nothing.
//
// A service calls Check once. For each directory it calls Prepare, opens the ledger, and calls
// Start.
type Flags struct {
	set     *flag.FlagSet
	address string
	every   time.Duration
	// store is the archive, which Check opens. All books share it, because a store in a folder
	// locks that folder against every other store while it writes a file.
	store objects.Store
}

// AddFlags defines the flags in a set.
func AddFlags(set *flag.FlagSet) *Flags {
	f := &Flags{set: set}
	set.StringVar(&f.address, "archive", "",
		"archive the log to this `directory` or s3://BUCKET/PREFIX")
	set.DurationVar(&f.every, "archive-every", time.Minute, "pause between the rounds of --archive")
	return f
}

// Enabled reports whether --archive names an archive.
func (f *Flags) Enabled() bool { return f != nil && f.address != "" }

// Check refuses invalid values and combinations of the flags, and opens the archive.
func (f *Flags) Check() (err error) {
	if f == nil {
		return nil
	}
	switch given := cli.GivenFlags(f.set); {
	case !given["archive"] && given["archive-every"]:
		return cli.Usagef("--archive-every applies only with --archive")
	case !given["archive"]:
		return nil
	case f.address == "": // an unset shell variable must not turn archiving off
		return cli.Usagef("--archive is empty: give a value, or leave the flag out")
	case !FitsSetting(f.address):
		return cli.Usagef("--archive begins or ends with a blank, or has a line break")
	case f.every <= 0:
		return cli.Usagef("want --archive-every more than 0")
	}
	f.store, err = objects.Open(f.address, vfs.OS{})
	return err
}

// Prepare refuses a directory that must not be archived to --archive. Otherwise it writes that
// address into the directory's setting archive. It must come before the ledger is opened, because a
// node reads that setting only then, and learns of a takeover only from the archive that it names.
func (f *Flags) Prepare(ctx context.Context, o backend.Options, path string) error {
	if !f.Enabled() {
		return nil
	}
	if err := backend.WantEntries(path); err != nil {
		return err
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return err
	}
	configured, err := CheckSetting(dir, f.address)
	if err != nil {
		return err
	}
	if err := RefuseRetired(dir); err != nil {
		return err
	}
	if err := f.refuseCopy(ctx, o, dir, configured); err != nil {
		return err
	}
	return WriteSetting(dir, f.address)
}

// refuseCopy fails for a copy that no operator has made the primary, unless it is a node of a
// cluster or has archived its takeover. A test machine that is started with production's flags
// would otherwise put its entries into production's archive. configured says that the directory's
// setting archive already names --archive.
func (f *Flags) refuseCopy(
	ctx context.Context, o backend.Options, dir *datadir.Directory, configured bool,
) error {
	copied := backend.IsCopy(dir.Path)
	var writer lineage.Writer
	// writer is the newest takeover or resume. Its First stays 0 if there was none.
	if all := lineage.Read(vfs.OS{}, dir.Path); len(all) > 0 {
		writer = all[len(all)-1]
	}
	// A resumed writer alone does not show the operator's intention, because drills under release
	// 0.9.0 and earlier have left the same record. A directory that has been archiving already is
	// no drill: it is a primary that was resumed, for example after a halt.
	wasArchived := configured && health.Archive.Last(vfs.OS{}, dir.Path).Time != 0
	isPrimary := !copied && (writer.First == 0 || (writer.Resumed && wasArchived))
	if isPrimary || lineage.ReadOrder(vfs.OS{}, dir.Path).Promoted || isClusterNode(dir) {
		return nil
	}
	remedy := fmt.Sprintf("If it is to replace the primary, stop the primary and run: juno "+
		"promote %s --archive %s. For a test, use juno restore --sandbox", dir.Path,
		salvage.NameOf(f.address))
	if copied {
		return fmt.Errorf("%s is a copy, and --archive is for the primary. %s", dir.Path, remedy)
	}
	if f.hasArchivedTakeover(ctx, o, dir, writer, configured) {
		return nil
	}
	return fmt.Errorf("%s took over at entry %d, and has not archived its takeover, so it may be "+
		"a test copy. %s", dir.Path, writer.First, remedy)
}

// isClusterNode reports whether a directory belongs to a node beside other voters. Such a node
// cannot take over, because it commits only what a quorum has certified.
func isClusterNode(dir *datadir.Directory) bool {
	if _, err := dir.NodePublic(); err != nil || backend.IsPassive(dir.Path) {
		return false
	}
	members, err := dir.Memberships(dir.Genesis.ID())
	return err == nil && len(members.Newest().Config().Voters) > 1
}

// hasArchivedTakeover reports whether the archive has the first entry of w, which is the newest
// takeover or resume of the directory.
func (f *Flags) hasArchivedTakeover(
	ctx context.Context, o backend.Options, dir *datadir.Directory, w lineage.Writer,
	configured bool,
) bool {
	log, err := backend.OpenLog(o, dir.Path)
	if err == nil {
		guard := log.Internal().Guard()
		c := guard.CompareEnd(ctx, f.address)
		if c.Err == nil && !c.HasTakeover(w) { // only a complete listing shows an absence
			c = guard.Compare(ctx, f.address)
		}
		if errors.Join(c.Err, log.Close()) == nil {
			return c.HasTakeover(w)
		}
	}
	// An outage of the archive must not keep a primary from starting again, so the record of the
	// last round stands in for the archive.
	return configured && health.Archive.Last(vfs.OS{}, dir.Path).Index >= w.First
}
