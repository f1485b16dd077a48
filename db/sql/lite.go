package sql

import (
	"fmt"
	"runtime"
	"strings"
	"sync"
	"unsafe"

	"juno"
	"juno/internal/sql/builtin"
	"juno/internal/sql/emit"
	"juno/internal/sql/heap"
	"juno/internal/sql/parse"
	"juno/internal/sql/resolve"
	"juno/internal/sys/budget"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

// This file is the only place that knows how Go talks to the translated C of SQLite: its memory
// is not Go's, its pointers are uintptr, its callbacks are words that hold a func.

// funcWord returns the word by which SQLite calls f, which must be a func declared at top level.
// A func value is one pointer, and an interface keeps such a value in its second word.
func funcWord(f any) uintptr { return (*[2]uintptr)(unsafe.Pointer(&f))[1] }

// at returns the C object at p. It is valid as long as SQLite keeps the object.
func at[T any](p uintptr) *T { return *(**T)(unsafe.Pointer(&p)) }

// element returns the i-th object of a C array.
func element[T any](p uintptr, i int) *T {
	var zero T
	return at[T](p + uintptr(i)*unsafe.Sizeof(zero))
}

// view returns n bytes of C memory as a string, without a copy: it is valid only as long as
// SQLite keeps the bytes.
func view(p uintptr, n int32) string {
	if p == 0 || n <= 0 {
		return ""
	}
	return unsafe.String(unsafe.SliceData(libc.GoBytes(p, int(n))), int(n))
}

// transient tells SQLite to copy what it is given (SQLITE_TRANSIENT).
const transient = ^uintptr(0)

// Limits that SQLite itself enforces.
const (
	valueBytesMax   = 8 << 20 // one text or blob
	columnsMax      = resolve.ColumnsMax
	compoundMax     = parse.ChainMax
	programStepsMax = 50000 // of a prepared statement
	liteDepthMax    = 3*parse.ExprDepthMax + 100
	liteParserMax   = 2500
	// progressInterval is how many steps of the virtual machine lie between two looks at the clock.
	// SQLite looks at the end of a loop's body only, and one step can be a function of a long text.
	progressInterval = 20
)

// conn is one SQLite connection. One goroutine uses it at a time.
type conn struct {
	tls       *libc.TLS
	db        uintptr
	pins      runtime.Pinner // of everything whose address SQLite knows
	modules   uintptr        // our callbacks for virtual tables
	tables    []*boundTable
	cursors   []*cursor // those not in use
	files     []*temporaryFile
	scanning  *cursor // that was opened last
	prepared  *lru[preparedKey, *prepared]
	out       result
	arguments arguments
	patterns  patterns // the last ones
	account   budget.Account
	run       *run            // the statement in progress
	contracts *contractSet    // whose tables it knows
	learned   map[string]bool // those of them that were named
	provided  map[string]bool // the names of sites and collations that it has
	outlined  *[]scanFacts    // gets the plans of scans while an outline is made
}

// openConn opens a hardened connection with all tables and functions on it.
func openConn() (*conn, error) {
	c := &conn{
		tls: libc.NewTLS(), prepared: newLRU[preparedKey, *prepared](preparedMax),
		provided: map[string]bool{},
	}
	c.pins.Pin(c)
	c.out.tls, c.arguments.tls, c.arguments.conn = c.tls, c.tls, c
	c.out.account = &c.account
	heap.Open(c.tls, &c.account)
	connections.Store(c.tls, c)
	c.out.grow(resultBytes)
	if err := c.open(); err != nil {
		c.close()
		return nil, err
	}
	return c, nil
}

func (c *conn) open() error {
	if err := startFiles(); err != nil {
		return err
	}
	name, err := libc.CString(":memory:")
	if err != nil {
		return err
	}
	defer libc.Xfree(c.tls, name)
	handle := libc.Xcalloc(c.tls, 1, 8)
	defer libc.Xfree(c.tls, handle)
	vfs, err := libc.CString(filesName)
	if err != nil {
		return err
	}
	defer libc.Xfree(c.tls, vfs)
	flags := int32(lite.SQLITE_OPEN_READWRITE | lite.SQLITE_OPEN_MEMORY | lite.SQLITE_OPEN_NOMUTEX)
	rc := lite.Xsqlite3_open_v2(c.tls, name, handle, flags, vfs)
	c.db = *at[uintptr](handle)
	if rc != lite.SQLITE_OK {
		return c.error("open", rc)
	}
	for _, step := range []func() error{c.configure, c.register, c.harden} {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// configure sets what must be set before the first statement.
func (c *conn) configure() error {
	settings := []struct{ option, value int32 }{
		{lite.SQLITE_DBCONFIG_DEFENSIVE, 1},
		{lite.SQLITE_DBCONFIG_DQS_DML, 0}, // "x" is never text
		{lite.SQLITE_DBCONFIG_DQS_DDL, 0},
		{lite.SQLITE_DBCONFIG_TRUSTED_SCHEMA, 0},
		{lite.SQLITE_DBCONFIG_ENABLE_TRIGGER, 0},
		{lite.SQLITE_DBCONFIG_ENABLE_VIEW, 0},
		{lite.SQLITE_DBCONFIG_ENABLE_LOAD_EXTENSION, 0},
		{lite.SQLITE_DBCONFIG_ENABLE_ATTACH_CREATE, 0},
		{lite.SQLITE_DBCONFIG_ENABLE_ATTACH_WRITE, 0},
	}
	for _, s := range settings {
		args := libc.NewVaList(s.value, uintptr(0))
		rc := lite.Xsqlite3_db_config(c.tls, c.db, s.option, args)
		libc.Xfree(c.tls, args)
		if rc != lite.SQLITE_OK {
			return c.error(fmt.Sprintf("db_config %d", s.option), rc)
		}
	}
	// Temporary files are our own, see temporary.go. With them large sorts run in pieces that fit
	// the processor's cache, in memory, too.
	for _, s := range []string{
		"PRAGMA temp_store=FILE", "PRAGMA cell_size_check=ON",
		"PRAGMA query_only=ON",
	} {
		if err := c.exec(s); err != nil {
			return err
		}
	}
	return nil
}

func (c *conn) exec(text string) error {
	p, err := libc.CString(text)
	if err != nil {
		return err
	}
	defer libc.Xfree(c.tls, p)
	if rc := lite.Xsqlite3_exec(c.tls, c.db, p, 0, 0, 0); rc != lite.SQLITE_OK {
		return c.error(text, rc)
	}
	return nil
}

// harden sets limits, authorizer and progress handler.
func (c *conn) harden() error {
	limits := []struct{ limit, value int32 }{
		{lite.SQLITE_LIMIT_LENGTH, valueBytesMax},
		{lite.SQLITE_LIMIT_SQL_LENGTH, emit.TextBytesMax},
		{lite.SQLITE_LIMIT_COLUMN, columnsMax},
		{lite.SQLITE_LIMIT_EXPR_DEPTH, liteDepthMax},
		{lite.SQLITE_LIMIT_COMPOUND_SELECT, compoundMax},
		{lite.SQLITE_LIMIT_VDBE_OP, programStepsMax},
		{lite.SQLITE_LIMIT_FUNCTION_ARG, emit.ArgsMax},
		{lite.SQLITE_LIMIT_ATTACHED, 0},
		{lite.SQLITE_LIMIT_VARIABLE_NUMBER, juno.ArgsMax},
		{lite.SQLITE_LIMIT_TRIGGER_DEPTH, 1},
		{lite.SQLITE_LIMIT_WORKER_THREADS, 0},
		{lite.SQLITE_LIMIT_PARSER_DEPTH, liteParserMax},
	}
	for _, l := range limits {
		lite.Xsqlite3_limit(c.tls, c.db, l.limit, l.value)
	}
	rc := lite.Xsqlite3_set_authorizer(c.tls, c.db, funcWord(authorize), 0)
	if rc != lite.SQLITE_OK {
		return c.error("set_authorizer", rc)
	}
	lite.Xsqlite3_progress_handler(c.tls, c.db, progressInterval, funcWord(progress), c.word())
	return nil
}

// word is the address by which callbacks find their connection; it is pinned.
func (c *conn) word() uintptr { return uintptr(unsafe.Pointer(c)) }

// progress stops a statement whose context is done, or whose program is to be replaced.
func progress(_ *libc.TLS, word uintptr) int32 {
	if r := at[conn](word).run; r != nil && (r.stopped() || r.rescans.interrupts()) {
		return 1
	}
	return 0
}

// authorize is the second line behind the resolver: it allows reading our own tables and calling
// known functions, and nothing else.
func authorize(_ *libc.TLS, _ uintptr, action int32, first, second, _, _ uintptr) int32 {
	switch action {
	case lite.SQLITE_SELECT, lite.SQLITE_RECURSIVE:
		return lite.SQLITE_OK
	case lite.SQLITE_READ:
		// An empty column stands for a table of which no column is read, such as count(*).
		name := libc.GoString(first)
		if name == declaredName || findTable(name) != nil || isContractTable(name) ||
			emit.IsSite(name) || strings.HasPrefix(name, resultPrefix) ||
			libc.GoString(second) == "" {
			return lite.SQLITE_OK
		}
	case lite.SQLITE_FUNCTION:
		if name := libc.GoString(second); emit.IsSite(name) || isNative(name) {
			return lite.SQLITE_OK
		}
	}
	return lite.SQLITE_DENY
}

// isNative reports whether a signature is implemented by the function of that name.
func isNative(name string) bool { return natives()[name] }

var natives = sync.OnceValue(func() map[string]bool {
	names := map[string]bool{"coalesce": true, "balance_currency": true} // which only resolve calls
	names[prefixHint.Native], names[maskIndex.Native], names[countRanked.Native] = true, true, true
	for _, s := range builtin.Signatures() {
		names[s.Native] = s.Native != ""
	}
	return names
})

// error describes a failed call.
func (c *conn) error(operation string, rc int32) error {
	return fmt.Errorf("sql: %s: %s (code %d)", operation, c.message(), rc)
}

func (c *conn) message() string {
	return libc.GoString(lite.Xsqlite3_errmsg(c.tls, c.db))
}

// close closes the connection; no statement may be running.
func (c *conn) close() {
	for _, p := range c.prepared.all() {
		lite.Xsqlite3_finalize(c.tls, p.handle)
	}
	if c.db != 0 {
		lite.Xsqlite3_close_v2(c.tls, c.db)
	}
	c.pins.Unpin()
	libc.Xfree(c.tls, c.out.word)
	connections.Delete(c.tls)
	heap.Close(c.tls)
	c.tls.Close()
}

// abandon forgets a connection whose state cannot be trusted: its memory stays where it is, but no
// disk is kept full.
func (c *conn) abandon() {
	for _, f := range c.files {
		_ = f.leaveDisk() // nobody needs the bytes any more
	}
	connections.Delete(c.tls)
	c.pins.Unpin()
	heap.Close(c.tls)
	c.run = nil
}

// idleBytesMax is the memory that a connection may keep between statements, mostly in prepared
// ones, learnedMax the tables of contracts, and scanPlansMax the plans of scans.
const (
	idleBytesMax = 2 << 20
	learnedMax   = 64
	scanPlansMax = 4096
)

// reusable forgets what belonged to the last statement, and reports whether the rest is small
// enough to keep.
func (c *conn) reusable() bool {
	c.patterns = patterns{}
	plans := 0
	for _, t := range c.tables {
		plans += len(t.plans)
	}
	return c.account.Bytes() <= idleBytesMax && plans <= scanPlansMax &&
		len(c.learned) <= learnedMax && len(c.provided) <= siteNamesMax
}

// preparedMax is how many prepared statements a connection keeps for repetition.
const preparedMax = 32

// preparedKey is all that SQLite's plan depends on.
type preparedKey struct {
	text      string
	magnitude uint64
}

// prepared is a statement that SQLite has compiled.
type prepared struct {
	handle  uintptr
	bytes   int64 // of its text, which the cache keeps
	columns int
	names   []string
	// buildsIndex says that it has an automatic index.
	buildsIndex bool
}

// hasAutomaticIndex reads the instructions of a statement, because SQLite's counter of automatic
// indexes omits each that a co-routine fills.
func hasAutomaticIndex(handle uintptr) bool {
	program := at[lite.TVdbe](handle)
	for i := range int(program.FnOp) {
		if element[lite.TVdbeOp](program.FaOp, i).Fopcode == lite.OP_OpenAutoindex {
			return true
		}
	}
	return false
}

// prepare compiles a text, or finds it compiled. offset is where in the text an error lies, -1 if
// there is no single place.
func (c *conn) prepare(text string) (p *prepared, offset int, err error) {
	key := preparedKey{text, c.magnitude()}
	if p, ok := c.prepared.get(key); ok {
		return p, 0, nil
	}
	if p, offset, err = c.prepareOnce(text); err != nil {
		return nil, offset, err
	}
	p.bytes = int64(len(text))
	c.account.Add(p.bytes)
	if old, evicted := c.prepared.put(key, p); evicted {
		lite.Xsqlite3_finalize(c.tls, old.handle)
		c.account.Add(-old.bytes)
	}
	return p, 0, nil
}

// prepareOnce is prepare for a statement that the caller finalizes.
func (c *conn) prepareOnce(text string) (p *prepared, offset int, err error) {
	z, err := libc.CString(text)
	if err != nil {
		return nil, -1, err
	}
	defer libc.Xfree(c.tls, z)
	handle := libc.Xcalloc(c.tls, 1, 8)
	defer libc.Xfree(c.tls, handle)
	// Cached statements would otherwise fill SQLite's lookaside memory, and every short value that
	// a program copies would go through the allocator and its lock.
	const flags = lite.SQLITE_PREPARE_PERSISTENT
	rc := lite.Xsqlite3_prepare_v3(c.tls, c.db, z, int32(len(text)+1), flags, handle, 0)
	if rc != lite.SQLITE_OK {
		offset = int(lite.Xsqlite3_error_offset(c.tls, c.db))
		return nil, offset, &liteError{rc, c.message()}
	}
	p = &prepared{handle: *at[uintptr](handle)}
	p.buildsIndex = p.handle != 0 && hasAutomaticIndex(p.handle)
	p.columns = int(lite.Xsqlite3_column_count(c.tls, p.handle))
	for i := range p.columns {
		p.names = append(p.names, libc.GoString(
			lite.Xsqlite3_column_name(c.tls, p.handle, int32(i))))
	}
	return p, 0, nil
}

// liteError is SQLite's own complaint.
type liteError struct {
	code    int32
	message string
}

func (e *liteError) Error() string { return e.message }

// step runs a statement to its next row; more is false at the end.
func (c *conn) step(p *prepared) (more bool, err error) {
	switch rc := lite.Xsqlite3_step(c.tls, p.handle); rc & 0xff {
	case lite.SQLITE_ROW:
		return true, nil
	case lite.SQLITE_DONE:
		if c.run != nil && c.run.unordered {
			return false, c.run.tick()
		}
		return false, nil
	default:
		return false, &liteError{rc & 0xff, c.message()}
	}
}

// reset ends a run of a statement, and forgets its arguments.
func (c *conn) reset(p *prepared) {
	lite.Xsqlite3_reset(c.tls, p.handle)
	lite.Xsqlite3_clear_bindings(c.tls, p.handle)
}
