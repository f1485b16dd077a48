package explorer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
)

// overview is the first page. It shows the condition of the ledger and its newest entries.
type overview struct {
	Warnings []string
	Books    *bookkeeping
	Figures  []Figure
	Nodes    Table
	Supply   Table
	Entries  Table
	Machine  *machine // nil unless the reader is an operator
}

// Figure is a number that the overview shows in large type, such as {"Entries", "1,200", "of
// 1,500"}.
type Figure struct{ Name, Value, Note string }

// supplySQL needs no scan of the accounts, because a currency's issuer owes exactly the amount in
// circulation.
const supplySQL = "SELECT name AS currency, fixed(supply, name) AS in_circulation " +
	"FROM currencies WHERE " + usedCurrency + " ORDER BY name"

// overviewRows is how many entries and currencies the first page shows.
const overviewRows = 12

func buildOverview(v *visit) (any, error) {
	o := &overview{
		Supply:  Table{Caption: "Money in circulation", Empty: "There is no currency yet."},
		Entries: Table{Caption: "Newest entries", Empty: "There is no command yet."},
	}
	if !v.Past && v.skip == 0 && v.Packed() == "" {
		o.Entries.Follows = v.At
	}
	// These statements are run below, by bookkeeping and readSupply.
	v.prefetch(kindsSQL, juno.IntegerValue(overviewBalancesMax+1))
	v.prefetch(issuedSQL)
	v.prefetch(supplySQL + v.limit(&o.Supply, overviewRows))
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
	// An export has no node, so it lacks no quorum, and its temporary copy concerns no operator.
	if v.Packed() != "" {
		report.Reachable, report.Peers = true, nil
	}
	o.describeLedger(v, report)
	if v.isOperator() && v.Packed() == "" {
		o.Machine = describeMachine(report, v.site.signs)
	}
	if err := o.readSupply(v); err != nil {
		return nil, err
	}
	// The overview leaves out the term-start entries that did nothing, because every start of an
	// embedded ledger and every election adds one.
	return o, v.entries(&o.Entries, v.At+1, overviewRows, false)
}

// describeLedger adds what every reader without a scope may learn from the node's report.
func (o *overview) describeLedger(v *visit, report *juno.NodeReport) {
	o.Warnings = warnings(report, v.isOperator())
	entriesNote := "the last at " + shortTime(v.Time.String())
	if v.Past {
		entriesNote = "of " + grouped(indexText(v.Newest.Index))
	}
	o.Figures = []Figure{{"Entries", grouped(indexText(v.At)), entriesNote}}
	if len(report.Peers) == 0 && report.Reachable { // a single node has no quorum to speak of
		return
	}
	quorum, since := "reached", "epoch "+fmt.Sprint(report.Epoch)
	if !report.Reachable {
		quorum = "not reached"
	}
	if report.Leader != 0 {
		since += ", " + report.Leader.String() + " leads"
	}
	o.Figures, o.Nodes = append(o.Figures, Figure{"Quorum", quorum, since}), nodes(report)
}

// machine is the part of the overview that only operators see. It describes the gateway and its
// host, and its alarms may name the host's files. Readers who only use a ledger on that host must
// not see them.
type machine struct {
	Alarms []string
	Facts  []Fact
}

// describeMachine returns the operator's part of the overview, or nil if there is nothing to show.
// signs is the client whose key the gateway has (--sign-as), or "".
func describeMachine(r *juno.NodeReport, signs string) *machine {
	m := &machine{}
	if r.Reachable && r.Stalled != "" {
		m.Alarms = append(m.Alarms, "Why writes do not complete: "+juno.Clean(r.Stalled)+".")
	}
	if r.Quarantine != "" {
		m.Alarms = append(m.Alarms, "Why this node is quarantined: "+juno.Clean(r.Quarantine))
	}
	for _, a := range r.Alarms {
		m.Alarms = append(m.Alarms, shortTime(a.Time.String())+" "+juno.Clean(a.Text))
	}
	add := func(name, text string) { m.Facts = append(m.Facts, Fact{name, Cell{Text: text}}) }
	if signs != "" {
		add("Signing key", "This gateway has the key of "+juno.Clean(signs)+". Every caller "+
			"who may write through it can spend that client's funds.")
	}
	if r.Node != 0 { // a gateway to a cluster has no disk to report
		add("Size of the log", size(r.LogBytes)+" on "+r.Node.String())
		add("Size of the state", size(r.StateBytes))
		if r.DiskFreeBytes >= 0 {
			add("Free disk space", size(r.DiskFreeBytes))
		}
	}
	if m.Alarms == nil && m.Facts == nil {
		return nil
	}
	return m
}

// issuedSQL returns a row if any money is in circulation.
const issuedSQL = "SELECT 1 FROM currencies WHERE supply <> 0 LIMIT 1"

// readSupply shows the money in circulation. A ledger that only keeps books, and has issued no
// money, gets no such table.
func (o *overview) readSupply(v *visit) error {
	if o.Books != nil {
		if row, err := v.one(issuedSQL); row == nil {
			o.Supply = Table{}
			return err
		}
	}
	return v.paged(&o.Supply, overviewRows, supplySQL)
}

// readLimited shows a reader with a scope its own accounts and postings, instead of the money in
// circulation and the nodes.
func (o *overview) readLimited(v *visit) error {
	o.Figures = []Figure{
		{"Entries", grouped(indexText(v.At)), "your access is limited to some accounts"},
	}
	o.Supply = Table{Caption: "Your accounts", Empty: "You have no account yet."}
	o.Entries = Table{
		Caption: "Newest postings", Empty: "You have no postings.", Stack: true,
		Follows: o.Entries.Follows,
	}
	most := juno.IntegerValue(overviewRows)
	err := v.paged(&o.Supply, overviewRows, "SELECT name, currency, fixed(book_balance, "+
		"currency) AS balance FROM accounts ORDER BY name, currency")
	if err != nil {
		return err
	}
	_, err = v.table(&o.Entries, overviewRows, "SELECT log_index, account, memo, "+
		"iif(side = 'D', fixed(amount, currency), NULL) AS debit, "+
		"iif(side = 'C', fixed(amount, currency), NULL) AS credit, currency "+
		"FROM postings ORDER BY log_index DESC LIMIT ?", most)
	return err
}

// nodes returns a table with the state of each member, as far as the reporting node knows it.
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
			state, badge = "no response", "bad"
		case p.Node == r.Leader:
			state = "leader"
		}
		add(p.Node, state, badge, p.Committed)
	}
	// Sorting by length first puts the node numbers in numeric order.
	slices.SortFunc(t.Rows, func(a, b []Cell) int {
		return cmp.Or(len(a[0].Text)-len(b[0].Text), strings.Compare(a[0].Text, b[0].Text))
	})
	return t
}

// warnings returns the conditions of the ledger that affect the reader. describeMachine has the
// causes of a stall and of a quarantine.
func warnings(r *juno.NodeReport, operator bool) []string {
	var all []string
	if r.Halted {
		all = append(all, "Administrators have halted the ledger. It can still be read.")
	}
	if !r.Reachable {
		all = append(all, "Too few nodes are reachable for a quorum, so writes have to wait.")
	} else if r.Stalled != "" {
		all = append(all, "Writes do not complete at present.")
	}
	if r.Quarantine != "" {
		all = append(all, "This node is quarantined, because the other nodes contradict it.")
	}
	if r.Evidence > 0 {
		all = append(all, fmt.Sprintf("Nodes have signed contradictory messages. The page "+
			"Evidence lists %s.", counted(r.Evidence, "case")))
	}
	if len(r.Alarms) > 0 && operator {
		all = append(all, "The node has raised alarms. They are listed at the end of this page.")
	}
	return all
}

// size formats a number of bytes, as in "1.5 MiB". A negative number means that the size is
// unknown.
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
