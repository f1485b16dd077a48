package postgres

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"juno"
	"juno/internal/sql/dialect"
	"juno/internal/write/transaction"
)

// Package transaction has the rules of transactions. This file adds what belongs to the protocol:
// settings that end with a block, portals, and implicit transactions.

// block is the part of a transaction block that concerns the connection.
type block struct {
	before     settings // as they were before the query with BEGIN
	savepoints []savepoint
}

// savepoint is the part of a savepoint that concerns the connection.
type savepoint struct {
	settings settings // as they were then
	memory   int      // an estimate for this savepoint and the earlier ones
}

// memory estimates the memory of the savepoints.
func (b *block) memory() int {
	if len(b.savepoints) == 0 {
		return 0
	}
	return b.savepoints[len(b.savepoints)-1].memory
}

// inBlock reports whether the client has begun a transaction block.
func (s *session) inBlock() bool { return s.tx.State() != transaction.Idle && !s.implicit.open }

// status returns the state as ReadyForQuery has it: I for idle, T in a transaction, and E in a
// failed one.
func (s *session) status() byte { return "ITE"[s.tx.State()] }

// isolation returns the isolation level of the open transaction, or else the default for the next.
func (s *session) isolation() transaction.Isolation {
	if s.tx.State() != transaction.Idle {
		return s.tx.Isolation()
	}
	return transaction.Isolation(s.settings.get(settingDefaultIsolation))
}

// startTransaction runs BEGIN, for which c.Name is empty, and SET TRANSACTION.
func (s *session) startTransaction(c *dialect.Statement) error {
	if c.ReadWrite && !s.writes {
		return errReadOnly
	}
	switch {
	// This is BEGIN outside a block.
	case !s.inBlock() && c.Name == "":
		if !s.implicit.open { // otherwise the block takes over its writes
			s.tx.Begin(s.isolation())
		}
		s.implicit.open = false
		s.block = block{before: s.implicit.before}
	// This is SET TRANSACTION outside a block. As in PostgreSQL, it applies to the rest of the
	// implicit transaction, and warns unless that is a query of several statements.
	case !s.inBlock():
		if c.Isolation != "" {
			s.openImplicit()
		}
		if !s.implicit.script || c.Isolation != "" && !s.implicit.open {
			s.notice("WARNING", "25P01", "SET TRANSACTION can only be used in transaction blocks",
				"")
		}
		if !s.implicit.open {
			return s.setAccess(c)
		}
	case c.Name == "":
		s.notice("WARNING", "25001", "there is already a transaction in progress", "")
	}
	if err := s.setAccess(c); err != nil {
		return err
	}
	return s.tx.SetIsolation(cmp.Or(transaction.Isolation(c.Isolation), s.isolation()))
}

// setAccess applies READ ONLY or READ WRITE.
func (s *session) setAccess(c *dialect.Statement) error {
	if !c.ReadOnly && !c.ReadWrite {
		return nil
	}
	return s.tx.SetReadOnly(c.ReadOnly)
}

// finish runs COMMIT and ROLLBACK. The transaction ends even if it returns an error.
func (s *session) finish(c *dialect.Statement) (err error) {
	tag, explicit := c.Tag, s.inBlock()
	if !explicit {
		s.notice("WARNING", "25P01", "there is no transaction in progress", "")
	}
	s.closePortals(false)
	if s.tx.State() == transaction.Failed || c.Verb == dialect.Rollback {
		// Restore a request number that was set before BEGIN. Nothing was sent under it, so it is
		// still valid for the next transaction.
		if number := s.tx.Request(); number != 0 && number == s.block.before.request {
			s.settings.request = number
			s.numbering.tried = 0
		}
		tag = "ROLLBACK"
		s.rollback()
		// In the mode immediate, earlier statements of the same message may have committed already.
		// The client must not be told that they were rolled back.
		if !explicit && len(s.implicit.committed) > 0 {
			err = fail("25000", "cannot roll back outside a transaction block").
				advise("Send BEGIN first.")
		}
	} else {
		err = s.commit()
		// The client has asked for the commit, so a later error need not name the committed writes.
		s.implicit.committed = nil
		s.implicit.resent = cmp.Or(s.implicit.resent, s.tx.Resent())
	}
	if after := s.block.before; explicit {
		if tag != "ROLLBACK" && err == nil {
			after = s.settings.committed()
		}
		s.putBack(after)
	} else if tag == "ROLLBACK" {
		s.putBack(s.implicit.before)
	}
	s.block, s.implicit.open, s.implicit.started = block{}, false, false
	s.endNumber()
	if err == nil {
		s.complete(tag, 0)
	}
	return err
}

// rollback discards a transaction.
func (s *session) rollback() {
	s.closeDiscarded(0)
	s.held = nil
	s.tx.Rollback()
}

// commit submits the buffered writes of the transaction.
func (s *session) commit() error {
	err := s.cancelable(func(ctx context.Context) error {
		// A request number from SET LOCAL applies to the whole transaction, even if it was set
		// after the writes were buffered.
		if s.settings.committed().request == 0 && s.tx.Buffered() > 0 {
			if err := s.tx.Number(ctx, s.settings.request); err != nil {
				s.tx.Rollback()
				return err
			}
		}
		o, err := s.tx.Commit(ctx)
		if err == nil {
			s.sendSwept(&o.Result)
		}
		return unknownOutcome(err, "transaction")
	})
	if err != nil {
		s.closeDiscarded(0)
	} else {
		s.confirmAnswers()
	}
	// No write is uncommitted any more, so no later rollback affects the remaining portals.
	for _, p := range s.portals { // order: each by itself
		p.writes = 0
	}
	return err
}

// abort fails the transaction that a statement is in, and returns its error as the client gets it.
func (s *session) abort(err error) error {
	if s.tx.Fail(); s.implicit.open {
		s.rollback()
		s.implicit.open = false
	}
	if s.implicit.started && !s.inBlock() {
		s.putBack(s.implicit.before)
	}
	return transaction.WithCommitted(err, strings.Join(s.implicit.committed, ", "))
}

// savepoint is SAVEPOINT, RELEASE and ROLLBACK TO.
func (s *session) savepoint(c *dialect.Statement) (err error) {
	if !s.inBlock() {
		return fail("25P01", "%s can only be used in transaction blocks", c.Tag)
	}
	switch c.Verb {
	case dialect.Savepoint:
		s.forgetEndedSavepoints()
		memory := s.block.memory() + objectBytes + len(c.Name) + s.settings.memory
		if err := s.reserveKept(counted("", memory)); err != nil {
			return err
		}
		s.block.savepoints = append(s.block.savepoints, savepoint{s.settings, memory})
		err = s.tx.Savepoint(c.Name, s.settings.request)
	case dialect.Release:
		err = s.tx.Release(c.Name)
	default:
		if err = s.tx.RollbackTo(c.Name); err == nil {
			s.closeAfterSavepoint()
			s.closeDiscarded(s.tx.Writes())
			s.putBack(s.block.savepoints[s.tx.Savepoints()-1].settings)
		}
	}
	s.block.savepoints = s.block.savepoints[:s.tx.Savepoints()]
	return err
}

// signing adapts a session to the interface transaction.Ledger, through which package transaction
// reads the ledger and submits signed commands.
type signing struct{ *session }

// Client implements transaction.Ledger.
func (l signing) Client() string { return l.server.options.Sign.Name() }

// CheckKey implements transaction.Ledger.
func (l signing) CheckKey(ctx context.Context) error {
	if check := l.server.options.CheckKey; check != nil {
		return check(ctx)
	}
	return nil
}

// Head implements transaction.Ledger. It gives the log entry at which a transaction takes its
// snapshot. A server of a cluster may not know of writes that other servers have acknowledged, so
// it asks a quorum, unless juno.read is local.
func (l signing) Head(ctx context.Context) (juno.Head, error) {
	if err := l.confirm(ctx); err != nil {
		return juno.Head{}, err
	}
	_, several := l.server.ledger.(Cluster)
	if !several || Reading(l.settings.get(settingRead)) == ReadLocal {
		return l.server.ledger.Head(), nil
	}
	rows, err := l.Query(ctx, juno.Query{Text: "SELECT 1"})
	if err != nil {
		return juno.Head{}, err
	}
	defer rows.Close()
	for more := true; more; {
		_, more = rows.Next()
	}
	return rows.Head(), rows.Err()
}

// Query implements transaction.Ledger. On a cluster it is a quorum read, whatever juno.read says,
// unless a nearby.Hint lets one node answer.
func (l signing) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if cluster, several := l.server.ledger.(Cluster); several {
		return cluster.Reading(ReadQuorum).Query(ctx, q)
	}
	return l.server.ledger.Query(ctx, q)
}

// QueriesConcurrently implements transaction.Concurrent.
func (l signing) QueriesConcurrently() bool {
	_, several := l.server.ledger.(Cluster)
	return several
}

// Tables implements transaction.Ledger.
func (l signing) Tables(ctx context.Context) []juno.TableInfo {
	schema, _ := l.ledger().Schema(ctx) // the query reports a ledger that cannot be read
	return schema.Tables
}

// Submit implements transaction.Ledger.
func (l signing) Submit(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
) (outcomes []juno.Outcome, err error) {
	if first == 0 {
		outcomes, err = l.server.options.Sign.SubmitEach(ctx, texts, mode, nil)
	} else {
		outcomes, err = l.server.options.Sign.SubmitEachAt(ctx, first, texts, mode, nil)
	}
	// A refusal by the signer gets the SQLSTATE that the same refusal by the ledger has.
	if r, ok := errors.AsType[*juno.RefusalError](err); ok {
		result := juno.Result{Status: juno.StatusRefused, Code: r.Code, Message: r.Message}
		return nil, transaction.Refused(juno.Outcome{Result: result})
	}
	return outcomes, err
}
