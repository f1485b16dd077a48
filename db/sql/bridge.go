package sql

import (
	"math"
	"sync"
	"time"
	"unsafe"

	"juno/internal/sql/builtin"
	"juno/internal/sql/emit"
	"juno/internal/sql/types"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

// The bridge lets SQLite call the functions of package builtin. A program names its call sites by
// their positions, so a connection registers such a name once, when a statement first uses it, and
// each execution decides what it stands for.

// siteNamesMax is how many names of sites a connection may keep between statements.
const siteNamesMax = 512

// site is a call site during one execution.
type site struct {
	*emit.Site
	call   types.Call
	values []types.Value // the arguments of the current call
	texts  []byte        // where those of an aggregate stay
}

// boundSite is the name of a site on one connection. Its address is the function's client data.
type boundSite struct {
	conn     *conn
	position int
}

// beginSites gives a run the environment and the sites of its statement.
func (r *run) beginSites(p *plan) {
	r.env = *p.env
	r.env.Budget, r.env.Now, r.env.Doubts = r, r.time, &r.doubts
	r.env.StatementTime = func() time.Time { return r.statementTime().Time() }
	r.sites = make([]site, len(p.program.Sites))
	for i := range r.sites {
		s := &p.program.Sites[i]
		r.sites[i] = site{Site: s, call: types.Call{Env: &r.env, Args: s.Args, Result: s.Result}}
	}
}

func (r *run) time() time.Time { return r.now().Time() }

// provide registers the functions and collations of a program that the connection lacks.
func (c *conn) provide(p *emit.Program) error {
	for i := range p.Sites {
		if s := &p.Sites[i]; !c.provided[s.Name] {
			if err := c.registerSite(s, i); err != nil {
				return err
			}
			c.provided[s.Name] = true
		}
	}
	for _, t := range p.Collations {
		if name := emit.Collation(t); !c.provided[name] {
			if err := c.registerCollation(name, builtin.Codec(t).Compare); err != nil {
				return err
			}
			c.provided[name] = true
		}
	}
	return nil
}

func (c *conn) registerSite(s *emit.Site, position int) error {
	if s.Func.Rows != nil {
		return c.registerTable(rowsTable(s))
	}
	bound := &boundSite{c, position}
	c.pins.Pin(bound)
	name, err := libc.CString(s.Name)
	if err != nil {
		return err
	}
	defer libc.Xfree(c.tls, name)
	word, flags := uintptr(unsafe.Pointer(bound)), int32(functionFlags)
	if s.Func.Flags&types.Volatile != 0 {
		flags &^= lite.SQLITE_DETERMINISTIC
	}
	var rc int32
	if s.Func.Aggregate != nil {
		rc = lite.Xsqlite3_create_window_function(c.tls, c.db, name, -1, flags, word,
			funcWord(stepGroup), funcWord(finishGroup), funcWord(showGroup),
			funcWord(shrinkGroup), 0)
	} else {
		rc = lite.Xsqlite3_create_function_v2(c.tls, c.db, name, -1, flags, word,
			funcWord(callSite), 0, 0, 0)
	}
	return c.check(rc)
}

// check returns the error of a call that a statement needs.
func (c *conn) check(rc int32) error {
	if rc != lite.SQLITE_OK {
		return &liteError{rc & 0xff, c.message()}
	}
	return nil
}

// collationEnv is all that Codec.Compare may use.
var collationEnv = sync.OnceValue(func() *types.Env { return builtin.NewEnv(types.Postgres) })

// registerCollation registers an order of texts.
func (c *conn) registerCollation(
	called string, compare func(e *types.Env, a, b string) int,
) error {
	name, err := libc.CString(called)
	if err != nil {
		return err
	}
	defer libc.Xfree(c.tls, name)
	bound := &boundCollation{c, compare}
	c.pins.Pin(bound)
	return c.check(lite.Xsqlite3_create_collation_v2(c.tls, c.db, name, lite.SQLITE_UTF8,
		uintptr(unsafe.Pointer(bound)), funcWord(collateType), 0))
}

type boundCollation struct {
	conn    *conn
	compare func(e *types.Env, a, b string) int
}

func collateType(_ *libc.TLS, word uintptr, n int32, a uintptr, m int32, b uintptr) int32 {
	bound := at[boundCollation](word)
	if r := bound.conn.run; r != nil && r.stopped() {
		r.unordered = true
		return 0 // a sort cannot be interrupted, but so it ends soon
	}
	return int32(bound.compare(collationEnv(), view(a, n), view(b, m)))
}

// enter returns the site of a callback.
func enter(tls *libc.TLS, context uintptr) (*conn, *site) {
	bound := at[boundSite](lite.Xsqlite3_user_data(tls, context))
	c := bound.conn
	c.out.context = context
	return c, &c.run.sites[bound.position]
}

// leave ends a callback.
func (c *conn) leave(s *site, err error) {
	c.run.giveBack()
	if err != nil {
		c.functionFailed(s.Func.Name, err)
	}
}

// read reads the arguments of a call. Their texts are valid until it returns.
func (s *site) read(tls *libc.TLS, count int32, words uintptr) ([]types.Value, error) {
	if len(s.values) != int(count) {
		s.values = make([]types.Value, count)
	}
	for i := range s.values {
		if !readValue(tls, *element[uintptr](words, i), &s.values[i]) {
			return nil, s.call.Budget.(*run).memory.Refusal()
		}
	}
	return s.values, nil
}

// readValue reads an argument. It fails if SQLite has no memory to show it. It sets v field by
// field, which is much faster than a copy of a value that has just been built.
func readValue(tls *libc.TLS, word uintptr, v *types.Value) (ok bool) {
	v.Class, v.Int, v.Float, v.Text = types.Null, 0, 0, ""
	switch lite.Xsqlite3_value_type(tls, word) {
	case lite.SQLITE_INTEGER:
		v.Class, v.Int = types.Integer, lite.Xsqlite3_value_int64(tls, word)
	case lite.SQLITE_FLOAT:
		v.Class, v.Float = types.Float, lite.Xsqlite3_value_double(tls, word)
	case lite.SQLITE_BLOB:
		start, n := lite.Xsqlite3_value_blob(tls, word), lite.Xsqlite3_value_bytes(tls, word)
		v.Class, v.Text = types.Blob, view(start, n)
		return start != 0 || n == 0
	case lite.SQLITE_TEXT:
		start := lite.Xsqlite3_value_text(tls, word)
		v.Class, v.Text = types.String, view(start, lite.Xsqlite3_value_bytes(tls, word))
		return start != 0
	}
	return true
}

// skips reports whether a NULL among the arguments makes the call unnecessary.
func (s *site) skips(args []types.Value) bool {
	if s.Func.Flags&types.TakesNull == 0 {
		for i := range args {
			if args[i].Class == types.Null {
				return true
			}
		}
	}
	return false
}

func callSite(tls *libc.TLS, context uintptr, count int32, words uintptr) {
	c, s := enter(tls, context)
	args, err := s.read(tls, count, words)
	if err == nil {
		err = c.run.tick()
	}
	var v types.Value
	if err == nil && !s.skips(args) {
		v, err = s.Func.Scalar(&s.call, args)
	}
	if err == nil {
		err = c.out.typed(&v)
	}
	c.leave(s, err)
}

// typed hands a value to SQLite, which would make NULL of a NaN.
func (o *result) typed(v *types.Value) error {
	if len(v.Text) > valueBytesMax {
		return errValueTooLong
	}
	switch v.Class {
	case types.Null:
		o.null()
	case types.Integer:
		o.integer(v.Int)
	case types.Float:
		if math.IsNaN(v.Float) {
			return errNaN
		}
		o.real(v.Float)
	case types.String:
		o.string(v.Text)
	default:
		o.blob(v.Text)
	}
	return nil
}

// currentTime is the clock of SQLite's date functions: that of the statement, in milliseconds since
// the beginning of the Julian period.
func currentTime(tls *libc.TLS, _, out uintptr) int32 {
	const unixEpoch = 210866760000000
	found, ok := connections.Load(tls)
	if !ok || found.(*conn).run == nil {
		return lite.SQLITE_ERROR
	}
	*at[int64](out) = unixEpoch + int64(found.(*conn).run.now())
	return lite.SQLITE_OK
}
