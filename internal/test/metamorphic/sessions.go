package metamorphic

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/query"
	"juno/internal/serve/backend"
	txn "juno/internal/write/transaction"
)

// session is a SQL session below any front end, so that a test can count its work, and can commit
// another write between its last check and its command.
type session struct {
	*txn.Session
	backend.Backend
	w      *world
	client string
	// steps counts the commands that its queries have asked the ledger to execute.
	steps int
	// beforeSubmit is called once, before its next command is sent.
	beforeSubmit func()
}

// session opens a session of the server with a coordinator.
func (w *world) session(client string, server *txn.Coordinator) *session {
	s := &session{Backend: w.backend(client), w: w, client: client}
	s.Session = txn.New(s, server)
	s.SetLockTimeout(time.Millisecond)
	return s
}

// Client implements txn.Ledger.
func (s *session) Client() string { return s.client }

// Head implements txn.Ledger.
func (s *session) Head(context.Context) (juno.Head, error) {
	s.w.catchUp()
	return s.w.running()[0].Head(), nil
}

// CheckKey implements transaction.Ledger.
func (*session) CheckKey(context.Context) error { return nil }

// Tables implements txn.Ledger.
func (s *session) Tables(ctx context.Context) []juno.TableInfo { return must(s.Schema(ctx)).Tables }

// Query implements txn.Ledger.
func (s *session) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if w := must(query.Decode(q)).Writes; w != nil {
		s.steps += len(w.All())
	}
	if s.client == limited {
		ctx = scope.With(ctx, must(scope.Decode(limitedScope)))
	}
	return s.Backend.Query(ctx, q)
}

// Submit implements txn.Ledger.
func (s *session) Submit(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
) ([]juno.Outcome, error) {
	if f := s.beforeSubmit; f != nil {
		s.beforeSubmit = nil
		f()
	}
	if first != 0 {
		return must(s.Signer(s.client)).SubmitEachAt(ctx, first, texts, mode, nil)
	}
	return must(s.Signer(s.client)).SubmitEach(ctx, texts, mode, nil)
}

func (s *session) begin(level txn.Isolation) {
	s.Start(false)
	s.Begin(level)
}

func (s *session) call(c command) error {
	r, err := s.Write(s.w.ctx,
		txn.Statement{Write: &juno.Write{Texts: []string{c.text}}, Mode: txn.Strict})
	if err != nil {
		return err
	}
	return r.Err()
}

func (s *session) rows(text string) ([]string, error) {
	q, err := s.Read(s.w.ctx, juno.Query{Text: text}, txn.TraitsOf(text))
	if err != nil {
		return nil, err
	}
	rows, _, err := s.w.query(s, q)
	return rows, err
}

// errorOf returns the error of a statement, or the zero error after success.
func errorOf(err error) txn.Error {
	if e, ok := errors.AsType[*txn.Error](err); ok {
		return *e
	}
	check(err)
	return txn.Error{}
}

// checkTransactions goes on with a ledger whose script has ended.
func (w *world) checkTransactions(seed uint64) {
	const unusedTexts = 10_000
	d := &draw{Rand: rand.New(rand.NewPCG(seed, 1)), m: w.model, rules: w.rules, texts: unusedTexts}
	w.checkCost(d)
	// The model knows no scopes, so from here on it only helps to draw commands.
	check(w.submit(operator, []string{`SetScope "bob" "bob" "shared"`}, juno.Single))
	for i := 0; i < interleavings && !d.m.undecided; i++ {
		w.interleave(d)
	}
}

// forTransaction draws a command without a near deadline whose verdict the model knows.
func (d *draw) forTransaction() (c command, applies bool) {
	for {
		c, m := d.command(false), *d.m
		if c.text == "" {
			continue
		}
		applies := m.try(c)
		if !m.undecided && !m.hasImminent() {
			return c, applies
		}
	}
}
