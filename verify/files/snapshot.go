package files

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"juno"
	"juno/datadir"
	"juno/snapshot"
	"juno/verify"
)

// Snapshot verifies one snapshot, given the path of its state file or its manifest. The ledger's
// genesis must be in the parent of the snapshot's directory, as in a ledger's directory, or beside
// the snapshot. If the members have changed, the file "epochs" must be there too.
func Snapshot(ctx context.Context, path string, o Options) (*verify.Verdict, error) {
	folder := filepath.Dir(path)
	_, m, err := open(filepath.Dir(folder), o.Pinned)
	if errors.Is(err, datadir.ErrNoLedger) {
		_, m, err = open(folder, o.Pinned)
	}
	if err != nil {
		return nil, fmt.Errorf("the genesis that %s belongs to: %w", path, err)
	}
	all, err := snapshot.List(folder, nil)
	if err != nil {
		return nil, err
	}
	name, _, _ := strings.Cut(filepath.Base(path), ".")
	for _, l := range all {
		if fmt.Sprintf("%020d", l.Index) != name {
			continue
		}
		c, err := (&States{members: m}).readSnapshot(ctx, l)
		if err != nil {
			return nil, err
		}
		v := &verify.Verdict{
			Ledger: m.Cluster(), Pinned: m.Pinned(), Findings: []juno.Finding{c.finding},
			Base: c.state, Missing: c.claim, Skipped: []string{"that the log leads to it"},
			Recoveries: m.Recoveries(),
		}
		if c.manifest != nil {
			v.Start, v.Held = c.manifest.Pos, c.manifest.Pos
		}
		known := o.knownEntries()
		known.observe(v.Held)
		known.check(v)
		// A snapshot has no entries that witnesses could have seen, so this fails if the caller
		// requires witnesses.
		o.witnessed(m.Cluster()).check(v)
		return v, nil
	}
	return nil, fmt.Errorf("%s: no snapshot with a manifest: %w", path, os.ErrNotExist)
}
