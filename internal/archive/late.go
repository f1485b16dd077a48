package archive

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
	"juno/internal/archive/archivefile"
	"juno/internal/directory/lineage"
	"juno/internal/sys/vfs"
	"juno/snapshot"
)

// After a failover, an upload of the former primary can still arrive at any time. If the new
// primary was resumed, the two share a folder, and the name of a part does not say who wrote it.
// Such a late part has entries that the ledger does not have, and makes every restore fail. A round
// that compared only the newest part would go on reporting success. This file detects late parts.

// checkLateParts returns ErrConflict if a listed part overlaps another one, and has entries that
// differ from the ledger's. It checks only a ledger whose directory records a takeover.
func (o *Options) checkLateParts(ctx context.Context, listed []Part) error {
	ledger, ok := o.Ledger.(directoryLedger)
	if !ok || len(lineage.Read(vfs.OS{}, ledger.Directory().Path)) == 0 {
		// Without a takeover there is no former primary. The archivers of a cluster write many
		// overlapping parts, which would otherwise have to be read.
		return nil
	}
	var late []Part
	for _, p := range overlapping(listed) {
		differs, err := o.differs(ctx, &p)
		if err != nil {
			return err
		}
		if differs {
			late = append(late, p)
		}
	}
	if len(late) == 0 {
		return nil
	}
	return lateError(late...)
}

// lateError returns the ErrConflict that names late parts.
func lateError(late ...Part) error {
	var names []string
	for _, p := range late {
		names = append(names, p.Name)
	}
	return corruptError{fmt.Errorf("%w: %s has other entries than the ledger, as after a late "+
		"upload of a former primary, so the archive cannot be restored", ErrConflict,
		listNames(names))}
}

// overlapping returns the parts that share an entry with another, ignoring placeholders and parts
// with a snapshot. all is sorted by first entries.
func overlapping(all []Part) (found []Part) {
	// A part with a snapshot overlaps all before it, and a placeholder stands for many parts.
	all = slices.DeleteFunc(slices.Clone(all), func(p Part) bool { return p.State || p.Name == "" })
	var end juno.Index // of the parts so far, exclusive
	for i, p := range all {
		overlapsNext := i+1 < len(all) && all[i+1].From < p.To
		if p.From < end || overlapsNext {
			found = append(found, p)
		}
		end = max(end, p.To)
	}
	return found
}

// differs reports whether the certificate of a part names another hash than the ledger has at the
// part's last entry. Hashes are chained, so that covers all entries of the part. It returns false
// if the two cannot be compared.
func (o *Options) differs(ctx context.Context, p *Part) (bool, error) {
	last := p.To - 1
	if last < o.Ledger.Dropped() {
		return false, nil // the ledger would have to ask the archive itself
	}
	err := o.reader(ctx).check(p)
	if errors.Is(err, snapshot.ErrCorrupt) || archivefile.IsCold(err) {
		return false, nil // such a part proves no history
	} else if err != nil {
		return false, err
	}
	here, err := o.Ledger.Position(last)
	if err != nil {
		return false, nil // the part ends after the log, which the newest part's check reports
	}
	// check has stored the position that the part's certificates prove.
	proven := o.read[p.Name]
	return proven.Index == last && proven != here, nil
}
