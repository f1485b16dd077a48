package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
)

// checkVersions refuses a promotion if the directory's bucket hides or has replaced files. If the
// versions cannot be listed, --accept-loss goes on with a warning. The promotion itself reports an
// archive that is out of reach.
func (p *promotion) checkVersions(ctx context.Context) error {
	settings, err := p.party.Dir.Settings(os.LookupEnv)
	if err != nil || !archivefile.IsBucket(settings.Archive) {
		return err
	}
	store, err := objects.Open(settings.Archive, vfs.OS{})
	if err == nil {
		err = archivefile.CheckVersions(ctx, store, p.party.Dir.Genesis.ID())
	}
	switch {
	case !archivefile.MayBeAltered(err):
		return nil
	case !errors.Is(err, objects.ErrVersionsUnlisted):
		return fmt.Errorf("nothing was promoted: %w", err)
	case p.acceptLoss:
		warnTo(p.c)(err.Error())
		return nil
	}
	return fmt.Errorf("nothing was promoted: %w\nTo promote with the files that can be listed, "+
		"stop every gateway, and add --accept-loss", err)
}
