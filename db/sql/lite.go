package sql

import (
	"fmt"
	"strings"
	"unsafe"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"

	"juno/internal/access/budget"
	"juno/internal/sql/heap"
	"juno/internal/sql/types"
)

// This file and lite_clock.go call SQLite, whose C is translated to Go: its memory is not Go's, its
// pointers are uintptr, and its callbacks are words that hold a func.

// funcWord returns the word by which SQLite calls f, which must be a func declared at top level.
// A func value is one pointer, and an interface keeps such a value in its second word.
func funcWord(f any) uintptr { return (*[2]uintptr)(unsafe.Pointer(&f))[1] }

// at returns the C object at p. It is valid as long as SQLite keeps the object.
func at[T any](p uintptr) *T { return *(**T)(unsafe.Pointer(&p)) }

// transient tells SQLite to copy what it is given (SQLITE_TRANSIENT).
const transient = ^uintptr(0)

// conn is a connection to an empty SQLite database, on which its functions are called. No text of a
// user's statement reaches it. One goroutine uses it at a time.
type conn struct {
	// tls is the state of the translated C runtime, which every call of SQLite takes.
	tls *libc.TLS
	db  uintptr
	// idle has the prepared statements that are not running, by their texts.
	idle    map[string]uintptr
	account budget.Account
	run     *run // the statement in progress
}

func openConn() (*conn, error) {
	vfs, err := clockVFS()
	if err != nil {
		return nil, err
	}
	c := &conn{tls: libc.NewTLS(), idle: map[string]uintptr{}}
	heap.Open(c.tls, &c.account)
	connections.Store(c.tls, c)
	const flags = lite.SQLITE_OPEN_READWRITE | lite.SQLITE_OPEN_MEMORY | lite.SQLITE_OPEN_NOMUTEX
	var rc int32
	c.db, rc = c.create(":memory:",
		func(name, out uintptr) int32 {
			return lite.Xsqlite3_open_v2(c.tls, name, out, flags, vfs)
		})
	if rc != lite.SQLITE_OK {
		c.close()
		return nil, fmt.Errorf("sql: SQLite opens no connection (code %d)", rc)
	}
	lite.Xsqlite3_limit(c.tls, c.db, lite.SQLITE_LIMIT_LENGTH, types.TextBytesMax)
	return c, nil
}

// create calls a function of SQLite that makes an object from a text, such as a prepared statement.
// f is called with the text as a C string, and with the address at which to store the object.
func (c *conn) create(text string, f func(text, out uintptr) int32) (object uintptr, rc int32) {
	const wordBytes = 8
	n := wordBytes + len(text) + 1
	out := c.tls.Alloc(n)
	defer c.tls.Free(n)
	copy(libc.GoBytes(out+wordBytes, len(text)+1), text+"\x00")
	rc = f(out+wordBytes, out)
	return *at[uintptr](out), rc
}

// close closes the connection; no statement may be running.
func (c *conn) close() {
	for _, handle := range c.idle { // order: each by itself
		lite.Xsqlite3_finalize(c.tls, handle)
	}
	lite.Xsqlite3_close_v2(c.tls, c.db)
	c.abandon()
	c.tls.Close()
}

// abandon unregisters a connection without calling SQLite. After a panic that is all that is safe,
// so its memory is not freed.
func (c *conn) abandon() {
	connections.Delete(c.tls)
	heap.Close(c.tls)
}

// reusable reports whether the connection is small enough to keep between statements.
func (c *conn) reusable() bool { return c.account.Bytes() <= 2<<20 }

// errorOf returns the error of a call, or nil.
func (c *conn) errorOf(rc int32) error {
	// The low byte is SQLite's primary result code.
	switch rc & 0xff {
	case lite.SQLITE_OK, lite.SQLITE_ROW, lite.SQLITE_DONE:
		return nil
	case lite.SQLITE_NOMEM:
		return c.account.Refusal()
	case lite.SQLITE_TOOBIG:
		return errValueTooLong
	}
	message := libc.GoString(lite.Xsqlite3_errmsg(c.tls, c.db))
	// SQLite has no result code for malformed JSON. 22P02 is PostgreSQL's SQLSTATE for invalid
	// input syntax.
	if strings.Contains(message, "JSON") {
		return refuseAs("22P02", "", "%s", message)
	}
	return refuse("", "%s", message)
}

// liteRows is a running statement of SQLite.
type liteRows struct {
	conn   *conn
	text   string
	handle uintptr
}

// query starts a statement, which the caller closes.
func (c *conn) query(text string, args []types.Value) (liteRows, error) {
	s, rc := liteRows{c, text, c.idle[text]}, int32(lite.SQLITE_OK)
	// The statement is taken out of idle while it runs, so a nested use prepares its own.
	c.idle[text] = 0
	if s.handle == 0 {
		s.handle, rc = c.create(text, func(text, out uintptr) int32 {
			// Without the flag PERSISTENT, idle statements would fill the memory that SQLite has
			// for short values.
			return lite.Xsqlite3_prepare_v3(c.tls, c.db, text, -1, lite.SQLITE_PREPARE_PERSISTENT,
				out, 0)
		})
	}
	for i := 0; i < len(args) && rc == lite.SQLITE_OK; i++ {
		rc = s.bind(int32(i+1), &args[i])
	}
	err := c.errorOf(rc)
	if err != nil {
		s.Close()
	}
	return s, err
}

// bind sets the n-th parameter, counted from 1. A parameter that is not set is NULL.
func (s *liteRows) bind(n int32, v *types.Value) int32 {
	tls := s.conn.tls
	switch v.Class {
	case types.Null:
		return lite.SQLITE_OK
	case types.Integer:
		return lite.Xsqlite3_bind_int64(tls, s.handle, n, v.Int)
	case types.Float:
		return lite.Xsqlite3_bind_double(tls, s.handle, n, v.Float)
	}
	// The text is copied, because SQLite's code must not calculate with addresses of Go's memory. A
	// long text goes to the heap, because the stack of tls never shrinks.
	var p uintptr
	if size := len(v.Text) + 1; size < smallBytes {
		p = tls.Alloc(size)
		defer tls.Free(size)
	} else {
		p = lite.Xsqlite3_malloc(tls, int32(size))
		defer lite.Xsqlite3_free(tls, p)
	}
	if p == 0 {
		return lite.SQLITE_NOMEM
	}
	size := int32(copy(libc.GoBytes(p, len(v.Text)), v.Text))
	if v.Class == types.Blob {
		return lite.Xsqlite3_bind_blob(tls, s.handle, n, p, size, transient)
	}
	return lite.Xsqlite3_bind_text(tls, s.handle, n, p, size, transient)
}

// Next implements execute.Rows.
func (s *liteRows) Next() (bool, error) {
	rc := lite.Xsqlite3_step(s.conn.tls, s.handle)
	return rc == lite.SQLITE_ROW, s.conn.errorOf(rc)
}

// Cell implements execute.Rows.
func (s *liteRows) Cell(column int) (v types.Value, _ error) {
	const jsonSubtype = 'J'
	tls := s.conn.tls
	cell := lite.Xsqlite3_column_value(tls, s.handle, int32(column))
	switch lite.Xsqlite3_value_type(tls, cell) {
	case lite.SQLITE_NULL:
		return v, nil
	case lite.SQLITE_INTEGER:
		return types.Int(lite.Xsqlite3_value_int64(tls, cell)), nil
	case lite.SQLITE_FLOAT:
		return types.Real(lite.Xsqlite3_value_double(tls, cell)), nil
	case lite.SQLITE_BLOB:
		v.Class = types.Blob
	default:
		v.Class = types.String
		// SQLite marks the JSON that its functions return with a subtype. The mark is kept in the
		// otherwise unused Int, so that liteCall can pass the text on as JSON.
		if lite.Xsqlite3_value_subtype(tls, cell) == jsonSubtype {
			v.Int = types.JSONText
		}
	}
	n, p := lite.Xsqlite3_value_bytes(tls, cell), lite.Xsqlite3_value_blob(tls, cell)
	// SQLite has found no memory to return the value in.
	if p == 0 && n > 0 {
		return v, s.conn.account.Refusal()
	}
	v.Text = string(libc.GoBytes(p, int(n)))
	return v, nil
}

// Close implements execute.Rows.
func (s *liteRows) Close() {
	c := s.conn
	// Keep at most one idle statement for each text.
	if s.handle == 0 || c.idle[s.text] != 0 {
		lite.Xsqlite3_finalize(c.tls, s.handle)
		return
	}
	lite.Xsqlite3_reset(c.tls, s.handle)
	lite.Xsqlite3_clear_bindings(c.tls, s.handle)
	c.idle[s.text] = s.handle
}
