// Package outage keeps a consent to a loss from covering an archive that is only out of reach.
//
// A bucket that does not answer, and a folder whose volume is not mounted, look like archives that
// are lost. Only an operator can tell the difference. So every command that would go on without
// such an archive refuses, even with --accept-loss, until [GiveUp] has recorded it as lost.
package outage

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/tail"
	"juno/internal/directory/lineage"
	"juno/internal/sys/vfs"
	"juno/internal/text/redact"
)

var errAbsent = errors.New("it has no file of this ledger")

// Check returns an error that names the first of some archives that is out of reach, unless the
// directory has given it up. It skips empty addresses.
func Check(ctx context.Context, dir *datadir.Directory, addresses ...string) error {
	for _, address := range addresses {
		if address == "" || IsGivenUp(vfs.OS{}, dir.Path, address) {
			continue
		}
		if has, err := HasFiles(ctx, address, dir.Genesis); !has {
			if err := Explain(address, dir.Genesis, err); err != nil {
				return err
			}
		}
	}
	return nil
}

// CheckAll is Check for the archive of a directory's settings, and for all that it remembers.
func CheckAll(ctx context.Context, dir *datadir.Directory, setting string) error {
	k, _ := lineage.ReadKnown(vfs.OS{}, dir.Path) // a damaged file names no archive
	return Check(ctx, dir, append(k.Others(), setting)...)
}

// HasFiles reports whether an archive has a file of a ledger. It lists only the first one.
func HasFiles(ctx context.Context, address string, g *juno.Genesis) (bool, error) {
	store, err := archivefile.Open(address)
	if err != nil {
		return false, err
	}
	l, err := archivefile.ListWhile(ctx, store, g.ID(), 0,
		func(*archivefile.Listing, archivefile.Part) bool { return false })
	return err == nil && l.Cut, err
}

// Explain returns the error for an archive that has shown no file. failure is the error of its
// listing, or nil. The result is nil if the archive is known to be empty: a bucket has said so, or
// a folder still has the subfolder of the ledger, which no mount point has.
func Explain(address string, g *juno.Genesis, failure error) error {
	if failure == nil && lineage.MayHold(vfs.OS{}, address, g) {
		return nil
	} else if failure == nil {
		failure = errAbsent
	}
	return fmt.Errorf("the archive %s cannot be read: %w. %s", redact.Location(address), failure,
		tail.OutageAdvice)
}

// IsGivenUp reports whether GiveUp has recorded an archive as lost, in a directory or its original.
func IsGivenUp(fsys vfs.FS, dir, address string) bool {
	k, _ := lineage.ReadKnown(fsys, dir) // a damaged file gives nothing up
	return slices.ContainsFunc(k.Lost, Is(address))
}

// GiveUp records that an archive is lost for good, until a round or a comparison finds files there
// again. It reports false, and records nothing, if the directory has never heard of the archive.
// tracked is the archive of the directory's coverage, or empty. The rounds of a copy or of an
// earlier release have recorded their archive only there.
func GiveUp(
	ctx context.Context, dir *datadir.Directory, address, tracked string,
) (known bool, _ error) {
	k, damage := lineage.ReadKnown(vfs.OS{}, dir.Path)
	settings, err := dir.Settings(os.LookupEnv)
	if err = errors.Join(damage, err); err != nil {
		return false, err
	}
	all := append(k.Others(), settings.Archive, k.Archive, k.Original, tracked)
	if !slices.ContainsFunc(append(all, k.Lost...), Is(address)) {
		return false, nil
	}
	if has, _ := HasFiles(ctx, address, dir.Genesis); has { // a lost bucket may never answer
		return true, fmt.Errorf("nothing was given up, because the archive %s is not lost: it has "+
			"files of this ledger", redact.Location(address))
	}
	k.Lost = Remember(k.Lost, address)
	return true, k.Write(vfs.OS{}, dir.Path)
}

// Remember returns a list of archives with an address at its end. A full list forgets its oldest.
func Remember(list []string, address string) []string {
	const archivesMax = 100
	list = append(Without(list, address), Location(address))
	return list[max(0, len(list)-archivesMax):]
}

// Without returns a copy of a list of archives that lacks an address.
func Without(list []string, address string) []string {
	return slices.DeleteFunc(slices.Clone(list), Is(address))
}

// Is returns a function that reports whether a location is the archive at an address.
func Is(address string) func(location string) bool {
	own := Location(address)
	return func(location string) bool { return archivefile.Same(Location(location), own) }
}

// Location returns a name of an archive that does not depend on the working directory.
func Location(address string) string {
	return strings.TrimRight(redact.Location(archivefile.Absolute(address)), "/")
}
