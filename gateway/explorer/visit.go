package explorer

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/access/proxy"
	"juno/internal/query"
	"juno/internal/query/nearby"
	"juno/internal/recovery"
)

// visit is one request for a page.
type visit struct {
	site   *Explorer
	ctx    context.Context
	path   string // the path of the request, such as /entries/7
	page   string // the pattern of that path, such as /entries/{index}
	index  string // the entry that the path names, such as 7
	values url.Values
	moved  bool           // the reader has chosen a point in time, and is redirected to it
	scales map[string]int // decimal places of the currencies that were looked up

	queries *nearby.Prefetcher[juno.Rows]
	kept    int // the estimated memory of the page's tables; see keep

	// Prefix is the path under which a proxy serves the pages. Every link begins with it.
	Prefix string
	// Book is the name of the book, such as north; empty if the gateway serves one ledger.
	Book string

	// Newest is the last entry of the ledger. At is the entry as of which the page is read.
	Newest juno.Head
	At     juno.Index
	Time   juno.Millis // the commit time of At
	Past   bool        // the address names At
	Bare   bool        // the page shows nothing of the ledger; see Problem.Bare

	// Vouchers says which nodes of a cluster have confirmed a result of the page. Each confirmed
	// result overwrites it. It is empty if the gateway reads its own node.
	Vouchers string
	// Notes are the warnings of statements that are not shown as a Table. A Table has its own.
	Notes []string
	// Stale is the gateway's warning about the whole page. Statements may repeat it.
	Stale string
}

// These URL parameters choose the point in time, the read consistency and the position in a list.
// Every page accepts them.
const (
	paramAt     = "at"     // the point in time, as the number of an entry
	paramMoment = "moment" // the reader's input for paramAt: an entry, a time, or empty for now
	paramRead   = "read"   // the read consistency, which the gateway applies
	paramNewest = "newest" // the right end of the slider when the page was loaded
	paramBefore = "before" // the position before which a list continues
	paramAfter  = "after"  // the name, or the number of rows, after which it continues
	paramIn     = "in"     // the currency or log index that goes with that name
)

// stays reports whether a parameter is kept when the reader chooses another point in time. A filter
// is kept, and the position in a list is not.
func stays(name string) bool {
	return !slices.Contains([]string{
		paramAt, paramMoment, paramNewest, paramBefore, paramAfter, paramIn,
	}, name)
}

// visit begins a request, and finds the entry as of which its page is read.
func (e *Explorer) visit(ctx context.Context, r *http.Request) (*visit, error) {
	v := &visit{
		site: e, ctx: ctx, path: r.URL.Path, index: r.PathValue("index"), values: r.URL.Query(),
		Newest: e.ledger.Head(), Prefix: proxy.OriginOf(r).Prefix, Book: proxy.OriginOf(r).Book,
	}
	v.beginQueries()
	v.At, v.Time = v.Newest.Index, v.Newest.Time
	if v.values.Has(paramMoment) {
		v.moved = true
		return v, v.choose(strings.TrimSpace(v.values.Get(paramMoment)))
	}
	text := v.values.Get(paramAt)
	if text == "" {
		return v, nil
	}
	at, err := entryNumber(text)
	if err != nil {
		return nil, err
	}
	if at > v.Newest.Index {
		return nil, missing(fmt.Sprintf("entry %d (the last is %d)", at, v.Newest.Index))
	}
	v.At, v.Past = at, true
	row, err := v.one("SELECT committed_at FROM log WHERE log_index = ?", juno.IndexValue(at))
	if err == nil && row != nil {
		v.Time, err = juno.ParseMillis(row[0].Text)
	}
	return v, err
}

// choose sets the point in time from the reader's input: the number of an entry, a time, or nothing
// for the present. On the SQL console, a time is in the console's time zone.
func (v *visit) choose(moment string) error {
	// The slider at its right end means the present, even if more entries have committed since.
	if moment == "" || moment == v.values.Get(paramNewest) {
		return nil
	}
	if n, err := strconv.ParseUint(strings.ReplaceAll(moment, ",", ""), 10, 63); err == nil {
		v.At, v.Past = min(max(juno.Index(n), 1), v.Newest.Index), true
		return nil
	}
	row, err := firstRow(v.start(juno.Query{
		Text: "SELECT index_at(?)", Args: juno.Args(juno.TextValue(moment)),
		TimeZone: strings.TrimSpace(v.values.Get("timezone")),
	}))
	var refused *juno.QueryError
	if errors.As(err, &refused) && refused.Offset >= 0 { // the text is not a time
		return wrong("%s is not a point in time: enter the number of an entry, or a time such "+
			"as 2026-03-31 17:00", juno.Clean(moment))
	}
	if err != nil {
		return err
	}
	// The first entry is only a fallback, because index_at refuses a time before it.
	if v.At, v.Past = 1, true; row != nil && row[0].Integer > 0 {
		v.At = juno.Index(row[0].Integer)
	}
	return nil
}

// here returns the address of the current page, at the point in time that is shown. It keeps the
// filters and drops the position in a list. pairs are further parameters, as for Link.
func (v *visit) here(pairs ...string) string {
	values := url.Values{}
	for name, all := range v.values {
		if stays(name) {
			values[name] = all
		}
	}
	return v.address(v.path, values, pairs)
}

// Link returns the address of a page at the point in time that is shown. pairs are the names and
// values of its parameters. A parameter with an empty value is left out.
func (v *visit) Link(path string, pairs ...string) string {
	return v.address(path, url.Values{}, pairs)
}

// dated is Link for a report, and also passes on the accounting dates of the current page.
func (v *visit) dated(path string, pairs ...string) string {
	return v.Link(path, append(pairs, paramFrom, v.values.Get(paramFrom), paramTo,
		v.values.Get(paramTo))...)
}

// address returns the address of a path with the parameters in values and pairs. It adds the point
// in time and the read consistency of this visit, and modifies values.
func (v *visit) address(path string, values url.Values, pairs []string) string {
	for i := 0; i+1 < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			values.Set(pairs[i], pairs[i+1])
		}
	}
	if v.Past {
		values.Set(paramAt, strconv.FormatUint(uint64(v.At), 10))
	}
	if read := v.values.Get(paramRead); read != "" {
		values.Set(paramRead, read)
	}
	return v.Prefix + (&url.URL{Path: path, RawQuery: values.Encode()}).String()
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
			v.note(rows)
			return rows.Err()
		}
		if err := use(row); err != nil {
			return err
		}
	}
}

// note adds the warnings of a finished statement to v.Notes, each once.
func (v *visit) note(rows juno.Rows) {
	for _, n := range query.Wrap(rows).Notes() {
		if n.Text == v.Stale {
			continue
		}
		if text := capital(juno.Clean(n.Text)); !slices.Contains(v.Notes, text) {
			v.Notes = append(v.Notes, text)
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

// missing is the error for a thing that does not exist, such as missing("contract hold").
type missing string

// Error implements error.
func (m missing) Error() string { return "There is no " + string(m) }

// Unwrap gives the page the status 404.
func (missing) Unwrap() error { return juno.ErrMissing }
