package metamorphic

import (
	"fmt"

	"juno"
)

// The operator pays from payerAccount, which has a floor of 0, to payeeAccount.
const (
	payerAccount, payeeAccount = "caller:payer", "caller:payee"

	// tooMuch is more than payerAccount holds.
	tooMuch = 1000
	// fails stands in the place of a paid amount for a request that must end in an error.
	fails = -1
)

// request is what a caller asks of a front end, without any option. send returns an error for a
// failing exit code, HTTP status, SQL response or Go call, and looks at nothing else.
type request struct {
	text string
	send func() error
	pays int
}

// checkCallers sends requests that have misled callers, through the configured front end. A success
// must pay what the request says, and an error nothing.
func (w *world) checkCallers() {
	check(w.submit(operator, []string{
		fmt.Sprintf("Open %q", payerAccount), fmt.Sprintf("Open %q", payeeAccount),
		fmt.Sprintf("AdjustAccount %s 100 USD", payerAccount),
	}, juno.Batch))
	var requests []request
	switch {
	case w.front.sql:
		requests = w.sqlRequests()
	case w.front == &httpFront:
		requests = w.httpRequests()
	default:
		requests = w.goRequests()
	}
	received := fmt.Sprintf("SELECT coalesce(sum(balance), 0) FROM accounts "+
		"WHERE name = '%s' AND currency = 'USD'", payeeAccount)
	want := 0
	for _, r := range requests {
		err := r.send()
		want += max(r.pays, 0)
		got := w.ask(received)[0]
		if (err != nil) != (r.pays == fails) || got != fmt.Sprint(want) {
			neverMisled.failf("%s: %s\nends with the error %v, and the payee has %s, want %d",
				w.front.name, r.text, err, got, want)
		}
	}
}

func callerPayment(amount int) string {
	return fmt.Sprintf("Post debit %q %d USD, credit %q %[2]d USD", payerAccount, amount,
		payeeAccount)
}

// callerInsert returns an INSERT with one row for each amount.
func callerInsert(amounts ...int) string {
	text, separator := "INSERT INTO transfers (source, target, amount, currency) VALUES", ""
	for _, amount := range amounts {
		text += fmt.Sprintf("%s ('%s', '%s', %d, 'USD')", separator, payerAccount, payeeAccount,
			amount)
		separator = ","
	}
	return text
}

// insertRequests returns the statements that every front end with SQL writes takes. newRequest
// makes the request for one of them.
func insertRequests(newRequest func(pays int, statement string) request) []request {
	// The count is 0 whatever the ledger holds, and the query warns of its comparison with NULL.
	doubtful := fmt.Sprintf("INSERT INTO transfers (source, target, amount, currency) "+
		"SELECT '%s', '%s', 1 + count(*), 'USD' FROM accounts WHERE kind = NULL", payerAccount,
		payeeAccount)
	// The payee has at least 1 by then, and the list names the payer once or twice. The query reads
	// a balance, because a node may lack the early history of the transfers.
	payout := func(second string) string {
		return fmt.Sprintf("INSERT INTO transfers (source, target, amount, currency) "+
			"SELECT payer, name, least(balance, 1), currency "+
			"FROM accounts, (VALUES ('%[2]s'), ('%[3]s')) v (payer) "+
			"WHERE name = '%[1]s' AND currency = 'USD' AND payer = '%[2]s'",
			payeeAccount, payerAccount, second)
	}
	return []request{
		newRequest(3, callerInsert(1, 2)),
		newRequest(1, payout("nobody")),
		newRequest(fails, payout(payerAccount)),
		newRequest(fails, callerInsert(1, tooMuch)),
		newRequest(fails, doubtful),
		newRequest(1, "SET STATEMENT warnings = 'accept' FOR "+doubtful),
	}
}

func (w *world) sqlRequests() []request {
	session := func(pays int, statements ...string) request {
		return request{fmt.Sprintf("%q", statements), func() error {
			_, err := w.front.run(w, operator, statements)
			return err
		}, pays}
	}
	alone := func(pays int, statement string) request { return session(pays, statement) }
	return append(insertRequests(alone),
		session(fails, w.front.call+callerPayment(tooMuch)),
		session(fails, "BEGIN", callerInsert(1), callerInsert(tooMuch), "COMMIT"),
		session(fails, callerInsert(1, tooMuch)+" RETURNING status"),
		session(0, "BEGIN", callerInsert(1)+" RETURNING *", "ROLLBACK"),
		session(0, "BEGIN", callerInsert(1)+" RETURNING payment_id, replayed", "ROLLBACK"),
		session(1, "BEGIN", callerInsert(1)+" RETURNING payment_id, replayed", "COMMIT"),
	)
}

func (w *world) httpRequests() []request {
	post := func(pays int, path string, body object) request {
		return request{fmt.Sprint(path, " ", body), func() error {
			_, err := w.write(operator, path, body)
			return err
		}, pays}
	}
	entry := func(amount int, reference any) object {
		return object{"reference": reference, "postings": []object{
			{"account": payerAccount, "debit": fmt.Sprint(amount), "currency": "USD"},
			{"account": payeeAccount, "credit": fmt.Sprint(amount), "currency": "USD"},
		}}
	}
	return append(
		insertRequests(func(pays int, statement string) request {
			return post(pays, "/v1/commands", object{"sql": statement})
		}),
		post(1, "/v1/journal", entry(1, "called")),
		post(fails, "/v1/journal", entry(2, "called")),
		post(fails, "/v1/journal", entry(tooMuch, "dear")),
		post(fails, "/v1/journal", entry(1, nil)),
		post(fails, "/v1/batches",
			object{"entries": []object{entry(1, "cheap"), entry(tooMuch, "dear")}}),
	)
}

func (w *world) goRequests() []request {
	call := func(pays int, mode juno.Mode, amounts ...int) request {
		var texts []string
		for _, amount := range amounts {
			texts = append(texts, callerPayment(amount))
		}
		return request{fmt.Sprintf("%q", texts), func() (err error) {
			if w.isCluster() {
				w.backend(operator) // which connects
				_, err = w.remotes[operator].Client.Submit(w.ctx, texts, mode, nil)
			} else {
				_, err = must(w.nodes[0].Client(operator)).Submit(w.ctx, texts, mode, nil)
			}
			return err
		}, pays}
	}
	return []request{
		call(1, juno.Single, 1), call(fails, juno.Single, tooMuch),
		call(3, juno.Atomic, 1, 2), call(fails, juno.Atomic, 1, tooMuch),
	}
}
