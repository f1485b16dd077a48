package sql

import (
	"errors"
	"sync"
	"time"
	"unsafe"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

// connections maps the thread of a connection, a *libc.TLS, to its *conn. The callbacks of the
// clock get nothing else by which to find the statement.
var connections sync.Map

// clockVFS registers a VFS, SQLite's interface to the operating system, and returns its name as a C
// string. It is a copy of the built-in VFS memdb, which has no files on disk. Only its clock is
// replaced, so that SQLite's date functions read the same time as now().
var clockVFS = sync.OnceValues(func() (uintptr, error) {
	tls := libc.NewTLS()
	defer tls.Close()
	useStatementZone(tls)
	memory, err := libc.CString("memdb")
	defer libc.Xfree(tls, memory)
	name, nameErr := libc.CString("juno") // SQLite keeps it, and the VFS
	p := libc.Xcalloc(tls, 1, libc.Tsize_t(unsafe.Sizeof(lite.Tsqlite3_vfs{})))
	found := lite.Xsqlite3_vfs_find(tls, memory)
	if err != nil || nameErr != nil || p == 0 || found == 0 {
		return 0, errors.New("sql: SQLite has no files in memory")
	}
	vfs := at[lite.Tsqlite3_vfs](p)
	*vfs = *at[lite.Tsqlite3_vfs](found)
	vfs.FzName, vfs.FxCurrentTimeInt64 = name, funcWord(currentTime)
	lite.Xsqlite3_vfs_register(tls, p, 0) // if that fails, no connection opens
	return name, nil
})

// currentTime is the clock of SQLite's date functions. It gives the same time as now(), in
// milliseconds since the beginning of the Julian period.
func currentTime(tls *libc.TLS, _, out uintptr) int32 {
	const unixEpoch = 210866760000000
	found, ok := connections.Load(tls)
	if !ok || found.(*conn).run == nil {
		return lite.SQLITE_ERROR
	}
	*at[int64](out) = unixEpoch + int64(found.(*conn).run.now())
	return lite.SQLITE_OK
}

// useStatementZone makes the modifiers 'localtime' and 'utc' of SQLite's date functions use the
// time zone of the statement. The zone of the system would make nodes disagree.
func useStatementZone(tls *libc.TLS) {
	const replace = int32(2) // the next argument stands in for localtime()
	args := libc.NewVaList(replace, funcWord(localTime))
	defer libc.Xfree(tls, args)
	lite.Xsqlite3_test_control(tls, lite.SQLITE_TESTCTRL_LOCALTIME_FAULT, args)
}

// localTime is C's localtime. Other users of SQLite in the process keep the zone of the system.
func localTime(tls *libc.TLS, seconds, out uintptr) int32 {
	t := time.Unix(int64(*at[lite.Ttime_t](seconds)), 0)
	if found, ok := connections.Load(tls); ok && found.(*conn).run != nil {
		t = t.In(found.(*conn).run.env.Zone)
	}
	*at[lite.Ttm](out) = lite.Ttm{
		Ftm_year: int32(t.Year() - 1900), Ftm_mon: int32(t.Month() - 1), Ftm_mday: int32(t.Day()),
		Ftm_hour: int32(t.Hour()), Ftm_min: int32(t.Minute()), Ftm_sec: int32(t.Second()),
	}
	return 0
}
