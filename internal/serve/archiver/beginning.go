package archiver

import (
	"cmp"
	"context"
	"fmt"
	"os"

	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/coverage"
	"juno/internal/archive/outage"
	"juno/internal/archive/statecopy"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
)

// CheckBeginning refuses to begin an archive that would lack history which a directory has. The
// first round would begin it with a snapshot, because the log has dropped the earlier entries.
func CheckBeginning(ctx context.Context, dir *datadir.Directory, address string) error {
	// A round reports an archive that has lost its files, and may only be unmounted.
	if !statecopy.IsNeeded(vfs.OS{}, dir.Path) || hasWritten(dir, address) {
		return nil
	}
	settings, err := dir.Settings(os.LookupEnv)
	if err != nil {
		return err
	}
	known, _ := coverage.ReadDestinations(vfs.OS{}, dir.Path) // a round reports a damaged file
	regular := cmp.Or(settings.Archive, known.Regular)
	isOther := regular != "" && !archivefile.Same(regular, address)
	// The archive on which the log relies may only be unmounted, which a round reports.
	if settings.LogKept == datadir.KeepUnarchived && !isOther {
		return nil
	}
	// One file shows that the archive was begun. A round reports a store that fails.
	if has, err := outage.HasFiles(ctx, address, dir.Genesis); has || err != nil {
		return nil
	}
	remedy := "juno backup keeps their history"
	if isOther {
		remedy = fmt.Sprintf("If the present archive has them, first run: juno restore %s COPY "+
			"--from %s && juno archive COPY --to %s", dir.Path, salvage.NameOf(regular),
			salvage.NameOf(address))
	}
	return fmt.Errorf("%s would lack %s, which the log has dropped. %s. To begin the archive "+
		"without them, run: juno archive %s --to %[1]s --accept-loss", salvage.NameOf(address),
		salvage.Entries(1, statecopy.Dropped(dir)), remedy, dir.Path)
}

// checkBeginning is CheckBeginning for a service that has never archived the directory. Later
// starts do not wait for the archive, and their rounds refuse one that has lost its files.
func (f *Flags) checkBeginning(ctx context.Context, dir *datadir.Directory) error {
	if tracker := (coverage.Tracker{FS: vfs.OS{}, Dir: dir}); tracker.Last().Reached > 0 {
		return nil
	}
	return CheckBeginning(ctx, dir, f.address)
}
