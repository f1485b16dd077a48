package views

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"

	"juno"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
)

// epochsAt returns the memberships that are known at the view, oldest first. A membership lists the
// nodes and administrators of the cluster. The last one is in force right after the view's entry.
func (v *View) epochsAt() []epoch {
	all := *v.l.epochs.Load()
	n := len(all)
	for n > 1 && all[n-1].from > v.at+1 {
		n--
	}
	return all[:n]
}

// MembershipAt returns the membership in force right after an entry. It must not be changed.
func (l *Ledger) MembershipAt(index juno.Index) *juno.EpochConfig {
	all := (&View{l: l, at: index}).epochsAt()
	return all[len(all)-1].config
}

// Keys returns the keys of clients, and the keys of the nodes and administrators of every
// membership, in order of their ids.
func (v *View) Keys() (sql.Cursor[sql.KeyRow], error) {
	records, err := v.l.store.KeyRecords(v.at)
	if err != nil {
		return nil, err
	}
	var rows []sql.KeyRow
	for _, r := range records {
		rows = append(rows, keyRow(r))
	}
	members, err := v.memberKeys()
	if err != nil {
		return nil, err
	}
	rows = append(rows, members...)
	slices.SortStableFunc(rows, func(a, b sql.KeyRow) int {
		return bytes.Compare(a.KeyID[:], b.KeyID[:])
	})
	return rowsOf(v, rows, nil)
}

func keyRow(r juno.KeyRecord) sql.KeyRow {
	return sql.KeyRow{
		KeyID: r.ID, Subject: r.Subject, Role: r.Role.String(), PublicKey: r.Public,
		ValidFrom: r.From, ValidTo: r.Until, IntroducedBy: r.IntroducedBy, RevokedBy: r.RevokedBy,
	}
}

// memberKeys returns the keys of nodes and administrators: one row for each unbroken sequence of
// memberships that a key belongs to. A membership is in force from the entry after the one that
// introduced it.
func (v *View) memberKeys() ([]sql.KeyRow, error) {
	var rows []sql.KeyRow
	current := make(map[juno.KeyID]int) // the row of each key of the newest membership so far
	for _, e := range v.epochsAt() {
		ring, err := e.config.Keyring(v.l.cluster)
		if err != nil {
			return nil, v.l.store.Damaged(err)
		}
		before := current
		current = make(map[juno.KeyID]int)
		for _, r := range ring.Records() {
			i, stays := before[r.ID]
			if !stays {
				i = len(rows)
				r.From = e.from
				rows = append(rows, keyRow(r))
			}
			current[r.ID] = i
			delete(before, r.ID)
		}
		for _, i := range before {
			rows[i].ValidTo = e.from
		}
	}
	return rows, nil
}

// Nodes returns the members at the view.
func (v *View) Nodes() (sql.Cursor[sql.NodeRow], error) {
	epochs := v.epochsAt()
	config := epochs[len(epochs)-1].config
	live := make(map[juno.NodeID]sql.NodeRow)
	// The live status of nodes describes the present, so a view of the past has none.
	if known := v.l.options.Tables.Nodes; known != nil && v.l.present(v.at) {
		rows, err := known(scope.Lift(v.ctx)) // limitedView hides the hashes
		if err != nil {
			return nil, err
		}
		for _, r := range rows {
			live[r.Node] = r
		}
	}
	var rows []sql.NodeRow
	for i, m := range slices.Concat(config.Voters, config.Observers) {
		row := live[m.ID]
		row.Node, row.Address, row.Voting = m.ID, m.Address, i < len(config.Voters)
		rows = append(rows, row)
	}
	slices.SortFunc(rows, func(a, b sql.NodeRow) int { return cmp.Compare(a.Node, b.Node) })
	return rowsOf(v, rows, nil)
}

// Settings returns the rows of the table settings, in byte order of name. They come from the
// genesis, the membership and the state.
func (v *View) Settings() (sql.Cursor[sql.SettingRow], error) {
	ledger, _, err := store.Parsed(v.l.store, state.LedgerKey(), v.at, state.ParseLedger)
	if err != nil {
		return nil, err
	}
	mode, _, err := store.Parsed(v.l.store, state.ModeKey(), v.at, state.ParseMode)
	if err != nil {
		return nil, err
	}
	rules, closed, err := v.bookSettings()
	if err != nil {
		return nil, err
	}
	epochs := v.epochsAt()
	e := epochs[len(epochs)-1]
	c, since := e.config, e.from-1
	number := func(n uint64) string { return strconv.FormatUint(n, 10) }
	scopes, err := v.scopeSettings()
	if err != nil {
		return nil, err
	}
	// unread is where an upgrade of the rules continues its scan of the state. It is empty unless
	// such an upgrade is in progress.
	unread, _, err := store.Parsed(v.l.store, []byte(journal.UpgradeKey), v.at,
		journal.ParseUpgrade)
	if err != nil {
		return nil, err
	}
	ahead, err := v.aheadAt(v.at)
	if err != nil {
		return nil, err
	}
	rows, err := v.quotaSettings()
	if ahead.Value != "" {
		rows = append(rows, ahead)
	}
	if unread != "" {
		rows = append(rows, sql.SettingRow{Name: "upgrading", Value: "true"})
	}
	// While deadlines are held, as after a restore, the ledger does not end pending entries by
	// itself.
	if mode.HeldAt != 0 {
		rows = append(rows, sql.SettingRow{
			Name: "deadlines_held_at", Value: mode.HeldAt.String(), SetIndex: mode.HeldSet,
		})
	}
	rows = append(rows, scopes...)
	rows = append(rows, []sql.SettingRow{
		{Name: "admin_threshold", Value: strconv.Itoa(c.AdminThreshold), SetIndex: since},
		{Name: "checkpoint_every", Value: number(c.CheckpointEvery), SetIndex: since},
		closed,
		{Name: "cluster", Value: ledger.Cluster.String(), SetIndex: v.l.recoveredAt(v.at)},
		{Name: "created_at", Value: ledger.Created.String()},
		{Name: "epoch", Value: number(uint64(c.Epoch)), SetIndex: since},
		{Name: "first_leader", Value: c.FirstLeader.String(), SetIndex: since},
		{Name: "halted", Value: strconv.FormatBool(mode.Halted), SetIndex: mode.Set},
		{Name: "open", Value: strconv.FormatBool(ledger.Open)},
		{
			Name: "protect_clients", Value: strconv.FormatBool(mode.Protected),
			SetIndex: mode.ProtectSet,
		},
		{Name: "quorum", Value: strconv.Itoa(c.Quorum()), SetIndex: since},
		rules,
		{Name: "voters", Value: strconv.Itoa(len(c.Voters)), SetIndex: since},
	}...)
	slices.SortFunc(rows, func(a, b sql.SettingRow) int { return cmp.Compare(a.Name, b.Name) })
	return rowsOf(v, rows, err)
}

// Snapshots returns the snapshots of states up to the view.
func (v *View) Snapshots() (sql.Cursor[juno.SnapshotInfo], error) {
	if v.l.options.Tables.Snapshots == nil {
		return rowsOf[juno.SnapshotInfo](v, nil, nil)
	}
	rows, err := v.l.options.Tables.Snapshots(v.ctx)
	rows = slices.DeleteFunc(rows, func(r juno.SnapshotInfo) bool { return r.Index > v.at })
	return rowsOf(v, rows, err)
}

// Evidence returns the signed proofs of nodes' misbehaviour that were found up to the view.
func (v *View) Evidence() (sql.Cursor[sql.EvidenceRow], error) {
	if v.l.options.Tables.Evidence == nil {
		return rowsOf[sql.EvidenceRow](v, nil, nil)
	}
	rows, err := v.l.options.Tables.Evidence(v.ctx)
	// A view of the present also shows evidence that was found after its index.
	if !v.l.present(v.at) {
		rows = slices.DeleteFunc(rows, func(r sql.EvidenceRow) bool { return r.LogIndex > v.at })
	}
	return rowsOf(v, rows, err)
}

// Denied returns the commands that were refused before they reached the log, up to the time of
// the view.
func (v *View) Denied() (sql.Cursor[sql.DeniedRow], error) {
	if v.l.options.Tables.Denied == nil {
		return rowsOf[sql.DeniedRow](v, nil, nil)
	}
	rows, err := v.l.options.Tables.Denied(v.ctx)
	if err != nil || v.l.present(v.at) {
		return rowsOf(v, rows, err)
	}
	t, err := v.l.times.At(v.at)
	rows = slices.DeleteFunc(rows, func(r sql.DeniedRow) bool { return r.At > t })
	return rowsOf(v, rows, err)
}
