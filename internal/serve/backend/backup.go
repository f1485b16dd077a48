package backend

import (
	"context"
	"errors"
	"os"
	"slices"

	"juno"
	"juno/datadir"
	"juno/db/state"
	"juno/internal/node"
	"juno/internal/node/nodeport"
	"juno/internal/query"
	"juno/internal/recovery/takeover"
	"juno/internal/sys/vfs"
	"juno/internal/write/typed"
)

// Observations and snapshots do not change the ledger, but they normally start the node. This file
// does both without a node for a copy, which must stay passive.

// IsPassive reports whether a directory is a copy whose node must not start. That is every backup
// and standby, and any other copy with the key of a ledger's only voter. It leaves out the imported
// directory from which a new node of a cluster starts.
func IsPassive(path string) bool {
	if !IsCopy(path) {
		return false
	}
	if takeover.IsBackup(vfs.OS{}, path) {
		return true
	}
	dir, err := datadir.Open(path)
	if err != nil {
		return false
	}
	id, errID := dir.NodeID()
	_, errKey := dir.NodePublic()
	members, err := dir.Memberships(dir.Genesis.ID())
	return errors.Join(errID, errKey, err) == nil &&
		nodeport.VotesAlone(members.Newest().Config(), id)
}

// onlyObserves reports whether all commands are ObserveAccount or ObserveAccounts.
func onlyObserves(texts ...string) bool {
	return !slices.ContainsFunc(texts, func(text string) bool {
		st, refusal := state.Parse(juno.CommandLanguage(text), text)
		return refusal != nil || st.Verb != state.VerbObserve && st.Verb != state.VerbObserveAll
	})
}

// observe executes an observation as a trial, with client as its signer. Nothing is logged, so
// the index in the outcome is the head at which the trial ran.
func observe(ctx context.Context, b Backend, client, text string) (juno.Outcome, error) {
	rows, at, err := typed.Query(b.Query).All(ctx, 0,
		"SELECT what, item FROM trial WHERE command = ? AND signers = ?",
		juno.TextValue(text), juno.TextValue(client))
	return juno.Outcome{Index: at, Time: b.Head().Time, Result: query.TrialResult(rows)}, err
}

// observeAll calls observe for each text, and stops at the first error.
func observeAll(
	ctx context.Context, b Backend, client string, texts []string,
) (_ []juno.Outcome, err error) {
	all := make([]juno.Outcome, len(texts))
	for i, text := range texts {
		if all[i], err = observe(ctx, b, client, text); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// staysStopped reports whether this program must not start a directory's node, because it is
// passive, or cannot, because the node runs on another consensus engine.
func staysStopped(path string) bool {
	dir, err := datadir.Open(path)
	if err != nil {
		return false
	}
	settings, err := dir.Settings(os.LookupEnv)
	return IsPassive(path) || err == nil && settings.Engine != datadir.OwnEngine
}

// Snapshot writes a snapshot of a directory. Unless staysStopped applies, it starts the node,
// which first records the deadlines that have passed.
func Snapshot(
	ctx context.Context, o Options, path string, progress juno.Progress,
) (info juno.SnapshotInfo, err error) {
	var ledger *node.Ledger
	if staysStopped(path) {
		ledger, err = OpenRepairing(ctx, o, path, nil)
	} else {
		ledger, err = OpenLedger(o, path)
	}
	if err != nil {
		return info, err
	}
	info, err = ledger.Snapshot(ctx, progress)
	return info, errors.Join(err, ledger.Close())
}

// copyFacts returns the status line of a passive copy, which says whether and how the copy can take
// over. It returns nil for any other directory.
func (l *Local) copyFacts() []juno.Fact {
	dir := l.Directory()
	if !IsPassive(dir.Path) {
		return nil
	}
	// Clients can read the status, so the line has no path.
	text := l.Internal().Guard().DescribeCopy()
	if _, err := dir.NodePublic(); err != nil {
		text = "only for reading: it has no node key"
	} else if takeover.CheckVoter(vfs.OS{}, dir.Path, l.Membership(), l.NodeID()) != nil {
		text = "a backup of a cluster's voter, passive: it never votes"
	}
	return []juno.Fact{juno.TextFact("copy", text)}
}
