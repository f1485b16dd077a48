package main

import (
	"errors"
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"juno/internal/sys/launch"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

var postgresAt = regexp.MustCompile(`psql \S*?(127\.0\.0\.1:\d+)`)

// outagePayer is an application with the addresses of both gateways. It has paid once with the memo
// "NAME-before". Calling it pays with the memo "NAME-during", and returns once that has succeeded.
type outagePayer func() error

// TestStandbyTakesOverByItself kills the primary. Every client with both addresses must pay again,
// and exactly once. The clients that are not in Go take part only with -clients.
func TestStandbyTakesOverByItself(t *testing.T) {
	testenv.Long(t)
	s := newSite(t)
	s.create("east")
	east, west := s.servePair("--promote-after", "15s", "--pg", "127.0.0.1:0")
	var hosts []string
	for _, p := range []served{west, east} {
		s.awaitMessage(p, "psql ")
		hosts = append(hosts, postgresAt.FindStringSubmatch(s.output(p))[1])
	}
	address := "postgres://bank@" + strings.Join(hosts, ",") +
		"/juno?target_session_attrs=read-write&connect_timeout=5&sslmode=disable"
	payers := map[string]outagePayer{"pgx": s.sqlPayer("pgx", func(text string) error {
		conn, err := pgx.Connect(t.Context(), address)
		if err != nil {
			return err
		}
		_, err = conn.Exec(t.Context(), text)
		return errors.Join(err, conn.Close(t.Context()))
	})}
	if *clientsFlag {
		payers["psql"] = s.sqlPayer("psql", func(text string) error {
			out, err := exec.Command("psql", "-X", address, "-c", text).CombinedOutput()
			if err != nil {
				return fmt.Errorf("%w: %s", err, out)
			}
			return nil
		})
		keys := map[string]string{"signed": s.path("east/keys/bank.key"), "unsigned": ""}
		for program, file := range map[string]string{"python3": "outage.py", "node": "outage.mjs"} {
			for way, key := range keys {
				name := program + "-" + way
				payers[name] = s.libraryPayer(program, "testdata/clients/"+file, name, key,
					west.url, east.url)
			}
		}
	}

	east.Kill()
	killed := time.Now()
	var paying sync.WaitGroup
	var want []string
	for name, pay := range payers {
		want = append(want, name+"-before", name+"-during")
		paying.Go(func() {
			err, took := pay(), time.Since(killed)
			t.Logf("%s has waited for %s", name, took)
			if err != nil || took < 14*time.Second || took > 25*time.Second {
				t.Errorf("%s: %v after %s, want a payment after 15 to 25 seconds", name, err, took)
			}
		})
	}
	paying.Wait()
	got := strings.Fields(s.run("shell", "west", "--format", "csv", "-c",
		"SELECT memo FROM transfers"))[1:]
	slices.Sort(got)
	if slices.Sort(want); !slices.Equal(got, want) {
		t.Errorf("the new primary has the payments %q, want %q", got, want)
	}
}

// sqlPayer pays with a driver, which opens a connection for each statement. A driver retries
// nothing, so the application repeats a payment under its reference.
func (s site) sqlPayer(name string, execute func(text string) error) outagePayer {
	pay := func(memo string) error {
		return execute(fmt.Sprintf("INSERT INTO transfers (source, target, amount, currency, "+
			"reference, memo) VALUES ('cash', 'shop', 1, 'USD', '%s', '%[1]s')", memo))
	}
	s.must(pay(name + "-before"))
	return func() error {
		return testcluster.Poll(s.t.Context(), func() error { return pay(name + "-during") })
	}
}

// libraryPayer starts a program that makes its second payment when its standard input ends.
func (s site) libraryPayer(program string, words ...string) outagePayer {
	cmd := exec.Command(program, words...)
	cmd.Env = librariesEnv()
	input, err := cmd.StdinPipe()
	s.must(err)
	p, err := launch.Start(cmd, "")
	s.must(err)
	s.t.Cleanup(p.Kill)
	s.awaitOutput(p, "paid before")
	return func() error { return errors.Join(input.Close(), p.Wait()) }
}

// awaitOutput waits until a process has printed a text, and fails if it ends without doing so.
func (s site) awaitOutput(p *launch.Process, text string) {
	s.t.Helper()
	s.until(text, func() bool { return strings.Contains(p.Tail(), text) || !p.Running() })
	if !strings.Contains(p.Tail(), text) {
		s.t.Fatalf("want %q: %v", text, p.Failure())
	}
}
