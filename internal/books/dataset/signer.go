package dataset

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"juno"
)

// vouched checks that somebody is accountable for the values outside the hash chain. Anybody can
// remove a signature or sign with a new key, so a manifest without a known signer passes only if
// every row was compared with a ledger, and the dataset begins with entry 1 and has all default
// tables (for the table journal, see below). The result wrong describes a fault of the dataset, and
// err a failure to check.
func (v *verifier) vouched(ctx context.Context) (wrong, err error) {
	m := v.report.Manifest
	if v.report.Signer != "" {
		return nil, nil
	}
	problem := "the manifest is not signed"
	if m.Key != (juno.PublicKey{}) {
		problem = fmt.Sprintf("the manifest is signed by key %s, which is neither a node's nor in "+
			"the genesis", m.Key.ID())
	}
	if v.Against == nil {
		return fmt.Errorf("%s, so anybody may have changed the rows: compare them with the ledger "+
			"(--against)", problem), nil
	}
	if m.From != 1 { // rule: dataset-first
		return fmt.Errorf("%s, and lacks the entries before %d", problem, m.From), nil
	}
	old, err := beforeJournal(ctx, v.Against, m.Head.Index)
	if err != nil {
		return nil, err
	}
	has := m.tables()
	for _, table := range Tables {
		// A dataset of a ledger without journal entries may be from a release that had no table
		// journal.
		needed := table != journalTable || !old
		if needed && !slices.Contains(has, table) { // rule: dataset-dropped
			return fmt.Errorf("%s, and lacks the table %s", problem, table), nil
		}
	}
	state, err := stateTablesAt(ctx, v.Against, m.Head.Index)
	if err != nil {
		return nil, err
	}
	for _, table := range state {
		if m.find(table+suffix) < 0 { // rule: dataset-pending
			return fmt.Errorf("%s, and lacks the table %s", problem, table), nil
		}
	}
	return nil, nil
}

// adopt checks the existing manifest before this process signs a new one. The new manifest lists
// the old files too, so its signature would vouch for them. Unless this key, a node, or an
// administrator who is no client in the genesis has signed the existing manifest, adopt therefore
// compares every row with the ledger.
func (u *updater) adopt(ctx context.Context) error {
	m := u.manifest
	if u.Key == nil || len(m.Files) == 0 {
		return nil
	}
	v := &verifier{report: &Report{Manifest: m}}
	// signature sets v.byNode, but only after head has verified the receipt that names the nodes.
	if m.Key == u.Key.Public() && v.signature() == nil ||
		v.head() == nil && v.signature() == nil && v.byNode {
		return nil
	}
	r, err := Verify(ctx, u.To, Checks{Pinned: u.ID, Against: u.Ledger, Manifest: m})
	if err != nil {
		return err
	}
	// Verify reads the manifest again if it has changed during a failed check.
	if r.Manifest != m {
		return errors.New("another process is writing the dataset")
	}
	for _, f := range r.Findings {
		if !f.OK { // rule: dataset-adopt
			return fmt.Errorf("dataset %s is not signed by this key or a node, and does not "+
				"verify: %s; write a new one", u.To, f.Detail)
		}
	}
	return nil
}
