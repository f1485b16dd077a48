package main

import (
	"bytes"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/sys/launch"
	"juno/internal/test/testenv"
)

// sourceSite has a generated ledger in books, and the same history in each kind of source.
type sourceSite struct {
	site
	ledger string // its hash
}

var packedSources = []string{"books.juno", "archive"}

func newSourceSite(t *testing.T) sourceSite {
	s := sourceSite{site: newSite(t)}
	s.must(os.Mkdir(s.path("tmp"), 0o777))
	s.env = append(os.Environ(), "TMPDIR="+s.path("tmp"))
	s.create("books")
	script, random := "Open \"sales\" kind income\n", rand.New(rand.NewPCG(1, 2))
	for i := range 60 {
		script += map[int]string{20: "BEGIN;\n", 30: "COMMIT;\n"}[i]
		script += fmt.Sprintf(`Post ref "r%d" date 2026-%02d-15 memo "sale" debit "cash" %d USD, `+
			`credit %q %[3]d USD`+"\n", i, 1+random.IntN(12), 1+random.IntN(99),
			[]string{"shop", "sales"}[random.IntN(2)])
	}
	script += `Post ref "hold" pending for 99 days debit "cash" 9 USD, credit "shop" 9 USD` + "\n"
	s.must(os.WriteFile(s.path("script"), []byte(script), 0o666))
	s.run("shell", "books", "-f", "script")
	s.run("backup", "books", "backup")
	s.run("snapshot", "export", "books", "books.juno", "--whole")
	s.run("archive", "books", "--to", "archive")
	s.ledger = strings.Fields(s.run("genesis", "books"))[1]
	return s
}

// readingCalls has a call of each reading subcommand, without its source. OUT stands for a new file
// or folder.
var readingCalls = [][]string{
	{"audit", "--from", "2026-01-01", "--to", "2026-12-31", "-o", "OUT"},
	{"dataset", "--to", "OUT"},
	{"diff", "--since", "10", "--at", "40", "--why"},
	{"export", "--format", "ledger", "-"},
	{"export", "--query", "SELECT * FROM balances(:day)", "--arg", "day=2026-06-30", "OUT"},
	{"genesis"},
	{"log"},
	{"receipt", "r25"},
	{"shell", "-c", "SELECT * FROM postings ORDER BY log_index, op", "-c", `\tx r7`},
	{"status"},
}

// try runs a call on a source, and returns what it has printed and written, and its exit code.
func (s sourceSite) try(source string, call []string, flags ...string) (
	files map[string]string, stderr string, code int,
) {
	words := slices.Concat(call[:1], []string{source}, call[1:], flags)
	var out, errs bytes.Buffer
	cmd := s.command(words...)
	cmd.Stdout, cmd.Stderr = &out, &errs
	_ = cmd.Run() // The exit code is returned.
	files = map[string]string{"stdout": out.String()}
	_ = fs.WalkDir(os.DirFS(s.dir), "OUT", func(name string, _ fs.DirEntry, _ error) error {
		if b, err := os.ReadFile(s.path(name)); err == nil {
			files[name] = string(b)
		}
		return nil
	})
	s.must(os.RemoveAll(s.path("OUT")))
	if left, _ := os.ReadDir(s.path("tmp")); len(left) > 0 {
		s.t.Errorf("juno %v has left %s in TMPDIR", words, left[0].Name())
	}
	return files, errs.String(), cmd.ProcessState.ExitCode()
}

// aboutOneNode matches the lines that describe a directory or need its key, and not the ledger.
var aboutOneNode = regexp.MustCompile(
	`(?m)^(to check it:|node |role |term |copy |archive |last archive|history ).*\n`)

// withoutSignatures removes from the output of a call what depends on a node's key.
func (s sourceSite) withoutSignatures(command string, files map[string]string) map[string]string {
	maps.DeleteFunc(files, func(name, _ string) bool {
		return strings.HasSuffix(name, ".json") || name == "OUT/README.txt" || name == "OUT/LOCK"
	})
	files["stdout"] = aboutOneNode.ReplaceAllString(files["stdout"], "")
	if command == "status" { // Its first column is as wide as the lines that were removed.
		files["stdout"] = strings.Join(strings.Fields(files["stdout"]), " ")
	}
	if command == "receipt" {
		r, err := juno.ParseReceipt([]byte(files["stdout"]))
		s.must(err)
		files["stdout"] = fmt.Sprint(r.Genesis.ID(), r.Entry)
	}
	return files
}

// TestEverySourceGivesTheDirectorysOutput runs every reading subcommand on every kind of source.
func TestEverySourceGivesTheDirectorysOutput(t *testing.T) {
	testenv.Slow(t)
	s := newSourceSite(t)
	tested := []string{"gateway"} // by TestGatewayOnAnExport
	for _, call := range readingCalls {
		tested = append(tested, call[0])
		var want map[string]string
		for _, source := range append([]string{"books", "backup"}, packedSources...) {
			got, stderr, code := s.try(source, call, "--ledger", s.ledger)
			if code != 0 || strings.Contains(stderr, "juno-read-") {
				t.Fatalf("juno %v on %s: exit code %d: %s", call, source, code, stderr)
			}
			if got = s.withoutSignatures(call[0], got); want == nil {
				want = got
			}
			if len(got) != len(want) || len(got) == 1 && got["stdout"] == "" {
				t.Errorf("juno %v on %s: %d files, want %d", call, source, len(got), len(want))
			}
			for name := range want {
				if got[name] != want[name] {
					t.Errorf("juno %v on %s: %s is\n%.2000s\nwant\n%.2000s", call, source, name,
						got[name], want[name])
				}
			}
		}
	}
	if tested = slices.Compact(slices.Sorted(slices.Values(tested))); !slices.Equal(tested,
		sourceReaders) {
		t.Errorf("tested are %v, want %v", tested, sourceReaders)
	}
}

// TestWrongSourceGivesNoRow gives every reading subcommand another ledger, and a changed export.
func TestWrongSourceGivesNoRow(t *testing.T) {
	testenv.Slow(t)
	s := newSourceSite(t)
	export, err := os.ReadFile(s.path("books.juno"))
	s.must(err)
	export[len(export)/2] ^= 1
	s.must(os.WriteFile(s.path("changed.juno"), export, 0o666))
	s.must(os.WriteFile(s.path("head.juno"), export[1:], 0o666))
	s.must(os.WriteFile(s.path("empty.juno"), nil, 0o666))
	other := strings.Repeat("ab", juno.HashBytes)
	pins := map[string]string{
		"books": other, "books.juno": other, "archive": other, "changed.juno": s.ledger,
		"head.juno": s.ledger, "empty.juno": s.ledger,
	}
	gateway := []string{"gateway", "--listen", "127.0.0.1:0"}
	for _, call := range append([][]string{gateway}, readingCalls...) {
		for source, pin := range pins {
			files, stderr, code := s.try(source, call, "--ledger", pin)
			if code != 3 || len(files) > 1 || files["stdout"] != "" {
				t.Errorf("juno %v on %s: exit code %d, want 3 and no output: %.200q\n%s", call,
					source, code, files, stderr)
			}
		}
	}
}

// TestSourceSaysWhatItLacks reads an export without history, and asks one for signatures.
func TestSourceSaysWhatItLacks(t *testing.T) {
	testenv.Slow(t)
	s := newSourceSite(t)
	s.run("audit", "books.juno", "--from", "2026-01-01", "--to", "2026-12-31", "-o", "year")
	s.run("snapshot", "export", "books", "state.juno")
	s.run("dataset", "books.juno", "--to", "data")
	_, stderr, code := s.try("state.juno", []string{"dataset", "--to", "none"})
	if _, err := os.Stat(s.path("none")); err == nil || code != 1 {
		t.Errorf("a dataset without history: exit code %d, folder: %v: %s", code, err, stderr)
	}
	for _, c := range []struct {
		source, call, want string
		code               int
	}{
		{"state.juno", "log", "--whole", 0},
		{"state.juno", "audit --from 2026-01-01 --to 2099-12-31 -o OUT", "--whole", 1},
		{"books.juno", "audit --from 2026-01-01 --to 2026-12-31 -o OUT", "no receipts", 0},
		{"books", "audit --after year --to 2027-12-31 -o OUT", "no receipts", 1},
		{"books.juno", "status", "only for reading", 0},
		{"year", "verify --unpinned", "no receipts", 3},
		{"year", "verify --against books.juno --ledger " + s.ledger, "every file is what", 0},
		{"data", "verify --unpinned", "nothing wrong was found", 3},
		{"state.juno", "verify --unpinned", "--whole", 0},
		{"books.juno", "log", "is an export that ends with entry", 0},
		{"archive", "log", "is not pinned", 0},
		{"books.juno", "receipt r7", "but not its result", 0},
		{"books.juno", "receipt 99999", "books.juno has no entry 99999", 1},
		{"books.juno", "receipt --query VALUES(1)", "no key of a voter", 1},
		{"books.juno", "gateway --sign-as bank", "only for reading", 2},
		{"books.juno", "dataset --follow --to OUT", "only once", 2},
	} {
		files, stderr, code := s.try(c.source, strings.Fields(c.call))
		if code != c.code || !strings.Contains(files["stdout"]+stderr, c.want) {
			t.Errorf("juno %s on %s: exit code %d, want %d and %q: %s", c.call, c.source, code,
				c.code, c.want, stderr)
		}
	}
}

// TestCopyRefusesATimeAfterItsEnd asks for a time before which the original has got another entry.
// However long ago that time is, the reader's clock cannot show that the copy is complete.
func TestCopyRefusesATimeAfterItsEnd(t *testing.T) {
	testenv.Slow(t)
	s := newSourceSite(t)
	s.run("shell", "books", "-c", `Post ref "later" debit "cash" 5 USD, credit "sales" 5 USD`)
	at := strings.Fields(s.run("shell", "books", "--format", "csv", "-c",
		"SELECT committed_at FROM journal WHERE reference = 'later'"))[1]
	for _, source := range append([]string{"backup"}, packedSources...) {
		for _, call := range [][]string{
			{"shell", "-c", "SELECT balance FROM accounts AS OF TIMESTAMP '" + at + "'"},
			{"diff", "--since", "10", "--at", at},
			{"export", "--table", "accounts", "--as-of", at, "-"},
		} {
			files, stderr, code := s.try(source, call)
			if code == 0 || files["stdout"] != "" || !strings.Contains(stderr, "this copy ends") {
				t.Errorf("juno %v on %s: exit code %d: %q %s", call, source, code, files, stderr)
			}
		}
		s.run("shell", source, "-c", "SELECT balance FROM accounts AS OF now()")
	}
}

// TestClosedPipeLeavesNoCopy closes the output early, as head does.
func TestClosedPipeLeavesNoCopy(t *testing.T) {
	testenv.Slow(t)
	s := newSourceSite(t)
	for _, call := range [][]string{
		{"log", "books.juno"},
		{"shell", "books.juno", "-c", "TABLE postings"},
		{"export", "books.juno", "--table", "postings", "-"},
	} {
		reading, writing, err := os.Pipe()
		s.must(err)
		s.must(reading.Close())
		cmd := s.command(call...)
		cmd.Stdout = writing
		_ = cmd.Run() // The exit code is compared below.
		s.must(writing.Close())
		left, _ := os.ReadDir(s.path("tmp"))
		if code := cmd.ProcessState.ExitCode(); code != 141 || len(left) > 0 {
			t.Errorf("juno %v: exit code %d, want 141; it has left %v", call, code, left)
		}
	}
}

// TestAuditContinuesAFolderWithoutReceipts wants the files of a signed chain, with an entry that
// was backdated between its two packages.
func TestAuditContinuesAFolderWithoutReceipts(t *testing.T) {
	testenv.Slow(t)
	s := newSourceSite(t)
	s.run("audit", "books", "--from", "2026-01-01", "--to", "2026-06-30", "-o", "signed")
	s.run("audit", "books.juno", "--from", "2026-01-01", "--to", "2026-06-30", "-o", "half")
	s.run("shell", "books", "-c",
		`Post ref "late" date 2026-03-01 debit "cash" 7 USD, credit "sales" 7 USD`)
	s.run("snapshot", "export", "books", "later.juno", "--whole")
	next := func(source, after string) (map[string]string, string, int) {
		files, stderr, code := s.try(source,
			[]string{"audit", "--after", after, "--to", "2026-12-31", "-o", "OUT"})
		return s.withoutSignatures("audit", files), stderr, code
	}
	want, _, _ := next("books", "signed")
	if !strings.Contains(want["OUT/backdated_entries.csv"], "late") {
		t.Fatalf("the signed package lacks the backdated entry: %q", want)
	}
	for _, after := range []string{"half", "signed"} {
		if got, stderr, code := next("later.juno", after); code != 0 || !maps.Equal(got, want) {
			t.Errorf("after %s: exit code %d: %s\n%q\nwant\n%q", after, code, stderr, got, want)
		}
	}
	s.must(os.WriteFile(s.path("half/closing_balances.csv"), []byte("account\n"), 0o666))
	if got, stderr, code := next("later.juno", "half"); code == 0 || len(got) > 1 ||
		!strings.Contains(stderr, "closing_balances.csv") {
		t.Errorf("after a changed folder: exit code %d, %d files: %s", code, len(got), stderr)
	}
}

// TestPackagesWithoutReceiptsPassTheSameChecks wants the verdicts and the warnings that signed
// packages get, after an entry was backdated into the first quarter.
func TestPackagesWithoutReceiptsPassTheSameChecks(t *testing.T) {
	testenv.Slow(t)
	s := newSourceSite(t)
	for kind, source := range map[string]string{"s": "books", "u": "books.juno"} {
		s.run("audit", source, "--from", "2026-01-01", "--to", "2026-03-31", "-o", kind+"1")
		s.run("audit", source, "--after", kind+"1", "--to", "2026-06-30", "-o", kind+"2")
		s.run("audit", source, "--after", kind+"2", "--to", "2026-09-30", "-o", kind+"3")
	}
	for ledger, export := range map[string]string{"books": "later.juno", "fork": "fork.juno"} {
		if ledger == "fork" {
			s.run("restore", "books.juno", "fork", "--sandbox")
		}
		s.run("shell", ledger, "-c",
			`Post ref "late" date 2026-03-01 debit "cash" 7 USD, credit "sales" 7 USD`)
		s.run("snapshot", "export", ledger, export, "--whole")
	}
	s.run("audit", "later.juno", "--from", "2026-01-01", "--to", "2026-03-31", "-o", "new")
	verify := func(paths string, flags ...string) (string, int) {
		words := strings.Fields(paths)
		files, stderr, code := s.try(words[0], append([]string{"verify"}, words[1:]...),
			append([]string{"--against", "later.juno", "--ledger", s.ledger}, flags...)...)
		return files["stdout"] + stderr, code
	}
	// ofTheKind matches what depends on the kind of a package: its name, and why it is proven.
	ofTheKind := regexp.MustCompile(`(?m)^because .*|^BAD  \w+|^ *"unsigned": true,\n`)
	for _, c := range []struct {
		paths, want string
		code        int
	}{
		{"u1", "warning: net income of 2026-01-01 to 2026-03-31 was", 0},
		{"u1 --format=json", `"change": "7"`, 0},
		{"u1 u2 u3", "the 3 packages are of one history", 0},
		{"u1 s2 u3", "the 3 packages are of one history", 0},
		{"u1 u3", "does not continue", 3},
		{"u2 u1", "does not continue", 3},
	} {
		got, code := verify(c.paths)
		signed, _ := verify(strings.ReplaceAll(c.paths, "u", "s"))
		if code != c.code || !strings.Contains(got, c.want) ||
			ofTheKind.ReplaceAllString(got, "") != ofTheKind.ReplaceAllString(signed, "") {
			t.Errorf("%s: exit code %d, want %d and %q:\n%s\nsigned:\n%s", c.paths, code, c.code,
				c.want, got, signed)
		}
	}
	s.must(os.WriteFile(s.path("u3/closing_balances.csv"), []byte("account\n"), 0o666))
	for _, c := range []struct {
		source, call, want string
		code               int
	}{
		{"later.juno", "diff --receipt u1", "income_statement.csv", 0},
		{"u3", "verify --against later.juno --unpinned", "the ledger gives", 3},
		{"new", "verify --against books.juno --unpinned", "with a newer copy", 3},
		{"new", "verify --against fork.juno --unpinned", "another history", 3},
	} {
		files, stderr, code := s.try(c.source, strings.Fields(c.call))
		if got := files["stdout"] + stderr; code != c.code || !strings.Contains(got, c.want) {
			t.Errorf("juno %s on %s: exit code %d, want %d and %q: %s", c.call, c.source, code,
				c.code, c.want, got)
		}
	}
}

var (
	sourcePort = regexp.MustCompile(`postgres(ql)?://\S+`)
	needsANode = regexp.MustCompile(`(?i)quorum|data-receipt|>Now<|back to now`)
)

// serveSource starts a gateway on a source, with both ports.
func (s sourceSite) serveSource(source string) served {
	p := served{log: s.path(source + ".log")}
	var err error
	p.Process, err = launch.Start(s.command("gateway", source, "--ledger", s.ledger,
		"--listen", "127.0.0.1:0", "--pg", "127.0.0.1:0"), p.log)
	s.must(err)
	s.t.Cleanup(p.Kill)
	s.until("the port", func() bool { return sourcePort.MatchString(s.output(p)) })
	p.url = servedAt.FindStringSubmatch(s.output(p))[1]
	return p
}

// An empty table would tell an auditor that nothing has happened.
func TestSourcesWithoutANodeRefuseItsRecords(t *testing.T) {
	testenv.Slow(t)
	const want = "each node keeps"
	s := newSourceSite(t)
	for _, source := range append([]string{"books", "backup"}, packedSources...) {
		p, refuses := s.serveSource(source), source != "books"
		conn, err := pgconn.Connect(t.Context(), sourcePort.FindString(s.output(p)))
		s.must(err)
		for _, table := range []string{"evidence", "denied"} {
			query := "SELECT count(*) FROM " + table
			said, err := s.command("shell", source, "-c", query).CombinedOutput()
			if (err != nil) != refuses || strings.Contains(string(said), want) != refuses {
				t.Errorf("%s of %s: %v: %s", table, source, err, said)
			}
			_, err = conn.Exec(t.Context(), query).ReadAll()
			if strings.Contains(fmt.Sprint(err), want) != refuses {
				t.Errorf("%s of %s on the PostgreSQL port: %v", table, source, err)
			}
			status, body := p.call(http.MethodPost, "/v1/query", `{"sql":"`+query+`"}`)
			if status >= 500 || strings.Contains(body, want) != refuses {
				t.Errorf("%s of %s over HTTP: status %d: %s", table, source, status, body)
			}
		}
		// pg_dump reads every table that the catalog lists.
		listed, err := conn.Exec(t.Context(),
			"SELECT 1 FROM pg_tables WHERE tablename IN ('evidence', 'denied')").ReadAll()
		s.must(err)
		if (len(listed[0].Rows) == 0) != refuses {
			t.Errorf("the catalog of %s lists %d of the tables", source, len(listed[0].Rows))
		}
		s.must(conn.Close(t.Context()))
		seen := s.run("shell", source, "--format", "csv", "-c",
			"SELECT count(last_seen) AS seen FROM nodes")
		if refuses && !strings.Contains(seen, "seen\n0\n") {
			t.Errorf("%s claims to have heard of a node: %s", source, seen)
		}
		status, page := p.call(http.MethodGet, "/evidence", "")
		for _, nothing := range []string{"No command was denied", "No node has contradicted"} {
			if status != http.StatusOK || strings.Contains(page, nothing) == refuses {
				t.Errorf("the page of %s has status %d: %s", source, status, page)
			}
		}
	}
}

func TestGatewayOnAnExportWithoutHistory(t *testing.T) {
	testenv.Slow(t)
	s := newSourceSite(t)
	s.run("snapshot", "export", "books", "state.juno")
	p := s.serveSource("state.juno")
	for _, path := range []string{"/", "/entries", "/find?q=r7x", "/journal"} {
		got, page := p.call(http.MethodGet, path, "")
		if got != http.StatusOK || !strings.Contains(page, "--whole") {
			t.Errorf("%s: status %d, want a page that names --whole: %s", path, got, page)
		}
	}
}

func TestGatewayOnAnExport(t *testing.T) {
	testenv.Slow(t)
	s := newSourceSite(t)
	const query = "SELECT sum(amount) FROM postings WHERE account = 'sales'"
	want := strings.Fields(s.run("shell", "books", "--format", "csv", "-c", query))[1]
	for _, source := range packedSources {
		p := s.serveSource(source)
		for path, text := range map[string]string{
			"/": "ends with entry", "/entries": "r59",
			"/income-statement?from=2026-01-01&to=2026-12-31": "sales",
			"/v1/accounts/sales":                              want,
		} {
			if got, page := p.call(http.MethodGet, path, ""); got != http.StatusOK ||
				!strings.Contains(page, text) || needsANode.MatchString(page) {
				t.Errorf("%s of %s: status %d, want %q in %.500s", path, source, got, text, page)
			}
		}
		for path, c := range map[string]struct{ want, untrue string }{
			"/evidence":  {"cannot show whether", "No command was denied"},
			"/nodes":     {"voter", "observer"},
			"/v1/status": {`"node":null`, "node1"},
		} {
			if _, page := p.call(http.MethodGet, path, ""); !strings.Contains(page, c.want) ||
				strings.Contains(page, c.untrue) {
				t.Errorf("%s of %s: want %q and no %q in %s", path, source, c.want, c.untrue, page)
			}
		}
		conn, err := pgconn.Connect(t.Context(), sourcePort.FindString(s.output(p)))
		s.must(err)
		results, err := conn.Exec(t.Context(), query).ReadAll()
		s.must(err)
		if got := string(results[0].Rows[0][0]); got != want {
			t.Errorf("%s gives %s, want %s", source, got, want)
		}
		if _, err := conn.Exec(t.Context(), `CALL Open "x"`).ReadAll(); err == nil {
			t.Errorf("%s takes a write", source)
		}
		s.must(conn.Close(t.Context()))
		s.must(p.Stop())
		if left, _ := os.ReadDir(s.path("tmp")); len(left) > 0 {
			t.Errorf("the gateway has left %s in TMPDIR", left[0].Name())
		}
	}
}
