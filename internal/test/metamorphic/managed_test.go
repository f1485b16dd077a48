package metamorphic

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/sys/launch"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// TestManagedBooks makes random managing calls, each followed by an event. The books must then have
// every payment, and admit exactly the secrets that were issued and not revoked.
func TestManagedBooks(t *testing.T) {
	testenv.Slow(t)
	failed := inWorld(t.Context(), reference(testenv.Juno(t), juno.RulesVersion()), func(w *world) {
		m := newManagedRoot(t, w)
		random := rand.New(rand.NewPCG(1, 2))
		for _, event := range []func(){
			m.writeBackOldTokens, m.restart, m.loseMachine, m.revokeAndLoseMachine,
		} {
			for range 6 {
				m.change(fmt.Sprint("book", random.IntN(2)), fmt.Sprint("token", random.IntN(2)),
					random.IntN(3) == 0)
			}
			event()
			m.check()
		}
	})
	if failed != nil {
		t.Fatal(failed)
	}
}

// managedRoot is a gateway of many books, and what its managing calls have acknowledged.
type managedRoot struct {
	*world
	t                    *testing.T
	root, vault, address string
	log                  string // of the present gateway
	gateway              *launch.Process
	// valid has the secret of each token, by book and name. issued has the revoked secrets too.
	valid  map[string]map[string]string
	issued []string
	paid   map[string]int
}

const managingSecret, masterKey = "the-secret-of-signup", "a-master-key-that-was-saved-elsewhere"

func newManagedRoot(t *testing.T, w *world) *managedRoot {
	m := &managedRoot{
		world: w, t: t, root: t.TempDir(), vault: t.TempDir(), address: testcluster.Address(t, 1),
		valid: map[string]map[string]string{}, paid: map[string]int{},
	}
	for path, text := range map[string]string{
		filepath.Join(m.root, ".master-key"): masterKey, filepath.Join(w.temp, "saved"): masterKey,
		filepath.Join(w.temp, "operators"): fmt.Sprintf("signup %x manage read\n",
			sha256.Sum256([]byte(managingSecret))),
	} {
		check(os.WriteFile(path, []byte(text), 0o600))
	}
	m.serve()
	return m
}

func (m *managedRoot) serve() {
	m.log = filepath.Join(m.t.TempDir(), "log")
	m.gateway = testcluster.Serve(m.t, exec.Command(m.program, "gateway", "--books", m.root,
		"--tokens", filepath.Join(m.temp, "operators"), "--archive", m.vault, "--sign-as", operator,
		"--listen", m.address), m.log)
}

// send makes a request such as "PUT /-/books/acme".
func (m *managedRoot) send(secret, request, body string) (*http.Response, error) {
	method, path, _ := strings.Cut(request, " ")
	r := must(http.NewRequestWithContext(m.ctx, method, "http://"+m.address+path,
		strings.NewReader(body)))
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Authorization", "Bearer "+secret)
	r.Close = true // the gateway is killed between requests
	return http.DefaultClient.Do(r)
}

// manage makes a call that may revoke a token. It requires a status, unless the call is left
// waiting for other gateways, which a call that revokes must be.
func (m *managedRoot) manage(request, body string, want int, revokes bool) {
	got := testcluster.UntilRevoked(m.t, m.log, func() string {
		response, err := m.send(managingSecret, request, body)
		if err != nil {
			return err.Error()
		}
		defer response.Body.Close()
		return fmt.Sprint(response.StatusCode)
	})
	if got != testcluster.Waiting && (revokes || got != fmt.Sprint(want)) {
		closedByDefault.failf("%s has ended with %s; it revokes: %t", request, got, revokes)
	}
}

// call is send that requires a status, and returns the body.
func (m *managedRoot) call(secret, request, body string, want int) []byte {
	response := must(m.send(secret, request, body))
	defer response.Body.Close()
	text := must(io.ReadAll(response.Body))
	if response.StatusCode != want {
		closedByDefault.failf("%s with %s has status %d, want %d: %s", request, secret,
			response.StatusCode, want, text)
	}
	return text
}

// change revokes a token, or issues it and pays with it.
func (m *managedRoot) change(book, name string, revokes bool) {
	m.call(managingSecret, "PUT /-/books/"+book, "", http.StatusOK)
	if m.valid[book] == nil {
		m.valid[book] = map[string]string{}
	}
	path, exists := "/-/books/"+book+"/tokens/"+name, m.valid[book][name] != ""
	if revokes {
		m.manage("DELETE "+path, "", http.StatusNotFound, exists)
		delete(m.valid[book], name)
		return
	}
	secret := fmt.Sprintf("%030d", len(m.issued))
	m.manage("PUT "+path, fmt.Sprintf(`{"role":"admin","secret":%q}`, secret), http.StatusOK,
		exists)
	m.valid[book][name], m.issued = secret, append(m.issued, secret)
	commands := []string{`Post debit "x" 1 USD, credit "y" 1 USD`}
	if m.paid[book]++; m.paid[book] == 1 {
		commands = slices.Insert(commands, 0, "CreateCurrency USD 2", `Open "x" floor none`,
			`Open "y"`)
	}
	for _, text := range commands {
		m.call(secret, "POST /"+book+"/v1/commands", fmt.Sprintf(`{"text":%q}`, text),
			http.StatusOK)
	}
}

// writeBackOldTokens saves a token file from an editor that had it open during a revocation.
func (m *managedRoot) writeBackOldTokens() {
	m.change("book0", "leaked", false)
	path := filepath.Join(m.root, "book0", "tokens")
	old := must(os.ReadFile(path))
	m.change("book0", "leaked", true)
	check(os.WriteFile(path+"~", old, 0o600))
	check(os.Rename(path+"~", path))
	await("the gateway to correct the file", func() bool {
		return strings.Contains(string(must(os.ReadFile(path))), "# revoked: leaked")
	})
}

// revokeAndLoseMachine revokes a token while no gateway runs that could archive the change.
func (m *managedRoot) revokeAndLoseMachine() {
	m.change("book0", "leaked", false)
	m.gateway.Kill()
	m.juno("token", "leaked", "revoke", "--tokens", filepath.Join(m.root, "book0", "tokens"))
	delete(m.valid["book0"], "leaked")
	m.loseMachine()
}

func (m *managedRoot) restart() {
	m.gateway.Kill()
	m.serve()
}

func (m *managedRoot) loseMachine() {
	m.gateway.Kill()
	m.root = m.t.TempDir()
	m.juno("restore", "--books", m.vault, m.root, "--master-key", filepath.Join(m.temp, "saved"))
	m.juno("promote", "--books", m.root)
	m.serve()
}

func (m *managedRoot) check() {
	for book, valid := range m.valid {
		var listed struct{ Tokens []struct{ Name string } }
		check(json.Unmarshal(m.call(managingSecret, "GET /-/books/"+book+"/tokens", "",
			http.StatusOK), &listed))
		var names []string
		for _, token := range listed.Tokens {
			names = append(names, token.Name)
		}
		if want := slices.Sorted(maps.Keys(valid)); !slices.Equal(names, want) {
			sameResults.failf("%s lists the tokens %v, want %v", book, names, want)
		}
		count := "GET /" + book + "/v1/query?format=csv&sql=SELECT+count(*)+AS+n+FROM+transfers"
		for _, secret := range append(slices.Clip(m.issued), managingSecret) {
			if !slices.Contains(slices.Collect(maps.Values(valid)), secret) {
				m.call(secret, count, "", http.StatusUnauthorized)
				continue
			}
			got := strings.Fields(string(m.call(secret, count, "", http.StatusOK)))
			if want := fmt.Sprint(m.paid[book]); got[1] != want {
				sameResults.failf("%s has %s payments, want %s", book, got[1], want)
			}
		}
	}
	books := m.call(managingSecret, "GET /-/books", "", http.StatusOK)
	if strings.Count(string(books), `"state":"ok"`) != len(m.valid) {
		sameResults.failf("the books are %s, want %d that are ok", books, len(m.valid))
	}
}
