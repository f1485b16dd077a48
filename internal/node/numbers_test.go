package node

import (
	"testing"

	"juno"
	"juno/datadir"
)

// Somebody notes a request number, and pays under it only after the ledger was opened again, and
// others have paid the same amounts meanwhile. All payments are made.
func TestReservedNumbersOutliveTheProcess(t *testing.T) {
	path := newLedger(t, true, "operator")
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a")
	noted := make([]juno.RequestID, 3)
	for i := range noted {
		operator, err := l.Client("operator")
		if err != nil {
			t.Fatal(err)
		}
		if noted[i], err = operator.Reserve(t.Context(), 2); err != nil {
			t.Fatal(err)
		}
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
		l = open(t, path)
	}
	const pay = "AdjustAccount a 1%1"
	for range 10 {
		must(t, l, "operator", pay)
	}
	operator, err := l.Client("operator")
	if err != nil {
		t.Fatal(err)
	}
	for _, first := range noted {
		outcomes, err := operator.SubmitEachAt(t.Context(), first, []string{pay, pay},
			juno.Single, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range outcomes {
			if o.Err != nil || o.Replayed {
				t.Errorf("request %d: %+v, want it executed", o.Request, o)
			}
		}
	}
	if got, want := query(t, l, "SELECT balance FROM accounts WHERE name = 'a'"),
		"16\n"; got != want {
		t.Errorf("balance: got %q, want %q", got, want)
	}
}

// Another program signs for the same client, and makes the same payments: none is taken for one of
// the other program's.
func TestNumbersBesideAnotherProgram(t *testing.T) {
	l := open(t, newLedger(t, true, "operator"))
	must(t, l, "operator", "CreateAccount a")
	key, err := l.Directory().ClientKey("operator")
	if err != nil {
		t.Fatal(err)
	}
	const pay = "AdjustAccount a 1%1"
	for range 10 {
		_, next := l.ClientOf(key.Public().ID())
		c := juno.Command{Language: juno.DetectLanguage(pay), Text: pay, Request: next}
		c.Sign(key, l.Directory().Genesis.ID())
		payload := c.Payload()
		if o, err := l.SubmitSigned(t.Context(), juno.EntryCommand, payload); err != nil ||
			o.Replayed {
			t.Fatalf("%+v, %v", o, err)
		}
		if o := must(t, l, "operator", pay); o[0].Replayed {
			t.Fatalf("request %d was taken for another program's", o[0].Request)
		}
	}
	if got, want := query(t, l, "SELECT balance FROM accounts WHERE name = 'a'"),
		"20\n"; got != want {
		t.Errorf("balance: got %q, want %q", got, want)
	}
}

// Another program uses the same directory, and notes a number while this one goes on paying, and
// never pauses. The payment under the noted number is made, too.
func TestNumbersOfOneDirectory(t *testing.T) {
	path := newLedger(t, true, "operator")
	l := open(t, path)
	must(t, l, "operator", "CreateAccount a")
	dir, err := datadir.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	other := dir.Reservations("operator")
	const pay = "AdjustAccount a 1%1"
	var noted []juno.RequestID
	for range 20 {
		first, err := other.Reserve(t.Context(), 1, 1)
		if err != nil {
			t.Fatal(err)
		}
		noted = append(noted, first)
		must(t, l, "operator", pay)
	}
	operator, err := l.Client("operator")
	if err != nil {
		t.Fatal(err)
	}
	for _, first := range noted {
		o, err := operator.SubmitEachAt(t.Context(), first, []string{pay}, juno.Single, nil)
		if err != nil || o[0].Err != nil || o[0].Replayed {
			t.Errorf("request %d: %+v, %v, want it executed", first, o, err)
		}
	}
	if got, want := query(t, l, "SELECT balance FROM accounts WHERE name = 'a'"),
		"40\n"; got != want {
		t.Errorf("balance: got %q, want %q", got, want)
	}
}
