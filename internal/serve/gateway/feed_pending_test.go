package gateway

import (
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"juno"
	"juno/internal/node"
)

// pendingCommands are those of entries 7 to 26. H stands for the postings of a hold.
var pendingCommands = []string{
	`alice Post ref "a" memo "Hotel" tag "k" "v" tag "gone" "x" pending holder "bob" H`,
	`alice Adjust "a" ref "more" amount 9 USD`,
	`bob Capture "a" of "alice" ref "c1" tag "gone" "" tag "n" "1" amount 2.50 USD keep`,
	`bob Capture "a" of "alice" memo "Bar" credit "bob" 1 USD, debit "alice" 1 USD keep`, // 10
	`bob Void "a" of "alice"`,
	`alice Group { Post ref "b" pending H; Post ref "p" debit "alice" 8 USD, credit "bob" 8 USD }`,
	`alice Reverse "p" amount 3 USD`,
	`alice Group { Reverse "p" debit "bob" 1 USD, credit "alice" 0.50 USD, ` +
		`credit "alice" 1%2 USD; Post ref "q" H }`,
	`alice Tag "p" "k" "later"`, // 15
	`alice Group key "k" { Capture "b" }`,
	`alice Group key "k" { Capture "b" }`,
	`alice Group ref "g" { Post H; Void "nothing" }`,
	`alice Group ref "g" { Do "transfer(alice->bob, 1 USD)"; Post ref "d" pending H; Void "d" }`,
	`alice Reverse "g"`, // 20
	`alice Group { Open "c" floor none; Open "d" }`,
	`alice Group { Post ref "e" pending H; Post run (transfer! "alice" "bob" "USD" 1); Void "e" }`,
	`alice Post ref "x" pending for 1 hour H`,
	`alice Post ref "held" pending for 1 hour holder "bob" debit "c" 1 USD, credit "d" 1 USD`,
	`alice Post ref "other" pending for 1 hour debit "c" 1 USD, credit "d" 1 USD`, // 25
	`alice Post ref "rent" memo "Rent" pending for 2 hours then capture H`,
}

// newPendingSite returns a site after pendingCommands, whose deadlines have passed. Under rules
// version 4 both kinds of entry end pending entries: a term start and a no-op.
func newPendingSite(t *testing.T) *site {
	s := newSiteUnder(t, juno.RulesAtomic, Options{})
	for _, line := range pendingCommands {
		name, text, _ := strings.Cut(line, " ")
		text = regexp.MustCompile(`\bH\b`).ReplaceAllString(text,
			`debit "alice" 5 USD, credit "bob" 5 USD`)
		client, err := s.ledger.Client(name)
		must(t, err)
		all, err := client.SubmitEach(t.Context(), []string{text}, juno.Single, nil)
		must(t, err)
		if (all[0].Result.Code != "") != strings.Contains(text, "nothing") {
			t.Fatalf("%s: %+v", text, all[0].Result)
		}
	}
	path, later := s.ledger.Directory().Path, juno.Millis(time.Now().Add(3*time.Hour).UnixMilli())
	must(t, s.ledger.Close())
	ledger, err := node.Open(path, node.Options{Clock: func() juno.Millis { return later }})
	must(t, err)
	t.Cleanup(func() { _ = ledger.Close() })
	s.ledger = books{ledger}
	s.Gateway = New(s.ledger, Options{})
	return s
}

// TestFeedOfPendingEntries pins the members journal and pending for a query and a token's scope.
func TestFeedOfPendingEntries(t *testing.T) {
	s := newPendingSite(t)
	datadriven.RunTest(t, "testdata/feed_pending.txt",
		func(t *testing.T, d *datadriven.TestData) (got string) {
			query, limits, _ := strings.Cut(d.Input, " ")
			tokens, err := ReadTokens(strings.NewReader("t " + hashOfSecret + " " + limits))
			must(t, err)
			s.Gateway = New(guardedBooks{s.ledger}, Options{Tokens: tokens})
			feed := s.ask("GET", "/v1/entries?from=7&"+query, "", bearer+"secret").Body.String()
			for line := range strings.Lines(feed) {
				var e struct {
					Index            int
					Type             string
					Journal, Pending json.RawMessage
				}
				must(t, json.Unmarshal([]byte(line), &e))
				form := strings.TrimPrefix(query, "limit=99") // one entry has no limit
				path := fmt.Sprint("/v1/entries/", e.Index, "?", form)
				if alone := s.ask("GET", path, "", bearer+"secret").Body.String(); alone != line {
					t.Errorf("%s is %s, the feed has %s", path, alone, line)
				}
				if members := string(e.Journal) + string(e.Pending); members != "" {
					got += fmt.Sprintln(e.Index, e.Type, members)
				}
			}
			return regexp.MustCompile(`"date":"[^"]*",`).ReplaceAllString(got, "")
		})
}

// pendingForgeries are as feedForgeries, with the number of the entry that they falsify.
var pendingForgeries = []struct{ pattern, with, entry string }{
	{`("index":7,.*"time":"(.{10}).*),"pending"`, `$1,"journal":[{"date":"$2","reference":"a",` +
		`"memo":"Hotel","tags":{"gone":"x","k":"v"},"postings":[{"account":"alice",` +
		`"side":"debit","amount":"5","currency":"USD"},{"account":"bob","side":"credit",` +
		`"amount":"5","currency":"USD"}]}],"pending"`, "7"},
	{`"event":"adjusted"`, `"event":"voided"`, "8"},
	{`"captures":"a"`, `"captures":"b"`, "9"},
	{`"captures_actor":"alice"`, `"captures_actor":"bob"`, "9"},
	{`"n":"1"`, `"n":"2"`, "9"},
	{`"amount":"2\.5(.*)"amount":"2\.5`, `"amount":"3.5${1}"amount":"3.5`, "9"},
	{`"memo":"Bar"`, `"memo":"Hotel"`, "10"},
	{`("index":10,.*"account":)"bob"`, `$1"eve"`, "10"},
	{`("voided","reference":"a","actor":)"alice"`, `$1"bob"`, "11"},
	{`("index":12,.*"journal":\[)(.*)(\],"pending")`, `$1$2,$2$3`, "12"},
	{`("index":13,.*"amount":")3`, `${1}4`, "13"},
	{`("index":14,.*?"amount":")1`, `${1}2`, "14"},
	{`("index":18,.*)\}`, `$1,"pending":[{"event":"voided","reference":"nothing",` +
		`"actor":"alice"}]}`, "18"},
	{`"voided","reference":"d"`, `"voided","reference":"e"`, "19"},
	{`"event":"expired"`, `"event":"placed"`, "27"},
	{`"captures":"rent"`, `"captures":"x"`, "28"},
	{`("index":28,.*"amount":")5`, `${1}6`, "28"},
}

func TestClientsFollowPendingEntries(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s, all := newPendingSite(t), named{"journal": "all"}
		f := &forger{s, map[string]string{}}
		l := d.open(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Juno-Journal", "all")
			f.ServeHTTP(w, r)
		}), false)
		last := int(s.ledger.Head().Index)
		var entries []map[string]any
		l.get(&entries, "follow", 1, last)
		l.get(&entries, "follow", 1, last, all)
		for _, e := range entries[6:] {
			var said []string
			l.get(&said, "prove_entry", e)
			if !strings.Contains(strings.Join(said, "\n"), "proven: its result is ") {
				t.Errorf("the receipt of entry %v proves %q", e["index"], said)
			}
		}
		honest := s.body("/v1/entries?payload=1&journal=all")
		for _, forgery := range pendingForgeries {
			pattern := regexp.MustCompile(forgery.pattern)
			at := pattern.FindStringSubmatchIndex(honest)
			if at == nil {
				t.Fatalf("the feed has no %s", pattern)
			}
			with := pattern.ExpandString(nil, forgery.with, honest, at)
			f.answers["/v1/entries"] = honest[:at[0]] + string(with) + honest[at[1]:]
			l.fails("Refused: the content of entry "+forgery.entry+" ", "follow", 1, last, all)
		}
	})
}
