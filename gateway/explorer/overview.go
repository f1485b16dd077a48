package explorer

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/access/scope"
)

// overview is the first page: how the ledger is, and what happens in it.
type overview struct {
	Warnings []string
	Books    *bookkeeping
	Figures  []Figure
	Nodes    Table
	Supply   Table
	Entries  Table
	Live     bool
}

// Figure is a number worth a large print.
type Figure struct{ Name, Value, Note string }

// supplySQL needs no scan of accounts: the issuer of a currency owes what is in circulation.
const supplySQL = "SELECT name AS currency, fixed(supply, name) AS in_circulation " +
	"FROM currencies ORDER BY name LIMIT ?"

// overviewRows is how many entries and currencies the first page shows.
const overviewRows = 12

func buildOverview(v *visit) (any, error) {
	o := &overview{
		Live:    !v.Past,
		Supply:  Table{Caption: "Money in circulation", Empty: "There is no currency yet."},
		Entries: Table{Caption: "Newest entries", Empty: "There is no command yet."},
	}
	v.prefetch(kindsSQL, juno.IntegerValue(overviewBalancesMax+1))
	v.prefetch(issuedSQL)
	v.prefetch(supplySQL, juno.IntegerValue(overviewRows))
	limited, err := v.limited()
	if err != nil {
		return nil, err
	}
	if o.Books, err = v.bookkeeping(); err != nil {
		return nil, err
	}
	if limited {
		return o, o.readLimited(v)
	}
	report, err := v.site.ledger.Report(v.ctx)
	if err != nil {
		return nil, err
	}
	o.Warnings, o.Nodes = warnings(report), nodes(report)
	if client := v.site.signs; client != "" {
		o.Warnings = append(o.Warnings, "This gateway has the key of "+juno.Clean(client)+
			": whoever may submit commands here can speak for "+juno.Clean(client)+".")
	}
	quorum, since := "reached", "epoch "+fmt.Sprint(report.Epoch)
	if !report.Reachable {
		quorum = "not reached"
	}
	if report.Leader != 0 {
		since += ", " + report.Leader.String() + " leads"
	}
	entriesNote := "the last at " + shortTime(v.Time.String())
	if v.Past {
		entriesNote = "of " + grouped(indexText(v.Newest.Index))
	}
	o.Figures = []Figure{
		{"Entries", grouped(indexText(v.At)), entriesNote},
		{"Quorum", quorum, since},
	}
	if report.Node != 0 { // one node answers, not a cluster
		o.Figures = append(o.Figures,
			Figure{"Log", size(report.LogBytes), "on " + report.Node.String()},
			Figure{"Free disk", size(report.DiskFreeBytes), "state " + size(report.StateBytes)})
	}
	if err := o.readSupply(v); err != nil {
		return nil, err
	}
	// Every start of an embedded ledger and every election adds a term-start.
	return o, v.entries(&o.Entries, v.At+1, overviewRows, false)
}

const issuedSQL = "SELECT 1 FROM currencies WHERE supply <> 0 LIMIT 1"

// readSupply shows the issued money. Books in which none was issued have no such table.
func (o *overview) readSupply(v *visit) error {
	if o.Books != nil {
		if row, err := v.one(issuedSQL); row == nil {
			o.Supply = Table{}
			return err
		}
	}
	_, err := v.table(&o.Supply, overviewRows, supplySQL, juno.IntegerValue(overviewRows))
	return err
}

const limitedSQL = "SELECT 1 FROM guards LIMIT 1"

// limited reports whether the reader has a scope: its token's, or that of the gateway's key.
func (v *visit) limited() (bool, error) {
	if scope.From(v.ctx).Limited() {
		return true, nil
	}
	// Every limited reader is refused this table, and it needs no entry of the log.
	_, err := v.one(limitedSQL)
	if errors.Is(err, scope.ErrForbidden) {
		return true, nil
	}
	return false, err
}

// readLimited shows a reader with a scope its own money, in place of the ledger's and the nodes.
func (o *overview) readLimited(v *visit) error {
	o.Figures = []Figure{{"Entries", grouped(indexText(v.At)), "you see only some accounts"}}
	o.Supply = Table{Caption: "Your accounts", Empty: "There is no account yet."}
	o.Entries = Table{Caption: "Newest postings", Empty: "No money has moved yet.", Stack: true}
	most := juno.IntegerValue(overviewRows)
	_, err := v.table(&o.Supply, overviewRows, "SELECT name, currency, fixed(book_balance, "+
		"currency) AS balance FROM accounts ORDER BY name, currency LIMIT ?", most)
	if err != nil {
		return err
	}
	_, err = v.table(&o.Entries, overviewRows, "SELECT log_index, account, memo, "+
		"iif(side = 'D', fixed(amount, currency), NULL) AS debit, "+
		"iif(side = 'C', fixed(amount, currency), NULL) AS credit, currency "+
		"FROM postings ORDER BY log_index DESC LIMIT ?", most)
	return err
}

// nodes shows how the members are, as far as the node that answers knows.
func nodes(r *juno.NodeReport) Table {
	t := Table{
		Caption: "Nodes",
		Columns: []Heading{{"Node", ""}, {"State", ""}, {"Entry", classNumber}},
	}
	add := func(node juno.NodeID, state, badge string, committed juno.Index) {
		t.Rows = append(t.Rows, []Cell{
			{Text: node.String()},
			{Text: state, Badge: badge},
			{Text: indexText(committed), Class: classNumber},
		})
	}
	if r.Node != 0 {
		add(r.Node, juno.Clean(r.Role), "good", r.Committed)
	}
	for i := range r.Peers {
		p := &r.Peers[i]
		state, badge := "connected", "good"
		switch {
		case !p.Connected:
			state, badge = "no answer", "bad"
		case p.Node == r.Leader:
			state = "leader"
		}
		add(p.Node, state, badge, p.Committed)
	}
	slices.SortFunc(t.Rows, func(a, b []Cell) int {
		return cmp.Or(len(a[0].Text)-len(b[0].Text), strings.Compare(a[0].Text, b[0].Text))
	})
	return t
}

// warnings says what an operator should look at.
func warnings(r *juno.NodeReport) []string {
	var all []string
	if r.Halted {
		all = append(all, "Administrators have halted the ledger. It can still be read.")
	}
	if !r.Reachable {
		all = append(all, "No quorum of voters is reachable: commands wait.")
	} else if r.Stalled != "" {
		all = append(all, "Writes do not complete: "+juno.Clean(r.Stalled)+".")
	}
	if r.Quarantine != "" {
		all = append(all, "This node is quarantined: "+juno.Clean(r.Quarantine))
	}
	if r.Evidence > 0 {
		all = append(all, fmt.Sprintf("Nodes were caught lying: %d proofs since the start.",
			r.Evidence))
	}
	for i := range r.Alarms {
		all = append(all, shortTime(r.Alarms[i].Time.String())+" "+juno.Clean(r.Alarms[i].Text))
	}
	return all
}

// size returns a number of bytes for people; -1 is not known.
func size(bytes int64) string {
	if bytes < 0 {
		return "not known"
	}
	units := []string{"B", "KiB", "MiB", "GiB", "TiB"}
	value, unit := float64(bytes), 0
	for value >= 1024 && unit < len(units)-1 {
		value, unit = value/1024, unit+1
	}
	if unit == 0 || value >= 100 {
		return fmt.Sprintf("%.0f %s", value, units[unit])
	}
	return fmt.Sprintf("%.1f %s", value, units[unit])
}
