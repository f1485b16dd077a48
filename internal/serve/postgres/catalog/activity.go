package catalog

import (
	"hash/crc32"
	"net"
	"net/netip"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/access/activity"
	"juno/internal/sql/pgcatalog"
)

// databaseOID is the oid of the only database in pg_database.
const databaseOID = 5

// sessions fills pg_stat_activity.
func (b *builder) sessions(*Session) {
	for _, s := range b.viewer.Visible() {
		status := s.Status()
		r := row{
			"datid": databaseOID, "datname": pgcatalog.DatabaseCell, "pid": s.Process,
			"usesysid": ownerOID, "usename": validText(s.User), "backend_type": "client backend",
			"application_name": validText(status.Application), "state": string(status.State),
			"backend_start": timeOrNull(s.Started), "xact_start": timeOrNull(status.Transaction),
			"query_start": timeOrNull(status.Began), "state_change": timeOrNull(status.Changed),
			"query": validText(s.Caller.Mask(status.Text)),
		}
		if address, err := netip.ParseAddrPort(s.Caller.Address); err == nil {
			r["client_addr"], r["client_port"] = address.Addr().String(), address.Port()
		} else if net.ParseIP(s.Caller.Address) != nil { // a proxy names no port
			r["client_addr"] = s.Caller.Address
		}
		switch {
		case !status.Waiting.IsZero():
			r["wait_event_type"], r["wait_event"] = "Lock", "tuple"
		case status.State != activity.Active:
			r["wait_event_type"], r["wait_event"] = "Client", "ClientRead"
		}
		b.insert("pg_stat_activity", r)
	}
}

// locks fills pg_locks. A row of the ledger has no page or tuple, so objid is a hash of its key,
// by which the usual queries join a waiter with the holder.
func (b *builder) locks(*Session) {
	relations := map[string]any{"": nil}
	for _, s := range b.viewer.Visible() {
		if s.Locks == nil {
			continue
		}
		for _, l := range s.Locks() {
			if _, known := relations[l.Table]; !known {
				relations[l.Table] = b.oid("table " + l.Table)
			}
			r := row{
				"locktype": "tuple", "database": databaseOID, "relation": relations[l.Table],
				"objid": crc32.ChecksumIEEE([]byte(l.Key)), "pid": s.Process, "mode": l.Mode,
				"granted": l.Granted, "fastpath": false,
			}
			if !l.Granted {
				r["waitstart"] = timeOrNull(s.Status().Waiting)
			}
			b.insert("pg_locks", r)
		}
	}
}

// validText replaces invalid UTF-8 and zero bytes. The text comes from one client, and must not
// make the query of another client fail.
func validText(text string) string {
	return strings.ReplaceAll(strings.ToValidUTF8(text, "?"), "\x00", "?")
}

// timeOrNull returns a time as a cell, or nil for the zero time. It truncates to milliseconds, as
// now() does, so that no statement seems to have begun after now().
func timeOrNull(t time.Time) any {
	if t.IsZero() {
		return nil
	}
	return TimestampText(juno.Millis(t.UnixMilli()))
}

// backends implements pgcatalog.Backends for a session, which may be nil.
type backends struct{ viewer *activity.Session }

// Blockers implements pgcatalog.Backends. The blockers that the viewer may not see appear as a
// single process 0.
func (b backends) Blockers(process int32) (all []int32) {
	s := b.viewer.Find(process)
	if s == nil || s.Blockers == nil {
		return nil
	}
	for _, blocker := range s.Blockers() {
		if b.viewer.Sees(blocker) {
			all = append(all, blocker.Process)
		} else if !slices.Contains(all, 0) {
			all = append(all, 0)
		}
	}
	return all
}

// Cancel implements pgcatalog.Backends.
func (b backends) Cancel(process int32) bool {
	s := b.viewer.Find(process)
	if s != nil {
		s.LogSignal("cancel", b.viewer)
		s.Cancel()
	}
	return s != nil
}

// Terminate implements pgcatalog.Backends.
func (b backends) Terminate(process int32) <-chan struct{} {
	s := b.viewer.Find(process)
	if s == nil {
		return nil
	}
	s.LogSignal("terminate", b.viewer)
	s.Terminate()
	return s.Closed()
}
