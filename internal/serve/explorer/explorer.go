package explorer

import (
	"cmp"
	"context"
	"embed"
	"fmt"
	"hash/crc32"
	"html/template"
	"io/fs"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"juno"
	"juno/internal/access/proxy"
	"juno/internal/access/scope"
	"juno/internal/query"
)

// Ledger is the source of everything that the pages show. Its methods may be called from many
// goroutines at once.
type Ledger interface {
	// Genesis identifies the ledger. It never changes.
	Genesis() *juno.Genesis
	// Head returns the newest entry that queries see.
	Head() juno.Head
	// Query starts one SQL statement.
	Query(ctx context.Context, query juno.Query) (juno.Rows, error)
	// Epochs returns the membership change that ended each epoch, beginning with the epoch from.
	Epochs(from uint32) ([]juno.EpochChange, error)
	// Report returns the node's own status, which no other node confirms. A gateway to a cluster
	// returns a summary of what the nodes report.
	Report(ctx context.Context) (*juno.NodeReport, error)
}

// Explorer serves the pages of one ledger.
type Explorer struct {
	// Packed is "export" or "archive" if the ledger is read from one, and otherwise empty. Such a
	// ledger has no node and never grows. It must be set before the first request.
	Packed string

	ledger  Ledger
	id      string // the ledger hash
	signs   string
	distant atomic.Bool // the last request with the default consistency found distant nodes
}

// New returns the pages of a ledger. signs is the client as which the gateway signs the writes of
// its callers; it is empty if the gateway signs nothing.
func New(ledger Ledger, signs string) *Explorer {
	return &Explorer{ledger: ledger, id: ledger.Genesis().ID().String(), signs: signs}
}

//go:embed templates static
var files embed.FS

// page is one page of the site.
type page struct {
	path  string
	title string // the heading, and the text of its link in the navigation
	// template names the page's template file. The template gets a frame whose Body is the result
	// of build.
	template string
	build    func(v *visit) (any, error)
	group    string // the heading in the navigation; empty: the page is not listed
}

const groupLedger, groupBooks, groupAudit = "Ledger", "Books", "Audit"

// pages returns all pages in the order of the navigation.
func pages() []page {
	return []page{
		{"/", "Overview", "overview", buildOverview, groupLedger},
		{"/entries", "Entries", "list", buildEntries, groupLedger},
		{"/entries/{index}", "Entry", "entry", buildEntry, ""},
		{"/transfers", "Transfers", "register", buildTransfers, groupLedger},
		{"/accounts", "Accounts", "register", buildAccounts, groupLedger},
		{"/account", "Account", "account", buildAccount, ""},
		{"/find", "Search", "tables", buildFind, ""},
		{"/currencies", "Currencies", "tables", buildCurrencies, groupLedger},
		{"/contracts", "Contracts", "tables", buildContracts, groupLedger},
		{"/contract", "Contract", "contract", buildContract, ""},
		{"/tree", "Account tree", "tree", accountTree.build, groupBooks},
		{"/journal", "Journal", "journal", buildJournal, groupBooks},
		{"/pending", "Pending entries", "pending", buildPending, groupBooks},
		{"/statement", "Statement", "statement", buildStatement, groupBooks},
		{"/trial-balance", "Trial balance", "tree", trialBalance.build, groupBooks},
		{"/balance-sheet", "Balance sheet", "tree", balanceSheet.build, groupBooks},
		{"/income-statement", "Income statement", "tree", incomeStatement.build, groupBooks},
		{"/cash", "Cash", "tree", cashAccounts.build, ""},
		{figurePath, "Figure", "", buildFigure, ""},
		{"/imports", "Imports", "register", importRegister.build, groupBooks},
		{"/open-items", "Open items", "register", buildOpenItems, groupBooks},
		{"/prices", "Prices", "register", priceRegister.build, groupBooks},
		{"/restatements", "Restatements", "register", restatementRegister.build, groupBooks},
		{"/sql", "SQL", "sql", buildConsole, groupAudit},
		{"/verify", "Verify", "verify", buildVerify, groupAudit},
		{"/keys", "Clients and keys", "tables", buildKeys, groupAudit},
		{"/nodes", "Nodes and epochs", "tables", buildNodes, groupAudit},
		{"/evidence", "Evidence", "tables", buildEvidence, groupAudit},
	}
}

// forLimited lists the only paths that a reader with a scope may open. These pages show nothing but
// the results of queries, which the ledger restricts to the scope.
var forLimited = strings.Fields(`/ /entries /entries/{index} /transfers /accounts /account
	/currencies /contracts /contract /tree /journal /statement /trial-balance /balance-sheet
	/income-statement /sql /verify /keys /find /chart /pending /imports /open-items /prices
	/restatements /cash /figure`)

// admit refuses a path that the reader may not open.
func (v *visit) admit(path string) error {
	if slices.Contains(forLimited, path) {
		return nil
	}
	return scope.Refuse(v.ctx, "The page "+juno.Clean(path))
}

// StaticPath is the path of the stylesheets, scripts and icons. They reveal nothing about the
// ledger, so they need no token.
const StaticPath = "/static/"

// Patterns returns the paths that Serve handles, as patterns of http.ServeMux.
func Patterns() []string {
	all := []string{StaticPath + "{file}", "/chart"}
	for _, p := range pages() {
		if p.path == "/" {
			p.path = "/{$}"
		}
		all = append(all, p.path)
	}
	return all
}

// templates returns the template of each page, combined with the shared templates. They are parsed
// at the first use, so a program that shows no pages does not pay for them.
var templates = sync.OnceValue(parseTemplates)

func parseTemplates() map[string]*template.Template {
	shared := template.Must(template.New("").Funcs(template.FuncMap{
		"name":      nameHTML,
		"options":   optionsHTML,
		"shortTime": func(t juno.Millis) string { return shortTime(t.String()) },
	}).ParseFS(files, "templates/frame.html", "templates/table.html", "templates/report.html"))
	all := map[string]*template.Template{}
	names, err := fs.Glob(files, "templates/*.html")
	if err != nil {
		panic(err) // the pattern is a constant
	}
	for _, file := range names {
		name := strings.TrimSuffix(path.Base(file), ".html")
		// The shared templates are not pages.
		if shared.Lookup(name+".html") != nil {
			continue
		}
		all[name] = template.Must(template.Must(shared.Clone()).ParseFS(files, file))
	}
	return all
}

// frame is the data of a template.
type frame struct {
	*visit
	Title string
	Body  any
}

// These are the time limits of a page. Most pages take milliseconds unless nodes are unreachable,
// and get buildWithin. Reports, searches and the SQL console can read much more, and get
// answerWithin.
const (
	buildWithin  = 5 * time.Second
	answerWithin = 30 * time.Second
)

// timeFor returns how long the page at an address may take. An address with paramReport asks for
// the points of a report's chart, or for the details of one of its amounts.
func timeFor(u *url.URL) time.Duration {
	report := slices.ContainsFunc(pages(), func(p page) bool {
		return p.path == u.Path && p.group == groupBooks
	})
	if report || slices.Contains([]string{"/sql", "/transfers", "/find", "/cash"}, u.Path) ||
		u.Query().Has(paramReport) || u.Query().Has(paramFormat) {
		return answerWithin
	}
	return buildWithin
}

// Serve responds to a request for one of Patterns. If it returns an error, it has written nothing,
// and the caller shows the error with Refuse.
func (e *Explorer) Serve(w http.ResponseWriter, r *http.Request) error {
	if file := r.PathValue("file"); file != "" {
		return serveFile(w, r, file)
	}
	ctx, cancel := context.WithTimeout(r.Context(), timeFor(r.URL))
	defer cancel()
	// A file is streamed for as long as its statements may run. They may run twice, and must then
	// see the same current time.
	if isFile(r.URL.Query().Get(paramFormat)) {
		ctx = query.WithClock(r.Context(),
			query.Clock{Statement: juno.Millis(time.Now().UnixMilli())})
	}
	v, err := e.visit(ctx, r)
	if err != nil {
		return err
	}
	defer v.endQueries()
	// The gateway has set this header if its node may be behind the others.
	v.Stale = w.Header().Get(warningHeader)
	path := r.URL.Path
	if v.index != "" {
		path = "/entries/{index}"
	}
	if err := v.admit(path); err != nil {
		return err
	}
	if v.moved {
		http.Redirect(w, r, v.here(), http.StatusSeeOther)
		return nil
	}
	if r.URL.Path == "/chart" && v.values.Has(paramReport) {
		return v.servePlot(w)
	}
	if r.URL.Path == "/chart" {
		return v.serveChart(w)
	}
	for _, p := range pages() {
		// A page without a group can have a wildcard in its path, such as /entries/{index}, so it
		// is also matched by the request's pattern.
		if p.path != r.URL.Path && (p.group != "" || !strings.HasSuffix(r.Pattern, p.path)) {
			continue
		}
		return v.serve(w, &p)
	}
	return missing("page " + juno.Clean(r.URL.Path))
}

// serve builds a page, and responds with it in the format that the address asks for.
func (v *visit) serve(w http.ResponseWriter, p *page) error {
	v.page = p.path
	body, err := p.build(v)
	if err != nil {
		return err
	}
	if to, moved := body.(redirection); moved {
		w.Header().Set("Location", string(to))
		w.WriteHeader(http.StatusSeeOther)
		return nil
	}
	// A page's data can override its status and its title.
	title, status := p.title, http.StatusOK
	if s, ok := body.(interface{ Status() int }); ok {
		status = cmp.Or(s.Status(), status)
	}
	if t, ok := body.(interface{ Heading() string }); ok {
		title = t.Heading()
	}
	if isFile(v.format) {
		return v.save(w, body, title)
	}
	return answer(w, status, p.template, frame{v, title, body})
}

// redirection is the result of a page's build function if the browser is to go to another address.
type redirection string

// policy is the Content-Security-Policy. The browser loads only this site's files, and runs no
// inline script, so a script in a memo would not run even if it were not escaped.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; " +
	"connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

// answer renders a template as the response. It renders into a buffer first, so that nothing is
// written if the template fails.
func answer(w http.ResponseWriter, status int, name string, f frame) error {
	b := pageBuffer{visit: f.visit}
	if err := templates()[name].ExecuteTemplate(&b, "frame", f); err != nil {
		return err
	}
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Security-Policy", policy)
	h.Set("Referrer-Policy", "same-origin")
	w.WriteHeader(status)
	_, _ = w.Write(b.text.Bytes()) // the reader has gone if this fails
	return nil
}

// serveFile serves a file of the folder static.
func serveFile(w http.ResponseWriter, r *http.Request, name string) error {
	static, err := fs.Sub(files, "static")
	if err != nil {
		return err
	}
	text, err := fs.ReadFile(static, name)
	if err != nil {
		return missing("file " + juno.Clean(name))
	}
	// The ETag is a checksum, because another release has different files under the same names.
	w.Header().Set("ETag", fmt.Sprintf(`"%08x"`, crc32.ChecksumIEEE(text)))
	w.Header().Set("Cache-Control", "private, max-age=300")
	http.ServeFileFS(w, r, static, name)
	return nil
}

// Problem describes why a page cannot be shown.
type Problem struct {
	Status      int
	Title, Hint string
	OneNode     string // the address of the same page as one node reports it; may be empty
	// Bare says that the reader is not admitted or that there is no ledger, so the page must show
	// nothing of a ledger.
	Bare bool
}

// problemHeadings replace the names of HTTP statuses, which mean little to most readers.
var problemHeadings = map[int]string{
	http.StatusBadRequest:          "Invalid input",
	http.StatusUnauthorized:        "Sign in",
	http.StatusForbidden:           "Not allowed",
	http.StatusNotFound:            "Not found",
	http.StatusGone:                "History not available",
	http.StatusTooManyRequests:     "Too many requests",
	http.StatusInternalServerError: "Server error",
	http.StatusServiceUnavailable:  "Temporarily unavailable",
	http.StatusGatewayTimeout:      "Timed out",
}

// Refuse responds with a page that says what is wrong, and what the reader can do.
func (e *Explorer) Refuse(w http.ResponseWriter, p Problem) {
	v := &visit{site: e, ctx: context.Background(), path: "/", values: url.Values{}}
	// The gateway passes an ErrorPage as the writer, which has the request. With any other writer,
	// the page's links have no prefix.
	refusal, known := w.(proxy.ErrorPage)
	if address, err := url.Parse(refusal.Page); known && err == nil {
		v = e.newVisit(refusal.Request.Context(), refusal.Request, address)
		v.page = v.path
	}
	// The error page keeps the page and the point in time, so that the slider and the links lead
	// on from there. If the address names no valid entry, they lead to the present.
	v.Bare = p.Bare
	if !v.Bare {
		_ = v.locate()
	}
	heading := cmp.Or(problemHeadings[p.Status], http.StatusText(p.Status))
	shown := frame{v, heading, struct {
		Problem
		Page   string
		Linked bool
	}{p, refusal.Page, refusal.Linked}}
	if err := answer(w, p.Status, "problem", shown); err != nil {
		http.Error(w, p.Title, p.Status)
	}
}
