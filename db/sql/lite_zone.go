package sql

import (
	"time"

	"modernc.org/libc"
	lite "modernc.org/sqlite/lib"
)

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
