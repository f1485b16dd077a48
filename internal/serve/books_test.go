package serve

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno/datadir"
	"juno/internal/test/testcluster"
	"juno/internal/test/testenv"
)

const (
	tillBalance = "SELECT balance FROM accounts WHERE name = 'till' AND currency = 'USD'"
	form        = "application/x-www-form-urlencoded"
)

func invoice(id string, amount int) string {
	return fmt.Sprintf("INSERT INTO transfers (source, target, amount, currency, reference, "+
		"payment_id) VALUES ('shop', 'till', %d, 'USD', '%s', '%[2]s')", amount, id)
}

func TestNothingCrossesBetweenBooks(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	h := newHosted(t, "north", "south").start()
	north, south := h.furnish("north"), h.furnish("south")
	for name, amount := range map[string]int{"north": 100, "south": 7} {
		h.want(h.sql(h.session(name), invoice("INV-1", amount)+" ON CONFLICT DO NOTHING"), "[]")
		post := fmt.Sprintf(`POST /%s/v1/commands {"text":"transfer(shop->till, %d USD)"}`, name,
			amount)
		for range 2 {
			h.want(h.ask(name, post, "Idempotency-Key", "k"), "200")
		}
	}
	h.want(h.sql(north, tillBalance), "[[200")
	h.want(h.sql(south, tillBalance), "[[14")
	h.want(h.sql(south, "SELECT current_database()"), "[[south]]")
	h.want(h.sql(north, invoice("INV-secret", 1)), "[]")
	h.want(h.ask("north", "GET /north/v1/entries"), "200", "INV-secret")
	h.want(h.ask("south", "GET /south/v1/entries"), "200", "INV-1", "!INV-secret")

	// Both tokens are monitors, and have one name.
	h.want(h.sql(north, "BEGIN; "+lockAccount("shop")), "[")
	h.want(h.sql(south, "BEGIN; "+lockAccount("shop")+"; COMMIT"), "[]")
	h.want(h.sql(h.session("north"), "BEGIN; "+lockAccount("shop")), "55P03")
	h.want(h.sql(south, "SELECT count(*) FROM pg_locks"), "[[0]]")
	h.want(h.sql(south, fmt.Sprintf("SELECT pg_terminate_backend(%d), (SELECT count(*) FROM "+
		"pg_stat_activity WHERE pid = %[1]d)", north.PID())), "[[f 0]]")
	h.want(h.sql(north, "COMMIT"), "[]")

	sessions := map[string]*pgconn.PgConn{"north": north, "south": south}
	ended := map[string]<-chan string{}
	for name, conn := range sessions {
		ended[name] = later(func() string { return h.sql(conn, endless) })
	}
	for name, conn := range sessions { // the second still runs after the first was canceled
		watcher := h.session(name)
		h.await("[[1]]", func() string {
			return h.sql(watcher, "SELECT count(*) FROM pg_stat_activity "+
				"WHERE state = 'active' AND query LIKE 'WITH RECURSIVE%'")
		})
		h.await("57014", func() string {
			h.must(conn.CancelRequest(t.Context()))
			select {
			case state := <-ended[name]:
				return state
			default:
				return ""
			}
		})
	}

	h.want(h.ask("south", "GET /south/metrics"), "200", `juno_head_index{book="south"}`, "!north",
		"!go_goroutines", "!juno_query_memory_bytes")
	h.want(h.ask("south", "GET /metrics"), "401")
	h.want(h.ask("operator", "GET /metrics"), "200", `juno_book_open{book="north"} 1`,
		`juno_head_index{book="south"}`, "go_goroutines", "juno_query_memory_bytes")
	h.want(h.ask("operator", "GET /north/v1/head"), "401")
	for _, event := range []string{"write", "read", "login"} {
		h.awaitLog("book=south event=" + event + " token=app")
	}

	signedIn := h.ask("", "POST /north/token token="+secret("north"), "Content-Type", form)
	h.want(signedIn, "303", "Location:[/north/]", "; Path=/north/;")
	_, session, _ := strings.Cut(signedIn, "juno-book-north=")
	session, _, _ = strings.Cut(session, ";")
	for book, status := range map[string]string{"north": "200", "south": "401"} {
		h.want(h.ask("", "GET /"+book+"/journal", "Cookie",
			fmt.Sprintf("juno-book-north=%s; juno-book-south=%[1]s", session)), status)
	}
}

func TestUnknownBookIsAWrongToken(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	h := newHosted(t, "north", "south").start()
	for _, request := range []string{
		"GET /?", "GET /?/", "GET /?/v1/head", "POST /?/v1/query {}", "PUT /?/v1/head",
		"GET /?/livez", "GET /?/readyz", "GET /?/metrics", "GET /?/openapi.json", "GET /?/nothing",
		"GET /?/static/site.css", "POST /?/token token=" + secret("south"), "POST /?/sign-out",
		"GET /?/../south/v1/head", "GET /?/%2e%2e/south/v1/head", "GET /?//v1/head",
	} {
		for _, name := range []string{"", "south"} {
			for _, accept := range []string{"*/*", "text/html"} {
				ask := func(book string) string {
					answer := h.ask(name, strings.Replace(request, "?", book, 1), "Accept", accept,
						"Content-Type", form)
					return strings.ReplaceAll(answer, book, "?")
				}
				if known, unknown := ask("north"), ask("zzzzz"); known != unknown {
					t.Errorf("%s: a book answers\n%s\nand no book\n%s", request, known, unknown)
				} else if strings.Contains(known, "Juno-Head:") {
					t.Errorf("%s: %s", request, known)
				}
			}
		}
	}
	h.want(h.ask("south", "GET /north/v1/head"), "401")
	for _, path := range []string{"/..%2fsouth/v1/head", "/%2e%2e/v1/head", "/", "/.operators/"} {
		h.want(h.ask("south", "GET "+path), "404")
	}
	h.want(h.ask("", "GET /readyz"), "200")
	for _, database := range []string{"north", "zzzzz", "..%2Fsouth"} {
		if _, err := h.connect(database, "south"); stateOf(err) != "28P01" {
			t.Errorf("the database %s: %v", database, err)
		}
	}
}

func TestBooksComeAndGo(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	h := newHosted(t).start()
	h.add("north", "north")
	h.awaitHead("200", "north", "north")
	first := h.furnish("north")
	h.want(h.sql(first, invoice("a", 5)), "[]")

	h.must(os.Rename(h.path("north", "tokens"), h.path("north", "tokens.off")))
	h.awaitLog("book=north event=book_closed")
	h.want(h.ask("north", "GET /north/v1/head"), "401")
	h.want(h.sql(first, "SELECT 1"), "57P01")
	h.must(exec.Command(testenv.Juno(t), "shell", h.path("north"), "-c",
		"transfer(shop->till, 1 USD)").Run())
	h.must(os.Rename(h.path("north", "tokens.off"), h.path("north", "tokens")))
	h.awaitHead("200", "north", "north")
	h.want(h.sql(h.session("north"), tillBalance), "[[6")

	// Another ledger takes the name between two polls, and the first is moved while it is open.
	h.add(".next", "other")
	h.must(os.Rename(h.path("north"), h.path(".old")))
	h.must(os.Rename(h.path(".next"), h.path("north")))
	h.await("200", func() string {
		head := h.ask("other", "GET /north/v1/accounts")
		h.want(head, "", "!till")
		return head
	})
	h.want(h.ask("north", "GET /north/v1/head"), "401")
	// The first may as well be a stale copy, or the wrong backup, until the operator releases it.
	moved, err := datadir.Open(h.path(".old"))
	h.must(err)
	h.must(os.Rename(h.path(".old"), h.path("west")))
	h.awaitHead("503", "west", "north")
	h.awaitLog("west has the ledger of the book north")
	h.must(os.Remove(h.path(".served", moved.Genesis.ID().String())))
	h.awaitHead("200", "west", "north")
	h.want(h.ask("north", "GET /west/v1/accounts/till"), "200", `"6`)
	h.must(h.gateway.Stop())
	for _, name := range []string{"north", "west"} {
		if out, err := exec.Command(testenv.Juno(t), "verify", h.path(name)).Output(); err != nil {
			t.Errorf("%s: %v: %s", name, err, out)
		}
	}
}

// The names of the copy and the link come first, and a restart must not prefer them.
func TestCopyOfABookIsNotServed(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	h := newHosted(t, "north")
	h.must(os.CopyFS(h.path(".copy"), os.DirFS(h.path("north"))))
	h.start().furnish("north")
	h.must(os.Rename(h.path(".copy"), h.path("a-copy")))
	h.must(os.Symlink("north", h.path("a-link")))
	for starts := 1; starts <= 2; starts++ {
		for _, name := range []string{"a-copy", "a-link"} {
			h.awaitLog("book=" + name + ` event=book_failed why="the book north has the same`)
			h.awaitHead("503", name, "north")
		}
		h.awaitHead("200", "north", "north")
		h.must(h.gateway.Stop())
		h.must(os.Remove(h.log))
		h.start()
	}
}

func TestFailedBookStopsNoOther(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	h := newHosted(t, "sound", "locked", "damaged", "mistyped")
	dir, err := datadir.Open(h.path("locked"))
	h.must(err)
	lock, err := dir.Lock()
	h.must(err)
	h.must(os.WriteFile(h.path("damaged", "genesis"), []byte("x"), 0o600))
	h.must(os.WriteFile(h.path("mistyped", "tokens"), []byte("x"), 0o600))
	h.start().furnish("sound")
	for _, name := range []string{"locked", "damaged"} {
		h.awaitLog("book=" + name + " event=book_failed")
		h.want(h.ask(name, "GET /"+name+"/v1/head"), "503")
		h.want(h.ask(name, "GET /"+name+"/journal", "Accept", "text/html"), "503", "not open")
		h.want(h.ask("sound", "GET /"+name+"/v1/head"), "401")
		if _, err := h.connect(name, name); stateOf(err) != "57P03" {
			t.Errorf("%s: %v", name, err)
		}
	}
	h.want(h.ask("operator", "GET /metrics"), "200", `juno_book_open{book="locked"} 0`,
		`juno_book_open{book="mistyped"} 1`)
	h.want(h.ask("mistyped", "GET /mistyped/v1/head"), "401")
	testcluster.Await(t, "the metric of the token file", func() bool {
		metrics := h.ask("operator", "GET /metrics")
		return strings.Contains(metrics, `juno_token_file_invalid{book="mistyped"} 1`)
	})
	h.must(lock.Close())
	h.awaitHead("200", "locked", "locked")
}

func TestBooksBeyondTheOpenFilesWait(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "prlimit")
	t.Parallel()
	if got := cap(newBookSet("", nil, Options{}, 1<<20).capacity); got != booksMax {
		t.Errorf("the limit with many files is %d", got)
	}
	h := newHosted(t, "a", "b").start("prlimit", fmt.Sprint("--nofile=", 2*filesPerBook))
	h.add("c", "c")
	h.awaitLog("its limit of 2 books")
	h.furnish("a")
	h.want(h.ask("c", "GET /c/v1/head"), "503")
	h.must(os.Remove(h.path("b", "tokens")))
	h.awaitHead("200", "c", "c")
}

// payAll pays into some books until stop is called, which returns the acknowledged payments.
func (h *hosted) payAll(names ...string) (stop func() map[string][]string) {
	var stopped atomic.Bool
	var payers sync.WaitGroup
	var mu sync.Mutex
	paid := map[string][]string{}
	for i := range 4 * len(names) {
		name := names[i%len(names)]
		conn := h.session(name)
		payers.Go(func() {
			for n := 0; !stopped.Load(); n++ {
				id := fmt.Sprint("p", conn.PID(), "-", n)
				if h.sql(conn, invoice(id, 1)) != "[]" {
					return
				}
				mu.Lock()
				paid[name] = append(paid[name], id)
				mu.Unlock()
			}
		})
	}
	testcluster.Await(h, "payments", func() bool {
		mu.Lock()
		defer mu.Unlock()
		for _, name := range names {
			if len(paid[name]) < 50 {
				return false
			}
		}
		return true
	})
	return func() map[string][]string {
		stopped.Store(true)
		payers.Wait()
		return paid
	}
}

// TestBooksKeepAcknowledgedPayments ends the gateway under load. After SIGTERM no payment is made
// that was not acknowledged either. Deadlines fire although nobody asks.
func TestBooksKeepAcknowledgedPayments(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	for _, signal := range []syscall.Signal{syscall.SIGKILL, syscall.SIGTERM} {
		names := []string{"a", "b", "c"}
		h := newHosted(t, names...).start()
		for _, name := range names {
			h.want(h.sql(h.furnish(name), `CALL Post ref "later" pending for 2 seconds `+
				`then capture debit "shop" 1000000 USD, credit "till" 1000000 USD`), "[")
		}
		stop := h.payAll(names...)
		h.must(h.gateway.Signal(signal))
		_ = h.gateway.Wait()
		paid := stop()
		h.start()
		for _, name := range names {
			h.awaitHead("200", name, name)
			h.await("200", func() string { // the files, since a request could make it fire
				out, _ := exec.Command(testenv.Juno(t), "shell", h.path(name), "-c",
					"SELECT 200 FROM transfers WHERE amount = 1000000", "--format", "csv").Output()
				return strings.TrimPrefix(string(out), "200\n")
			})
			ids := h.sql(h.session(name), "SELECT payment_id FROM transfers WHERE amount = 1")
			for _, id := range paid[name] {
				h.want(ids, "[", "["+id+"]")
			}
			made := strings.Count(ids, "[p")
			if signal == syscall.SIGTERM && made != len(paid[name]) {
				t.Errorf("%s has %d payments, and has acknowledged %d", name, made, len(paid[name]))
			}
		}
	}
}

func TestRunawayQueriesFailNoOtherBook(t *testing.T) {
	testenv.Long(t)
	testenv.Need(t, "prlimit")
	h := newHosted(t, "north", "south").start("prlimit", "--data=1073741824")
	north, south := h.furnish("north"), h.furnish("south")
	h.want(h.sql(north, "INSERT INTO transfers (source, target, amount, currency, reference) "+
		"SELECT 'shop', 'till', i, 'USD', 'order-' || i FROM generate_series(1, 2000) i"), "[]")
	var readers sync.WaitGroup
	t.Cleanup(readers.Wait)
	for i := range 30 {
		conn, text := h.session("north"), []string{
			endless, "SELECT count(DISTINCT t.amount || j.reference) FROM transfers t, journal j",
			"SELECT length(string_agg(t.reference || j.reference, '')) FROM transfers t, journal j",
		}[i%3]
		readers.Go(func() {
			for t.Context().Err() == nil && !conn.IsClosed() {
				h.sql(conn, text)
			}
		})
	}
	for i := range 100 {
		h.want(h.sql(south, "BEGIN; "+invoice(fmt.Sprint("r", i), 1)+"; COMMIT"), "[]")
		h.want(h.sql(south, "SELECT count(*) FROM transfers"), fmt.Sprintf("[[%d]]", i+1))
	}
	h.gateway.Kill()
}
