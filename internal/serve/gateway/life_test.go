package gateway

import (
	"encoding/json"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/node"
)

// applyAs submits commands that must apply.
func (s *site) applyAs(t *testing.T, name string, texts ...string) {
	client, err := s.ledger.Client(name)
	must(t, err)
	all, err := client.SubmitEach(t.Context(), texts, juno.Batch, nil)
	must(t, err)
	for i, o := range all {
		if o.Err != nil || o.Result.Status != juno.StatusOK {
			t.Fatalf("%s: %+v", texts[i], o)
		}
	}
}

const aliceToBob = ` debit "alice" 5 USD, credit "bob" 5 USD`

func TestLookupHasTheWholeLife(t *testing.T) {
	s := newSiteUnder(t, juno.RulesHold, Options{})
	const toShop = ` debit "alice" 5 USD, credit "shop" 5 USD`
	s.applyAs(t, "bob", `Open "shop"`)
	s.applyAs(t, "alice", `Post ref "auth" pending`+toShop, `Adjust "auth" amount 9 USD`,
		`Group { Post ref "other"`+toShop+`; Capture "auth" ref "cap" amount 7 USD force }`,
		`Post ref "plain"`+aliceToBob)
	s.applyAs(t, "bob", `Reverse "cap" of "alice" ref "refund" amount 3 USD`,
		`Reverse "other" of "alice"`)
	s.applyAs(t, "alice", `Reverse "refund" of "bob" ref "returned"`)
	const life = "placed auth 5;adjusted auth 9;captured cap auth force 7;released auth 2;" +
		"reversed refund cap 3;reversed returned refund 3;"
	for path, want := range map[string]string{
		"pending?reference=auth": life, "journal?reference=cap": life,
		"journal?reference=returned": life, "journal?reference=plain": "",
		"journal?reference=other": "posted other 5;reversed other 5;",
	} {
		var answer struct{ Entries []struct{ Life []eventJSON } }
		must(t, json.Unmarshal([]byte(s.body("/v1/"+path)), &answer))
		if len(answer.Entries) != 1 {
			t.Fatalf("%s: %s", path, s.body("/v1/"+path))
		}
		got := ""
		for _, e := range answer.Entries[0].Life {
			words := strings.Fields(e.Event + " " + e.Reference + " " + e.Of)
			if e.Force {
				words = append(words, "force")
			}
			i := slices.IndexFunc(e.Postings, func(p postingJSON) bool { return p.Debit != nil })
			got += strings.Join(append(words, *e.Postings[i].Debit), " ") + ";"
		}
		if got != want {
			t.Errorf("%s:\n got %s\nwant %s", path, got, want)
		}
	}
	whole := s.body("/v1/entries?journal=all&pending=all")
	released := s.body("/v1/entries?journal=all")
	for _, member := range []string{`"force":true`, `"reverses_actor":"bob"`, `"pending_changes"`} {
		if !strings.Contains(whole, member) || strings.Contains(released, member) {
			t.Errorf("want %s only with pending=all:\n%s\n%s", member, whole, released)
		}
	}
}

func TestFeedOfLateScheduledPayments(t *testing.T) {
	s := newSiteUnder(t, juno.RulesHold, Options{})
	const scheduled = ` pending until "2098-12-31T12:00:00Z" then capture`
	s.applyAs(t, "alice", `Open "c"`, `Post ref "rent"`+scheduled+aliceToBob,
		`Post ref "lost"`+scheduled+` debit "alice" 1 USD, credit "c" 1 USD`,
		`SetAccount "c" status frozen`)
	if got := s.body("/v1/accounts/c"); !strings.Contains(got, `"0","1","0"]]`) {
		t.Errorf("want a pending credit of 1 in %s", got)
	}
	path := s.ledger.Directory().Path
	later := juno.Millis(time.Date(2099, 1, 7, 0, 0, 0, 0, time.UTC).UnixMilli())
	must(t, s.ledger.Close())
	ledger, err := node.Open(path, node.Options{Clock: func() juno.Millis { return later }})
	must(t, err)
	t.Cleanup(func() { _ = ledger.Close() })
	s.Gateway = New(books{ledger}, Options{})
	for want, query := range map[string]string{
		`"date":"2099-01-07","reference":"rent"`: "journal=all",
		`"date":"2098-12-31","reference":"rent"`: "journal=all&pending=all",
		`{"event":"failed","reference":"lost","actor":"alice","holder":"alice","state":"expired",` +
			`"expires_at":"2098-12-31T12:00:00.000Z","scheduled":true,"code":"E-STATUS",` +
			`"postings":[{"account":"alice","side":"debit","currency":"USD","amount":"0",` +
			`"delta":"-1","captured":"0","released":"1"},`: "journal=all&pending=all",
	} {
		if got := s.body("/v1/entries?" + query); !strings.Contains(got, want) {
			t.Errorf("%s: want %s in\n%s", query, want, got)
		}
	}
}

func TestHistoryPagesHoldWholeEntries(t *testing.T) {
	s := newSiteUnder(t, juno.RulesHold, Options{})
	const pay = `Post debit "w" 1 USD, credit "h" 1 USD`
	s.applyAs(t, "alice", `Group { Open "w" floor none; Open "h" }`)
	s.applyAs(t, "alice", slices.Repeat([]string{pay}, accountsMax-2)...)
	s.applyAs(t, "alice", pay+`, debit "w" 1 XXX, credit "h" 1 XXX`, pay)
	var sizes []int
	for next := new(""); next != nil && len(sizes) < 3; {
		var page struct {
			Rows [][]any
			Next *string
		}
		must(t, json.Unmarshal([]byte(s.body("/v1/accounts/h/history?after="+*next)), &page))
		sizes, next = append(sizes, len(page.Rows)), page.Next
	}
	if want := []int{accountsMax + 1, 1}; !slices.Equal(sizes, want) {
		t.Errorf("pages of %v rows, want %v", sizes, want)
	}
}

func TestExplainCallTakesValuesOfSQL(t *testing.T) {
	s := newSiteUnder(t, juno.RulesHold, Options{})
	explain := func(command string) string {
		return s.body("/v1/query?sql=" + url.QueryEscape("EXPLAIN CALL "+command+" AS alice"))
	}
	for sql, command := range map[string]string{
		"Post force debit 'alice' 5 USD, credit 'bob' 5 USD": "Post force" + aliceToBob,
		"transfer!('alice', 'bob', 'USD', 5)":                `(transfer! "alice" "bob" "USD" 5)`,
	} {
		if got, want := explain(sql), explain(command); got != want || strings.Contains(got, "E-") {
			t.Errorf("%s:\n got %s\nwant %s", sql, got, want)
		}
	}
}
