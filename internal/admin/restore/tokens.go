package restore

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/admin/revocations"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/recovery/salvage"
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
		} else if s.Kind == salvage.Archive {
			archives = append(archives, s.Store)
		}
	}
	// Such a copy becomes another ledger, whose gateway never reads the lists of this one.
	another := r.result.Rewound || r.Sandbox
	if another {
		for _, place := range r.history.Earlier {
			if store, err := archivefile.Open(place); err == nil {
				archives = append(archives, store)
			}
		}
	}
	for _, store := range archives {
		list, err := archivefile.NewestTokenList(ctx, store, r.ledger)
		const lacks = "%s may have revocations of tokens that the copy lacks: %v"
		switch {
		case err != nil && another && listsTokens(ctx, store, r.ledger):
			return fmt.Errorf(lacks+"; put that file back from a copy of the archive. If none has "+
				"it, remove it, and give the copy the newest token file", store, err)
		case err != nil && another && !r.AcceptLoss:
			return fmt.Errorf(lacks+". %s", store, err, outageAdvice)
		case err != nil:
			r.Warn(fmt.Sprintf(lacks, store, err))
		case list != nil:
			if err := revocations.InheritList(path, list); err != nil {
				return err
			}
		}
	}
	return revocations.Inherit(path, directories...)
}

// listsTokens reports whether an archive shows a list of tokens, which may be unreadable.
func listsTokens(ctx context.Context, store objects.Store, ledger juno.ClusterID) bool {
	number, _ := archivefile.LastTokenList(ctx, store, ledger)
	return number > 0
}
