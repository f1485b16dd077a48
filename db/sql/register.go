package sql

import (
	"unsafe"

	"juno/internal/sql/emit"
	"juno/internal/sql/numbers"
	"juno/internal/sql/types"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

// scalarFunc computes one value. An error ends the statement.
type scalarFunc func(c *conn, a *arguments, o *result) error

// scalar is a function that is registered with SQLite; args is -1 for any number.
type scalar struct {
	name string
	args []int
	call scalarFunc
}

// boundScalar is a function on one connection. Its address is the function's client data.
type boundScalar struct {
	conn *conn
	name string
	call scalarFunc
}

// functionFlags: no function of ours has side effects, and within one statement each returns the
// same for the same arguments.
const functionFlags = lite.SQLITE_UTF8 | lite.SQLITE_DETERMINISTIC | lite.SQLITE_INNOCUOUS

// register makes tables, collation and functions known to SQLite.
func (c *conn) register() error {
	if err := c.registerTables(); err != nil {
		return err
	}
	name, err := libc.CString(emit.Collation(types.Numeric)) // which the tables declare
	if err != nil {
		return err
	}
	defer libc.Xfree(c.tls, name)
	rc := lite.Xsqlite3_create_collation_v2(c.tls, c.db, name, lite.SQLITE_UTF8, 0,
		funcWord(collateExact), 0)
	if rc != lite.SQLITE_OK {
		return c.error("create collation", rc)
	}
	c.provided[emit.Collation(types.Numeric)] = true
	if err := c.registerCollation(emit.ContractCollation, compareContractValues); err != nil {
		return err
	}
	for _, s := range scalars() {
		for _, n := range s.args {
			if err := c.registerScalar(s, n); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *conn) registerScalar(s scalar, args int) error {
	bound := &boundScalar{conn: c, name: s.name, call: s.call}
	c.pins.Pin(bound)
	name, err := libc.CString(s.name)
	if err != nil {
		return err
	}
	defer libc.Xfree(c.tls, name)
	rc := lite.Xsqlite3_create_function_v2(c.tls, c.db, name, int32(args), functionFlags,
		uintptr(unsafe.Pointer(bound)), funcWord(callScalar), 0, 0, 0)
	if rc != lite.SQLITE_OK {
		return c.error("create function "+s.name, rc)
	}
	return nil
}

func collateExact(_ *libc.TLS, _ uintptr, n int32, a uintptr, m int32, b uintptr) int32 {
	return int32(numbers.Compare(view(a, n), view(b, m)))
}

func callScalar(tls *libc.TLS, context uintptr, count int32, words uintptr) {
	f := at[boundScalar](lite.Xsqlite3_user_data(tls, context))
	c := f.conn
	c.out.context = context
	c.arguments.words, c.arguments.count = words, int(count)
	err := c.run.tick()
	if err == nil && c.run != nil {
		err = c.run.admit(f.name)
	}
	if err == nil {
		err = f.call(c, &c.arguments, &c.out)
		if r := c.run; r != nil {
			r.giveBack()
		}
	}
	if err != nil {
		c.functionFailed(f.name, err)
	}
}

// functionFailed ends the statement with the error of a function.
func (c *conn) functionFailed(name string, err error) {
	if ended := c.run.tick(); ended != nil {
		err = ended
	} else {
		err = named(name, err)
	}
	if c.run != nil {
		c.run.fail(err)
	}
	c.out.fail("%v", err)
}
