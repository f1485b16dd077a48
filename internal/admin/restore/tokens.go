package restore

import (
	"context"
	"fmt"

	"juno"
	"juno/internal/admin/revocations"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/objects"
	"juno/internal/archive/outage"
	"juno/internal/archive/tail"
	"juno/internal/directory/copymark"
	"juno/internal/directory/lineage"
	"juno/internal/recovery/salvage"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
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
		own, err := r.archiveOfSource(ctx)
		if err != nil {
			return fmt.Errorf("nothing was restored, because a revoked token might work again: %w",
				err)
		}
		archives = append(archives, own...)
	}
	for _, store := range archives {
		list, err := archivefile.NewestTokenList(ctx, store, r.ledger)
		const lacks = "%s may have revocations of tokens that the copy lacks: %v"
		switch {
		case err != nil && another && listsTokens(ctx, store, r.ledger):
			return fmt.Errorf(lacks+"; put that file back from a copy of the archive. If none has "+
				"it, remove it, and give the copy the newest token file", store, err)
		case err != nil && another:
			return fmt.Errorf(lacks+". %s", store, err, tail.OutageAdvice)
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

// archiveOfSource returns the archive of the main source's settings, if that answers and is not
// among the sources. Otherwise it must have been given up, except by a cluster, which stores no
// lists of tokens.
func (r *run) archiveOfSource(ctx context.Context) ([]objects.Store, error) {
	if len(r.history.Earlier) == 0 {
		return nil, nil
	}
	place, g := r.history.Earlier[0], r.dir.Genesis
	if has, err := outage.HasFiles(ctx, place, g); !has {
		if err == nil && precedesArchive(r.dir.Path) {
			return nil, nil
		}
		err = outage.Explain(place, g, err)
		if err != nil && (r.result.Voters > 1 || outage.IsGivenUp(vfs.OS{}, r.dir.Path, place)) {
			return nil, nil
		} else if err != nil {
			return nil, err
		}
	}
	store, err := archivefile.Open(place)
	return []objects.Store{store}, err
}

// precedesArchive reports whether a directory knows that its archive has had no round, and so has
// no revocations for it. A backup cannot know that, because its original has gone on. A rewound
// copy has taken its revocations along, and follows no archive.
func precedesArchive(dir string) bool {
	fsys := vfs.OS{}
	k, damage := lineage.ReadKnown(fsys, dir)
	return damage == nil && !k.Seen && !takeover.IsBound(fsys, dir) &&
		(!copymark.IsSet(fsys, dir) || copymark.Read(fsys, dir).Rewound)
}

// listsTokens reports whether an archive shows a list of tokens, which may be unreadable.
func listsTokens(ctx context.Context, store objects.Store, ledger juno.ClusterID) bool {
	number, _ := archivefile.LastTokenList(ctx, store, ledger)
	return number > 0
}
