package gateway

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"juno"
)

// formQueries read the rows that an entry adds to the tables which show money.
var formQueries = []string{
	"SELECT entry, date, reference, memo, reverses_reference FROM journal",
	"SELECT transfer_id, entry, source, target, amount, currency, kind, reference, memo " +
		"FROM transfers",
	"SELECT op, entry, transfer_id, account, side, amount, balance_after, reference FROM postings",
	"SELECT name, currency, change, delta, balance, version FROM accounts_history",
}

// TestPaymentForms pins the rows and the feed line of every form of a payment.
func TestPaymentForms(t *testing.T) {
	s := newSite(t, Options{})
	datadriven.RunTest(t, "testdata/payment_forms.txt",
		func(t *testing.T, d *datadriven.TestData) string {
			outcomes, err := s.alice.SubmitEach(t.Context(), []string{d.Input}, juno.Single, nil)
			if err != nil {
				t.Fatal(err)
			}
			index := s.ledger.Head().Index // the outcome of a replay names the first entry
			got := fmt.Sprintf("code: %q\n", outcomes[0].Result.Code)
			for _, text := range formQueries {
				got += s.rowsOfEntry(text, index)
			}
			day, journal := s.journalOf(fmt.Sprint("/v1/entries/", index))
			_, all := s.journalOf(fmt.Sprint("/v1/entries/", index, "?journal=all"))
			got += "feed:" + journal + "\nfeed of all:" + all + "\n"
			return strings.ReplaceAll(got, day, "TODAY")
		})
}

// Followers of one form share their lines, and those of the other form do not get them.
func TestFollowersChooseTheJournal(t *testing.T) {
	s := newSite(t, Options{})
	for _, option := range []string{"", "&journal=all", ""} {
		next, stop := s.follow("/v1/entries?from=6&follow=1" + option)
		w := s.ask("GET", "/v1/entries?from=6"+option, "")
		line, want := next(), strings.TrimSpace(w.Body.String())
		if line != want || strings.Contains(line, `"postings"`) != (option != "") {
			t.Errorf("%q: a follower gets %s, others %s", option, line, want)
		}
		if got := w.Header().Get("Juno-Journal"); got != strings.TrimPrefix(option, "&journal=") {
			t.Errorf("%q: Juno-Journal is %q", option, got)
		}
		stop()
	}
	for _, path := range []string{"/v1/entries?journal=1", "/v1/entries/6?journal="} {
		if w := s.ask("GET", path, ""); w.Code != http.StatusBadRequest {
			t.Errorf("%s: status %d", path, w.Code)
		}
	}
}

// rowsOfEntry returns the rows of a query at one log index, each after the name of its table.
func (s *site) rowsOfEntry(text string, index juno.Index) (all string) {
	s.t.Helper()
	rows, err := s.ledger.Query(s.t.Context(), juno.Query{
		Text: text + " WHERE log_index = ?", Args: juno.Args(juno.IndexValue(index)),
	})
	if err != nil {
		s.t.Fatal(err)
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		line := []byte(text[strings.LastIndex(text, " ")+1:] + ":")
		for i := range row {
			line = appendCell(append(line, ' '), &row[i])
		}
		all += string(line) + "\n"
	}
	if err := rows.Err(); err != nil {
		s.t.Fatal(err)
	}
	return all
}

// journalOf returns the commit day of a feed line, and the bytes of its member journal.
func (s *site) journalOf(path string) (day, journal string) {
	s.t.Helper()
	var e struct {
		Time    string
		Journal json.RawMessage
	}
	if err := json.Unmarshal(s.ask("GET", path, "").Body.Bytes(), &e); err != nil {
		s.t.Fatal(err)
	}
	day, _, _ = strings.Cut(e.Time, "T")
	return day, string(e.Journal)
}
