// Package heap gives SQLite its memory, so that every block counts for the statement that wants it
// (see package budget). A block that is over a limit, or wanted after the statement was cancelled,
// is refused. SQLite then ends the statement wherever it is, also where it looks at no clock: while
// it expands or flattens a query, or inside of a function that works on a long text.
//
// SQLite takes such settings before its first connection alone. So every package that opens one
// calls [Start] first. Connections without an account share one limit on their long blocks.
package heap

import (
	"fmt"
	"sync"
	"unsafe"

	"juno/internal/sys/budget"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

// process holds what can be set once per process, before the first connection.
var process struct {
	once sync.Once
	err  error
	mu   sync.Mutex
	cap  int64
}

// Start makes SQLite ask this package for memory, and caps all of it if bytesMax is not 0. The cap
// is shared by everything in the process; the first one decides.
func Start(bytesMax int64) error {
	process.once.Do(func() { process.err = configure() })
	if process.err != nil {
		return process.err
	}
	process.mu.Lock()
	defer process.mu.Unlock()
	if bytesMax > 0 && process.cap == 0 {
		process.cap = bytesMax
		budget.SetTotal(bytesMax)
		tls := libc.NewTLS()
		defer tls.Close()
		lite.Xsqlite3_hard_heap_limit64(tls, bytesMax)
	}
	return nil
}

// configure switches SQLite's own accounting on, which a cap on memory needs, and starts it.
func configure() error {
	tls := libc.NewTLS()
	defer tls.Close()
	lite.PatchIssue199()
	on := libc.NewVaList(int32(1))
	defer libc.Xfree(tls, on)
	if rc := lite.Xsqlite3_config(tls, lite.SQLITE_CONFIG_MEMSTATUS, on); rc != lite.SQLITE_OK {
		return fmt.Errorf("sql: SQLite was started before its memory could be capped"+
			" (code %d)", rc)
	}
	if rc := configureBlocks(tls); rc != lite.SQLITE_OK {
		return fmt.Errorf("sql: SQLite does not take its memory from here (code %d)", rc)
	}
	if rc := lite.Xsqlite3_initialize(tls); rc != lite.SQLITE_OK {
		return fmt.Errorf("sql: SQLite does not start (code %d)", rc)
	}
	return nil
}

// funcWord returns the word by which SQLite calls f, which must be a func declared at top level.
// A func value is one pointer, and an interface keeps such a value in its second word.
func funcWord(f any) uintptr { return (*[2]uintptr)(unsafe.Pointer(&f))[1] }

// at returns the C object at p. It is valid as long as SQLite keeps the object.
func at[T any](p uintptr) *T { return *(**T)(unsafe.Pointer(&p)) }
