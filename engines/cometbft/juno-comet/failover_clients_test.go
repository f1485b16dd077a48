package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"

	"juno"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

// application is a real client with two addresses, of which the first will become unfit.
type application struct {
	// name is also the account into which the application pays.
	name string
	// pay makes one payment of 1 USD. It is nil if the application only follows the log.
	pay  func(ctx context.Context, reference string) error
	paid int
	// followed is the newest entry that the application has got, or nil if it follows no feed.
	followed *atomic.Uint64
}

// startApplications starts one application of each kind. Their names end with a suffix.
func (s *scene) startApplications(suffix string) {
	python := exec.Command("python3", "testdata/failover.py")
	python.Env = append(os.Environ(), "PYTHONPATH=../../../clients/python",
		"PYTHONDONTWRITEBYTECODE=1")
	all := []*application{
		s.goApplication("go" + suffix), s.libpqApplication("libpq" + suffix),
		s.libraryApplication("python"+suffix, python),
		s.libraryApplication("typescript"+suffix, exec.Command("node", "testdata/failover.mjs")),
		s.feedApplication("feed" + suffix),
	}
	for _, a := range all {
		s.shell(fmt.Sprintf("Open %q", a.name))
	}
	s.applications = append(s.applications, all...)
}

func (s *scene) urls() []string {
	return []string{"http://" + s.gateways[s.unfit], "http://" + s.gateways[s.healthy]}
}

// readNewest requires that programs which only read do not get the stale state of the unfit node.
func (s *scene) readNewest() {
	head, err := s.client.Newest(s.t.Context())
	s.check(err)
	const python = `import sys; sys.path.insert(0, "../../../clients/python"); import juno
print(juno.Ledger(sys.argv[2:]).query(sys.argv[1])[0][0])`
	const typescript = `import { Ledger } from "../../../clients/typescript/juno.js";
const [sql, ...urls] = process.argv.slice(1);
console.log(String(await (await Ledger.open(urls)).query(sql)));`
	query := fmt.Sprintf("SELECT count(*) FROM log WHERE log_index = %d", head.Index)
	for _, words := range [][]string{
		{"python3", "-B", "-c", python, query},
		{"node", "--input-type=module", "-e", typescript, query},
	} {
		// A node that was cut off may still be fit, and the healthy one may be executing the entry.
		ctx, cancel := context.WithTimeout(s.t.Context(), *failoverWithin)
		s.check(testcluster.Poll(ctx, func() error {
			out, err := exec.Command(words[0], append(words[1:], s.urls()...)...).CombinedOutput()
			if err != nil || string(out) != "1\n" {
				return fmt.Errorf("%s does not read entry %d: %s", words[0], head.Index, out)
			}
			return nil
		}))
		cancel()
	}
}

// deliver records an entry of a feed, which must follow the one before it.
func (s *scene) deliver(a *application, index uint64) {
	if want := a.followed.Add(1); index != want {
		s.t.Errorf("%s gets entry %d, want %d", a.name, index, want)
	}
}

// goApplication uses the Go client, which has the addresses of all voters.
func (s *scene) goApplication(name string) *application {
	c := s.connect("worker0")
	return &application{name: name, pay: func(ctx context.Context, reference string) error {
		o, err := c.Call(ctx, fmt.Sprintf(`Post ref %q debit "cash" 1 USD, credit %q 1 USD`,
			reference, name))
		if err == nil && o.Result.Status != juno.StatusOK {
			err = fmt.Errorf("refused: %s", o.Result.Message)
		}
		return err
	}}
}

// libpqApplication does what docs/reference/POSTGRES.md advises: it sets statement_timeout, and
// repeats a failed payment with its reference on a new connection.
func (s *scene) libpqApplication(name string) *application {
	target := fmt.Sprintf("postgres://app@%s,%s/juno?target_session_attrs=read-write",
		s.postgres[s.unfit], s.postgres[s.healthy])
	return &application{name: name, pay: func(ctx context.Context, reference string) error {
		insert := fmt.Sprintf("INSERT INTO transfers (source, target, amount, currency, "+
			"reference) VALUES ('cash', '%s', 1, 'USD', '%s')", name, reference)
		return testcluster.Poll(ctx, func() error {
			out, err := exec.CommandContext(ctx, "psql", target, "-X", "-v", "VERBOSITY=sqlstate",
				"-c", "SET statement_timeout = '5s'", "-c", insert).CombinedOutput()
			if err == nil || strings.Contains(string(out), "23505") {
				return nil
			}
			return fmt.Errorf("%w: %s", err, out)
		})
	}}
}

// libraryApplication runs a program of the folder testdata. It sets no timeout, and never retries.
func (s *scene) libraryApplication(name string, cmd *exec.Cmd) *application {
	cmd.Args = append(append(cmd.Args, name), s.urls()...)
	cmd.Stderr = s.t.Output()
	in, errIn := cmd.StdinPipe()
	out, errOut := cmd.StdoutPipe()
	s.check(errIn, errOut, cmd.Start())
	a := &application{name: name, followed: new(atomic.Uint64)}
	paid, ended := make(chan struct{}, 1), make(chan struct{})
	go func() {
		defer close(ended)
		for lines := bufio.NewScanner(out); lines.Scan(); {
			var index uint64
			if _, err := fmt.Sscanf(lines.Text(), "entry %d", &index); err == nil {
				s.deliver(a, index)
			} else {
				paid <- struct{}{}
			}
		}
		_ = cmd.Wait() // The program runs until it is killed.
	}()
	s.t.Cleanup(func() {
		_ = cmd.Process.Kill()
		<-ended
	})
	a.pay = func(ctx context.Context, reference string) error {
		if _, err := fmt.Fprintln(in, reference); err != nil {
			return err
		}
		select {
		case <-paid:
			return nil
		case <-ended:
			return fmt.Errorf("the program has ended with %s", cmd.ProcessState)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return a
}

// feedApplication is a webhook to which juno feed delivers.
func (s *scene) feedApplication(name string) *application {
	a := &application{name: name, followed: new(atomic.Uint64)}
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		for entries := json.NewDecoder(r.Body); ; {
			var entry struct{ Index uint64 }
			if entries.Decode(&entry) != nil {
				return
			}
			s.deliver(a, entry.Index)
		}
	}))
	s.t.Cleanup(hook.Close)
	args := append(append([]string{"feed"}, s.urls()...), "--to", hook.URL,
		"--cursor", filepath.Join(s.t.TempDir(), "cursor"))
	_, err := testcluster.Spawn(s.t, exec.Command(testenv.Juno(s.t), args...), "")
	s.check(err)
	return a
}
