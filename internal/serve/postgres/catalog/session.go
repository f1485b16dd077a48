package catalog

import (
	"cmp"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	"juno"
	"juno/internal/access/activity"
	"juno/internal/sql/pgcatalog"
	"juno/internal/sql/times"
	"juno/internal/sql/types"
)

// statements counts the queries. Each reports its number as txid_current().
var statements atomic.Int64

// session returns the view that one statement has of the catalog and of its session. The relations
// in the map changing are filled when the statement first reads them. viewer decides which other
// sessions are visible, and may be nil.
func (c *Catalog) session(s *Session, viewer *activity.Session) *pgcatalog.Session {
	own := map[string]*pgcatalog.Table{}
	return &pgcatalog.Session{
		Relations: c.relations, Version: c.version, Started: c.started,
		Database: s.Database, User: s.User, Schema: cmp.Or(s.Schema, "public"), Client: s.Client,
		Process: int64(s.Process), Transaction: statements.Add(1),
		Setting: s.setting, SetSetting: s.setSetting, Backends: backends{viewer},
		ExportSnapshot: s.ExportSnapshot,
		Own: func(name string) *pgcatalog.Table {
			if fill := changing[name]; fill != nil && own[name] == nil {
				b := newBuilder(buildBytesMax)
				b.viewer = viewer
				fill(b, s)
				own[name] = b.table(name).Table
			}
			return own[name]
		},
	}
}

// changing are the relations that are filled for each statement that reads them.
var changing = map[string]func(*builder, *Session){
	"pg_catalog.pg_settings":       (*builder).settings,
	"pg_catalog.pg_timezone_names": (*builder).timeZones,
	"pg_catalog.pg_stat_activity":  (*builder).sessions,
	"pg_catalog.pg_locks":          (*builder).locks,
}

// setting returns the session's value of a setting, or else its default from settings.txt.
func (s *Session) setting(name string) (value string, known bool) {
	name = strings.ToLower(name)
	if s.Setting != nil {
		if value, known = s.Setting(name); known {
			return value, true
		}
	}
	for _, d := range defaults {
		if strings.EqualFold(d.name, name) {
			return d.value, true
		}
	}
	return "", false
}

func (s *Session) setSetting(name string, value *string, local bool) (string, error) {
	if s.SetSetting == nil {
		return "", types.Unsupported("set_config in this session")
	}
	return s.SetSetting(name, value, local)
}

func (b *builder) settings(s *Session) {
	for _, d := range defaults {
		value, _ := s.setting(d.name)
		b.insert("pg_settings", row{
			"name": d.name, "setting": value, "unit": emptyNull(d.unit), "vartype": d.kind,
			"context": d.context, "source": "default", "boot_val": d.value, "reset_val": d.value,
			"pending_restart": false,
		})
	}
}

func (b *builder) timeZones(*Session) {
	now := time.Now()
	for _, name := range times.ZoneNames() {
		if zone, err := times.LoadZone(name); err == nil {
			abbreviation, offset := now.In(zone).Zone()
			b.insert("pg_timezone_names", row{
				"name": name, "abbrev": abbreviation, "utc_offset": fmt.Sprint(offset, " seconds"),
				"is_dst": now.In(zone).IsDST(),
			})
		}
	}
}

// TimestampText returns a time as PostgreSQL shows a timestamptz in UTC: 2026-03-31 23:59:59.5+00.
func TimestampText(t juno.Millis) string {
	return t.Time().UTC().Format("2006-01-02 15:04:05.999") + "+00"
}
