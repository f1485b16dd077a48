package gateway

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"juno"
)

const (
	cent       = "transfer(alice->bob, 0.01 USD)"
	countCents = "SELECT count(*) FROM transfers WHERE amount = 0.01"
)

// Four processes of four threads each begin under the same number, with the same text.
func TestClientsShareAKey(t *testing.T) {
	needClients(t)
	const each = 40
	s := newSite(t, Options{})
	var workers []library
	for _, language := range []string{"python", "python", "typescript", "typescript"} {
		workers = append(workers, newDriver(t, language).open(s, s, true))
	}
	outcomes := make([][]told, len(workers))
	var wg sync.WaitGroup
	for i, w := range workers {
		wg.Go(func() {
			result, exception := w.try("send_concurrently", cent, 4, each)
			if err := json.Unmarshal(result, &outcomes[i]); err != nil {
				t.Error(exception, err)
			}
		})
	}
	wg.Wait()
	entries := map[int]bool{}
	for _, o := range slices.Concat(outcomes...) {
		entries[o.Index] = true
		if o.Status != statusApplied {
			t.Errorf("%+v", o)
		}
	}
	if want, paid := each*len(workers), s.count(countCents); paid != want || len(entries) != want {
		t.Errorf("%d calls made %d payments, and were told of %d", want, paid, len(entries))
	}
}

// twins returns two workers whose next request number is the same.
func twins(d *driver, s *site, second http.Handler) (a, b library) {
	a, b = d.open(s, s, true), d.open(s, second, true)
	var unused string
	a.get(&unused, "sign", cent) // Python asks for its first number only now
	b.get(&unused, "sign", cent)
	return a, b
}

func TestClientsNumberTaken(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, first := range []string{cent, "transfer(alice->bob, 1 USD)"} {
			// The answers about the taken number are lost twice, or not at all.
			for _, statuses := range [][]int{nil, {0, 504}} {
				s := newSite(t, Options{})
				a, b := twins(d, s, &loser{s, statuses})
				one, other := a.applied("send", first), b.applied("send", cent)
				if other.Index != one.Index+1 || other.Replayed || s.count(countCents) == 0 {
					t.Errorf("after %s and %v: %+v", first, statuses, other)
				}
			}
		}
		s := newSite(t, Options{})
		a, b := twins(d, s, s)
		var payload string
		b.get(&payload, "sign", cent)
		a.applied("send", cent)
		b.fails("NumberUsed", "submit", payload)
		if paid := s.count(countCents); paid != 1 {
			t.Errorf("%d payments, want 1", paid)
		}
	})
}

func TestClientsIdleWorker(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		idle := d.open(s, s, true)
		idle.applied("send", cent)
		_, err := s.alice.SubmitEachAt(t.Context(), 10_000, []string{cent}, juno.Single, nil)
		must(t, err)
		if idle.applied("send", cent); s.count(countCents) != 3 {
			t.Errorf("%d payments, want 3", s.count(countCents))
		}
	})
}

// conflicts answers the first commands with a conflict, and keeps the bodies of all.
type conflicts struct {
	*site
	says   *problem
	first  int32
	seen   atomic.Int32
	bodies sync.Map
}

func (c *conflicts) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path != "/v1/commands" {
		c.site.ServeHTTP(w, r)
		return
	}
	var body bytes.Buffer
	_, _ = body.ReadFrom(r.Body)
	c.bodies.Store(body.String(), true)
	if c.seen.Add(1) <= c.first {
		refuse(w, c.says)
		return
	}
	again := httptest.NewRequest(r.Method, "http://"+r.Host+r.URL.Path, &body)
	again.Header = r.Header
	c.site.ServeHTTP(w, again)
}

func TestClientsSignAgainOnlyAfterAFinalConflict(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		const signedMax = 64
		const text = `Post ref "r" debit "alice" 1 USD, credit "bob" 1 USD`
		for _, c := range []struct {
			says              *problem
			conflicts, signed int32
			exception         string
		}{
			{&saysTaken, 2, 1, ""},
			{&saysTooOld, signedMax - 1, signedMax, ""},
			{&saysTooOld, signedMax, signedMax, "NumberTooOld"},
		} {
			h := &conflicts{site: newSite(t, Options{}), says: c.says, first: c.conflicts}
			if l := d.open(h.site, h, true); c.exception == "" {
				l.applied("send", text)
			} else {
				l.fails(c.exception, "send", text)
			}
			var signed int32
			for range h.bodies.Range {
				signed++
			}
			if signed != c.signed {
				t.Errorf("%d times %q: signed %d times, want %d", c.conflicts, c.says.Title, signed,
					c.signed)
			}
		}
	})
}

// pythonOnly checks what only Python has: Decimal, dates, and request numbers of the caller.
const pythonOnly = `
import datetime, juno
from decimal import Decimal
from fractions import Fraction
ledger = juno.Ledger("http://127.0.0.1:7180", key="books/keys/alice.key")
for amount in ("1", "1", "2"):
    ledger.next = 1001
    try:
        outcome = ledger.send(f"transfer(alice->bob, {amount} USD)")
        print(outcome["request"], outcome.get("replayed"), len(ledger.prove(outcome)) > 0)
    except juno.Problem as err:
        print(err.status)
ledger.next = 0
day = datetime.date(2026, 1, 31)
ledger.post([juno.debit("alice", Decimal("1.2E+1"), "USD"),
             juno.credit("bob", Fraction(12), "USD")], date=day)
print(ledger.query("SELECT count(*) FROM transfers WHERE amount = ?", Decimal("12.500")))
print(ledger.query("SELECT count(*) FROM journal WHERE date = ?", day))
print(ledger.query("SELECT count(*) FROM log WHERE committed_at > ?",
                   datetime.datetime(2020, 1, 1, tzinfo=datetime.UTC)))
last = datetime.datetime.fromisoformat(ledger.query("SELECT max(committed_at) FROM log")[0][0])
after = last + datetime.timedelta(microseconds=1)
for prefix in ("", "SET STATEMENT dialect = 'postgres' FOR "):
    print(ledger.query(prefix + "SELECT count(*) + $1 FROM log WHERE committed_at < $2", 0, after))
print(ledger.query("SELECT ? + 30", day))
print(repr(juno.debit("a", "2%6", "XXX").amount),
      juno.debit("a", Decimal("0." + "1" * 40), "X").amount)
for amount in (0.5, True, Decimal("NaN"), Decimal("1E+999999999"), Decimal("1E+1000")):
    try:
        juno.debit("alice", amount, "USD")
    except (TypeError, ValueError) as err:
        print(type(err).__name__)
`

func TestClientsPythonValues(t *testing.T) {
	needClients(t)
	s := newSite(t, Options{})
	got := runClient(t, "python", clients[0].run, serveBooks(s, s).Replace(pythonOnly))
	const want = "/v1/requests/alice/1001 None True\n/v1/requests/alice/1001 True True\n409\n" +
		"[[1]]\n[[1]]\n[[8]]\n[[8]]\n[[8]]\n[['2026-03-02']]\n" +
		"Fraction(1, 3) 0.1111111111111111111111111111111111111111\n" +
		"TypeError\nTypeError\nValueError\nValueError\nValueError\n"
	if got != want {
		t.Errorf("it prints\n%s\nwant\n%s", got, want)
	}
}

func TestClientsPayWithOneRequest(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		var requests atomic.Int32
		l := d.open(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			requests.Add(1)
			s.ServeHTTP(w, r)
		}), true)
		post := func(reference string) int32 {
			l.applied("post", pay("alice", "bob", "0.01"), named{"reference": reference})
			return requests.Swap(0)
		}
		post("first")
		if got := post("second"); got != 1 {
			t.Errorf("a payment takes %d requests", got)
		}
		_, err := s.alice.SubmitEachAt(t.Context(), 10_000, []string{cent}, juno.Single, nil)
		must(t, err)
		post("under an outdated number")
		s.wantCell("4", countCents)
	})
}
