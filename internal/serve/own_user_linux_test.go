package serve

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/internal/cli"
	"juno/internal/sys/launch"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

func withoutTokens(o *Options) { o.Tokens = "" }

// commandOf returns a process of a user, who needs no account.
func commandOf(t *testing.T, user uint32, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir, cmd.Env = "/", []string{"PATH=" + os.Getenv("PATH")}
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: user, Gid: user}}
	return cmd
}

// The gateway runs as a user that is not root, as the packaged unit does.
func TestOnlyTheOwnUserAndRootAreServed(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "curl", "psql")
	const root, own, other = 0, 4711, 4712
	testenv.Privileged(t, "change the user", commandOf(t, other, "true").Run())
	home, err := os.MkdirTemp("/tmp", "juno-users-") // others may be unable to enter TMPDIR
	w := &world{T: t, dir: home}
	w.must(err)
	defer os.RemoveAll(home)
	program, err := os.ReadFile(testenv.Juno(t))
	w.must(errors.Join(err, os.WriteFile(w.path("juno"), program, 0o755), os.Chown(home, own, own)))
	juno := func(args ...string) *exec.Cmd { return commandOf(t, own, w.path("juno"), args...) }
	w.must(juno("init", w.path("books"), "--clients", "bank").Run())
	web, sql := testcluster.Address(t, 1), testcluster.Address(t, 1)
	serve := func(flags ...string) *launch.Process {
		gateway, err := launch.Start(juno(append([]string{
			"gateway", w.path("books"), "--sign-as", "bank", "--listen", web, "--pg", sql,
		}, flags...)...), "")
		w.must(err)
		t.Cleanup(gateway.Kill)
		w.must(gateway.Ready())
		return gateway
	}
	// ask writes and reads on both ports, and returns the three responses.
	ask := func(user uint32, token string) (all []string) {
		curl := []string{"-qs", "-H", "Authorization: Bearer " + token}
		for _, cmd := range []*exec.Cmd{
			commandOf(t, user, "curl", append(curl, "http://"+web+"/v1/commands",
				"--json", fmt.Sprintf(`{"text":"CreateAccount of%d"}`, user))...),
			commandOf(t, user, "curl", append(curl, "http://"+web+"/v1/accounts")...),
			commandOf(t, user, "psql", "-XAt", "postgresql://app:"+token+"@"+sql+"/juno",
				"-c", "SELECT name FROM accounts"),
		} {
			out, _ := cmd.CombinedOutput() // the output shows a refusal
			all = append(all, string(out))
		}
		return all
	}
	wantServed := func(user uint32, token string) {
		t.Helper()
		got, name := ask(user, token), fmt.Sprint("of", user)
		if !strings.Contains(got[0], `"applied"`) || !strings.Contains(got[1], name) ||
			!strings.Contains(got[2], name) {
			t.Errorf("user %d gets %q", user, got)
		}
	}

	gateway := serve()
	wantServed(own, "")
	wantServed(root, "")
	for _, got := range ask(other, "") {
		if !strings.Contains(got, "only its own system user and root") ||
			!strings.Contains(got, "--tokens FILE") || strings.Contains(got, home) {
			t.Errorf("another user gets %q", got)
		}
	}
	page, _ := commandOf(t, other, "curl", "-qsi", "http://"+web+"/accounts").Output()
	if !bytes.Contains(page, []byte(" 403 ")) || bytes.Contains(page, []byte("of4711")) {
		t.Errorf("another user gets the page %s", page)
	}
	w.must(commandOf(t, other, "curl", "-qsf", "http://"+web+"/livez").Run())

	// The remedy of the refusal lets that user in. Its write is applied, so the first one was not.
	w.must(gateway.Stop())
	var said bytes.Buffer
	token := juno("token", "app", "submit")
	token.Stderr = &said
	line, err := token.Output()
	w.must(errors.Join(err, os.WriteFile(w.path("tokens"), line, 0o644)))
	gateway = serve("--tokens", w.path("tokens"))
	words := strings.Fields(said.String())
	wantServed(other, words[len(words)-1])
	w.must(gateway.Stop())
}

// statusOf returns the status of a read under a host name, with headers such as "Via: proxy".
func (w *world) statusOf(host string, headers ...string) int {
	r, err := http.NewRequestWithContext(w.Context(), http.MethodGet, w.URL()+"/v1/head", nil)
	w.must(err)
	r.Host = cmp.Or(host, r.Host)
	for _, header := range headers {
		name, value, _ := strings.Cut(header, ": ")
		r.Header.Set(name, value)
	}
	response, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(r)
	w.must(err)
	w.must(response.Body.Close())
	return response.StatusCode
}

func TestWithoutTokensOnlyLoopbackNamesAreServed(t *testing.T) {
	w := newWorldWith(t, false, withoutTokens)
	for want, hosts := range map[int][]string{
		http.StatusOK: {"localhost", "LocalHost:80", "127.0.0.1:1", "127.8.9.1", "[::1]"},
		http.StatusMisdirectedRequest: {
			"0.0.0.0:7180", "[::]", "[::ffff:7f00:1]", "[::ffff:127.0.0.1]:1", "192.0.2.1",
			"evil.example", "localhost.example", "127.0.0.1.example",
		},
	} {
		for _, host := range hosts {
			if got := w.statusOf(host); got != want {
				t.Errorf("the host %s gets status %d, want %d", host, got, want)
			}
		}
	}
	for _, header := range []string{
		"X-Forwarded-For: 192.0.2.1", "X-Forwarded-Proto: https", "Forwarded: for=192.0.2.1",
		"X-Real-IP: 192.0.2.1", "Via: 1.1 proxy",
	} {
		if got := w.statusOf("", header); got != http.StatusForbidden {
			t.Errorf("%s: status %d", header, got)
		}
	}
	w.wantSQL(w.session("anybody"), createA, "")
}

func TestHostAndProxyNeedTokens(t *testing.T) {
	w := newWorldWith(t, false, withoutTokens, "shop read")
	for _, flags := range []string{"--host a.example", "--trusted-proxy 127.0.0.1"} {
		if err := w.restart(flags); cli.Code(err) != cli.ExitUsage ||
			!strings.Contains(err.Error(), "need --tokens") {
			t.Errorf("%s: %v", flags, err)
		}
	}
	token := "Authorization: Bearer " + secret("shop")
	w.must(w.restart("--trusted-proxy 127.0.0.1 --tokens " + w.path("tokens")))
	if got := w.statusOf("b.example", token, "Via: 1.1 proxy"); got != http.StatusOK {
		t.Errorf("without --host: status %d", got)
	}
	w.must(w.restart("--host a.example"))
	for host, want := range map[string]int{"A.example:1": 200, "192.0.2.1": 200, "b.example": 421} {
		if got := w.statusOf(host, token); got != want {
			t.Errorf("the host %s gets status %d, want %d", host, got, want)
		}
	}
}

// The system is taken to be like macOS and Windows.
func TestSystemThatCannotTellUsers(t *testing.T) {
	w := newWorld(t, false, "shop read")
	w.options.checkSystem = func() error { return errors.ErrUnsupported }
	w.must(w.restart(""))
	err := w.restart("--tokens=")
	if err == nil || !strings.Contains(err.Error(), "--tokens FILE") {
		t.Fatalf("without tokens: %v", err)
	}
	w.options.GenerateToken = true
	w.must(w.restart("--tokens="))
	for token, want := range map[string]int{"": 401, "wrong": 401, w.Token(): 200} {
		if got := w.statusOf("", "Authorization: Bearer "+token); got != want {
			t.Errorf("the token %q gets status %d, want %d", token, got, want)
		}
	}
	if _, err := w.login(generatedName, ""); stateOf(err) != "28P01" {
		t.Errorf("a wrong password: %v", err)
	}
	conn, err := pgconn.Connect(t.Context(), w.PostgresURL())
	w.must(err)
	w.wantSQL(conn, createA, "")
	w.must(conn.Close(t.Context()))
}
