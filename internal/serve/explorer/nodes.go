package explorer

import (
	"fmt"

	"juno/internal/directory/recovery"

	"juno"
)

// buildNodes shows the members of the ledger, their current state, and the epochs. An epoch is a
// period with one fixed membership.
func buildNodes(v *visit) (any, error) {
	epochs, members, err := v.epochs()
	if err != nil {
		return nil, err
	}
	intro := "This ledger has a single node. Anybody who has that node's key could sign a " +
		"different history, so keep the receipts of entries that matter to you."
	if len(members.Voters) > 1 {
		intro = fmt.Sprintf("%d nodes vote, and %d of them must agree on each entry. The ledger "+
			"stays correct if up to %d of them fail or are dishonest.",
			len(members.Voters), members.Quorum(), members.Faulty())
	}
	intro += " An epoch is a period in which the members stay the same."
	if v.Packed() != "" {
		intro += " This " + v.Packed() + " does not have the current state of any node."
		return &tables{Intro: intro, Tables: []Table{memberTable(members), epochs}}, nil
	}
	report, err := v.site.ledger.Report(v.ctx)
	if err != nil {
		return nil, err
	}
	now := nodes(report)
	now.Caption = "Current state"
	return &tables{Intro: intro, Tables: []Table{memberTable(members), now, epochs}}, nil
}

// epochs returns a table of the epochs up to the entry that is shown, and the membership of the
// last one.
func (v *visit) epochs() (Table, *juno.EpochConfig, error) {
	t := Table{Caption: "Epochs", Columns: []Heading{
		{"Epoch", classNumber},
		{"Entry", classNumber},
		{"Time (UTC)", timeWide},
		{"What changed", ""},
	}}
	genesis := v.site.ledger.Genesis()
	members := &genesis.Config
	add := func(index juno.Index, at juno.Millis, what string) {
		cells := []Cell{
			{Text: fmt.Sprint(members.Epoch), Class: classNumber},
			{Class: classNumber},
			{Text: shortTime(at.String()), Time: at.String(), Class: timeWide},
			{Text: juno.Clean(what)},
		}
		if index > 0 {
			cells[1].Text = indexText(index)
			cells[1].Href = toEntry(v, cells[1].Text)
		}
		t.Rows = append(t.Rows, cells)
	}
	add(0, genesis.Created, "the ledger was created")
	all, err := v.site.ledger.Epochs(0)
	if err != nil {
		return t, members, err
	}
	for i := range all {
		e := &all[i].Entry
		if e.Index > v.At {
			break
		}
		change, err := juno.ParseConfigChange(e.Payload)
		if err != nil {
			return t, members, err
		}
		what := members.Differences(&change.Next)
		// A change can also mark the recovery of a lost ledger, which this ledger continues.
		if change.Recovers() {
			what = recovery.Describe(change) + ": " + what
		}
		members = &change.Next
		add(e.Index, e.Time, what)
	}
	return t, members, nil
}

// memberTable lists the voters, the observers, which replicate without voting, and the
// administrators of an epoch.
func memberTable(c *juno.EpochConfig) Table {
	t := Table{
		Caption: "Members", Stack: true,
		Columns: []Heading{{"Node", ""}, {"Role", ""}, {"Address", ""}, {"Key", classHash}},
	}
	add := func(all []juno.Member, role string) {
		for i := range all {
			t.Rows = append(t.Rows, []Cell{
				{Text: all[i].ID.String()},
				{Text: role},
				{Text: juno.Clean(all[i].Address)},
				{Text: all[i].Public.ID().String(), Class: classHash},
			})
		}
	}
	add(c.Voters, "voter")
	add(c.Observers, "observer")
	for i := range c.Admins {
		t.Rows = append(t.Rows, []Cell{
			{Text: juno.Clean(c.Admins[i].Name)},
			{Text: "administrator"},
			{},
			{Text: c.Admins[i].Public.ID().String(), Class: classHash},
		})
	}
	return t
}
