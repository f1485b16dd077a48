package restore

import (
	"context"
	"fmt"

	"juno/internal/recovery/salvage"
	"juno/internal/serve/revocations"
	"juno/internal/storage/archivefile"
	"juno/objects"
)

// inheritRevocations gives the copy at path the revocations of tokens that its sources know.
func (r *run) inheritRevocations(ctx context.Context, path string) error {
	var directories []string
	var archives []objects.Store
	if r.keys != nil {
		directories = append(directories, r.keys.Path)
	}
	for _, s := range r.sources() {
		if s.Dir != nil {
			directories = append(directories, s.Dir.Path)
		} else if s.Kind == salvage.Archive && s.KnownEnd == 0 { // as in checkVersions
			archives = append(archives, s.Store)
		}
	}
	// Such a copy becomes another ledger, whose gateway never reads the lists of this one.
	if r.result.Rewound || r.Sandbox {
		for _, place := range r.history.Earlier {
			if store, err := archivefile.Open(place); err == nil {
				archives = append(archives, store)
			}
		}
	}
	for _, store := range archives {
		list, err := archivefile.NewestTokenList(ctx, store, r.ledger)
		if err != nil {
			r.Warn(fmt.Sprintf("%s may have revocations of tokens that the copy lacks: %v", store,
				err))
		} else if list != nil {
			if err := revocations.InheritList(path, list); err != nil {
				return err
			}
		}
	}
	return revocations.Inherit(path, directories...)
}
