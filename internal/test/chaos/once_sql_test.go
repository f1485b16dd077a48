//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

const (
	stateUnknown   = "08007"
	stateDuplicate = "23505"
	stateFunds     = "23514"
	stateAborted   = "25P02"
	stateConflict  = "40001"
)

// transientStates are the errors that an overloaded or broken cluster may cause in any statement.
var transientStates = []string{stateUnknown, "53400", "57014", "57P03"}

// stateOf returns the SQLSTATE of an error, "" if the server did not send it.
func stateOf(err error) string {
	if e := new(pgconn.PgError); errors.As(err, &e) {
		return e.Code
	}
	return ""
}

// connect makes sure of a connection. Only a statement that begins something may call it: a
// transaction must not go on in a new connection.
func (s *session) connect(ctx context.Context) (err error) {
	if s.conn == nil {
		s.conn, err = pgx.Connect(ctx, "postgres://app@"+s.gateway.postgres+"/juno?sslmode=disable")
	}
	return err
}

// disconnect closes the socket without a message to the server.
func (s *session) disconnect() {
	if s.conn != nil {
		_ = s.conn.PgConn().Conn().Close() // the server may have closed it
		s.conn = nil
	}
}

var errNoConnection = errors.New("the connection is closed")

// checked returns the error of a statement, and fails the round if nothing explains it.
func (s *session) checked(text string, err error, expected ...string) error {
	switch state := stateOf(err); {
	case err == nil:
	case state == "":
		s.disconnect()
	case !slices.Contains(transientStates, state) && !slices.Contains(expected, state):
		s.fail("%s: %v", text, err)
	}
	return err
}

// exec runs a statement that moves no money.
func (s *session) exec(ctx context.Context, text string) error {
	if s.conn == nil {
		return errNoConnection
	}
	_, err := s.conn.Exec(ctx, text)
	return s.checked(text, err)
}

func (s *session) begin(ctx context.Context, level string) error {
	if err := s.connect(ctx); err != nil {
		return err
	}
	return s.exec(ctx, "BEGIN ISOLATION LEVEL "+level)
}

// rollback ends the transaction, if there is one, and reports whether the server confirmed it.
func (s *session) rollback(ctx context.Context) bool {
	return s.conn != nil && s.conn.PgConn().TxStatus() != 'I' && s.exec(ctx, "ROLLBACK") == nil
}

// insert sends an order as a prepared statement.
func (s *session) insert(ctx context.Context, o *order, reference bool, expected ...string) error {
	if s.conn == nil {
		return errNoConnection
	}
	columns, values := "source, target, amount, currency", "$1, $2, $3, 'USD'"
	args := []any{o.source, o.target, strconv.Itoa(o.amount)}
	if reference {
		columns, values = columns+", reference", values+", $4"
		args = append(args, fmt.Sprint("order-", o.amount))
	}
	_, err := s.conn.Exec(ctx, "INSERT INTO transfers ("+columns+") VALUES ("+values+")", args...)
	return s.checked(o.text()+", "+o.what, err, expected...)
}

func (s *session) countPaid(ctx context.Context, o *order) (n int, ok bool) {
	if s.conn == nil {
		return 0, false
	}
	err := s.conn.QueryRow(ctx, o.countQuery(), pgx.QueryExecModeSimpleProtocol).Scan(&n)
	return n, s.checked(o.countQuery(), err) == nil
}

// writeSQL runs a statement that may move money. In one of eight the server times out early.
func (s *session) writeSQL(
	ctx context.Context, via protocol, statement func(context.Context) error,
) (a answer, state string) {
	if s.rng.IntN(8) == 0 {
		defer s.disconnect()
		timeout := 1 + s.rng.Int64N(1+s.took.Milliseconds())
		if s.exec(ctx, fmt.Sprint("SET statement_timeout = ", timeout)) != nil {
			return failed, ""
		}
	}
	a = s.write(ctx, via, func(ctx context.Context) (answer, bool) {
		err := statement(ctx)
		switch state = stateOf(err); {
		case err == nil:
			return applied, false
		case state == "" || state == stateUnknown:
			return unknown, state == ""
		}
		return failed, false
	})
	return a, state
}

func (s *session) sendCommit(ctx context.Context, o *order, expected string) (answer, string) {
	return s.writeSQL(ctx, viaCommit, func(ctx context.Context) error {
		tag, err := s.conn.Exec(ctx, "COMMIT")
		if err == nil && tag.String() != "COMMIT" {
			s.fail("%s, %s: COMMIT answers %s", o.text(), o.what, tag)
		}
		return s.checked("COMMIT of "+o.text()+", "+o.what, err, expected)
	})
}

// tipBySQL sends the text of other calls as an INSERT outside a transaction.
func (k *worker) tipBySQL(ctx context.Context) {
	o, s := k.tip(), k.any()
	if s.connect(ctx) != nil {
		return
	}
	a, _ := s.writeSQL(ctx, viaSQL, func(ctx context.Context) error {
		return s.insert(ctx, o, false)
	})
	k.told(o, a, 0)
}

// commit pays two orders in a transaction. In half of them a third is rolled back to a savepoint.
// After an unknown outcome it repeats the transaction, until the reference or a commit decides.
func (k *worker) commit(ctx context.Context) {
	first := k.order("committed with a reference", "bank", k.account)
	second := k.order("committed without a reference", "bank", k.account)
	second.with = first
	var undone *order
	if k.rng.IntN(2) == 0 {
		undone = k.order("rolled back to a savepoint", "bank", k.account)
	}
	result := failed
	k.retry(ctx, first, func() bool {
		a, state := k.any().tryCommit(ctx, first, undone, second)
		switch {
		case a == applied:
			if k.count(committed); undone != nil {
				k.count(partlyUndone)
			}
			result = applied
		case a == unknown:
			result = unknown
		case state == stateDuplicate && result == unknown:
			k.count(commitFound)
			result = applied
		case state == stateDuplicate:
			k.fail("%s: its reference is used, though every attempt has failed", first.text())
			return true
		}
		return result != unknown
	})
	k.told(first, result, 0)
	k.told(second, result, 0)
	k.readBack(ctx, second)
}

func (s *session) tryCommit(ctx context.Context, first, undone, second *order) (answer, string) {
	defer s.rollback(ctx)
	err := s.begin(ctx, "READ COMMITTED")
	if err == nil {
		err = s.insert(ctx, first, true, stateDuplicate)
	}
	if err == nil && undone != nil {
		if err = s.exec(ctx, "SAVEPOINT a"); err == nil {
			err = s.insert(ctx, undone, false, stateDuplicate)
		}
		if err == nil {
			err = s.exec(ctx, "ROLLBACK TO SAVEPOINT a")
		}
	}
	if err == nil {
		err = s.insert(ctx, second, false, stateDuplicate)
	}
	if err != nil {
		return failed, stateOf(err)
	}
	return s.sendCommit(ctx, first, stateDuplicate)
}

// abandon writes in a transaction that must leave nothing: it is rolled back, loses its
// connection, or is committed after a refusal.
func (k *worker) abandon(ctx context.Context) {
	how := []event{rolledBack, dropped, refusedInBlock}[k.rng.IntN(3)]
	o, s := k.order(string(how), "bank", k.account), k.any()
	defer s.rollback(ctx)
	if s.begin(ctx, "READ COMMITTED") != nil || s.insert(ctx, o, k.rng.IntN(2) == 0) != nil {
		return
	}
	if n, ok := s.countPaid(ctx, o); ok && n != 1 {
		k.fail("%s: its own transaction sees it %d times", o.text(), n)
	}
	done := s.conn != nil
	switch how {
	case rolledBack:
		done = s.rollback(ctx)
	case dropped:
		s.disconnect()
	case refusedInBlock:
		err := s.insert(ctx, k.order("without funds", "empty", k.account), false, stateFunds,
			stateAborted)
		done = stateOf(err) == stateFunds && s.exec(ctx, "COMMIT") == nil
	}
	if done {
		k.count(how)
	}
}

// invoiceAttempts is how often an application repeats a transaction after 40001.
const invoiceAttempts = 3

// payInvoice runs two SERIALIZABLE transactions, one at each gateway. Each pays an invoice if it
// is unpaid. They have no reference, and commit only when both have read.
func (k *worker) payInvoice(ctx context.Context) {
	o := k.order("an invoice", "bank", "supplier")
	o.once = true
	var read sync.WaitGroup
	read.Add(len(k.sessions))
	k.both(func(_ int, s *session) {
		meet := sync.OnceFunc(func() {
			read.Done()
			read.Wait()
		})
		for range invoiceAttempts {
			a, state := s.tryInvoice(ctx, o, meet)
			if k.told(o, a, 0); a == applied {
				k.count(invoicePaid)
			}
			if state != stateConflict {
				return
			}
			k.count(conflict)
		}
		k.count(invoiceUnpaid)
	})
}

func (s *session) tryInvoice(ctx context.Context, o *order, meet func()) (answer, string) {
	defer s.rollback(ctx)
	defer meet()
	if s.begin(ctx, "SERIALIZABLE") != nil {
		return failed, ""
	}
	if n, ok := s.countPaid(ctx, o); !ok || n > 0 {
		return failed, ""
	}
	if err := s.insert(ctx, o, false, stateConflict); err != nil {
		return failed, stateOf(err)
	}
	meet()
	return s.sendCommit(ctx, o, stateConflict)
}
