package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"juno"
	"juno/internal/sys/launch"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// site is a working directory in which a test runs juno as an operator does.
type site struct {
	t   testing.TB
	dir string
	env []string // of the processes; nil for the environment of the test
}

func newSite(t *testing.T) site {
	t.Parallel()
	return site{t: t, dir: t.TempDir()}
}

func (s site) command(words ...string) *exec.Cmd {
	cmd := exec.Command("juno", words...)
	cmd.Dir, cmd.Env = s.dir, s.env
	return cmd
}

// run runs juno, wants exit code 0, and returns its standard output.
func (s site) run(words ...string) string {
	s.t.Helper()
	var stderr bytes.Buffer
	cmd := s.command(words...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		s.t.Fatalf("juno %v: %v\n%s%s", words, err, out, &stderr)
	}
	return string(out)
}

func (s site) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s site) path(name string) string { return filepath.Join(s.dir, name) }

// create makes a ledger with the two accounts that pay uses.
func (s site) create(name string) {
	s.run("init", name, "--clients", "bank")
	s.run("shell", name, "-c",
		`Group ref "setup" { Do "CreateCurrency USD 2"; Open "cash" floor none; Open "shop" }`)
}

// references returns the references of the payments in a directory.
func (s site) references(name string) map[string]bool {
	found := map[string]bool{}
	for _, reference := range strings.Fields(s.run("shell", name, "--format", "csv", "-c",
		"SELECT reference FROM journal")) {
		found[reference] = true
	}
	return found
}

// served is a running juno gateway or juno server.
type served struct {
	*launch.Process
	url, token string
	log        string // the file that has its whole output
}

var servedAt = regexp.MustCompile(`is served at (http://[0-9.:]+)`)

// serve starts juno gateway or juno server with an HTTP port that signs for the client bank.
func (s site) serve(verb string, words ...string) served {
	s.t.Helper()
	port := map[string]string{"gateway": "--listen", "server": "--gateway"}[verb]
	words = append([]string{verb, port, "127.0.0.1:0", "--sign-as", "bank"}, words...)
	if verb == "server" {
		words = append(words, "--listen", "127.0.0.1:0")
	}
	p := served{log: filepath.Join(s.t.TempDir(), "log")}
	var err error
	p.Process, err = launch.Start(s.command(words...), p.log)
	s.must(err)
	s.t.Cleanup(p.Kill)
	s.until("the port", func() bool { return servedAt.MatchString(s.output(p)) || !p.Running() })
	if !p.Running() {
		s.t.Fatal(p.Failure())
	}
	p.url = servedAt.FindStringSubmatch(s.output(p))[1]
	return p
}

// output returns all that a process has written. Its Tail would not do for a test that waits for a
// message, because frequent warnings push earlier ones out within milliseconds.
func (s site) output(p served) string {
	s.t.Helper()
	text, err := os.ReadFile(p.log)
	s.must(err)
	return string(text)
}

func (s site) until(what string, done func() bool) {
	s.t.Helper()
	s.must(testcluster.Until(what, done))
}

// call returns the status and the body of an answer. The status is 0 if there is no answer.
func (p served) call(method, path, body string) (status int, answer string) {
	request, err := http.NewRequest(method, p.url+path, strings.NewReader(body))
	if err != nil {
		return 0, err.Error()
	}
	request.Header.Set("Content-Type", "application/json")
	if p.token != "" {
		request.Header.Set("Authorization", "Bearer "+p.token)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, err.Error()
	}
	defer response.Body.Close()
	text, _ := io.ReadAll(response.Body) // the status alone acknowledges a payment
	return response.StatusCode, string(text)
}

// pay posts a payment, and returns the HTTP status.
func (p served) pay(reference string) int {
	status, _ := p.call(http.MethodPost, "/v1/journal", paymentBody(reference))
	return status
}

func paymentBody(reference string) string {
	return fmt.Sprintf(`{"reference":%q,"postings":[`+
		`{"account":"cash","debit":"1","currency":"USD"},`+
		`{"account":"shop","credit":"1","currency":"USD"}]}`, reference)
}

func (p served) mustPay(t testing.TB, reference string) {
	t.Helper()
	if status := p.pay(reference); status/100 != 2 {
		t.Fatalf("payment %s has status %d\n%s", reference, status, p.Tail())
	}
}

// metric returns the value of a metric, or "" if it is absent.
func (p served) metric(name string) string {
	_, metrics := p.call(http.MethodGet, "/metrics", "")
	_, rest, _ := strings.Cut(metrics, "\n"+name+" ")
	value, _, _ := strings.Cut(rest, "\n")
	return value
}

func (s site) awaitRound(p served) {
	s.t.Helper()
	s.until("a round", func() bool { return p.metric("juno_archive_age_seconds") != "" })
}

// stopUnderLoad stops a process while many callers pay, and returns the acknowledged references.
func (s site) stopUnderLoad(p served, prefix string) (acknowledged []string) {
	const payers, paymentsBeforeStop = 16, 200
	var mu sync.Mutex
	var paying sync.WaitGroup
	for payer := range payers {
		paying.Go(func() {
			for n := 0; ; n++ {
				reference := fmt.Sprintf("%s-%d-%d", prefix, payer, n)
				if p.pay(reference)/100 != 2 {
					return
				}
				mu.Lock()
				acknowledged = append(acknowledged, reference)
				mu.Unlock()
			}
		})
	}
	s.until("enough payments", func() bool {
		mu.Lock()
		defer mu.Unlock()
		return len(acknowledged) >= paymentsBeforeStop
	})
	s.must(p.Stop())
	paying.Wait()
	return acknowledged
}

func (s site) wantPayments(name string, acknowledged []string) {
	s.t.Helper()
	has, lost := s.references(name), 0
	for _, reference := range acknowledged {
		if !has[reference] {
			lost++
		}
	}
	if lost > 0 {
		s.t.Errorf("%s lacks %d of %d acknowledged payments", name, lost, len(acknowledged))
	}
}

func wantExitCode(t testing.TB, err error, want int) {
	t.Helper()
	var exit *exec.ExitError
	if !errors.As(err, &exit) || exit.ExitCode() != want {
		t.Fatalf("got %v, want exit code %d", err, want)
	}
}

// TestSwitchOverLosesNoPayment stops a primary under load, switches to the standby, and back. With
// an hour between rounds, only the final round gathers the payments. With a millisecond, the
// stop interrupts a round.
func TestSwitchOverLosesNoPayment(t *testing.T) {
	testenv.Slow(t)
	for verb, every := range map[string]string{"gateway": "1h", "server": "1ms"} {
		t.Run(verb, func(t *testing.T) {
			s := newSite(t)
			s.create("east")
			flags := []string{"--archive", "vault", "--archive-every", every}
			east := s.serve(verb, append(flags, "east")...)
			s.awaitRound(east)
			s.run("restore", "vault", "west", "--update", "--keys", "east")
			acknowledged := s.stopUnderLoad(east, "east")

			s.run("promote", "west")
			s.wantPayments("west", acknowledged)
			west := s.serve(verb, append(flags, "west")...)
			acknowledged = append(acknowledged, s.stopUnderLoad(west, "west")...)

			s.run("promote", "east")
			s.wantPayments("east", acknowledged)
			s.must(s.serve(verb, append(flags, "east")...).Stop())
			s.run("verify", "vault", "--unpinned")
		})
	}
}

// TestPromotedCopyContinuesItsArchive serves a copy that was restored from a backup archive.
func TestPromotedCopyContinuesItsArchive(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("lost")
	s.run("archive", "lost", "--to", "vault")
	s.run("restore", "vault", "books", "--keys", "lost")
	s.run("promote", "books", "--archive", "vault", "--accept-loss")
	p := s.serve("gateway", "books", "--archive", "vault")
	p.mustPay(t, "new")
	s.run("restore", "vault", "check")
	s.wantPayments("check", []string{"new"})
	s.must(p.Stop())
	s.fails(1, "contradicts the setting archive", "gateway", "books", "--archive", "other")
}

// TestEveryBookIsArchived also checks that a refused book does not affect the others.
func TestEveryBookIsArchived(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.must(os.Mkdir(s.path("tenants"), 0o700))
	s.create("tenants/north")
	s.create("tenants/south")
	s.create("elsewhere")
	s.run("backup", "elsewhere", "tenants/copy")
	tokens := map[string]string{}
	for _, book := range []string{"north", "south", "copy"} {
		var stderr bytes.Buffer
		cmd := s.command("token", "shop", "admin")
		cmd.Stderr = &stderr
		line, err := cmd.Output()
		s.must(err)
		s.must(os.WriteFile(s.path("tenants/"+book+"/tokens"), line, 0o600))
		words := strings.Fields(stderr.String())
		tokens[book] = words[len(words)-1]
	}
	p := s.serve("gateway", "--books", "tenants", "--archive", "vault", "--archive-every", "1h")
	book := func(name string) served {
		return served{p.Process, p.url + "/" + name, tokens[name], p.log}
	}
	s.until("the books", func() bool {
		return book("north").pay("north")/100 == 2 && book("south").pay("south")/100 == 2
	})
	if got, want := book("copy").pay("copy"), http.StatusServiceUnavailable; got != want {
		t.Errorf("a copy answers a payment with %d, want %d", got, want)
	}
	s.must(p.Stop())
	for _, name := range []string{"north", "south"} {
		s.run("restore", "vault", name, "--keys", "tenants/"+name)
		s.wantPayments(name, []string{name})
	}
}

// TestNodesShareAnArchive gives the flag to every node of a cluster. The node that stops first is
// behind the archive when it starts again alone, which is no failure.
func TestNodesShareAnArchive(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	v := newVillage(t, 4)
	start := func(path string) *launch.Process {
		p, err := launch.Start(s.command("server", path, "--archive", "vault"), "")
		s.must(err)
		t.Cleanup(p.Kill)
		s.must(p.Ready())
		return p
	}
	for id := range v.Paths {
		v.Stop(juno.NodeID(id + 1))
	}
	var nodes []*launch.Process
	for _, path := range v.Paths[1:] {
		nodes = append(nodes, start(path))
	}
	s.run("shell", "--connect", v.Paths[0], "--as", "bank", "-c", `Open "later"`)
	for _, p := range nodes {
		s.must(p.Stop())
	}
	s.must(start(v.Paths[0]).Stop())
	s.run("verify", "vault", "--unpinned")
}
