package explorer_test

import (
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"regexp"
	"strings"
	"testing"

	"juno/internal/serve/gateway"
	"juno/internal/test/testenv"
)

// sights are pages of every kind. Those with a name are looked at in a browser, too.
var sights = []struct {
	name, path string
	status     int
	want       string
}{
	{"overview", "/", 200, "Newest entries"},
	{"past", "/?at=9", 200, "As it was after entry 9"},
	{"entries", "/entries", 200, "CreateCurrency USD 2"},
	{"entry", "/entries/11", 200, "412.50"},
	{"refused", "/entries/14", 200, "E-FUNDS"},
	{"program", "/entries/24", 200, "\n  (doc &#34;A tenth on top.&#34;)\n"},
	{"accounts", "/accounts", 200, "800.20"},
	{"", "/accounts?prefix=bo", 200, "295.50"},
	{"", "/accounts?prefix=zz", 200, "No account has a name that begins with zz."},
	{"account", "/account?name=alice", 200, "-412.50"},
	{"transfers", "/transfers", 200, "Rent for March"},
	{"journal", "/journal", 200, "Rent for March"},
	{"", "/journal?reference=r", 200, "No journal entries match"},
	{"", "/journal?before=x", 400, "x is not the position"},
	{"", "/pending", 200, "There are no pending entries"},
	{"", "/pending?state=x", 400, "x is not a state"},
	{"currencies", "/currencies", 200, "1,250.00"},
	{"tree", "/tree", 200, "Accounts without a kind"},
	{"statement", "/statement?account=alice", 200, "Rent for March"},
	{"", "/statement", 200, "Enter an account"},
	{"", "/journal?account=alice&tag=a&text=b&min=1", 200, "No journal entries match"},
	{"filter", "/journal?from=x", 400, "x is not a date"},
	{"", "/figure?report=tree&account=alice", 200, "Rent for March"},
	{"", "/figure?report=/x", 400, "/x is not one of"},
	{"", "/cash", 200, "No account of these kinds"},
	{"", "/trial-balance", 200, "1,250.00"},
	{"", "/balance-sheet", 200, "Liabilities and equity"},
	{"", "/income-statement", 200, "No account of these kinds"},
	{"", "/chart?report=statement&account=alice&currency=USD", 200, "800.20"},
	{"contracts", "/contracts", 200, "tip"},
	{"contract", "/contract?name=tip", 200, `<span class="added">&#43;  (doc &#34;A fifth on top.`},
	{"", "/contract?name=tip&version=1", 200, "A tenth on top."},
	{"", "/contract?name=hold", 404, "contract hold"},
	{"keys", "/keys", 200, "operator"},
	{"client", "/keys?client=alice", 200, "E-FUNDS"},
	{"nodes", "/nodes", 200, "the ledger was created"},
	{"evidence", "/evidence", 200, "No command was denied."},
	{"verify", "/verify", 200, "juno verify receipt.json"},
	{"", "/account?name=alice&at=2", 404, "account &#34;alice&#34; at entry 2"},
	{"script", "/account?name=" + url.QueryEscape(scriptName), 200, "&lt;script&gt;"},
	{"", "/account?name=" + url.QueryEscape(turnedName), 200, `a\u202egpj.exe`},
	{"long", "/account?name=" + longName, 200, longName},
	{"sql", "/sql", 200, "accounts_history"},
	{"answer", "/sql?sql=SELECT+*+FROM+transfers", 200, "Rent for March"},
	{"", "/sql?sql=SELECT+-4000.0/3", 200, "≈-1,333.333333"},
	{"", "/sql?sql=SELECT+'1%25'||3", 200, "<bdi>1%3<"},
	{"mistake", "/sql?sql=SELECT+nam+FROM+accounts", 200, "<mark>nam</mark>"},
	{"", "/sql?sql=DELETE+FROM+accounts", 200, "DELETE is refused"},
	{"nowhere", "/nowhere", 404, "There is nothing at"},
	{"", "/entries/999", 404, "the last is 25"},
	{"", "/?at=999", 404, "the last is 25"},
	{"", "/chart?name=alice&currency=USD&from=x", 400, "x is not the number"},
	{"", "/accounts?at=x", 400, "x is not the number of an entry"},
}

// reader is somebody with a browser that runs no script.
type reader struct {
	t    *testing.T
	site *site
	http.Client
}

func newReader(t *testing.T, o gateway.Options) *reader {
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	return &reader{t: t, site: serve(t, o), Client: http.Client{Jar: jar}}
}

// get returns a page, and the address that it led to.
func (r *reader) get(path string) (status int, text, led string) {
	r.t.Helper()
	request, err := http.NewRequestWithContext(r.t.Context(), http.MethodGet, r.site.URL+path, nil)
	if err != nil {
		r.t.Fatal(err)
	}
	request.Header.Set("Accept", "text/html,*/*")
	answer, err := r.Do(request)
	if err != nil {
		r.t.Fatal(err)
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	if err != nil {
		r.t.Fatal(err)
	}
	if strings.HasPrefix(answer.Header.Get("Content-Type"), "text/html") {
		if !strings.Contains(answer.Header.Get("Content-Security-Policy"), "script-src 'self';") {
			r.t.Errorf("%s: no policy", path)
		}
		if strings.Contains(string(body), " style=") {
			r.t.Errorf("%s: a style that the policy forbids", path)
		}
		if !strings.HasPrefix(path, "/sql") && ownWarning.Match(body) {
			r.t.Errorf("%s warns of its own query: %s", path, ownWarning.Find(body))
		}
		if hostile(string(body)) {
			r.t.Errorf("%s: what a client has written stands in the page as it is", path)
		}
	}
	return answer.StatusCode, string(body), answer.Request.URL.RequestURI()
}

var ownWarning = regexp.MustCompile(`Warning: .*`)

// carried is what a form carries on, or the reader edits: it is not shown, or shown as it is.
var carried = regexp.MustCompile(`(?s)value="[^"]*"|<textarea.*?</textarea>`)

// hostile reports whether a page holds what no page of this site holds by itself.
func hostile(page string) bool {
	page = carried.ReplaceAllString(page, "")
	return strings.Contains(page, "<script>") || strings.Contains(page, "\u202e")
}

func TestPages(t *testing.T) {
	testenv.Slow(t)
	r := newReader(t, gateway.Options{})
	for _, s := range sights {
		status, text, _ := r.get(s.path)
		if status != s.status || !strings.Contains(text, s.want) {
			t.Errorf("%s: status %d, want %d with %s\n%s", s.path, status, s.status, s.want, text)
		}
	}
}

var links = regexp.MustCompile(` (?:href|src|action)="([^"]*)"`)

// TestLinks follows every link of the site. Each leads to something, and those of a page of
// the past lead to the same moment.
func TestLinks(t *testing.T) {
	testenv.Slow(t)
	r := newReader(t, gateway.Options{})
	for _, start := range []string{"/", "/?at=19"} {
		at := strings.TrimPrefix(start, "/?")
		seen := map[string]bool{start: true}
		for waiting := []string{start}; len(waiting) > 0; waiting = waiting[1:] {
			path := waiting[0]
			status, text, _ := r.get(path)
			if status != http.StatusOK {
				t.Errorf("%s: status %d", path, status)
			}
			if strings.HasPrefix(path, "/v1/") || strings.HasPrefix(path, "/static/") ||
				strings.Contains(path, "format=") {
				continue
			}
			text = regexp.MustCompile(`<a href="[^"]*">Back to now`).ReplaceAllString(text, "")
			for _, m := range links.FindAllStringSubmatch(text, -1) {
				link := html.UnescapeString(m[1])
				if link == "#main" {
					continue
				}
				if !strings.HasPrefix(link, "/") {
					t.Errorf("%s leads to %s, which is not of this site", path, link)
					continue
				}
				pinned := strings.HasPrefix(link, "/static/") ||
					strings.HasSuffix(link, "/receipt") ||
					strings.Contains(m[0], "action=") // the form has it in a field
				if start != "/" && !pinned && !strings.Contains(link, at) {
					t.Errorf("%s: the link to %s loses the moment", path, link)
				}
				// The pages of one account stand for those of the others.
				other := strings.Contains(link, "account=") && !strings.Contains(link, "account=..")
				if !seen[link] && !other && !strings.Contains(m[0], "action=") {
					seen[link] = true
					waiting = append(waiting, link)
				}
			}
		}
		if len(seen) < 50 {
			t.Errorf("from %s there are %d links only", start, len(seen))
		}
	}
}

// TestMoment: whatever a reader enters as the moment becomes the number of an entry.
func TestMoment(t *testing.T) {
	r := newReader(t, gateway.Options{})
	for _, c := range []struct {
		path   string
		status int
		led    string
	}{
		{"/account?name=bob&moment=12&newest=25", 200, "/account?at=12&name=bob"},
		{"/accounts?at=5&moment=25&newest=25", 200, "/accounts"}, // the right end of the slider
		{"/accounts?at=5&moment=", 200, "/accounts"},
		{"/entries?moment=2000-01-01", 400, "/entries?moment=2000-01-01"},
		{"/entries?before=4&moment=2026-01-06", 200, "/entries?at=4"},
		{"/entries?moment=2026-01-06+10:00", 200, "/entries?at=5"},
		{"/sql?moment=2026-01-06+19:00&timezone=Japan", 200, "/sql?at=5&timezone=Japan"},
		{"/sql?moment=2026-01-06+09:00&timezone=Japan", 200, "/sql?at=4&timezone=Japan"},
		{"/entries?moment=99999", 200, "/entries?at=25"},
		{"/entries?moment=soon", 400, "/entries?moment=soon"},
		{"/find?q=7&at=9", 200, "/entries/7?at=9"},
		{"/find?q=bob", 200, "/account?name=bob"},
		{"/find?q=" + url.QueryEscape(pathName), 200, "/account?name=" + url.QueryEscape(pathName)},
	} {
		if status, _, led := r.get(c.path); status != c.status || led != c.led {
			t.Errorf("%s: status %d at %s, want %d at %s", c.path, status, led, c.status, c.led)
		}
	}
}

// TestLongTexts: whoever fills the log with long commands makes no page long but their own.
func TestLongTexts(t *testing.T) {
	r := newReader(t, gateway.Options{})
	long := strings.Repeat("a\tb\u202ec ", 8_000)
	r.site.submit(t, "alice", "(balance \"alice\" \"USD\") ; "+long)
	for path, most := range map[string]int{
		"/": 50_000, "/entries": 50_000, "/transfers": 50_000, "/keys?client=alice": 50_000,
		"/sql?sql=SELECT+body+FROM+commands": 50_000, "/entries/26": 500_000,
	} {
		if status, text, _ := r.get(path); status != http.StatusOK || len(text) > most {
			t.Errorf("%s: status %d with %d bytes", path, status, len(text))
		}
	}
}

// TestToken: a reader without a token is asked for it, and sees nothing of the ledger before.
func TestToken(t *testing.T) {
	tokens, err := gateway.ReadTokens(strings.NewReader(
		"shop 9f735e0df9a1ddc702bf0a1a7b83033f9f7153a00c29de82cedadc9957289b05 submit"))
	if err != nil {
		t.Fatal(err)
	}
	r := newReader(t, gateway.Options{Tokens: tokens})
	status, text, _ := r.get("/accounts")
	if status != http.StatusUnauthorized || !strings.Contains(text, `action="/token"`) ||
		strings.Contains(text, "entry 25") {
		t.Fatalf("without a token: status %d\n%s", status, text)
	}
	if _, text, _ = r.get("/nowhere"); strings.Contains(text, "entry 25") {
		t.Errorf("a page that is none tells how long the log is:\n%s", text)
	}
	if status, _, _ = r.get("/static/site.css"); status != http.StatusOK {
		t.Errorf("the stylesheet: status %d", status)
	}
	for _, c := range []struct {
		token  string
		status int
	}{{"wrong", 401}, {"testpassword", 200}} {
		answer, err := r.PostForm(r.site.URL+"/token", url.Values{"token": {c.token}})
		if err != nil {
			t.Fatal(err)
		}
		answer.Body.Close()
		if status, _, _ = r.get("/accounts"); status != c.status {
			t.Errorf("with the token %s: status %d, want %d", c.token, status, c.status)
		}
	}
	_, text, _ = r.get("/tree")
	r.receipt(text) // the cookie suffices for that
	// The browser sends it by itself, so that it must not suffice to submit.
	answer, err := r.Post(r.site.URL+"/v1/commands", "application/json", strings.NewReader("{}"))
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()
	if answer.StatusCode != http.StatusForbidden {
		t.Errorf("submitting with a cookie: status %d", answer.StatusCode)
	}
}

// TestVerifier: the script that checks receipts is the one that clients/typescript was built to.
func TestVerifier(t *testing.T) {
	built, err := os.ReadFile("../../../clients/typescript/juno.js")
	if err != nil {
		t.Fatal(err)
	}
	_, served, _ := newReader(t, gateway.Options{}).get("/static/juno.js")
	if served != string(built) {
		t.Error("static/juno.js is another one: npm run build in clients/typescript writes both")
	}
}
