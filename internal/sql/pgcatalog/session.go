package pgcatalog

import (
	"context"
	"math"
	"strings"
	"time"

	"juno/internal/sql/times"
	"juno/internal/sql/types"
)

// withEffects are the flags of a function that is called for what it does.
const withEffects = types.Volatile | types.HasEffects

func sessionFunctions() (l list) {
	fact := func(declarations, doc string, f func(*Session) value) {
		for declaration := range strings.SplitSeq(declarations, ", ") {
			l.reads(declaration, doc, 0, func(s *Session, _ *types.Call, _ []value) (value, error) {
				return f(s), nil
			})
		}
	}
	fact("version() text", "the version of the server",
		func(s *Session) value { return types.Str(s.Version) })
	fact("current_database() name, current_catalog() name", "the name of the database",
		func(s *Session) value { return types.Str(s.Database) })
	fact("current_user() name, current_role() name, session_user() name, user() name",
		"the name of the user", func(s *Session) value { return types.Str(s.User) })
	fact("current_schema() name", "the first schema of the search path",
		func(s *Session) value { return types.Str(s.Schema) })
	fact("pg_backend_pid() int4", "the number of the session",
		func(s *Session) value { return types.Int(s.Process) })
	fact("txid_current() int8", "a number that grows with each statement",
		func(s *Session) value { return types.Int(s.Transaction) })
	fact("pg_is_in_recovery() bool", "whether the ledger is a standby or another copy",
		func(s *Session) value {
			standby, _ := s.Setting("in_hot_standby")
			return types.Boolean(standby == "on")
		})
	fact("inet_client_addr() text", "the address of the client", func(s *Session) value {
		if s.Client == "" {
			return null
		}
		return types.Str(s.Client)
	})
	for _, name := range []string{"pg_postmaster_start_time", "pg_conf_load_time"} {
		l.reads(name+"() timestamptz", "when the catalog was made", 0,
			func(s *Session, _ *types.Call, _ []value) (value, error) {
				return times.FromTime(s.Started)
			})
	}
	l.reads("current_schemas(bool) _name", "the schemas of the search path", 0,
		func(s *Session, _ *types.Call, a []value) (value, error) {
			if a[0].Int == 0 {
				return types.ArrayOf(types.Name, types.Str(s.Schema)), nil
			}
			return types.ArrayOf(types.Name, types.Str(catalog), types.Str(s.Schema)), nil
		})
	l.reads("current_setting(text bool?) text", "the value of a setting", 0, currentSetting)
	l.reads("set_config(text text bool) text", "changes a setting, and returns its new value",
		types.TakesNull|withEffects, setConfig)
	l.reads("pg_export_snapshot() text", "an id for SET TRANSACTION SNAPSHOT", 0, exportSnapshot)
	l.reads("pg_sleep(float8) void", "waits for some seconds", withEffects, sleep)
	l.view("pg_show_all_settings", "pg_settings", `name text setting text unit text category text
		short_desc text extra_desc text context text vartype text source text min_val text
		max_val text enumvals _text boot_val text reset_val text sourcefile text sourceline int4
		pending_restart bool`)
	l.view("pg_available_extensions", "pg_available_extensions",
		"name name default_version text comment text")
	return l
}

// view lists a function on which PostgreSQL defines a view, such as pg_show_all_settings for
// pg_settings. Here it is the other way round: the function returns the rows of the view.
func (l *list) view(function, view, namesAndTypes string) {
	shown := columns(namesAndTypes)
	l.rows(function+"() record", "the rows of "+view, shown,
		func(c *types.Call, _ []value) ([][]value, error) {
			s, err := sessionOf(c.Env)
			if err != nil {
				return nil, err
			}
			t := s.Table(catalog + "." + view)
			rows := make([][]value, t.Len())
			for i := range rows {
				for _, column := range shown {
					rows[i] = append(rows[i], row{s, t, i}.get(column.Name))
				}
			}
			return rows, nil
		})
	(*l)[len(*l)-1].Flags |= types.ReadsCatalog
}

func currentSetting(s *Session, _ *types.Call, a []value) (value, error) {
	if text, known := s.Setting(a[0].Text); known {
		return types.Str(text), nil
	}
	if len(a) > 1 && a[1].Int != 0 {
		return null, nil
	}
	return null, types.Errorf("42704", "unrecognized configuration parameter %.80q", a[0].Text)
}

func setConfig(s *Session, _ *types.Call, a []value) (value, error) {
	if a[0].IsNull() {
		return null, types.Errorf("22004", "SET requires parameter name")
	}
	var to *string
	if !a[1].IsNull() {
		to = new(strings.Clone(a[1].Text))
	}
	text, err := s.SetSetting(strings.Clone(a[0].Text), to, a[2].Int != 0)
	return types.Str(text), err
}

func exportSnapshot(s *Session, _ *types.Call, _ []value) (value, error) {
	if s.ExportSnapshot == nil {
		return null, nil
	}
	id, err := s.ExportSnapshot()
	return types.Str(id), err
}

func sleep(s *Session, _ *types.Call, a []value) (value, error) {
	seconds := max(0, min(a[0].Float, math.MaxInt32))
	timer := time.NewTimer(time.Duration(seconds * float64(time.Second)))
	defer timer.Stop()
	select {
	case <-timer.C:
		return types.Str(""), nil
	case <-s.ctx.Done():
		return null, context.Cause(s.ctx)
	}
}

func constant(v value) reader {
	return func(*Session, *types.Call, []value) (value, error) { return v, nil }
}

// constantFunctions lists the functions whose result never changes. Most are about features that a
// ledger does not have, such as views, triggers, files and replicas.
func constantFunctions() (l list) {
	all := func(v value, doc, declarations string) {
		previous := ""
		for declaration := range strings.SplitSeq(declarations, ",") {
			declaration = strings.TrimSpace(declaration)
			name, _, _ := strings.Cut(declaration, "(")
			if name == previous {
				l.reads(declaration, "", 0, constant(v))
			} else {
				l.reads(declaration, doc, 0, constant(v))
			}
			previous = name
		}
	}
	all(null, "always NULL", `inet_client_port() int4, inet_server_addr() text,
		inet_server_port() int4, pg_get_expr(text oid bool?) text, pg_get_viewdef(oid bool?) text,
		pg_get_viewdef(oid int4) text, pg_get_viewdef(text bool?) text,
		pg_get_ruledef(oid bool?) text,
		pg_get_triggerdef(oid bool?) text, pg_get_functiondef(oid) text,
		pg_get_function_arg_default(oid int4) text, pg_get_function_sqlbody(oid) text,
		pg_get_serial_sequence(text text) text, pg_get_partkeydef(oid) text,
		pg_get_partition_constraintdef(oid) text, pg_get_statisticsobjdef(oid) text,
		pg_get_statisticsobjdef_columns(oid) text, pg_relation_filenode(regclass) oid,
		pg_get_replica_identity_index(regclass) regclass, shobj_description(oid name) text,
		pg_current_wal_lsn() text, pg_last_wal_replay_lsn() text, pg_last_wal_receive_lsn() text,
		pg_walfile_name(text) text, pg_current_snapshot() text,
		pg_tablespace_databases(oid) oid`)
	all(types.Boolean(false), "always false", `pg_is_wal_replay_paused() bool,
		pg_is_other_temp_schema(oid) bool, pg_relation_is_publishable(regclass) bool,
		row_security_active(oid) bool, row_security_active(text) bool`)
	all(types.Boolean(true), "always true", `pg_function_is_visible(oid) bool,
		pg_collation_is_visible(oid) bool, pg_operator_is_visible(oid) bool,
		pg_opclass_is_visible(oid) bool, pg_opfamily_is_visible(oid) bool,
		pg_conversion_is_visible(oid) bool, pg_statistics_obj_is_visible(oid) bool,
		pg_ts_config_is_visible(oid) bool, pg_ts_dict_is_visible(oid) bool,
		pg_ts_parser_is_visible(oid) bool, pg_ts_template_is_visible(oid) bool`)
	all(types.Int(0), "always 0", `pg_my_temp_schema() oid, pg_relation_size(regclass text?) int8,
		pg_total_relation_size(regclass) int8, pg_table_size(regclass) int8,
		pg_indexes_size(regclass) int8, pg_database_size(name) int8, pg_database_size(oid) int8,
		pg_tablespace_size(name) int8, pg_tablespace_size(oid) int8, pg_stat_get_numscans(oid) int8,
		pg_stat_get_live_tuples(oid) int8`)
	all(types.Int(0), "", "age(xid) int4")
	all(types.Str(""), "always empty", "pg_tablespace_location(oid) text")
	all(types.Str(""), "does nothing: there are no advisory locks", "pg_advisory_unlock_all() void")
	all(types.Str("UTF8"), "always UTF8", "getdatabaseencoding() name, pg_client_encoding() name")
	none := func(declaration, namesAndTypes string) {
		l.rows(declaration, "no rows: no table is partitioned", columns(namesAndTypes),
			func(*types.Call, []value) ([][]value, error) { return nil, nil })
		l[len(l)-1].Flags |= types.ReadsCatalog
	}
	none("pg_partition_ancestors(regclass) regclass", "relid regclass")
	none("pg_partition_tree(regclass) record",
		"relid regclass parentrelid regclass isleaf bool level int4")
	return l
}
