package explorer

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/access/proxy"
	"juno/internal/access/scope"
	"juno/internal/directory/recovery"
	"juno/internal/query"
	"juno/internal/query/nearby"
)

// visit is one request for a page.
type visit struct {
	site   *Explorer
	ctx    context.Context
	path   string // the path of the request, such as /entries/7
	page   string // the pattern of that path, such as /entries/{index}
	index  string // the entry that the path names, such as 7
	values url.Values
	format string         // the value of paramFormat; empty for the screen
	skip   int            // the value of paramSkip
	moved  bool           // the reader has chosen a point in time, and is redirected to it
	scales map[string]int // decimal places of the currencies that were looked up

	queries *nearby.Prefetcher[juno.Rows]
	kept    int // the estimated memory of the page's tables; see keep

	// needsPrintView says that the screen leaves out rows, or has tables that do not fit on paper.
	needsPrintView bool
	// Limited says that the reader is known to have a scope, and unlimited that it is known to have
	// none. The method limited finds out.
	Limited, unlimited bool

	// Prefix is the path under which a proxy serves the pages. Every link begins with it.
	Prefix string
	// Book is the name of the book, such as north; empty if the gateway serves one ledger.
	Book string

	// Newest is the last entry of the ledger. At is the entry as of which the page is read.
	Newest juno.Head
	At     juno.Index
	Time   juno.Millis // the commit time of At; 0 on an error page of the past
	Past   bool        // the address names At
	Bare   bool        // the page shows nothing of the ledger; see Problem.Bare

	// Vouchers says which nodes of a cluster have confirmed a result of the page. Each confirmed
	// result overwrites it. It is empty if the gateway reads its own node.
	Vouchers string
	// remarks are of the statements that are not shown as a Table. A Table has its own.
	remarks
	// Stale is the gateway's warning about the whole page. Statements may repeat it.
	Stale string
}

// These URL parameters choose the point in time and the read consistency. Every page accepts them.
const (
	paramAt     = "at"     // the point in time, as the number of an entry
	paramMoment = "moment" // the reader's input for paramAt: an entry, a time, or empty for now
	paramRead   = "read"   // the read consistency, which the gateway applies
	paramNewest = "newest" // the right end of the slider when the page was loaded
	// paramEarlier says that the slider has moved to the left.
	paramEarlier = "earlier"
)

// stays reports whether a parameter is kept when the reader chooses another point in time. A filter
// is kept, and the position in a list is not.
func stays(name string) bool {
	return !slices.Contains(positionParams, name) && !slices.Contains([]string{
		paramAt, paramMoment, paramNewest, paramEarlier, paramBack, paramSkip, paramOf, paramFormat,
	}, name)
}

// newVisit returns a visit of an address in the present, which cannot run statements yet.
func (e *Explorer) newVisit(ctx context.Context, r *http.Request, address *url.URL) *visit {
	origin := proxy.OriginOf(r)
	return &visit{
		site: e, ctx: ctx, path: address.Path, values: address.Query(), Prefix: origin.Prefix,
		Book: origin.Book, Limited: scope.From(ctx).Limited(),
	}
}

// locate sets the entry that the address names, or else the newest one.
func (v *visit) locate() error {
	v.Newest = v.site.ledger.Head()
	v.At, v.Time = v.Newest.Index, v.Newest.Time
	text := v.values.Get(paramAt)
	if text == "" {
		return nil
	}
	at, err := entryNumber(text)
	if err != nil {
		return err
	}
	if at > v.Newest.Index {
		return missing(fmt.Sprintf("entry %d (the last is %d)", at, v.Newest.Index))
	}
	v.At, v.Past, v.Time = at, true, 0
	return nil
}

// visit begins a request, and finds the entry as of which its page is read.
func (e *Explorer) visit(ctx context.Context, r *http.Request) (*visit, error) {
	v := e.newVisit(ctx, r, r.URL)
	v.index, v.format = r.PathValue("index"), v.values.Get(paramFormat)
	if v.format != "" && v.format != formatPrint && !isFile(v.format) {
		return nil, wrong("%s is not a format: choose csv, xlsx or print", oneLine(v.format))
	}
	if isFile(v.format) { // a file has all rows, from the first on
		maps.DeleteFunc(v.values, func(name string, _ []string) bool {
			return !stays(name) && name != paramAt
		})
	}
	if text := v.values.Get(paramSkip); text != "" {
		skip, err := strconv.ParseUint(text, 10, 31)
		if err != nil {
			return nil, wrong("%s is not the number of a line", oneLine(text))
		}
		v.skip = int(skip)
	}
	v.beginQueries()
	v.moved = v.values.Has(paramMoment)
	if v.moved {
		v.values.Del(paramAt)
	}
	if err := v.locate(); err != nil {
		return nil, err
	}
	if v.moved {
		return v, v.choose(strings.TrimSpace(v.values.Get(paramMoment)))
	}
	if !v.Past {
		return v, nil
	}
	// A statement that is read inside an atomic batch sees the whole batch, and as_of is then the
	// batch's last entry. The page must name that entry, because it shows the state after it.
	row, err := v.one("SELECT committed_at, as_of FROM log WHERE log_index = ?",
		juno.IndexValue(v.At))
	v.Time = v.Newest.Time
	if err == nil && row != nil {
		v.At = juno.Index(row[1].Integer)
		v.Time, err = juno.ParseMillis(row[0].Text)
	}
	return v, err
}

var (
	// typedEntry is the number of an entry, also as pages and warnings write it: AS OF 24.
	typedEntry = regexp.MustCompile(`^(?i:as of |entry |#)? *([0-9][0-9,]*)$`)
	// typedSecond is a time that ends with whole seconds, and an optional offset.
	typedSecond = regexp.MustCompile(`^(.*[ T]\d\d:\d\d:\d\d) ?(Z|[+-]\d\d:\d\d)?$`)
)

// choose sets the point in time from the reader's input: the number of an entry, a time, or nothing
// for the present. On the SQL console, a time is in the console's time zone.
func (v *visit) choose(moment string) error {
	// The slider at its right end means the present, even if more entries have committed since.
	if moment == "" || moment == v.values.Get(paramNewest) {
		return nil
	}
	digits := typedEntry.ReplaceAllString(moment, "$1")
	if n, err := strconv.ParseUint(strings.ReplaceAll(digits, ",", ""), 10, 63); err == nil {
		v.At, v.Past = min(max(juno.Index(n), 1), v.Newest.Index), true
		if v.values.Has(paramEarlier) {
			return v.leaveBatch()
		}
		return nil
	}
	text, instant := "SELECT index_at(?1)", moment
	if before, utc := strings.CutSuffix(moment, " UTC"); utc {
		instant = before + "Z"
	}
	// Pages show times without their milliseconds, so such a time means the end of its second.
	// That can be after the newest entry, where index_at has no answer yet.
	if typedSecond.MatchString(instant) {
		instant = typedSecond.ReplaceAllString(instant, "$1.999$2")
		text = "SELECT CASE WHEN committed_at <= ?1 THEN log_index ELSE index_at(?1) END " +
			"FROM log WHERE log_index = " + indexText(v.At)
	}
	row, err := firstRow(v.start(juno.Query{
		Text: text, Args: juno.Args(juno.TextValue(instant)),
		TimeZone: strings.TrimSpace(v.values.Get("timezone")),
	}))
	var refused *juno.QueryError
	if errors.As(err, &refused) && refused.Offset >= 0 { // the text is not a time
		return wrong("%s is not a point in time: enter the number of an entry, or a time such "+
			"as 2026-03-31 17:00", juno.Clean(moment))
	} else if refused != nil && query.StateOf(err) != query.StateNotHeld {
		return wrong("%s", refused.Message) // its hint is for the author of a statement
	}
	if err != nil {
		return err
	}
	// The first entry is only a fallback, because index_at refuses a time before it.
	v.At, v.Past = 1, true
	if row != nil && row[0].Integer > 0 {
		v.At = juno.Index(row[0].Integer)
	}
	return nil
}

// leaveBatch moves a point in time that is inside an atomic batch to the head of that batch. Such a
// point otherwise stands for the batch's end, so a slider could never pass it from the right.
func (v *visit) leaveBatch() error {
	row, err := v.one("SELECT CASE WHEN last_index() > ?1 THEN (SELECT log_index FROM log "+
		"WHERE kind = 'batch' AND log_index < ?1 ORDER BY log_index DESC LIMIT 1) END",
		juno.IndexValue(v.At))
	if row != nil && row[0].Integer > 0 {
		v.At = juno.Index(row[0].Integer)
	}
	return err
}

// here returns the address of the current page, at the point in time that is shown. It keeps the
// filters and drops the position in a list. pairs are further parameters, as for Link.
func (v *visit) here(pairs ...string) string {
	return v.address(v.path, v.Kept(), pairs)
}

// Link returns the address of a page at the point in time that is shown. pairs are the names and
// values of its parameters. A parameter with an empty value is left out.
func (v *visit) Link(path string, pairs ...string) string {
	return v.address(path, nil, pairs)
}

// dated is Link for a report, and also passes on the accounting dates and the reporting currency of
// the current page.
func (v *visit) dated(path string, pairs ...string) string {
	return v.Link(path, append(pairs, paramFrom, v.values.Get(paramFrom), paramTo,
		v.values.Get(paramTo), paramConvert, v.values.Get(paramConvert))...)
}

// address returns the address of a path with the parameters in params and pairs, in the order of
// their names. It adds the point in time and the read consistency of this visit. A report has a
// link for each amount, so this avoids the map of url.Values.
func (v *visit) address(path string, params []Param, pairs []string) string {
	set := func(name, value string) {
		if value == "" {
			return
		}
		at, found := slices.BinarySearchFunc(params, name,
			func(p Param, name string) int { return strings.Compare(p.Name, name) })
		if !found {
			params = slices.Insert(params, at, Param{Name: name})
		}
		params[at].Value = value
	}
	params = slices.Grow(params, len(pairs)/2+2)
	if v.Past {
		set(paramAt, indexText(v.At))
	}
	set(paramRead, v.Read())
	for i := 0; i+1 < len(pairs); i += 2 {
		set(pairs[i], pairs[i+1])
	}
	text, mark := []byte(v.Prefix+(&url.URL{Path: path}).EscapedPath()), byte('?')
	for _, p := range params {
		text = append(append(append(text, mark), url.QueryEscape(p.Name)...), '=')
		text, mark = append(text, url.QueryEscape(p.Value)...), '&'
	}
	return string(text)
}

// rendered returns the address of this page in a format. It names the entry that is shown, so that
// the result matches the page even if more entries commit.
func (v *visit) rendered(format string) string {
	if v.At == 0 {
		return v.here(paramFormat, format)
	}
	return v.here(paramFormat, format, paramAt, indexText(v.At))
}

// PrintView returns the address of the page that the browser prints instead of this one, or "" if
// this one can be printed as it is.
func (v *visit) PrintView() string {
	if !v.needsPrintView || v.format == formatPrint {
		return ""
	}
	return v.rendered(formatPrint)
}

// Source names the ledger and the entry that a print or a file shows.
func (v *visit) Source() string {
	text := "Ledger "
	if v.Book != "" {
		text = "Book " + v.Book + ", ledger "
	}
	text += v.site.id + ", as of entry " + indexText(v.At)
	if v.Time != 0 {
		text += ", " + shortTime(v.Time.String()) + " UTC"
	}
	return text
}

// present returns a copy of the visit that reads at the newest entry. A node's own status is not in
// the log, so it can only be read for the present.
func (v *visit) present() *visit {
	now := *v
	now.At, now.Past = v.Newest.Index, false
	return &now
}

// Now returns the address of this page in the present.
func (v *visit) Now() string { return v.present().here() }

// Path returns the path of this page, including the prefix.
func (v *visit) Path() string { return v.Prefix + v.path }

// Unfiltered returns the address of this page without its own parameters.
func (v *visit) Unfiltered() string { return v.Link(v.path) }

// SignedIn returns the name of the token that the reader has signed in with, if any.
func (v *visit) SignedIn() string {
	if who := caller.From(v.ctx); who.Cookie {
		return juno.Clean(who.Token)
	}
	return ""
}

// isOperator reports whether the reader may see notes about the gateway and its machine. That takes
// a token with --monitor, or a gateway without tokens.
func (v *visit) isOperator() bool {
	who := caller.From(v.ctx)
	return who.Token == "" || who.Rights.Monitor
}

// FileName returns the name of a download, with the name of the book before it.
func (v *visit) FileName(name string) string { return proxy.Origin{Book: v.Book}.FileName(name) }

// Read returns the read consistency that the address asks for; empty means the default.
func (v *visit) Read() string { return v.values.Get(paramRead) }

// Ledger returns the ledger hash.
func (v *visit) Ledger() string { return v.site.id }

// Packed returns Explorer.Packed.
func (v *visit) Packed() string { return v.site.Packed }

// Sandbox reports whether the ledger is a copy for tests.
func (v *visit) Sandbox() bool { return recovery.IsSandbox(v.site.ledger.Genesis()) }

// RecoveredGenesis returns the genesis in hexadecimal if the ledger was recovered from a lost one,
// and otherwise "". The browser needs it to check a receipt from before the recovery.
func (v *visit) RecoveredGenesis() string {
	if g := v.site.ledger.Genesis(); len(g.Recoveries) > 0 {
		return hex.EncodeToString(juno.AppendGenesis(nil, g))
	}
	return ""
}

// Param is a URL parameter that a form passes on in a hidden field.
type Param struct{ Name, Value string }

// Kept returns the parameters of this page that are kept when the point in time changes.
func (v *visit) Kept() []Param {
	var all []Param
	for _, name := range slices.Sorted(maps.Keys(v.values)) {
		if stays(name) {
			all = append(all, Param{name, v.values.Get(name)})
		}
	}
	return all
}

// navGroup is a part of the navigation.
type navGroup struct {
	Title string
	Links []NavLink
}

// Links returns the navigation. Its links to reports keep the dates that the reader chose.
func (v *visit) Links() []navGroup {
	var all []navGroup
	for _, p := range pages() {
		if p.group == "" || v.admit(p.path) != nil {
			continue
		}
		if len(all) == 0 || all[len(all)-1].Title != p.group {
			all = append(all, navGroup{Title: p.group})
		}
		// The page of one item, such as /account or /entries/{index}, highlights the link to its
		// list.
		here := p.path == v.page || p.path == v.page+"s" ||
			p.path != "/" && strings.HasPrefix(v.page, p.path+"/")
		link, group := NavLink{p.title, v.Link(p.path), here}, &all[len(all)-1]
		if p.group == groupBooks {
			link.Href = v.dated(p.path)
		}
		group.Links = append(group.Links, link)
	}
	return all
}

// NavLink is one link of the navigation.
type NavLink struct {
	Title, Href string
	Here        bool
}

// query starts a statement at the point in time that is shown.
func (v *visit) query(text string, args ...juno.Value) (juno.Rows, error) {
	return v.start(juno.Query{Text: text, Args: juno.Args(args...)})
}

// start is like query, but takes a statement with settings such as a dialect. It records which
// nodes have confirmed the result.
func (v *visit) start(q juno.Query) (juno.Rows, error) {
	q.At = v.At
	rows, err := v.queries.Get(q)
	if who := query.Wrap(rows).Vouchers(); who != "" {
		v.Vouchers = who
	}
	return rows, err
}

// one returns the first row of a statement's result, or nil if there is none.
func (v *visit) one(text string, args ...juno.Value) ([]juno.Value, error) {
	return firstRow(v.query(text, args...))
}

func firstRow(rows juno.Rows, err error) ([]juno.Value, error) {
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	if row, more := rows.Next(); more {
		return slices.Clone(row), nil
	}
	return nil, rows.Err()
}

// each calls a function with every row of a statement's result.
func (v *visit) each(text string, use func(row []juno.Value), args ...juno.Value) error {
	return v.scan(text, func(row []juno.Value) error { use(row); return nil }, args...)
}

// scan is each for a function that can fail.
func (v *visit) scan(text string, use func(row []juno.Value) error, args ...juno.Value) error {
	rows, err := v.query(text, args...)
	if err != nil {
		return err
	}
	defer rows.Close()
	for {
		row, more := rows.Next()
		if !more {
			v.note(rows, v.Stale)
			return rows.Err()
		}
		if err := use(row); err != nil {
			return err
		}
	}
}

// entryNumber reads the number of an entry.
func entryNumber(text string) (juno.Index, error) {
	n, err := strconv.ParseUint(text, 10, 63)
	if err != nil || n == 0 {
		return 0, wrong("%s is not the number of an entry", juno.Clean(text))
	}
	return juno.Index(n), nil
}

// wrong returns an error about the reader's input. It gives the page the status 400, except that
// report.run shows such an error of its build function with the status 200.
func wrong(format string, args ...any) error {
	return &juno.QueryError{Message: fmt.Sprintf(format, args...), Offset: -1}
}
