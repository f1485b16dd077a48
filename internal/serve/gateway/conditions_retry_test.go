package gateway

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/client/api"
)

// A service that got E-CONFLICT would decide again, and report a completed payment as failed.
func TestAUsedIDPrecedesAVersion(t *testing.T) {
	const part = `"amount":"0.5","currency":"USD"`
	for _, batch := range []string{"", "/v1/batches", "/v1/batches/each"} {
		s := signingSite(t)
		s.expect("POST /v1/pending", `{"reference":"h",`+oneDollar+`}`, 200, isApplied)
		for i, w := range []struct{ route, kind, fields string }{
			{"/v1/journal", "post", oneDollar},
			{"/v1/pending/captures", "capture", `"entry":"h","keep":true,` + part},
			{"/v1/journal/refunds", "refund", `"payment_id":"post",` + part},
		} {
			send := func(version int, want string) {
				t.Helper()
				route, body := w.route, fmt.Sprintf(`"id":%q,%s,%s}`, w.kind, w.fields,
					ofAlice(fmt.Sprint(`"version":`, version)))
				if batch != "" {
					route, body = batch, `"entries":[{"type":"`+w.kind+`",`+body+`]}`
				}
				s.expect("POST "+route, "{"+body, statusWith(route, want), want)
			}
			send(99, `"E-CONFLICT"`)
			send(2+i, isApplied)
			send(2+i, `"E-ID"`)
			send(3+i, `"E-ID"`)
		}
	}
}

func TestAUsedIDPrecedesAVersionInGo(t *testing.T) {
	s, one := signingSite(t), juno.NewAmount(1)
	pay := api.Post(juno.JournalEntry{ID: "p", Postings: []juno.Posting{
		{Account: "alice", Side: juno.Debit, Amount: one, Currency: "USD"},
		{Account: "bob", Side: juno.Credit, Amount: one, Currency: "USD"},
	}}).Expect(api.Version("alice", "USD", 2))
	_, err := s.alice.Apply(t.Context(), pay)
	must(t, err)
	alone, errAlone := s.alice.Apply(t.Context(), pay)
	all, errAll := s.alice.ApplyAll(t.Context(), []api.Command{pay})
	each, err := s.alice.ApplyEach(t.Context(), []api.Command{pay})
	must(t, err)
	_, errDry := s.alice.DryRun(t.Context(), pay)
	for _, err := range []error{errAlone, errAll, errDry} {
		if refusal, ok := errors.AsType[*juno.RefusalError](err); !ok || refusal.Code != "E-ID" {
			t.Errorf("got %v, want E-ID", err)
		}
	}
	for _, o := range []juno.Outcome{alone, all[0], each[0]} {
		if o.Result.Code != juno.CodeID {
			t.Errorf("got %+v, want E-ID", o.Result)
		}
	}
}

// A precondition on an id that the user has written keeps the code that the log has.
func TestAHandWrittenPreconditionOnAnIDIsAConflict(t *testing.T) {
	s := signingSite(t)
	s.expect("POST /v1/journal", `{"id":"p",`+oneDollar+`}`, 200, isApplied)
	for _, id := range []string{"p", "unused"} {
		text := `Group expect "` + id + `" state "id:` + strings.Repeat("0", 40) +
			`" expect "alice" USD version 3 { Do "(now)" }`
		s.expect("POST /v1/commands", fmt.Sprintf(`{"text":%q}`, text), 422, `"E-CONFLICT"`)
		o, _ := s.alice.Apply(t.Context(), api.Text(text))
		if o.Result.Code != juno.CodeConflict {
			t.Errorf("got %+v, want E-CONFLICT", o.Result)
		}
	}
}

func TestAUsedIDPrecedesAVersionInClients(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, signs := range []bool{true, false} {
			s := signingSite(t)
			l, dollar := d.open(s, s, signs), pay("alice", "bob", "1")
			options := expecting("version", 2, named{"id": `pé "1"`})
			l.applied("post", dollar, options)
			var alone, inBatch told
			l.get(&alone, "post", dollar, options)
			l.get(&inBatch, "apply_all", []any{"post", []any{dollar}, options})
			if alone.Code != "E-ID" || inBatch.Code != "E-ID" {
				t.Errorf("%+v, and in a batch %+v", alone, inBatch)
			}
			var receipt any
			l.get(&receipt, "receipt", alone.Index)

			options = expecting("version", 3, named{"id": "q", "reference": "q"})
			first := l.applied("post", dollar, options)
			if again := l.applied("post", dollar, options); again.Index != first.Index {
				t.Errorf("with a reference: entry %d, and then %d", first.Index, again.Index)
			}
		}
	})
}

func TestRefusalsOfConditionsAreShort(t *testing.T) {
	s := signingSite(t)
	const post = "POST /v1/journal"
	s.expect(post, paying("a", ofAlice(`"balance_min":"1","balance_max":"2"`)), 422,
		`"message":"expect[0].balance_max: alice would have more than 2 USD"`)
	s.expect(post, paying("a", ofAlice(`"balance_min":"1"`)), 200, isApplied)
	s.expect(post, paying("a", ofAlice(`"balance_min":"2"`)), 422,
		"it is already applied, but with other conditions")
}

func TestAMisspelledAccountNamesItsCondition(t *testing.T) {
	for name, condition := range map[string]string{
		"alcie": "expect[0].balance_min", strings.Repeat("alcie", 20): "a condition",
	} {
		signingSite(t).expect("POST /v1/journal", paying("a",
			`"expect":[{"account":"`+name+`","currency":"USD","balance_min":"1"}]`), 422,
			`"message":"`+condition+`: no account `+name)
	}
}

func TestDryRunsOfClientsAgreeOnConditions(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := signingSite(t)
		l, dollar := d.open(s, s, true), pay("alice", "bob", "1")
		l.applied("post", dollar, named{"id": "p"})
		for code, options := range map[string]named{
			"E-ID":       expecting("version", 3, named{"id": "p"}),
			"E-CONFLICT": expecting("version", 9, named{"id": "q"}),
			"E-REQUIRE":  expecting("balance_min", "999999", named{"id": "q"}),
			"E-CURRENCY": {"expect": []named{
				{"account": "alice", "currency": "USX", "balance_min": "1"},
			}},
		} {
			var tried, sent struct{ Code, Message string }
			l.get(&tried, "dry_run", inner("post", dollar, options))
			l.get(&sent, "post", dollar, options)
			if tried != sent || sent.Code != code {
				t.Errorf("want %s: the dry run has %+v, and the write %+v", code, tried, sent)
			}
		}
	})
}
