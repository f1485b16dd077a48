package typed

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"juno"
	"juno/internal/command/journal"
)

func entry(reference, memo, account string) juno.JournalEntry {
	one := juno.NewAmount(1)
	return juno.JournalEntry{Reference: reference, Memo: memo, Postings: []juno.Posting{
		{Account: account, Side: juno.Debit, Amount: one, Currency: "USD"},
		{Account: "b", Side: juno.Credit, Amount: one, Currency: "USD"},
	}}
}

// TestTextIsNeverSyntax: whatever is accepted, the ledger's parser reads back as it was given.
func TestTextIsNeverSyntax(t *testing.T) {
	text := rapid.StringOfN(rapid.RuneFrom([]rune("a \"\\;,{}()u\nü\u202e#'")), 1, 12, -1)
	rapid.Check(t, func(t *rapid.T) {
		e := entry(text.Draw(t, "reference"), text.Draw(t, "memo"), text.Draw(t, "account"))
		w := Post(e)
		if names := e.Reference + e.Postings[0].Account; strings.Contains(names, "\n") {
			if w.Err() == nil {
				t.Fatalf("a line end in a name is accepted: %s", w.Command().Text)
			}
			return
		}
		c, failed := journal.Parse(w.Unique().Text)
		if w.Err() != nil || failed != nil || c.Group {
			t.Fatalf("%s: %v, %v", w.Command().Text, w.Err(), failed)
		}
		read := c.Statements[0].Entry
		got := entry(read.Reference, read.Memo, read.Postings[0].Account)
		if len(read.Postings) != 2 || !reflect.DeepEqual(got, e) {
			t.Fatalf("%s reads as %+v, want %+v", w.Command().Text, read, e)
		}
	})
}

func TestCallsWithoutReferenceDiffer(t *testing.T) {
	for _, w := range []Write{
		Post(entry("", "", "a")), Reverse("r", juno.JournalEntry{}),
		OpenAccount("a", juno.AccountSettings{}),
		SetAccount("a", juno.AccountSettings{Status: "open"}),
	} {
		if first := w.Unique().Text; w.Err() != nil || first == w.Unique().Text {
			t.Errorf("%s is the same twice, or invalid: %v", first, w.Err())
		}
	}
}

// TestInvalidValues has the mistakes that only Go's types allow; package gateway tests the others.
func TestInvalidValues(t *testing.T) {
	sideless := entry("", "", "a")
	sideless.Postings[1].Side = ""
	for field, w := range map[string]Write{
		"postings[1]": Post(sideless),
		"memo":        Post(entry("", "\xff", "a")),
		"postings":    Reverse("r", entry("", "", "a")),
		"status":      OpenAccount("a", juno.AccountSettings{Status: "frozen"}),
		"owner":       SetAccount("a", juno.AccountSettings{Owner: "bob", Kind: "asset"}),
		"floor": OpenAccount("a",
			juno.AccountSettings{Floor: juno.AccountLimit{None: true, Zero: true}}),
	} {
		var refusal *juno.RefusalError
		o, err := w.Send(t.Context(), nil, nil, nil) // it must not get to the ledger
		if !errors.As(err, &refusal) || !strings.HasPrefix(refusal.Message, field+": ") ||
			o.Err == nil {
			t.Errorf("%s: %v", field, err)
		}
	}
}
