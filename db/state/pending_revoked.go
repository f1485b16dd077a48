package state

import (
	"maps"
	"slices"
	"strconv"

	"juno"
	"juno/internal/command/journal"
)

// A scheduled payment needs no signature at its deadline, so a thief could schedule payments that
// outlast the revocation of the stolen key. Since juno.RulesShares, such a payment expires instead.
//
// The state records revocations by client, and not by key. A rotation hands a key's payments to the
// next key, so the revocation of that key ends them too. Otherwise the thief would only have to
// rotate the key after scheduling them.

// noteRevocation records that a client's key was revoked or replaced by the entry at.
func (r *run) noteRevocation(client string, at juno.Index) error {
	key := appendClaimKey(nil, claimRevoked, client)
	before, err := r.view.Get(key)
	if err == nil {
		r.fx.write(key, before, strconv.AppendUint(nil, uint64(at), 10))
	}
	return err
}

// noteEarlierRevocations records the revocations from before an upgrade to juno.RulesShares.
func (r *run) noteEarlierRevocations() error {
	var ended []juno.KeyRecord
	// successors has the first valid entry of each key, by its client and the key that added it.
	type succession struct {
		client string
		by     juno.KeyID
		from   juno.Index
	}
	successors := make(map[succession]bool)
	err := scan(r.view, KindKey, func(_, value []byte) error {
		k, err := ParseKeyRecord(value)
		successors[succession{k.Subject, k.IntroducedBy, k.From}] = true
		// The keys that a sandbox has ended were not revoked by anybody.
		if k.RevokedBy != (juno.KeyID{}) {
			ended = append(ended, k)
		}
		return err
	})
	if err != nil {
		return err
	}
	newest := make(map[string]juno.Index)
	for _, k := range ended {
		if rotated := successors[succession{k.Subject, k.ID, k.Until}]; !rotated {
			newest[k.Subject] = max(newest[k.Subject], k.Until-1)
		}
	}
	for _, client := range slices.Sorted(maps.Keys(newest)) {
		if err := r.noteRevocation(client, newest[client]); err != nil {
			return err
		}
	}
	return nil
}

// noteSigners records that the signers of the command have authorized the debits of a scheduled
// payment. The client that placed the payment always counts, and is not listed.
func (r *run) noteSigners(p *pendingEntry) {
	if !p.Scheduled || !r.progress.follows(juno.RulesShares) {
		return
	}
	for _, key := range append([]*juno.KeyRecord{r.signer}, r.cosigners...) {
		if key.Subject != p.name.Client && !slices.Contains(p.Signers, key.Subject) {
			p.Signers = append(p.Signers, key.Subject)
		}
	}
	// checkUnrevoked has passed for the earlier signers, so one index serves for all of them.
	if len(p.Signers) > 0 {
		p.Signed = r.entry.Index
	}
}

// checkUnrevoked refuses a scheduled payment that IsStopped.
func (r *run) checkUnrevoked(p *pendingEntry) error {
	if !r.progress.follows(juno.RulesShares) {
		return nil
	}
	if stopped, err := IsStopped(r.view, p.name.Client, &p.Pending); !stopped || err != nil {
		return err
	}
	return refuse(juno.CodeKey, "%q was scheduled with a key that has been revoked or replaced "+
		"since: void it, and schedule the payment again under a new reference", p.name.Reference)
}

// IsStopped reports whether a pending entry of a client is a scheduled payment, and the key of a
// client that has signed it was revoked or replaced afterwards. The ledger must have
// juno.RulesShares.
func IsStopped(view View, client string, p *journal.Pending) (bool, error) {
	if !p.Scheduled {
		return false, nil
	}
	for _, signer := range append([]string{client}, p.Signers...) {
		value, err := view.Get(appendClaimKey(nil, claimRevoked, signer))
		// A client without a revocation has no value, which is read as 0.
		at, _ := strconv.ParseUint(string(value), 10, 64)
		if err != nil || juno.Index(at) > max(p.Index, p.Signed) {
			return err == nil, err
		}
	}
	return false, nil
}

// revocationWarning returns the value of a change of keys that may have stopped payments, and
// otherwise "". Finding those payments would mean reading all pending entries, so it only checks
// that some entry has a deadline.
func (r *run) revocationWarning(o *juno.KeyOp) string {
	_, due := r.progress.Due()
	ends := o.Action == juno.KeyRevoke || o.Action == juno.KeyReplace
	if !due || !ends || !r.progress.follows(juno.RulesShares) {
		return ""
	}
	return "any payment that " + o.Subject + " has scheduled will expire unpaid; to list them: " +
		"SELECT * FROM pending_entries WHERE state = 'pending' AND error_code = 'E-KEY'"
}
