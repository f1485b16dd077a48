package explorer

import (
	"cmp"
	"errors"
	"fmt"
	"hash/crc32"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/query"
)

// The parameters that narrow a report.
const (
	paramAccount   = "account" // with the accounts below it
	paramFrom      = "from"    // accounting dates, both included
	paramTo        = "to"
	paramCurrency  = "currency"
	paramMin       = "min"
	paramMax       = "max"
	paramReference = "reference"
	paramTag       = "tag" // key, or key=value
	paramText      = "text"
	paramSection   = "section"
	paramConvert   = "convert" // the reporting currency
	paramBy        = "by"      // the period of a column
	paramOrder     = "order"
	paramYear      = "year" // the first day of the financial year
	paramReversed  = "reversed"
	paramRows      = "rows"   // the number of rows on a page
	paramPrefix    = "prefix" // the beginning of an account's name
	paramKind      = "kind"   // of an account
	// paramSubaccounts has the value without if paramAccount names only the account itself.
	paramSubaccounts, without = "subaccounts", "without"
	// paramClosing has the value without if closing entries are left out.
	paramClosing = "closing"
	// paramRetained is the day from which only closing entries count, as in the retained earnings.
	paramRetained = "retained"
)

// These values of paramKind stand for no kind, and for several.
const (
	kindNone              = "unclassified"
	kindEarnings          = "income and expense"
	kindEquityAndEarnings = "equity and earnings"
)

// debitKinds are the kinds of account whose book balance rises with a debit.
var debitKinds = []string{"asset", "expense"}

const (
	// separator divides the name of an account into segments, as in assets:bank.
	separator = ":"
	// firstDate and lastDate stand in for the missing ends of a period.
	firstDate, lastDate = "0001-01-01", "9999-12-31"
	// filterBytesMax bounds the value of a filter, which every link of its page repeats.
	filterBytesMax = 1024
	// suggestionsMax limits the account names that a field suggests while the reader types.
	suggestionsMax = 200
)

// filterField is an input of a filter form.
type filterField struct {
	Name, Label, Type, Placeholder, Value string
	// Choices are the values of a drop-down list. Placeholder is the label of its empty value.
	Choices []string
}

// fields has the input of each parameter that a form can show.
var fields = map[string]filterField{
	paramAccount:   {Label: "Account", Type: "search", Placeholder: "with subaccounts"},
	paramFrom:      {Label: "From", Type: "date"},
	paramTo:        {Label: "To", Type: "date"},
	paramCurrency:  {Label: "Currency", Type: "search"},
	paramMin:       {Label: "Amount from", Type: "search"},
	paramMax:       {Label: "Amount to", Type: "search"},
	paramReference: {Label: "Reference", Type: "search"},
	paramTag:       {Label: "Tag", Type: "search", Placeholder: "key[=value]"},
	paramText:      {Label: "Text", Type: "search"},
	paramConvert:   {Label: "Convert to", Type: "search", Placeholder: "currency"},
	paramBy: {
		Label: "Columns", Placeholder: "one period",
		Choices: []string{"month", "quarter", "year", byPriorYear},
	},
	paramOrder: {Label: "Order", Placeholder: "as recorded", Choices: []string{"date"}},
	paramYear:  {Label: "Year begins", Type: "date"},
	paramReversed: {
		Label: "Reversed pairs", Placeholder: "automatic",
		Choices: []string{reversedHidden, reversedShown},
	},
	paramRows:   {Label: "Rows", Placeholder: "default", Choices: []string{"1000", "5000"}},
	paramPrefix: {Label: "Name begins with", Type: "search"},
	paramKind: {
		Label: "Kind", Placeholder: "any",
		Choices: []string{
			"asset", "liability", "equity", "income", "expense", kindNone, kindEarnings,
			kindEquityAndEarnings,
		},
	},
	paramSubaccounts: {Label: "Subaccounts", Placeholder: "included", Choices: []string{without}},
	paramClosing: {
		Label: "Closing entries", Placeholder: "included", Choices: []string{without},
	},
	paramRetained: {Label: "Only closing entries from", Type: "date"},
	paramSince:    {Label: "Since", Type: "date"},
	paramReport: {
		Label:   "Report",
		Choices: []string{"tree", cashName, trialName, "balance-sheet", "income-statement"},
	},
}

// filter has the validated values of a form, by parameter, such as {"from": "2026-01-01"}.
// Statements contain them as literals, so that the page, its downloads, its receipt and the SQL
// console can share one text.
type filter map[string]string

// report has the fields that all pages with filters share.
type report struct {
	Subtitle string
	Intro    string // explains the page
	Fields   []filterField
	Accounts []string // the names that the account field suggests
	Filtered bool
	Error    *sqlError // why there is no result
	Export   *exportLinks

	Empty    string    // the text of a page without rows that has no Table
	AsClosed []NavLink // the page as it was before the books were restated

	filter filter
	status int
	parts  []filePart // the tables of its file
}

// file implements saver.
func (r *report) file(v *visit, title string) (string, []filePart) {
	if r.Export == nil {
		return "", nil
	}
	// The name tells the files of several accounts, filters and points in time apart.
	name := r.Export.Name
	if account := r.filter[paramAccount]; account != "" {
		name += "-" + fileNamePart(account)
	}
	for _, date := range []string{paramFrom, paramTo} {
		if r.filter[date] != "" {
			name += "-" + date + "-" + r.filter[date]
		}
	}
	for _, f := range r.Fields {
		named := slices.Contains([]string{paramAccount, paramFrom, paramTo, paramRows}, f.Name)
		if value := v.values.Get(f.Name); value != "" && !named {
			name += "-" + f.Name + "-" + fileNamePart(value)
		}
	}
	if v.At < v.Newest.Index {
		name += "-at-" + indexText(v.At)
	}
	return name, append(r.parts, v.about(title, r))
}

// notInFileName matches what a header or a file system might not take.
var notInFileName = regexp.MustCompile(`[^A-Za-z0-9]+`)

// fileNamePart returns a filter's value as a part of a file's name. If that leaves out letters, as
// it does for an account in Greek, it ends with a checksum of the value.
func fileNamePart(value string) string {
	const bytesMax = 60
	part := notInFileName.ReplaceAllString(value[:min(len(value), bytesMax)], "-")
	if len(value) > bytesMax || strings.ContainsFunc(value, func(r rune) bool { return r > '~' }) {
		part += fmt.Sprintf("-%08x", crc32.ChecksumIEEE([]byte(value)))
	}
	return part
}

// offer sets the page's downloads. The exact ones have the rows of a statement, and the files for
// spreadsheets have all rows of the tables.
func (r *report) offer(v *visit, name, statement string, tables ...*Table) (err error) {
	for _, t := range tables {
		r.parts = append(r.parts, v.part(t, asWritten))
	}
	r.Export, err = v.export(name, juno.Query{Text: statement})
	return err
}

// none returns the text for a result without things, such as "transfers". unfiltered is the text if
// the ledger has none at all.
func (r *report) none(v *visit, things, unfiltered string) (string, error) {
	matches := "No " + things + " match the filters."
	switch {
	case r.filter[paramAccount] != "": // the reader sees this account, so nothing of it is hidden
		return matches, nil
	case r.Filtered:
		return v.none(things, matches)
	}
	return v.none(things, unfiltered)
}

// Narrowed returns the filters that a printed page must name, because it has no form.
func (r *report) Narrowed() (all []filterField) {
	for _, f := range r.Fields {
		if f.Value != "" && f.Label != "" && f.Name != paramRows {
			all = append(all, filterField{Label: f.Label, Value: oneLine(f.Value)})
		}
	}
	return all
}

// Status returns the HTTP status of the page; 0 is OK.
func (r *report) Status() int { return r.status }

// ifGiven returns the given parameters that the address has. Only links set them, so a form shows
// them only then.
func (v *visit) ifGiven(params ...string) []string {
	return slices.DeleteFunc(params, func(name string) bool { return v.values.Get(name) == "" })
}

// run reads the form and calls build. A value or a statement that is refused is shown below the
// form, where the reader can correct it.
func (r *report) run(v *visit, params []string, build func() error) error {
	v.prefetch(limitedSQL) // for the downloads
	err := r.readForm(v, params)
	if err != nil {
		r.status = http.StatusBadRequest
	} else if err = r.lookUpNames(v, params); err == nil {
		err = build()
	}
	var refused *juno.QueryError
	switch {
	case err == nil || isFile(v.format):
		return err
	// No other filter helps if the reader may not read, or if the nodes cannot answer.
	case errors.As(err, &refused) && !errors.Is(err, scope.ErrForbidden) &&
		!query.Unavailable(refused):
		r.Error = &sqlError{Message: juno.Clean(refused.Message), Hint: juno.Clean(refused.Hint)}
	case errors.As(err, new(missing)):
		r.Error, r.status = &sqlError{Message: err.Error()}, http.StatusNotFound
	case errors.As(err, new(hidden)):
		r.Error, r.status = &sqlError{Message: err.Error()}, http.StatusForbidden
	default:
		return err
	}
	r.Export, r.Subtitle = nil, ""
	return nil
}

// lookUpNames fails if the filter names an account or a currency that the reader does not see,
// because an empty result would say that it has no rows. It corrects the case of a currency.
func (r *report) lookUpNames(v *visit, params []string) (err error) {
	currencies := []string{paramCurrency, paramConvert}
	for _, name := range currencies {
		if typed := r.filter[name]; typed != "" {
			v.prefetch(currencySQL, juno.TextValue(typed))
		}
	}
	if slices.Contains(params, paramAccount) {
		err = r.suggest(v)
	}
	account := r.filter[paramAccount]
	if err == nil && account != "" && !slices.Contains(r.Accounts, account) {
		err = v.checkAccount(account)
	}
	for i := 0; i < len(r.Fields) && err == nil; i++ {
		if f := &r.Fields[i]; f.Value != "" && slices.Contains(currencies, f.Name) {
			if r.filter[f.Name], err = v.currency(f.Value); err == nil {
				f.Value = r.filter[f.Name]
			}
		}
	}
	return err
}

// readForm fills r.Fields and r.filter from the URL parameters that params names. It returns the
// first error, but reads all fields, so that the form can show the reader's input again.
func (r *report) readForm(v *visit, params []string) (first error) {
	r.filter = filter{}
	for _, name := range params {
		field := fields[name]
		field.Name, field.Value = name, v.values.Get(name)
		value, err := checkFilter(&field)
		if first == nil {
			first = err
		}
		if value != "" {
			r.filter[name] = value
		}
		r.Fields, r.Filtered = append(r.Fields, field), r.Filtered ||
			field.Value != "" && name != paramRows
	}
	from, to := r.filter[paramFrom], r.filter[paramTo]
	if first == nil && to != "" && to < from {
		return wrong("The period from %s to %s ends before it begins", from, to)
	}
	return first
}

// typedAmount is a decimal number, with thousands separators as pages show them or without. A
// decimal comma, as in 12,50, is not taken for a separator.
var typedAmount = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^(\d{1,38}|[1-9]\d{0,2}(,\d{3}){1,12})(\.\d{1,38})?$`)
})

// checkFilter validates a field, and returns its value in the form that statements use.
func checkFilter(f *filterField) (string, error) {
	value := f.Value
	switch {
	case value == "":
	case len(value) > filterBytesMax:
		return "", wrong("%s: the text has %d bytes, and may have at most %d", f.Label, len(value),
			filterBytesMax)
	case !utf8.ValidString(value) || strings.ContainsRune(value, 0):
		return "", wrong("%s: %s is not valid text", f.Label, juno.Clean(value))
	case f.Choices != nil && !slices.Contains(f.Choices, value):
		return "", wrong("%s: %s is not one of %s", f.Label, juno.Clean(value),
			strings.Join(f.Choices, ", "))
	case f.Type == "date":
		if _, err := time.Parse(time.DateOnly, value); err != nil || value < firstDate {
			return "", wrong("%s: %s is not a date such as 2026-01-31", f.Label, juno.Clean(value))
		}
	case f.Name == paramMin || f.Name == paramMax:
		if value = strings.TrimSpace(value); !typedAmount().MatchString(value) {
			return "", wrong("%s: %s is not an amount such as 1250.50, without a sign", f.Label,
				juno.Clean(value))
		}
		return strings.ReplaceAll(value, ",", ""), nil
	}
	return value, nil
}

// suggest fills r.Accounts with the first names that begin with the top-level name of the chosen
// account, and with their parents. If no account is chosen, it takes the first of all names.
func (r *report) suggest(v *visit) error {
	seen := map[string]bool{}
	root, _, _ := strings.Cut(r.filter[paramAccount], separator)
	const text = "SELECT name FROM accounts WHERE name >= ? AND name < ? AND " + usedAccount +
		" ORDER BY name LIMIT ?"
	return v.each(text, func(row []juno.Value) {
		for _, name := range lineage(row[0].Text, 0) {
			if !seen[name] && len(r.Accounts) < suggestionsMax && name == juno.Clean(name) {
				seen[name], r.Accounts = true, append(r.Accounts, name)
			}
		}
	}, juno.TextValue(root), juno.TextValue(root+lastRune), juno.IntegerValue(suggestionsMax))
}

// lineage returns the parents of an account, and then the account itself. It leaves out the names
// that have at most longerThan bytes. For example, lineage("a:b:c", 1) is a:b and a:b:c.
func lineage(name string, longerThan int) (all []string) {
	for i := longerThan + 1; i < len(name); i++ {
		if name[i] == separator[0] {
			all = append(all, name[:i])
		}
	}
	if len(name) > longerThan {
		all = append(all, name)
	}
	return all
}

// period describes the dates of the filter.
func (f filter) period() string {
	switch from, to := f[paramFrom], f[paramTo]; {
	case from != "" && to != "":
		return from + " to " + to
	case from != "":
		return "From " + from
	case to != "":
		return "Up to " + to
	}
	return "All dates"
}

// conditions are the terms of a WHERE clause.
type conditions []string

// compare adds a comparison with a text, unless that is empty.
func (c *conditions) compare(left, value string) {
	if value != "" {
		*c = append(*c, left+" "+quoted(value))
	}
}

// within adds that a column names an account or one below it, unless the account is empty.
func (c *conditions) within(column, account string) {
	if account != "" {
		*c = append(*c, within(column, account))
	}
}

// amounts adds the filters on the amount and the currency of a table.
func (c *conditions) amounts(table string, f filter) {
	c.compare(table+".currency =", f[paramCurrency])
	for _, bound := range [][2]string{{paramMin, ">="}, {paramMax, "<="}} {
		if value := f[bound[0]]; value != "" {
			*c = append(*c, table+".amount "+bound[1]+" exact("+quoted(value)+")")
		}
	}
}

// entries adds the filters on the date and the reference of a table.
func (c *conditions) entries(table string, f filter) {
	c.compare(table+".date >=", f[paramFrom])
	c.compare(table+".date <=", f[paramTo])
	c.compare(table+".reference =", f[paramReference])
}

func (c conditions) where() string {
	if len(c) == 0 {
		return ""
	}
	return "\nWHERE " + c.and()
}

func (c conditions) and() string { return strings.Join(c, "\n  AND ") }

// accounts returns the conditions that a column names an account which the filter selects.
func (f filter) accounts(column string) (c conditions) {
	if f[paramSubaccounts] == without {
		c.compare(column+" =", f[paramAccount])
	} else {
		c.within(column, f[paramAccount])
	}
	if kind := f[paramKind]; kind != "" {
		names := conditions{ofKind(kind)}
		names.within("name", f[paramAccount])
		c = append(c, column+" IN (SELECT name FROM accounts"+names.where()+")")
	}
	return c
}

// ofKind returns the condition that the column kind matches a value of paramKind.
func ofKind(kind string) string {
	switch kind {
	case kindNone:
		return "kind IS NULL"
	case kindEarnings:
		return "kind IN ('income', 'expense')"
	case kindEquityAndEarnings:
		return "kind IN ('equity', 'income', 'expense')"
	}
	return "kind = " + quoted(kind)
}

// closingPostings returns the call of the table function that lists the postings of the closing
// entries in the filter's period.
func (f filter) closingPostings() string {
	return "closing_postings(" + quoted(cmp.Or(f[paramFrom], firstDate)) + ", " +
		quoted(cmp.Or(f[paramTo], lastDate)) + ")"
}

// within returns the condition that a column names an account or one below it. The range comes
// first, since an index can serve it. Its end uses ";", the character after the separator ":". The
// rest excludes names such as bank2 from the range of bank.
func within(column, account string) string {
	return column + " >= " + quoted(account) + " AND " + column + " < " + quoted(account+";") +
		" AND (" + column + " = " + quoted(account) + " OR " + column + " >= " +
		quoted(account+separator) + ")"
}

// posts returns the same condition as within, or a simple equality if the account has no
// subaccounts. The equality is faster, because postings and transfers are indexed by whole names
// only.
func (v *visit) posts(column, account string) (string, error) {
	parent, err := v.isParent(account)
	if parent {
		return within(column, account), err
	}
	return column + " = " + quoted(account), err
}

// isParent reports whether there are accounts below a name.
func (v *visit) isParent(name string) (bool, error) {
	row, err := v.one(childSQL, childRange(name)...)
	return row != nil, err
}

// childSQL finds an account below a name. childRange returns its arguments.
const childSQL = "SELECT name FROM accounts WHERE name >= ? AND name < ? LIMIT 1"

func childRange(name string) []juno.Value {
	return []juno.Value{juno.TextValue(name + separator), juno.TextValue(name + ";")}
}

// contains returns the condition that a column contains a text, in upper or lower case.
func contains(column, text string) string {
	return "regexp(" + quoted(anyCase(text)) + ", " + column + ")"
}

// anyCase returns the regular expression that finds a text in upper or lower case.
func anyCase(text string) string { return "(?i)" + regexp.QuoteMeta(text) }

// quoted returns a text as a SQL string literal.
func quoted(s string) string { return "'" + strings.ReplaceAll(s, "'", "''") + "'" }
