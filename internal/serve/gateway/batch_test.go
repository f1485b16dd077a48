package gateway

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// entryOf returns the JSON of a payment from alice to bob. more are further fields with a comma.
func entryOf(amount, more string) string {
	return fmt.Sprintf(`{%s"postings":[{"account":"alice","debit":%q,"currency":"USD"},`+
		`{"account":"bob","credit":%[2]q,"currency":"USD"}]}`, more, amount)
}

func batchOf(entries ...string) string { return `{"entries":[` + strings.Join(entries, ",") + `]}` }

const logLength = "SELECT count(*) FROM log"

func TestBatchAppliesAllOrNone(t *testing.T) {
	s, one := signingSite(t), entryOf("1", "")
	s.expect(batchRoute, batchOf(one, one, entryOf("90", ""), one), 422,
		`"index":10,`)
	s.expect(batchRoute, batchOf(one, entryOf("90", "")), 422,
		`"code":"E-FUNDS","message":"entries[1]: `)
	s.expect(batchRoute, batchOf(entryOf("90", ""), one), 422, `"entry":0}`)
	s.wantCell("12.5", bobBalance)
	s.expect(batchRoute, batchOf(one, one), 200, isApplied+`,"index":19,`)
	s.expect(batchRoute, batchOf(one, one), 200, isApplied+`,"index":22,`)
	s.expect(batchRoute, batchOf(one), 200, isApplied)
	s.wantCell("17.5", bobBalance)
}

func TestBatchRetriedByReferences(t *testing.T) {
	s := signingSite(t)
	a, b := entryOf("1", `"reference":"a","id":"x",`), entryOf("1", `"reference":"b",`)
	s.expect(batchRoute, batchOf(a, b), 200, isApplied+`,"index":8,`)
	for _, key := range [][]string{nil, {"Idempotency-Key: new"}, {"Idempotency-Key: new"}} {
		s.expect(batchRoute, batchOf(a, b), 200, `"index":8,`, key...)
		s.expect(batchRoute, batchOf(a, b), 200, `"replayed":true`, key...)
	}
	s.expect(batchRoute, batchOf(entryOf("1", ""), b), 422, `"E-REFERENCE","message":"entries[1]`)
	s.expect(batchRoute, batchOf(a, entryOf("1", "")), 422, `"E-REFERENCE","message":"entries[0]`,
		"Idempotency-Key: mixed")
	c := entryOf("1", `"reference":"c",`)
	s.expect(batchRoute, batchOf(c, c), 422, `"E-REFERENCE","message":"entries[1]`)
	s.expect(batchRoute, batchOf(c, entryOf("1", `"id":"x",`)), 422, `"E-ID","message":"entries[1]`)
	s.wantCell("14.5", bobBalance)
}

// withoutTrials is a ledger at which a retry cannot find out that its key is used, as when the
// first attempt is still on its way.
type withoutTrials struct{ Ledger }

func (l withoutTrials) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if strings.Contains(q.Text, "FROM trial") {
		return nil, juno.ErrBusy
	}
	return l.Ledger.Query(ctx, q)
}

func TestBatchRetriedByKey(t *testing.T) {
	one := entryOf("1", "")
	bodies := map[string]string{
		"applied": batchOf(one, one, entryOf("1", `"reference":"r",`)),
		"first":   batchOf(entryOf("200", ""), one, one),
		"last":    batchOf(one, one, entryOf("200", "")),
	}
	for logged, trials := range map[int]bool{1: true, 4: false} {
		s, first := signingSite(t), map[string]string{}
		for key, body := range bodies {
			first[key] = s.ask("POST", "/v1/batches", body, "Idempotency-Key: "+key).Body.String()
		}
		s.keyed("fund", "AdjustAccount alice 1000 USD")
		if s.newGateway(); !trials {
			s.Gateway = New(withoutTrials{s.ledger}, Options{Sign: s.alice})
		}
		for key, body := range bodies {
			before, header := s.count(logLength), "Idempotency-Key: "+key
			got := s.ask("POST", "/v1/batches", body, header).Body.String()
			if strings.Replace(got, `,"replayed":true`, "", 1) != first[key] || got == first[key] {
				t.Errorf("%s:\n got %swant a replay of %s", key, got, first[key])
			}
			if got := s.count(logLength) - before; got != logged {
				t.Errorf("%s: the retry logged %d entries, want %d", key, got, logged)
			}
			s.expect(batchRoute, body[:len(body)-2]+","+one+"]}", 422, "another text", header)
			s.expect("POST /v1/journal", one, 422, "another text", header)
		}
		s.expect(batchRoute, batchOf(one), 422, "another text", "Idempotency-Key: fund")
		s.wantCell("15.5", bobBalance)
	}
}

func TestBatchMistakes(t *testing.T) {
	s, one := signingSite(t), entryOf("1", "")
	const shape = `The body is to be {`
	for _, c := range []struct {
		body   string
		status int
		want   string
	}{
		{batchOf(), 400, "at least one"},
		{`[` + one + `]`, 400, shape},
		{`{}`, 400, shape},
		{`{"entries":null}`, 400, shape},
		{`{"Entries":[` + one + `]}`, 400, shape},
		{`{"entries":[` + one + `],"entries":[]}`, 400, shape},
		{batchOf(one) + "null", 400, shape},
		{`{"entries":[` + one, 400, "cannot be read"},
		{`{"entries":[` + one + `]`, 400, "cannot be read"},
		{batchOf(one + one), 400, "cannot be read"},
		{batchOf(one, ""), 400, "cannot be read"},
		{batchOf(one, "null"), 400, "entries[1]: An entry is to be a JSON object"},
		{batchOf(one, entryOf("1", `"reference":"",`)), 400, `entries[1]: reference: it is empty`},
		{batchOf(one, one, entryOf("1", `"ref":"r",`)), 400, `"entry":2}`},
		{batchOf(one, entryOf("1e3", "")), 400, "entries[1]: postings[0]"},
		{batchOf(strings.Replace(one, `"1"`, `"2"`, 1)), 422, `"code":"E-BALANCE","entry":0`},
		{batchOf(one, entryOf("1", memoOf(juno.CommandTextBytesMax))), 413, "[1]: the command"},
		{batchOf(one, entryOf("1", memoOf(2*bodyBytesMax))), 413, "entries[1]: An entry is longer"},
	} {
		s.expect(batchRoute, c.body, c.status, c.want)
	}
	s.expect(batchRoute+"?x=1", batchOf(one), 400, "no parameters")
	s.expect(batchRoute, batchOf(one), 415, "JSON", "Content-Type: text/plain")
	s.options.Sign = silentSigner{s.alice}
	s.expect(batchRoute, batchOf(one), 504, "Only a request with a reference")
	s.expect(batchRoute, batchOf(one), 504, "with the same Idempotency-Key", "Idempotency-Key: k")
	s.options.Sign = nil
	s.expect(batchRoute, batchOf(one), 403, "signs nothing")
	if got := s.count(logLength); got != 6 {
		t.Errorf("the log has %d entries, want 6", got)
	}
}

func memoOf(bytes int) string { return `"memo":"` + strings.Repeat("m", bytes) + `",` }

func repeated(entry string, n int) string { return batchOf(strings.Repeat(entry+",", n-1) + entry) }

func TestBatchBoundaries(t *testing.T) {
	testenv.Long(t)
	s, free := signingSite(t), entryOf("0", "")
	s.expect(batchRoute, repeated(free, juno.AtomicCommandsMax+1), 413, `"code":"E-SIZE"`)
	s.expect(batchRoute, repeated(entryOf("0", memoOf(60<<10)), 256), 413, `"code":"E-SIZE"`)
	s.expect(batchRoute, repeated(free, juno.AtomicCommandsMax), 200, isApplied,
		"Idempotency-Key: k")

	body := repeated(free+strings.Repeat(" ", 1<<20-200), 64)
	body += strings.Repeat(" ", batchBodyBytesMax-len(body))
	s.expect(batchRoute, body, 200, isApplied)
	s.expect(batchRoute, body+" ", 413, "The request is longer")
}

func TestLargeBatchesAtOnce(t *testing.T) {
	s, large := signingSite(t), repeated(entryOf("0", memoOf(60<<10)), 18)
	for range largeBatchesMax - 1 {
		_, _ = s.largeBatches.take("")
	}
	s.expect(batchRoute, large+"x", 400, "")
	s.expect(batchRoute, large, 200, isApplied)
	_, _ = s.largeBatches.take("")
	s.expect(batchRoute, large, http.StatusTooManyRequests, "large batches")
	s.expect(batchRoute, batchOf(entryOf("1", "")), 200, isApplied)
}

// centsOf returns a statement that pays bob a cent in each of n rows, and then an amount.
func centsOf(n int, last string) string {
	return "INSERT INTO transfers (source, target, amount, currency) VALUES " +
		strings.Repeat("('alice', 'bob', 0.01, 'USD'), ", n) +
		"('alice', 'bob', " + last + ", 'USD')"
}

func TestLargeInsert(t *testing.T) {
	testenv.Slow(t)
	s := signingSite(t)
	s.newGateway()
	const route = "POST /v1/commands"
	refused := asJSON(named{"sql": centsOf(3000, "90")})
	paid := asJSON(named{"sql": centsOf(3000, "1")})
	for _, key := range [][]string{nil, {"Idempotency-Key: no"}, {"Idempotency-Key: no"}} {
		s.expect(route, refused, 422, `"code":"E-FUNDS","message":"row 3001: `, key...)
	}
	s.expect(route, paid, 422, "another text", "Idempotency-Key: no")
	s.expect(route, asJSON(named{"sql": centsOf(3000, "1"), "request": 99_999}), 413, "instead")
	s.wantCell("12.5", bobBalance)
	s.expect(route, paid, 200, isApplied, "Idempotency-Key: paid")
	s.expect(route, paid, 200, `"replayed":true`, "Idempotency-Key: paid")
	s.wantCell("43.5", bobBalance)

	// The retry computes other rows, which fit one command.
	const rows = "INSERT INTO postings (account, side, amount, currency, reference) " +
		"WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 3999) " +
		"SELECT CASE i % 2 WHEN 0 THEN 'alice' ELSE 'bob' END, CASE i % 2 WHEN 0 THEN 'D' " +
		"ELSE 'C' END, ?, 'USD', 'r' || (i / 2) FROM n " +
		"WHERE i < 4 OR NOT EXISTS (SELECT 1 FROM journal WHERE reference = 'r0')"
	if got := s.keyedSQL(422, "dear", rows, "0.05"); !strings.HasPrefix(got.Message, "row 2261: ") {
		t.Errorf("the 1,131st entry is to be refused: %+v", got)
	}
	first := s.keyedSQL(200, "cheap", rows, "0.01")
	first.Replayed = true
	if got := s.keyedSQL(200, "cheap", rows, "0.01"); got != first {
		t.Errorf("\n got %+v\nwant %+v", got, first)
	}
	s.wantCell("63.5", bobBalance)
}

// No size falls between a group and a batch, also where only the key does not fit the group.
func TestInsertBetweenGroupAndBatch(t *testing.T) {
	s := signingSite(t)
	s.newGateway()
	const insert = "INSERT INTO transfers (source, target, amount, currency, memo) VALUES " +
		"('alice', 'bob', 0.01, 'USD', ?1), ('alice', 'bob', 0.01, 'USD', ?1)"
	for size := juno.CommandTextBytesMax/2 - 90; size < juno.CommandTextBytesMax/2; size += 9 {
		got := s.keyedSQL(200, fmt.Sprint(size), insert, strings.Repeat("m", size))
		if got.Status != statusApplied {
			t.Errorf("memos of %d bytes: %+v", size, got)
		}
	}
	s.wantCell("12.7", bobBalance)
}
