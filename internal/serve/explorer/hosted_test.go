package explorer_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno/internal/serve/gateway"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// roles are the rights of the tokens of these tests. The secret of a token is its name.
var roles = map[string]string{
	"accountant": "read", "clerk": "accounts=alice read", "operator": "monitor read",
}

func tokenLines() (text string) {
	for name, rights := range roles {
		text += fmt.Sprintf("%s %x %s\n", name, sha256.Sum256([]byte(name)), rights)
	}
	return text
}

// hostBooks moves ledgers into a root, and returns the URL of juno gateway --books. The further
// book damaged cannot be opened.
func hostBooks(t *testing.T, ledgers map[string]*site) string {
	root, address := t.TempDir(), testcluster.Address(t, 1)
	must := func(err error) {
		if err != nil {
			t.Fatal(err)
		}
	}
	addTokens := func(name string) {
		must(os.WriteFile(filepath.Join(root, name, "tokens"), []byte(tokenLines()), 0o600))
	}
	for name, s := range ledgers {
		must(s.ledger.Close())
		must(os.Rename(s.ledger.Directory().Path, filepath.Join(root, name)))
		addTokens(name)
	}
	must(os.Mkdir(filepath.Join(root, "damaged"), 0o700))
	addTokens("damaged")
	testcluster.Serve(t, exec.Command(testenv.Juno(t), "gateway", "--books", root,
		"--listen", address, "--sign-as", "bank"), "")
	for name := range ledgers {
		testcluster.Await(t, name+" to open", func() bool {
			status, _, _ := signIn(t, "http://"+address+"/"+name, "accountant").get("/")
			return status == http.StatusOK
		})
	}
	return "http://" + address
}

// signIn returns a reader of the site at a URL, who has entered a token unless that is empty.
func signIn(t *testing.T, address, token string) *reader {
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	r := &reader{
		t: t, site: &site{Server: &httptest.Server{URL: address}}, Client: http.Client{Jar: jar},
	}
	if token != "" {
		answer, err := r.PostForm(address+"/token", url.Values{"token": {token}})
		if err != nil {
			t.Fatal(err)
		}
		answer.Body.Close()
	}
	return r
}

var savedAs = regexp.MustCompile(` (?:download|data-receipt)="([^"]*)"`)

func TestPagesNameTheirBook(t *testing.T) {
	testenv.Slow(t)
	address := hostBooks(t, map[string]*site{"north": serve(t, gateway.Options{})})
	r, files := signIn(t, address+"/north", "accountant"), 0
	for _, s := range sights {
		if strings.HasPrefix(s.path, "/chart") && s.status == http.StatusOK {
			continue
		}
		_, page, _ := r.get(s.path)
		if !strings.Contains(page, " · north · Juno</title>") ||
			!strings.Contains(words(page), "Book north, ledger") {
			t.Errorf("%s does not name its book:\n%s", s.path, page)
		}
		for _, m := range savedAs.FindAllStringSubmatch(page, -1) {
			files++
			if !strings.HasPrefix(m[1], "north-") {
				t.Errorf("%s offers the file %s", s.path, m[1])
			}
		}
	}
	if files == 0 {
		t.Error("no page offers a file")
	}
	answer, err := r.Get(address + r.link("/balance-sheet", "CSV for spreadsheets"))
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()
	const want = `attachment; filename="north-balance-sheet.csv"`
	if got := answer.Header.Get("Content-Disposition"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}

	// The name comes from the address, so the sign-in page does not tell which books exist.
	anybody := signIn(t, address, "")
	_, known, _ := anybody.get("/north/")
	_, unknown, _ := anybody.get("/nobody/")
	if !strings.Contains(words(known), "read the book north") ||
		strings.ReplaceAll(unknown, "nobody", "north") != known {
		t.Errorf("the sign-in pages are\n%s\nand\n%s", known, unknown)
	}
	anybody.reads("/", "Begin the path with the name of a book")
	anybody.reads("/v1/genesis", `in the book "v1"…a path begins with the name of a book`)
	if status, _, _ := anybody.get("/static/site.css"); status != http.StatusOK {
		t.Errorf("the stylesheet of the page without a book has status %d", status)
	}
}

func TestNotesForOperators(t *testing.T) {
	tokens, err := gateway.ReadTokens(strings.NewReader(tokenLines()))
	if err != nil {
		t.Fatal(err)
	}
	s := serveEmpty(t, gateway.Options{})
	signer, err := s.ledger.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	options := gateway.Options{Tokens: tokens, Sign: signer}
	server := httptest.NewServer(gateway.New(s.ledger, options))
	defer server.Close()
	for token := range roles {
		page := signIn(t, server.URL, token).text("/")
		for _, note := range []string{"has the key of bank", "Free disk"} {
			if got, want := strings.Contains(page, note), token == "operator"; got != want {
				t.Errorf("the %s sees %q: %t, want %t\n%s", token, note, got, want, page)
			}
		}
	}
}
