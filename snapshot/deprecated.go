package snapshot

import (
	"fmt"

	"juno"
)

// The names in this file are kept so that programs written against the release of commit 5d3b088
// still compile. See docs/UPGRADING.md.

// Deprecated: use [juno.Record].
type Record = juno.Record

// Certified reports whether the manifest's certificate proves that Pos is committed: that a quorum
// of cfg committed it or the next entry. It returns false without an error if there is no
// certificate, or if the certificate is for a still later entry. An invalid certificate is
// ErrCorrupt. It proves nothing about the state.
//
// Deprecated: use Snapshot of package verify/files.
func (m *Manifest) Certified(cfg *juno.EpochConfig, ring *juno.Keyring) (bool, error) {
	if len(m.Certificate) == 0 {
		return false, nil
	}
	d := juno.NewDecoder(m.Certificate)
	c := d.Certificate()
	err := d.Done()
	if err == nil && (!c.Detached || c.Kind != juno.Commit) {
		err = fmt.Errorf("%s certificate, detached: %t; want a detached commit certificate", c.Kind,
			c.Detached)
	}
	if err == nil {
		err = c.Verify(cfg, ring, nil)
	}
	// A certificate names the hash of its entry and of the entry before. So it can be compared with
	// m.Pos only if it is for that entry or the next one.
	switch at := c.Pos; {
	case err != nil:
	case at.Index < m.Pos.Index, at.Index == m.Pos.Index && at.Hash != m.Pos.Hash,
		at.Index == m.Pos.Index+1 && c.PrevHash != m.Pos.Hash:
		err = fmt.Errorf("a certificate for %s proves nothing about %s", at, m.Pos)
	default:
		return at.Index <= m.Pos.Index+1, nil
	}
	return false, fmt.Errorf("%w: snapshot at %s: %w", ErrCorrupt, m.Pos, err)
}
