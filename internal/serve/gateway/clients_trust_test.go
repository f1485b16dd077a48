package gateway

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
)

// forger is a gateway that answers some paths itself.
type forger struct {
	*site
	answers map[string]string
}

func (f *forger) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if answer, forged := f.answers[r.URL.Path]; forged {
		_, _ = io.WriteString(w, answer)
		return
	}
	f.site.ServeHTTP(w, r)
}

func (s *site) body(path string) string {
	answer := httptest.NewRecorder()
	s.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "http://127.0.0.1"+path, nil))
	return answer.Body.String()
}

// followed are commands for entries 7 to 17, of every form that the libraries take apart.
var followed = []string{
	`Post memo "" tag "b" "" tag "__proto__" "x\ty\u{1F600}" nonce "n" ref "r1" date 2026-01-31
		debit "alice" 3.50 USD,credit "bob" 7%2 USD, credit "alice" 0 USD;`,
	`Reverse "r1" memo "Post; } run \\"`,
	`Group ref "g"{Open "c" tag "Post" "Do";Post debit "alice" 1 USD, credit "c" 1 USD;
		Post ref "r2" debit "c" 1 USD, credit "bob" 1 USD}`,
	"Post memo \"m\" run (transfer! \"alice\" \"bob\" \"USD\" ; Post \"\n 1)",
	`Group { Do "transfer(alice->bob, 1 USD)"; Post debit "alice" 2 USD, credit "bob" 2 USD }`,
	`Group key "k1" { Do "a \"memo\"##CODEtransfer(alice->bob, 4 USD)" }`,
	`Group key "k2" { Post debit "alice" 5 USD, credit "bob" 5 USD }`,
	`Group  key "k3" {Post debit "alice" 6.00 USD,credit "bob" 6 USD}`,
	`Group key "k2" { Post debit "alice" 5 USD, credit "bob" 5 USD }`,
	`Post debit "alice" 1 USD, credit "bob" 2 USD`,
	`Group { Open "d"; Open "e" }`,
}

// feedForgeries each replace the first match of a pattern in the feed, which falsifies an entry.
var feedForgeries = []struct{ pattern, with, want string }{
	{`(?m)^\{"index":3,.*\n`, "", "entry 3 was left out"},
	{`(?m)^\{"index":1,.*\n`, "", "entry 1 was left out"},
	{`(?m)^\{"index":3,.*\n\{"index":4`, `{"index":3`, "entry 3 does not follow"},
	{`("index":6,"time":")2`, "${1}1", "entry 6 "},
	{`("index":6,.*?"term":")0`, "${1}1", "entry 6 was altered"},
	{`("index":6,.*?"type":")command`, "${1}noop", "entry 6 was altered"},
	{`("index":6,.*?"payload_hash":")\w{8}`, "${1}00000000", "entry 6 was altered"},
	{`("index":6,.*?)"term":"[^"]*",`, "$1", "entry 6 is malformed"},
	{`12\.50 USD`, "92.50 USD", "the content of entry 6"},
	{`31322e3530(.*)12\.50`, "39322e3530${1}92.50", "the content of entry 6"},
	{`,"payload":"\w*"(.*)12\.50`, "${1}92.50", "the content of entry 6"},
	{`("index":6,.*),"payload":"\w*"`, "$1", "the content of entry 6"},
	{`("index":6,.*"request":)`, "${1}1", "the content of entry 6"},
	{`("index":6,.*),"command":.*`, "$1}", "entry 6 is malformed"},
	{`("index":6,.*)\}`, `$1,"journal":[]}`, "the content of entry 6"},
	{`("index":1,.*)\}`, `$1,"command":{"status":"applied"}}`, "the content of entry 1"},
	{`"amount":"3\.5`, `"amount":"9.5`, "the content of entry 7"},
	{`"account":"bob"`, `"account":"eve"`, "the content of entry 7"},
	{`"date":"2026-01-31"`, `"date":"2026-01-30"`, "the content of entry 7"},
	{`"reverses":"r1"`, `"reverses":"r2"`, "the content of entry 8"},
	{`"reference":"r2"`, `"reference":"r3"`, "the content of entry 9"},
	{`("index":9,.*"journal":\[)(.*)\]\}`, "$1$2,$2]}", "the content of entry 9"},
	{`"memo":"m"`, `"memo":"n"`, "the content of entry 10"},
	{`"amount":"5`, `"amount":"9`, "the content of entry 13"},
}

func TestClientsCheckTheFeed(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		f := &forger{s, map[string]string{}}
		l, last := d.open(s, f, true), 6+len(followed)
		for _, text := range followed {
			l.get(new(told), "send", text)
		}
		if n := s.count("SELECT count(*) FROM commands WHERE status = 'refused'"); n != 1 {
			t.Fatalf("%d commands were refused, want 1", n)
		}
		var entries []map[string]any
		l.get(&entries, "follow", 1, last)
		l.get(new([]string), "prove_entry", entries[last-1])
		entries[last-1]["hash"] = entries[0]["hash"]
		l.fails("Refused: entry 17 of the feed", "prove_entry", entries[last-1])

		// A gateway that misquotes a command under a key.
		honest := s.body("/v1/entries?payload=1")
		f.answers["/v1/entries"] = strings.Replace(honest, "bob, 4 USD", "bob, 9 USD", 1)
		var got []struct{ Command struct{ Text string } }
		l.get(&got, "follow", 1, last)
		if got[11].Command.Text != `a "memo"##CODEtransfer(alice->bob, 4 USD)` {
			t.Errorf("entry 12 has the text %s", got[11].Command.Text)
		}
		for _, forgery := range feedForgeries {
			pattern := regexp.MustCompile(forgery.pattern)
			at := pattern.FindStringSubmatchIndex(honest)
			if at == nil {
				t.Fatalf("the feed has no %s", pattern)
			}
			with := pattern.ExpandString(nil, forgery.with, honest, at)
			f.answers["/v1/entries"] = honest[:at[0]] + string(with) + honest[at[1]:]
			l.fails("Refused: "+forgery.want, "follow", 1, last-1)
		}
	})
}

// Later rules can explain other movements, but not another text or hash.
func TestClientsTellANewerFeedFromAForgedOne(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		f := &forger{s, map[string]string{}}
		l := d.open(s, f, true)
		l.get(new(told), "send", followed[0])
		honest := s.body("/v1/entries?payload=1")
		f.answers["/v1/query"] = fmt.Sprintf(`{"rows":[["%d"]]}`, juno.RulesVersion()+1)
		l.get(new([]any), "follow", 1, 7)
		for _, c := range [][3]string{
			{`"journal":[{`, `"journal":[{"settles":"r0",`, "Newer: entry 7"},
			{"12.50 USD", "92.50 USD", "Refused: the content of entry 6"},
			{`"type":"command"`, `"type":"later"`, "Refused: entry 2"},
		} {
			f.answers["/v1/entries"] = strings.Replace(honest, c[0], c[1], 1)
			l.fails(c[2], "follow", 1, 7)
		}
		later := juno.EntryHeader{Type: juno.EntryNoop + 1}
		f.answers["/v1/entries"] = fmt.Sprintf(`{"index":9,"term":"0.0","type":"later","time":%q,`+
			`"hash":%q,"prev_hash":%q,"payload_hash":%[3]q}`+"\n",
			later.Time, later.Chain(juno.Hash{}, 9), juno.Hash{})
		l.fails("Newer: the type of entry 9", "follow", 9, 1)
	})
}

func TestClientsFollowEveryMovement(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s, all := newSite(t, Options{}), named{"journal": "all"}
		f := &forger{s, map[string]string{}}
		l, last := d.open(s, f, true), 6+len(followed)
		for _, text := range followed {
			l.get(new(told), "send", text)
		}
		var entries []struct{ Journal []struct{ Postings []any } }
		l.get(&entries, "follow", 1, last, all)
		postings := 0
		for _, e := range entries {
			for _, entry := range e.Journal {
				postings += len(entry.Postings)
			}
		}
		if want := s.count("SELECT count(*) FROM postings"); postings != want {
			t.Errorf("the feed has %d postings, the table %d", postings, want)
		}
		honest := s.body("/v1/entries?payload=1&journal=all")
		for _, forged := range []string{`"journal":[{"reference":"r",`, `"journal":[{},{`} {
			f.answers["/v1/entries"] = strings.Replace(honest, `"journal":[{`, forged, 1)
			l.fails("Refused: the content of entry 5", "follow", 1, last, all)
		}
	})
}

// A gateway that never submits a payment, and passes an earlier one off as it.
func TestClientsBindReceipts(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		f := &forger{s, map[string]string{}}
		l := d.open(s, f, true)
		f.answers["/v1/entries/999/receipt"] = s.body("/v1/entries/6/receipt")
		l.fails("Refused: the receipt is of entry 6", "receipt", 999)
		f.answers["/v1/entries/5/receipt"] = newSite(t, Options{}).body("/v1/entries/5/receipt")
		l.fails("Refused: the receipt is of ledger", "receipt", 5)

		for _, replayed := range []bool{false, true} {
			var signed string
			l.get(&signed, "sign", "transfer(alice->bob, 12.50 USD)")
			payload, err := hex.DecodeString(signed)
			must(t, err)
			f.answers["/v1/commands"] = asJSON(told{
				Status: statusApplied, Index: 6, Client: "alice", Replayed: replayed,
			})
			f.answers["/v1/entries/6"] = fmt.Sprintf(`{"payload_hash":"%x"}`,
				sha256.Sum256(payload))
			f.answers["/v1/query"] = `{"rows":[[6]]}`
			o := l.applied("submit", signed)
			l.fails("Refused: entry 6 is not the command", "prove", o)
			l.fails("Refused: entry 6 is not the command", "receipt", 6)
		}

		clear(f.answers)
		var o told
		l.get(&o, "send", "transfer(alice->bob, 1000 USD)")
		l.get(new([]string), "prove", o)
		o.Status, o.Code = statusApplied, ""
		l.fails("Refused: entry 7 has another result", "prove", o)

		var receipt map[string]any
		must(t, json.Unmarshal([]byte(s.body("/v1/entries/7/receipt")), &receipt))
		delete(receipt, "result")
		receipt["answers"] = []any{}
		f.answers["/v1/entries/7/receipt"] = asJSON(receipt)
		l.fails("UnprovenResult", "prove", o)
	})
}

// The outcome of a replay is proven by two receipts: its own, and that of the first entry.
func TestClientsProveAReplay(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		l := d.open(s, s, true)
		for _, c := range []struct {
			amount  string
			options named
		}{
			{"1", named{"reference": "r"}},
			{"1", named{"idempotency_key": "applied"}},
			{"1000", named{"idempotency_key": "refused"}},
		} {
			var first, again told
			l.get(&first, "post", pay("alice", "bob", c.amount), c.options)
			l.get(&again, "post", pay("alice", "bob", c.amount), c.options)
			var said []string
			l.get(&said, "prove", again)
			same := again.Replayed && again.Index == first.Index && again.Status == first.Status
			if !same || !slices.ContainsFunc(said, func(line string) bool {
				return strings.HasPrefix(line, fmt.Sprintf("proven: entry %d ", first.Index))
			}) {
				t.Errorf("%v: %+v proves %q", c.options, again, said)
			}
			again.Index = 6
			l.fails("Refused: entry 6 is not the command", "prove", again)
		}
	})
}

func TestFeedPayloads(t *testing.T) {
	s := newSite(t, Options{})
	var e struct {
		Payload     string
		PayloadHash string `json:"payload_hash"`
	}
	line := s.ask("GET", "/v1/entries?from=6&limit=1&follow=1&payload=1", "").Body.Bytes()
	must(t, json.Unmarshal(line, &e))
	payload, err := hex.DecodeString(e.Payload)
	must(t, err)
	c, err := juno.ParseCommand(payload)
	if sum := sha256.Sum256(payload); err != nil || hex.EncodeToString(sum[:]) != e.PayloadHash ||
		c.Text != "transfer(alice->bob, 12.50 USD)" {
		t.Errorf("%s: %v", line, err)
	}
	if text := s.body("/v1/entries"); strings.Contains(text, `"payload"`) {
		t.Errorf("payloads that nobody asked for: %s", text)
	}
}
