package main

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/node"
	"juno/internal/test/testenv"
)

// earlyBalance needs history that the log of createShortened has dropped.
const earlyBalance = "SELECT balance FROM accounts AS OF 10 WHERE name = 'shop'"

// createShortened makes the ledger books, whose log has dropped its first entries. With a vault,
// that archive has them.
func (s site) createShortened(vault string) {
	s.run("init", "books", "--clients", "bank", "--checkpoint-every", "100")
	settings := "log_kept = certified\n"
	if vault != "" {
		settings = fmt.Sprintf("log_kept = archived\narchive = %s\n", s.path(vault))
	}
	s.must(os.WriteFile(s.path("books/juno.conf"), []byte(settings), 0o600))
	s.shorten(vault, 10, []string{"CreateCurrency USD 2", `Open "cash" floor none`, `Open "shop"`})
}

// shorten sends the texts, and then pays until the log of books has dropped the entry after index.
func (s site) shorten(vault string, index juno.Index, texts []string) {
	for dropped := juno.Index(0); dropped <= index; texts = nil {
		l, err := node.Open(s.path("books"), node.Options{SegmentBytes: 4 << 10})
		s.must(err)
		bank, err := l.Client("bank")
		s.must(err)
		payments := slices.Repeat([]string{`Post debit "cash" 1 USD, credit "shop" 1 USD`}, 200)
		_, err = bank.SubmitEach(s.t.Context(), append(texts, payments...), juno.Batch, nil)
		s.must(err)
		_, err = l.Snapshot(s.t.Context(), nil)
		s.must(err)
		dropped = l.Dropped()
		s.must(l.Close())
		if vault != "" {
			s.run("archive", "books", "--to", vault)
		}
	}
}

// follows runs the commands that come after a text in a message, and end with its sentence.
func (s site) follows(message, text string) {
	s.t.Helper()
	m := regexp.MustCompile(text + `juno (.*?)(\. |\n|$)`).FindStringSubmatch(message)
	if m == nil {
		s.t.Fatalf("no command after %q in: %s", text, message)
	}
	for command := range strings.SplitSeq(m[1], " && juno ") {
		s.run(strings.Fields(command)...)
	}
}

func (s site) wantEarlyBalance(name, want string) {
	s.t.Helper()
	if got := s.run("shell", name, "-c", earlyBalance); got != want {
		s.t.Errorf("%s has the early balance %s, want %s", name, got, want)
	}
}

func TestStartKeepsTheHistoryOfAShortenedLog(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.createShortened("")
	want := s.run("shell", "books", "-c", earlyBalance)
	s.run("backup", "books", "monday")
	s.run("verify", "monday")
	s.run("restore", "monday", "again")
	s.wantEarlyBalance("again", want)

	const lacks = "a new state would lack the earlier history.*"
	s.must(os.RemoveAll(s.path("books/state")))
	refusal := s.fails(1, lacks, "shell", "books", "-c", `Open "refused"`)
	s.fails(3, "state is missing", "status", "books")
	s.fails(3, "state is missing", "verify", "books")
	s.fails(1, "the backup would lack the history", "backup", "books", "tuesday")
	s.fails(1, "the copy would lack the history", "restore", "books", "tuesday")
	s.must(os.CopyFS(s.path("books/state"), os.DirFS(s.path("monday/state"))))
	s.run("shell", "books", "-c", `Open "first"`)
	s.wantEarlyBalance("books", want)

	// The log of the backup is older than the state now.
	putBack := func(name string) {
		s.must(os.RemoveAll(s.path("books/" + name)))
		s.must(os.CopyFS(s.path("books/"+name), os.DirFS(s.path("monday/"+name))))
	}
	putBack("log")
	s.fails(1, `delete \S*held and replace \S*state by`, "shell", "books", "-c", `Open "refused"`)
	s.must(os.Remove(s.path("books/held")))
	s.fails(1, `replace \S*state by the one in that`, "shell", "books", "-c", `Open "refused"`)
	putBack("state")
	s.run("shell", "books", "-c", `Open "first"`)
	s.wantEarlyBalance("books", want)

	s.must(os.RemoveAll(s.path("books/state")))
	s.follows(refusal, "give the history up, run: ")
	s.run("shell", "books", "-c", `Open "second"`)
	s.run("backup", "books", "tuesday")
}

func TestNewArchiveOfAShortenedLog(t *testing.T) {
	testenv.Slow(t)
	const lacks = `new would lack entries 1 to \d+, which the log has dropped.*`
	t.Run("without an archive", func(t *testing.T) {
		s := newSite(t)
		s.createShortened("")
		s.fails(1, lacks, "archive", "books", "--to", "new")
		refusal := s.fails(1, lacks, "gateway", "books", "--listen=127.0.0.1:0", "--archive=new")
		s.follows(refusal, "without them, run: ")
		s.serve("gateway", "books", "--archive=new").mustPay(t, "a")
	})
	t.Run("with an archive", func(t *testing.T) {
		s := newSite(t)
		s.createShortened("vault")
		s.follows(s.fails(1, lacks, "archive", "books", "--to", "new"), "first run: ")
		s.run("archive", "books", "--to", "new")
		s.run("restore", "new", "again")
		s.wantEarlyBalance("again", s.run("shell", "books", "-c", earlyBalance))
	})
}

func TestStateThatIsOlderThanAShortenedLog(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.createShortened("")
	s.run("backup", "books", "monday")
	s.run("status", "monday")
	l, err := node.Open(s.path("books"), node.Options{})
	s.must(err)
	head := l.Head().Index
	s.must(l.Close())
	s.shorten("", head+1, nil)
	s.run("status", "books")
	s.run("verify", "books")
	s.must(os.RemoveAll(s.path("books/state")))
	s.must(os.CopyFS(s.path("books/state"), os.DirFS(s.path("monday/state"))))
	s.fails(3, "state is missing, damaged or too old", "verify", "books")
	s.follows(s.fails(3, "too old.*", "status", "books"), "give the history up, run: ")
	s.run("status", "books")
	s.run("verify", "books")
}

func TestShortenedLogWithoutItsArchive(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.createShortened("vault")
	s.run("verify", "books")
	s.must(os.RemoveAll(s.path("vault")))
	s.fails(3, "absent or empty.* add --earlier=false", "verify", "books")
	s.run("verify", "books", "--earlier=false")

	s.must(os.RemoveAll(s.path("books/state")))
	s.fails(3, "absent or empty.*Try again", "status", "books")
	s.run("archive", "books", "--to", "vault", "--detach")
	s.follows(s.fails(3, "absent or empty.*", "status", "books"), "gone for good: ")
	s.run("shell", "books", "-c", `Open "after"`)
	s.run("status", "books")
}

func TestPrimaryWithoutItsStateAndItsArchive(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.createShortened("vault")
	s.must(s.serve("gateway", "books", "--archive=vault").Stop())
	s.must(errors.Join(os.RemoveAll(s.path("vault")), os.RemoveAll(s.path("books/state"))))
	said := s.fails(3, "(?s).*", "status", "books")
	if strings.Contains(said, "--detach") {
		t.Errorf("a remedy needs the lost tail: %s", said)
	}
	s.run("archive", "books", "--to", "vault", "--detach")
	s.run("promote", "books", "--accept-loss")
	s.run("shell", "books", "-c", `Open "after"`)
	s.run("status", "books")
}

// Under log_kept = certified, the state and the archive are two losses, each with its own remedy.
func TestCertifiedLogWithoutItsStateAndItsArchive(t *testing.T) {
	testenv.Slow(t)
	for _, name := range []string{"backup", "tail"} {
		t.Run(name, func(t *testing.T) {
			s := newSite(t)
			s.createShortened("vault")
			settings := fmt.Appendf(nil, "log_kept = certified\narchive = %s\n", s.path("vault"))
			s.must(os.WriteFile(s.path("books/juno.conf"), settings, 0o600))
			if name == "tail" {
				s.must(s.serve("gateway", "books", "--archive=vault").Stop())
			}
			const balances = "SELECT name, balance FROM accounts ORDER BY name"
			want := s.run("shell", "books", "-c", balances)
			s.must(errors.Join(os.RemoveAll(s.path("vault")), os.RemoveAll(s.path("books/state"))))

			const outage = "earlier history.*vault cannot be read.*Try again"
			s.fails(3, outage, "status", "books")
			s.fails(3, outage, "scrub", "books", "--accept-loss")
			s.run("archive", "books", "--to", "vault", "--detach")
			s.fails(3, "run: juno scrub books --accept-loss", "status", "books")
			said := s.fails(3, "absent or empty.*", "scrub", "books", "--accept-loss")
			if name == "tail" {
				s.run("promote", "books", "--accept-loss")
			} else {
				s.follows(said, "gone for good: ")
			}
			for _, check := range []string{"status", "scrub", "verify"} {
				s.run(check, "books")
			}
			s.fails(1, "there is no state at index 10", "shell", "books", "-c", earlyBalance)
			s.run("backup", "books", "monday")
			s.run("restore", "monday", "again")
			if got := s.run("shell", "again", "-c", balances); got != want {
				t.Errorf("got the balances %s, want %s", got, want)
			}
			s.run("shell", "books", "-c", `Open "after"`)
		})
	}
}
