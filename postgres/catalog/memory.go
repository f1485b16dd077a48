package catalog

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"sync/atomic"

	"modernc.org/sqlite"
	lite "modernc.org/sqlite/lib"

	"juno/internal/budget"
	"juno/internal/heap"
)

const (
	// buildBytesMax bounds the memory in which the tables of a catalog are made.
	buildBytesMax = 96 << 20
	// queryBytesMax bounds that of a query, beside the tables.
	queryBytesMax = 64 << 20
	// keptBytesMax is up to which size an idle connection keeps its copy of the tables.
	keptBytesMax = 4 << 20
)

// counted is a connection whose memory is part of that of all statements.
type counted struct {
	*sql.Conn
	account budget.Account
	forget  func()
}

// open opens a connection that is never handed back to the pool of database/sql.
func (c *Catalog) open(ctx context.Context) (*counted, error) {
	opened, err := c.db.Conn(ctx)
	if err != nil {
		return nil, err
	}
	conn := &counted{Conn: opened, forget: func() {}}
	err = opened.Raw(func(raw any) error {
		tls, err := heap.ThreadOf(raw)
		if err == nil {
			heap.Open(tls, &conn.account)
			conn.forget = func() { heap.Close(tls) }
		}
		return err
	})
	if err != nil {
		conn.discard()
		return nil, err
	}
	return conn, nil
}

// limit gives the connection bytesMax, and no more memory once ctx has ended, until end is called.
func (conn *counted) limit(ctx context.Context, bytesMax int64) (end func()) {
	var stopped atomic.Bool
	stop := context.AfterFunc(ctx, func() { stopped.Store(true) })
	conn.account.Begin(budget.ClientOf(ctx), bytesMax, &stopped)
	return func() {
		stop()
		conn.account.End()
	}
}

// discard closes the connection.
func (conn *counted) discard() {
	conn.forget()                                          // while its thread exists
	conn.Raw(func(any) error { return driver.ErrBadConn }) // closes it
	conn.Close()
}

// memoryError says which limit it was if err is for lack of memory. It is called before end.
func (conn *counted) memoryError(err error) error {
	var failed *sqlite.Error
	if errors.As(err, &failed) && failed.Code()&0xff == lite.SQLITE_NOMEM {
		return conn.account.Refusal()
	}
	return err
}
