package main

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

const (
	managingSecret = "the-secret-of-the-token-signup"
	testMasterKey  = "a-master-key-that-the-operator-has-saved\n"
)

// serveManaged starts a gateway on a root with the master key, and returns it with a managing
// token.
func (s site) serveManaged(root string, flags ...string) served {
	s.must(os.MkdirAll(s.path(root), 0o700))
	for name, text := range map[string]string{
		"saved.key": testMasterKey, root + "/.master-key": testMasterKey,
		root + ".operators": fmt.Sprintf("signup %x manage read\n",
			sha256.Sum256([]byte(managingSecret))),
	} {
		s.must(os.WriteFile(s.path(name), []byte(text), 0o600))
	}
	p := s.serve("gateway", append([]string{
		"--books", root, "--tokens", root + ".operators", "--archive", "vault",
		"--archive-every", "1h",
	}, flags...)...)
	p.token = managingSecret
	return p
}

// manage makes a managing call such as "PUT acme", and wants a status.
func (s site) manage(p served, want int, call, body string) {
	s.t.Helper()
	method, path, _ := strings.Cut(call, " ")
	if status, text := p.call(method, "/-/books/"+path, body); status != want {
		s.t.Fatalf("%s: status %d, want %d: %s\n%s", call, status, want, text, p.Tail())
	}
}

// storeDeletion makes the call DELETE for a path such as "acme/tokens/web", until the archive has
// the revocation.
func (s site) storeDeletion(p served, path string) {
	s.t.Helper()
	got := testcluster.UntilRevoked(s.t, p.log, func() string {
		return fmt.Sprint(p.call(http.MethodDelete, "/-/books/"+path, ""))
	})
	if got != testcluster.Waiting {
		s.t.Fatalf("DELETE %s has not waited: %s", path, got)
	}
}

// secretOf returns the secret that issue gives to a token.
func secretOf(book, token string) string { return "the-long-secret-of-" + book + "-for-" + token }

func (s site) issue(p served, book, token string) {
	s.t.Helper()
	s.manage(p, http.StatusOK, "PUT "+book+"/tokens/"+token,
		fmt.Sprintf(`{"role":"admin","secret":%q}`, secretOf(book, token)))
}

func (p served) as(book, token string) served { return p.book(book, secretOf(book, token)) }

// signUp creates a book with the token web, and pays once with the reference "first".
func (s site) signUp(p served, book string) {
	s.t.Helper()
	s.manage(p, http.StatusOK, "PUT "+book, "{}")
	s.issue(p, book, "web")
	setup := fmt.Sprintf(`{"text":%q}`,
		`Group ref "setup" { Do "CreateCurrency USD 2"; Open "cash" floor none; Open "shop" }`)
	status, text := p.as(book, "web").call(http.MethodPost, "/v1/commands", setup)
	if status != http.StatusOK {
		s.t.Fatal(text)
	}
	p.as(book, "web").mustPay(s.t, "first")
}

// wantSecondPayment pays again in a book, and requires that it has both payments.
func (s site) wantSecondPayment(book served) {
	s.t.Helper()
	s.awaitStatus(book, "/readyz", http.StatusOK)
	book.mustPay(s.t, "second")
	_, got := book.call(http.MethodGet,
		"/v1/query?format=csv&sql=SELECT+reference+FROM+transfers+ORDER+BY+1", "")
	if want := []string{"reference", "first", "second"}; !slices.Equal(strings.Fields(got), want) {
		s.t.Errorf("%s has %q, want %q", book.url, got, want)
	}
}

func (s site) wantRefused(book served) {
	s.t.Helper()
	if got := book.headStatus(); got != http.StatusUnauthorized {
		s.t.Errorf("the revoked token %s gets status %d", book.token, got)
	}
}

// TestNewBookSurvivesItsMachine kills the gateway right after its last answer. One restore has only
// the master key, and another has a backup that is older than the book.
func TestNewBookSurvivesItsMachine(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	old := s.serveManaged("tenants")
	s.signUp(old, "early")
	s.issue(old, "early", "leaked")
	s.run("backup", "--books", "tenants", "monday")
	s.issue(old, "early", "later")
	s.storeDeletion(old, "early/tokens/leaked")
	s.signUp(old, "acme")
	s.issue(old, "acme", "leaked")
	s.storeDeletion(old, "acme/tokens/leaked")
	s.manage(old, http.StatusOK, "PUT empty", "")
	old.Kill()
	s.must(os.RemoveAll(s.path("tenants")))
	s.must(filepath.Walk(s.path("vault"), func(path string, _ os.FileInfo, err error) error {
		if text, _ := os.ReadFile(path); strings.Contains(string(text), "SCRAM") {
			t.Errorf("%s has a verifier", path)
		}
		return err
	}))

	s.must(os.WriteFile(s.path("wrong.key"), []byte(strings.ToUpper(testMasterKey)), 0o600))
	said, _ := s.command("restore", "--books", "vault", "keyed").CombinedOutput()
	if strings.Contains(string(said), "warning") {
		t.Errorf("a restore without the key blames the books: %s", said)
	}
	s.fails(1, "add --master-key FILE", "restore", "--books", "vault", "keyed")
	s.fails(1, "another master key", "restore", "--books", "vault", "keyed", "--master-key",
		"wrong.key")
	for root, source := range map[string][]string{
		"keyed": {"vault", "--master-key", "saved.key"}, "backed": {"monday", "--from", "vault"},
	} {
		for range 2 {
			s.run(slices.Concat([]string{"restore", "--books", source[0], root}, source[1:])...)
		}
	}
	// The second root takes over from the first, and so has its payments too.
	for _, root := range []string{"keyed", "backed"} {
		s.run("promote", "--books", root)
		restored := s.serveManaged(root)
		for book, token := range map[string]string{"early": "later", "acme": "web"} {
			s.wantSecondPayment(restored.as(book, token))
			s.wantRefused(restored.as(book, "leaked"))
		}
		s.issue(restored, "empty", "web")
		s.must(restored.Stop())
	}
}

func TestNewBookSurvivesInABucket(t *testing.T) {
	testenv.Slow(t)
	s, memory := newSite(t), s3mem.New()
	s.must(memory.CreateBucket("vault"))
	s = s.withEndpoint(gofakes3.New(memory).Server())
	const bucket = "s3://vault/tenants/"
	old := s.serveManaged("tenants", "--archive", bucket)
	s.signUp(old, "acme")
	old.Kill()
	s.fails(1, "has no books", "restore", "--books", "s3://vault/typo", "new", "--master-key",
		"saved.key")
	s.run("restore", "--books", bucket, "new", "--master-key", "saved.key")
	s.run("promote", "--books", "new")
	s.wantSecondPayment(s.serveManaged("new", "--archive", bucket).as("acme", "web"))
}

// TestRestoreOfBooksThatAShellHasChanged closes, renames and limits books that were created by API,
// and rotates the key of one.
func TestRestoreOfBooksThatAShellHasChanged(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	old := s.serveManaged("tenants")
	for _, book := range []string{"closed", "former", "rotated"} {
		s.signUp(old, book)
	}
	s.must(old.Stop())
	s.run("key", "rotate", "tenants/rotated", "--as", "bank")
	script := exec.Command("sh", "-ec", `cd tenants; rm closed/tokens $(grep -l former .served/*)
		mv former renamed; echo 'size_bytes_max = 1073741824' >> renamed/juno.conf`)
	script.Dir = s.dir
	s.must(script.Run())
	s.run("archive", "--books", "tenants", "--to", "vault")

	s.fails(1, "1 of 4 books failed: rotated", "restore", "--books", "vault", "new", "--master-key",
		"saved.key")
	open, _ := filepath.Glob(s.path("new/*/tokens"))
	settings, _ := os.ReadFile(s.path("new/renamed/juno.conf"))
	if !slices.Equal(open, []string{s.path("new/renamed/tokens")}) ||
		!strings.Contains(string(settings), "size_bytes_max = 1073741824") {
		t.Errorf("the books %v are open, and the settings are\n%s", open, settings)
	}
	s.wantPayments("new/closed", []string{"first"})

	// A backup has the new key, and is made even without the master key.
	s.must(os.WriteFile(s.path("tenants/.master-key"), nil, 0o600))
	s.fails(1, "lacks the master key", "backup", "--books", "tenants", "monday")
	s.run("restore", "--books", "monday", "new", "--from", "vault")
	s.run("promote", "--books", "new")
	s.wantSecondPayment(s.serveManaged("new").as("rotated", "web"))
}

// TestStandbyFollowsNewBooksAndTokens begins with an empty standby, and takes no backup.
func TestStandbyFollowsNewBooksAndTokens(t *testing.T) {
	testenv.Long(t)
	s := newSite(t)
	east, west := s.serveManaged("east", "--standby"), s.serveManaged("west", "--standby")
	s.signUp(east, "acme")
	s.issue(east, "acme", "leaked")
	s.awaitBook(west.as("acme", "leaked"), http.StatusOK)
	s.storeDeletion(east, "acme/tokens/leaked")
	s.awaitBook(west.as("acme", "leaked"), http.StatusUnauthorized)
	for _, call := range []string{"PUT other", "DELETE acme/tokens/web", "DELETE new/tokens/web"} {
		s.manage(west, http.StatusServiceUnavailable, call, "")
	}

	// The standby has had no time to learn of these changes.
	s.issue(east, "acme", "late")
	s.storeDeletion(east, "acme/tokens/web")
	s.signUp(east, "young")
	s.run("promote", "--books", "west")
	s.wantSecondPayment(west.as("acme", "late"))
	s.wantSecondPayment(west.as("young", "web"))
	s.wantRefused(west.as("acme", "web"))

	// The replaced gateway is idle, and so does not know yet that it is a standby.
	s.storeDeletion(west, "young/tokens/web")
	s.manage(east, http.StatusServiceUnavailable, "PUT young/tokens/stale",
		`{"role":"read","secret":"`+secretOf("young", "stale")+`"}`)
	s.manage(east, http.StatusServiceUnavailable, "PUT other", "")
	s.run("promote", "--books", "east")
	s.awaitStatus(east.as("acme", "late"), "/readyz", http.StatusOK)
	s.issue(east, "young", "fresh")
	s.wantRefused(east.as("young", "web"))
}

// TestGatewayWithoutBooksIsNoPrimary starts gateways beside the archive of a primary: on an empty
// root, on books that were not promoted, and as a standby that cannot fetch them.
func TestGatewayWithoutBooksIsNoPrimary(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.manage(s.serveManaged("tenants"), http.StatusOK, "PUT acme", "")
	s.run("restore", "--books", "vault", "copies", "--master-key", "saved.key")
	s.must(os.MkdirAll(s.path("standby"), 0o700))
	s.must(os.WriteFile(s.path("standby/.restoring"), nil, 0o600))
	for remedy, p := range map[string]served{
		"juno restore --books": s.serveManaged("empty"),
		"juno promote --books": s.serveManaged("copies"),
		"is a standby":         s.serveManaged("standby", "--standby"),
	} {
		s.manage(p, http.StatusServiceUnavailable, "PUT other", "")
		status, text := p.call(http.MethodGet, "/readyz", "")
		if status != http.StatusServiceUnavailable || !strings.Contains(text, remedy) {
			t.Errorf("/readyz has status %d, want 503 with %q: %s", status, remedy, text)
		}
		s.must(p.Stop())
	}
	// A standby has the directory of a new book before it has the book's tokens.
	s.must(os.Remove(s.path("copies/acme/tokens")))
	s.manage(s.serveManaged("copies"), http.StatusServiceUnavailable, "PUT acme", "")
	s.run("restore", "--books", "vault", "empty")
	s.run("promote", "--books", "empty")
	s.manage(s.serveManaged("empty"), http.StatusOK, "PUT other", "")
}

func TestOnlyOneOfTwoNewGatewaysCreatesBooks(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	pair := []served{s.serveManaged("east", "--standby"), s.serveManaged("west", "--standby")}
	var statuses [2]int
	var calls sync.WaitGroup
	for i, p := range pair {
		path := fmt.Sprint("/-/books/b", i)
		calls.Go(func() { statuses[i], _ = p.call(http.MethodPut, path, "") })
	}
	calls.Wait()
	if slices.Sort(statuses[:]); statuses != [2]int{http.StatusOK, http.StatusServiceUnavailable} {
		t.Errorf("the statuses are %v", statuses)
	}
}

// A revocation must not wait for an archive that is down, nor claim to be safe there.
func TestManagingWhileTheArchiveIsDown(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	p := s.serveManaged("tenants")
	s.signUp(p, "acme")
	s.must(os.Rename(s.path("vault"), s.path("away")))
	s.manage(p, http.StatusServiceUnavailable, "PUT other", "")
	s.manage(p, http.StatusGatewayTimeout, "DELETE acme/tokens/web", "")
	s.wantRefused(p.as("acme", "web"))
	s.awaitStatus(p, "/readyz", http.StatusServiceUnavailable)
	s.awaitStatus(p, "/readyz?check=reads", http.StatusServiceUnavailable)
	s.must(os.Rename(s.path("away"), s.path("vault")))
	s.awaitStatus(p, "/readyz", http.StatusOK)
	s.storeDeletion(p, "acme/tokens/web")
	p.Kill()
	s.run("restore", "--books", "vault", "new", "--master-key", "saved.key")
	if valid, err := readLogins(s.path("new/acme/tokens")); err != nil || len(valid) > 0 {
		t.Errorf("the restored book admits %v, %v", valid, err)
	}
}

// TestClientsManageBooks gives each library a first address at which nothing listens, and a second
// one of a standby that cannot fetch the books, and so knows none of their tokens.
func TestClientsManageBooks(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	s := newSite(t)
	stopped, p := s.serveManaged("stopped"), s.serveManaged("tenants")
	stopped.Kill()
	s.manage(p, http.StatusOK, "PUT first", "")
	s.must(os.MkdirAll(s.path("standby"), 0o700))
	s.must(os.WriteFile(s.path("standby/.restoring"), nil, 0o600))
	standby := s.serveManaged("standby", "--standby")
	for program, file := range map[string]string{"python3": "books.py", "node": "books.mjs"} {
		runWithLibraries(t, "OK\n", program, "testdata/clients/"+file, p.token, stopped.url,
			standby.url, p.url)
	}
}
