package explorer

import (
	"encoding/hex"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/query"
)

// Table is the result of a statement, formatted for the template.
type Table struct {
	Caption string
	Columns []Heading
	Rows    [][]Cell
	Empty   string // the text that is shown if there are no rows
	Stack   bool   // on a narrow screen, the cells of a row are below each other
	// Newer links to the previous page of the list, and Older to the next. They are empty at its
	// ends. First links to the first page, unless that is this one or the previous one.
	First, Newer, Older string
	// Lacks is the last entry that the node has not retained, if the statement needed such entries;
	// otherwise it is 0. It is also 0 if the result has more rows than are shown.
	Lacks juno.Index
	// Warnings are the statement's warnings about its result.
	Warnings []string
	// Follows is the newest entry if the page is reloaded when another one commits; otherwise 0.
	Follows juno.Index

	last  []juno.Value // the unformatted values of the last row that is shown
	whole juno.Query   // the statement of all rows, for a file
}

// Heading is the title and the CSS class of a column.
type Heading struct{ Text, Class string }

// Cell is one value.
type Cell struct {
	Text  string // safe to show
	Href  string // the target of its link; empty: it is no link
	Class string
	// Pad is blank space after an amount, which aligns the decimal points of a column.
	Pad string
	// Time is the exact time, if Text is a shortened one.
	Time string
	// Badge is the CSS class with which a status is highlighted.
	Badge string
	// Parts replace Text if the value is a list.
	Parts *[]Cell // a pointer keeps Cell comparable
}

// These are the CSS classes of cells.
const (
	classNumber  = "num"
	classCode    = "code"
	classHash    = "hash"
	classTime    = "time"
	classWide    = "wide"                 // left out on a narrow screen
	classMoney   = classNumber + " money" // has thousands separators
	classParty   = "party"                // an account
	classMemo    = "memo"
	classLabeled = "labeled" // keeps its heading on a narrow screen

	moneyWide  = classMoney + " " + classWide
	numberWide = classNumber + " " + classWide
	timeWide   = classTime + " " + classWide
)

// presentation says how a column is shown. The pages choose it by the column's name.
type presentation struct {
	heading string // empty: the column is not shown, and read from Table.last
	class   string
	href    func(v *visit, text string) string
	badge   bool
	// optional omits the column if it is NULL in every row that is shown.
	optional bool
	// rewrite, if not nil, changes a cell that is not NULL.
	rewrite func(v *visit, c *Cell, value *juno.Value)
	// spell, if not nil, returns the text that stands for a value, on the screen and in a file.
	spell func(text string) string
}

// badgeOf returns the CSS class of a status, so that failures stand out and successes do not.
func badgeOf(state string) string {
	switch {
	case state == "applied" || state == "holds" || state == "cleared":
		return "good"
	case state == "refused" || strings.HasPrefix(state, "E-") ||
		strings.HasSuffix(state, "changed"):
		return "bad"
	}
	return "plain"
}

func toEntry(v *visit, text string) string { return v.Link("/entries/" + text) }

func toClient(v *visit, text string) string { return v.Link("/keys", "client", text) }

func toContract(v *visit, text string) string { return v.Link("/contract", "name", text) }

func toPending(v *visit, text string) string {
	return v.Link("/pending", paramReference, text, paramState, anyState)
}

// toAccount links to an account. The transit account only stands for several accounts on one side
// of a transfer, and has no page.
func toAccount(v *visit, text string) string {
	if text == journal.Transit {
		return ""
	}
	return v.Link("/account", "name", text)
}

// party shows a column that names an account.
func party(heading string) presentation {
	return presentation{
		heading: heading, class: classParty, href: toAccount,
		spell: func(name string) string {
			if name == journal.Transit {
				return "several accounts"
			}
			return name
		},
	}
}

// presentations describes the columns of the pages' own statements, by name. The SQL console does
// not use it.
var presentations = map[string]presentation{
	"log_index":        {heading: "Entry", class: classNumber + " index", href: toEntry},
	"updated_index":    {heading: "Changed in entry", class: numberWide, href: toEntry},
	"updated_at":       {heading: "Changed at (UTC)", class: timeWide},
	"opened_index":     {heading: "Opened in entry", class: classNumber, href: toEntry},
	"committed_at":     {heading: "Time (UTC)", class: timeWide},
	"client":           {heading: "Client", href: toClient},
	"caller":           {heading: "Caller", class: classLabeled, optional: true},
	"contract":         {heading: "Contract", href: toContract},
	"created_index":    {heading: "Created in entry", class: classNumber, href: toEntry},
	"deployed_index":   {heading: "Deployed in entry", class: classNumber, href: toEntry},
	"deployed_by":      {heading: "Deployed by", class: classWide, href: toClient},
	"deployed_at":      {heading: "Deployed at (UTC)", class: timeWide},
	"signature":        {heading: "Function", class: classHash},
	"command_hash":     {heading: "Command", class: classHash + " " + classWide},
	"evidence_id":      {heading: "Evidence", class: classHash + " " + classWide},
	"introduced_by":    {heading: "Introduced by", class: classHash + " " + classWide},
	"revoked_by":       {heading: "Revoked by", class: classHash + " " + classWide},
	"valid_from_index": {heading: "Valid from", class: classNumber, href: toEntry},
	"valid_to_index":   {heading: "Valid to", class: classNumber},
	"kind":             {heading: "Kind", class: classWide},
	"item":             {heading: "Item", class: classMemo},
	"before":           {heading: "Before", class: classMemo},
	"after":            {heading: "After", class: classMemo},
	"transfer_id":      {},
	"opening":          {heading: "Opening balance", class: classMoney},
	"closing":          {heading: "Closing balance", class: classMoney},
	"debits":           {heading: "Debits", class: classMoney},
	"credits":          {heading: "Credits", class: classMoney},
	"currency":         {heading: "Currency", class: "unit"},
	"date":             {heading: "Date", class: classTime},
	"reverses":         {heading: "Reverses", class: classNumber, href: toEntry},
	"reversed_by":      {heading: "Reversed in entry", class: numberWide, href: toEntry},
	"debit":            {heading: "Debit", class: classMoney},
	"credit":           {heading: "Credit", class: classMoney},
	"stored_balance":   {heading: "Stored balance", class: moneyWide},
	"ceiling":          {heading: "Ceiling", class: moneyWide},
	"account_status":   {heading: "Status", class: classWide, badge: true},
	"memo":             {heading: "Memo", class: classMemo},
	"reference":        {heading: "Reference", class: classLabeled, optional: true},
	"asserts":          {heading: "Asserts", optional: true},
	"commit_index":     {heading: "Entry", class: classNumber},
	"hash":             {heading: "Chain hash", class: classHash},
	"prev_hash":        {heading: "Previous chain hash", class: classHash},
	"payload_hash":     {heading: "Hash of the content", class: classHash},
	"source_hash":      {heading: "Hash of the source", class: classHash},
	"signed_hash":      {heading: "Chain hash", class: classHash + " " + classWide},
	"key_id":           {heading: "Key", class: classHash},
	"owner_key":        {heading: "Key", class: classHash},
	"request_id":       {heading: "Request number", class: classNumber},
	"cost":             {heading: "Cost in steps", class: classNumber},
	"may_spend":        {heading: "Who may spend"},
	"name":             party("Account"),
	"source":           party("Debited"),
	"target":           party("Credited"),
	"counterparties": {
		heading: "Counterparty", class: classParty, spell: spellNames,
		rewrite: func(v *visit, c *Cell, value *juno.Value) { *c = v.names(value.Text, toAccount) },
	},
	"cosigners": {
		heading: "Cosigned by", class: classLabeled, optional: true, spell: spellNames,
		rewrite: func(v *visit, c *Cell, value *juno.Value) { *c = v.names(value.Text, toClient) },
	},
	"pending":        {heading: "Pending", class: classMoney},
	"net_change":     {heading: "Net change", class: classMoney},
	"entry":          {heading: "Number in entry", class: classNumber},
	"ended_index":    {heading: "Ended in entry", class: classNumber, href: toEntry},
	"account":        party("Account"),
	"balance":        {heading: "Balance", class: classMoney},
	"amount":         {heading: "Amount", class: classMoney},
	"delta":          {heading: "Change", class: classMoney},
	"floor":          {heading: "Floor", class: moneyWide},
	"in_circulation": {heading: "In circulation", class: classMoney},
	"actor":          {heading: "Signed by", class: classWide, href: toClient},
	"body":           {heading: "Command", class: classCode},
	"status":         {heading: "Status", badge: true},
	"assertion":      {heading: "Assertion", badge: true},
	"role":           {heading: "Role", badge: true},
	"guard":          {heading: "Who may spend", class: classWide},

	"tree_min":          {heading: "Min", class: moneyWide, optional: true},
	"tree_max":          {heading: "Max", class: moneyWide, optional: true},
	"pending_debits":    {heading: "Pending debits", class: moneyWide, optional: true},
	"pending_credits":   {heading: "Pending credits", class: moneyWide, optional: true},
	"available":         {heading: "Available", class: classMoney, optional: true},
	"stored_available":  {heading: "Stored less pending", class: moneyWide, optional: true},
	"pending_before":    {heading: "Pending before", class: classMoney, optional: true},
	"captured":          {heading: "Captured", class: classMoney, optional: true},
	"released":          {heading: "Released", class: classMoney, optional: true},
	"pending_after":     {heading: "Pending after", class: classMoney},
	"pending_reference": {heading: "Reference", href: toPending},
	"placed_index":      {heading: "Placed in entry", class: classNumber, href: toEntry},
	"state_after":       {heading: "State after", badge: true},
	"expires_at":        {heading: "Deadline (UTC)", class: classTime},
	"deadline_before":   {heading: "Deadline before (UTC)", class: classTime},
	"captures":          {heading: "Captures", href: toPending},
	"reverses_part":     {heading: "Reverses a part of", class: classNumber, href: toEntry},
	"forced":            {heading: "Forced"},
	"refunded":          {heading: "Reversed so far", class: classMoney},
	"original_tags":     {heading: "Tags as posted"},

	"signer":        {heading: "Signed by", class: classLabeled, href: toClient},
	"import_id":     {heading: "Id", class: classHash},
	"file_name":     {heading: "File", class: classMemo},
	"recategorized": {heading: "Recategorized", class: classNumber, optional: true},
	"undone_by": {
		heading: "Undone in entry", class: classNumber, href: toEntry, optional: true,
	},
	"cleared":         {heading: "Bank", badge: true},
	"cleared_on":      {heading: "Cleared later on", class: classLabeled, optional: true},
	"cleared_balance": {heading: "Cleared balance", class: classMoney},
	"open_items":      {heading: "Open items", class: classMoney},
	"book_balance":    {heading: "Book balance", class: classMoney},
	"restated":        {heading: "Change", class: classMemo},
	"closed_days":     {heading: "Closed days", class: classLabeled},
	"as_closed": {
		heading: "Figures as closed", class: classLabeled, rewrite: asClosed, spell: spellClosed,
	},
}

// asClosed links to the balance sheet as it was closed. The value has the log index of the command
// that closed the books, the day of the sheet, and for a price its currency: "4711 2025-12-31 EUR".
func asClosed(v *visit, c *Cell, value *juno.Value) {
	index, rest, _ := strings.Cut(value.Text, " ")
	day, currency, _ := strings.Cut(rest, " ")
	c.Href = v.Link("/balance-sheet", paramTo, day, paramAt, index, paramConvert, currency)
}

func spellClosed(value string) string {
	index, _, _ := strings.Cut(value, " ")
	return "at entry " + index
}

// asWritten returns the presentation of a column of a page's own statement.
func asWritten(c *juno.Column) presentation {
	if p, known := presentations[c.Name]; known {
		return p
	}
	return presentation{
		heading: capital(strings.ReplaceAll(c.Name, "_", " ")), class: classOf(c.Kind),
	}
}

// table runs a page's own statement, and puts up to rowsMax rows into t. It reports whether there
// are more.
func (v *visit) table(
	t *Table, rowsMax int, text string, args ...juno.Value,
) (more bool, err error) {
	more, err = v.read(t, rowsMax, asWritten, juno.Query{Text: text, Args: juno.Args(args...)})
	t.align()
	return more, err
}

// read runs a statement and puts up to rowsMax rows into t; present says how each column is shown.
// It reports whether there are more rows.
func (v *visit) read(
	t *Table, rowsMax int, present func(c *juno.Column) presentation, q juno.Query,
) (more bool, err error) {
	rows, err := v.start(q)
	if err != nil {
		return false, err
	}
	return v.fill(t, rowsMax, present, rows)
}

// fill is read for a result that has been started. It closes the result.
func (v *visit) fill(
	t *Table, rowsMax int, present func(c *juno.Column) presentation, rows juno.Rows,
) (more bool, err error) {
	defer rows.Close()
	columns := rows.Columns()
	shown := make([]presentation, len(columns))
	for i := range columns {
		if shown[i] = present(&columns[i]); shown[i].heading != "" {
			t.Columns = append(t.Columns, Heading{shown[i].heading, shown[i].class})
		}
		if err := v.keep(cellBytes + len(shown[i].heading)); err != nil {
			return false, err
		}
	}
	for {
		row, any := rows.Next()
		if !any {
			break
		}
		if len(t.Rows) == rowsMax {
			more = true
			break
		}
		cells := make([]Cell, 0, len(row))
		for i := range row {
			if shown[i].heading != "" {
				cells = append(cells, shown[i].cell(v, &columns[i], &row[i]))
			}
		}
		if err := v.keepRow(cells); err != nil {
			return false, err
		}
		t.Rows, t.last = append(t.Rows, cells), append(t.last[:0], row...)
	}
	// The warning about a stale node is shown once for the whole page.
	t.Warnings = slices.DeleteFunc(query.Wrap(rows).Warnings(),
		func(text string) bool { return text == v.Stale })
	// Missing history is known only after the last row.
	if !more {
		t.Lacks = query.Wrap(rows).Lacks()
	}
	t.dropOptional(slices.DeleteFunc(shown, func(p presentation) bool { return p.heading == "" }))
	return more, rows.Err()
}

// dropOptional removes the optional columns that are empty, given how each column is shown.
func (t *Table) dropOptional(shown []presentation) {
	for i, p := range slices.Backward(shown) {
		filled := func(row []Cell) bool { return row[i].Text != "" }
		if !p.optional || slices.ContainsFunc(t.Rows, filled) {
			continue
		}
		t.Columns = slices.Delete(t.Columns, i, i+1)
		for r := range t.Rows {
			t.Rows[r] = slices.Delete(t.Rows[r], i, i+1)
		}
	}
}

// cell returns a value as a column shows it.
func (p *presentation) cell(v *visit, column *juno.Column, value *juno.Value) Cell {
	c := cellOf(column, value)
	if p.spell != nil && value.Kind != juno.Null {
		c.Text = oneLine(p.spell(value.Text))
	}
	if p.rewrite != nil && value.Kind != juno.Null {
		p.rewrite(v, &c, value)
	}
	if c.Class = p.class; strings.HasPrefix(p.class, classMoney) {
		c.Text = grouped(c.Text)
	}
	if p.badge && c.Text != "" {
		c.Badge = badgeOf(c.Text)
	}
	if p.href != nil && value.Kind != juno.Null {
		c.Href = p.href(v, plain(value))
	}
	return c
}

// classOf returns the CSS class of a column that has no presentation, by the type of its values.
func classOf(kind juno.ValueKind) string {
	switch kind {
	case juno.Integer, juno.Exact, juno.Float, juno.LogIndex:
		return classNumber
	case juno.Instant:
		return classTime
	case juno.Blob:
		return classCode
	}
	return ""
}

// plain returns a value as text, without formatting or escaping.
func plain(v *juno.Value) string {
	switch v.Kind {
	case juno.Integer:
		return strconv.FormatInt(v.Integer, 10)
	case juno.Float:
		return strconv.FormatFloat(v.Float, 'g', -1, 64)
	case juno.Blob:
		return hex.EncodeToString(v.Blob)
	}
	return v.Text
}

// cellRunesMax bounds a cell: a command can have 64 KiB, and a page shows many of them.
const cellRunesMax = 400

func clip(s string) string {
	n := 0
	for i := range s {
		if n++; n > cellRunesMax {
			return s[:i] + "…"
		}
	}
	return s
}

// oneLine returns a text as one bounded line that is safe to show.
func oneLine(s string) string { return juno.Clean(strings.ReplaceAll(clip(s), "\n", " ")) }

// cleanLines returns a text of several lines that is safe to show.
func cleanLines(s string) string {
	lines := strings.Split(strings.ReplaceAll(s, "\t", "    "), "\n")
	for i := range lines {
		lines[i] = juno.Clean(lines[i])
	}
	return strings.Join(lines, "\n")
}

// cellOf formats a value for a cell.
func cellOf(column *juno.Column, v *juno.Value) Cell {
	if v.Kind == juno.Null {
		return Cell{}
	}
	c := Cell{Text: oneLine(plain(v))}
	switch column.Kind {
	case juno.Instant:
		c.Time, c.Text = c.Text, shortTime(c.Text)
	case juno.Boolean:
		if c.Text = "no"; v.Integer != 0 {
			c.Text = "yes"
		}
	}
	return c
}

// shortTime drops the fraction of a second and the zone, as in "2026-03-31 23:59:59".
func shortTime(text string) string {
	const seconds = len("2026-03-31T23:59:59")
	if len(text) < seconds {
		return text
	}
	return text[:len("2026-03-31")] + " " + text[len("2026-03-31T"):seconds]
}

// align pads the amounts of each column to the same number of decimal places. It pads with blanks
// that are as wide as a digit or a point.
func (t *Table) align() {
	for i := range t.Columns {
		if !strings.Contains(t.Columns[i].Class, classNumber) {
			continue
		}
		most := 0
		for _, row := range t.Rows {
			most = max(most, places(row[i].Text))
		}
		// The cells share these texts, so the padding takes no memory for each cell.
		digits := strings.Repeat(digitBlank, most)
		whole := pointBlank + strings.TrimPrefix(digits, digitBlank)
		for _, row := range t.Rows {
			switch n := places(row[i].Text); {
			case row[i].Text == "" || n == most:
			case n == 0:
				row[i].Pad = whole
			default:
				row[i].Pad = digits[n*len(digitBlank):]
			}
		}
	}
}

// These are Unicode's figure space and punctuation space.
const (
	digitBlank = "\u2007"
	pointBlank = "\u2008"
)

// places returns the length of an amount's decimal point and the digits after it.
func places(amount string) int {
	if i := strings.IndexByte(amount, '.'); i >= 0 {
		return len(amount) - i
	}
	return 0
}

func capital(s string) string {
	r, n := utf8.DecodeRuneInString(s)
	return strings.ToUpper(string(r)) + s[n:]
}
