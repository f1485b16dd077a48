package postgres

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"juno"
	"juno/internal/sql/times"
	"juno/internal/sql/types"
	"juno/internal/write/transaction"
	"juno/internal/write/typed"
)

// setting describes a run-time parameter: its default value, and in read the function that
// validates and normalizes a new value.
type setting struct {
	value string
	// fixed means that any other value is refused.
	fixed bool
	read  func(string) (string, error)
}

// known are the settings that mean something here, and those that clients ask for. checkForeign
// decides about any other name.
var known = map[string]setting{
	"application_name":            {},
	"array_nulls":                 {value: "on", fixed: true},
	"bytea_output":                {value: "hex", fixed: true},
	"client_encoding":             {value: "UTF8", read: readEncoding},
	"client_min_messages":         {value: "notice", read: readSeverity},
	settingDateStyle:              {value: dateStylePrefix + times.MDY},
	settingDefaultIsolation:       {value: "read committed", read: readIsolation},
	settingReadOnly:               {value: "on", read: readSwitch},
	"extra_float_digits":          {value: "1"},
	settingIdleInTransaction:      {value: "0", read: checkTimeout},
	settingIdleSession:            {value: "0", read: checkTimeout},
	"in_hot_standby":              {value: "off", fixed: true},
	"integer_datetimes":           {value: "on", fixed: true},
	settingIntervalStyle:          {value: stylePostgres, read: readIntervalStyle},
	"is_superuser":                {value: "off", fixed: true},
	"lc_monetary":                 {value: "C.UTF-8", read: readLocale()},
	"lc_numeric":                  {value: "C.UTF-8", read: readLocale("en_US")},
	"lc_time":                     {value: "C.UTF-8", read: readLocale("en_US")},
	"lock_timeout":                {value: "0", read: readTimeout},
	"max_identifier_length":       {value: "63", fixed: true},
	"max_index_keys":              {value: "32", fixed: true},
	settingRole:                   {value: "none", fixed: true},
	"row_security":                {value: "on"},
	settingSearchPath:             {value: `"$user", public`},
	"seed":                        {value: "unavailable", fixed: true},
	"server_encoding":             {value: "UTF8", fixed: true},
	"server_version":              {fixed: true},
	"server_version_num":          {value: "150000", fixed: true},
	settingUser:                   {fixed: true},
	"session_replication_role":    {value: "origin", fixed: true},
	"standard_conforming_strings": {value: "on", fixed: true},
	"statement_timeout":           {value: "0", read: readTimeout},
	"synchronize_seqscans":        {value: "on"},
	"timezone":                    {value: "UTC", read: readZone},
	"timezone_abbreviations":      {value: "Default", fixed: true},
	"transaction_timeout":         {value: "0", fixed: true},
	"transform_null_equals":       {value: "off", fixed: true},
	settingIsolation:              {value: "read committed", read: readIsolation},
	settingAccess:                 {read: readSwitch},
	typed.AsOfSetting:             {},
	settingDialect:                {value: juno.DialectPostgres, read: readDialect},
	"juno.exact":                  {value: exactNumeric, read: readExact},
	"juno.head":                   {fixed: true},
	settingPartial:                {value: "off", read: readSwitch},
	transaction.ModeSetting:       {value: string(transaction.Strict), read: readMode},
	settingRequest:                {read: readRequest},
	settingRows:                   {value: "1", read: readRows},
	settingRead:                   {read: readReading},
}

// The settings that are more than a value to be shown.
const (
	settingReadOnly = "default_transaction_read_only"
	settingDialect  = "juno.dialect"
	settingPartial  = "juno.partial"
	settingRequest  = "juno.request"
	settingRows     = "juno.rows"
	settingRead     = "juno.read"

	settingAccess           = "transaction_read_only"
	settingIsolation        = "transaction_isolation"
	settingDefaultIsolation = "default_transaction_isolation"

	settingIdleInTransaction = "idle_in_transaction_session_timeout"
	settingIdleSession       = "idle_session_timeout"
)

// readOnly reports whether transactions are read-only by default.
func (s settings) readOnly() bool { return s.get(settingReadOnly) == "on" }

// reported lists the settings that are sent to a client when it connects, and whenever they change.
var reported = []string{
	"application_name", "client_encoding", "DateStyle", "default_transaction_read_only",
	"in_hot_standby", "integer_datetimes", "IntervalStyle", "is_superuser", "server_encoding",
	"server_version", settingUser, "standard_conforming_strings", "TimeZone",
}

// How amounts are shown.
const (
	exactNumeric = "numeric" // as numbers; quotients are rounded as in PostgreSQL
	exactText    = "text"    // as texts; quotients are exact, such as 1%3
)

// settings holds the settings of one session. It is copied to save them for a rollback.
type settings struct {
	changed     map[string]string // never written to: a transaction may keep the old one
	asOf        juno.Index        // juno.as_of; 0: the newest
	timeout     time.Duration     // statement_timeout; 0: none
	lockTimeout time.Duration     // lock_timeout; 0: none
	request     juno.RequestID    // juno.request: number of the next command; 0: the next free one
	rows        int               // juno.rows: how many commands juno.request is for
	exact       string            // juno.exact
	dialect     string            // juno.dialect
	zone        *types.Env        // timezone; nil: UTC
	dateOrder   string            // of DateStyle; empty: MDY
	// loud is client_min_messages, as an index into severities. Messages of a lower severity are
	// not sent.
	loud int
	// hidden has the values that SET LOCAL has overridden. The map is never modified.
	hidden map[string]hidden
	// memory is an estimate of the bytes in changed.
	memory int

	idleInTransaction, idleSession time.Duration // 0: no limit
}

// hidden is the value that a setting returns to at COMMIT.
type hidden struct {
	value string
	asOf  juno.Index // if the setting is juno.as_of
}

func newSettings(version string) settings {
	s := settings{
		exact: exactNumeric, dialect: juno.DialectPostgres, rows: 1,
		loud: slices.Index(severities, "NOTICE"),
	}
	return s.with("server_version", serverVersion+" (Juno "+version+")")
}

// serverVersion is the PostgreSQL version whose behaviour clients may expect.
const serverVersion = "15.0"

// get returns the value of a setting, or "" for an unknown one that was never set.
func (s settings) get(name string) string {
	name = strings.ToLower(name)
	if value, set := s.changed[name]; set {
		return value
	}
	return known[name].value
}

// isWithinLimit reports whether settingsMax allows a setting to be changed. That limit counts only
// the names that are not known, each of them once.
func (s settings) isWithinLimit(name string) bool {
	_, isKnown := known[name]
	if _, isSet := s.changed[name]; isKnown || isSet {
		return true
	}
	others := 0
	for other := range s.changed { // order: a sum
		if _, isKnown := known[other]; !isKnown {
			others++
		}
	}
	return others < settingsMax
}

// with returns a copy of the settings in which one has a new value, and updates the parsed form of
// that value, except asOf. The name must be in lower case, and the value must have been validated.
func (s settings) with(name, value string) settings {
	changed := maps.Clone(s.changed)
	if changed == nil {
		changed = make(map[string]string)
	}
	if old, set := changed[name]; set {
		s.memory -= valueBytes + len(name) + len(old)
	}
	s.memory += valueBytes + len(name) + len(value)
	changed[name] = value
	s.changed = changed
	switch name {
	case "statement_timeout":
		s.timeout, _ = parseTimeout(value) // each timeout was checked when it was set
	case "lock_timeout":
		s.lockTimeout, _ = parseTimeout(value)
	case settingIdleInTransaction:
		s.idleInTransaction, _ = parseTimeout(value)
	case settingIdleSession:
		s.idleSession, _ = parseTimeout(value)
	case settingRequest:
		n, _ := strconv.ParseUint(value, 10, 64) // readRequest has seen it; 0: none
		s.request = juno.RequestID(n)
	case settingRows:
		s.rows, _ = strconv.Atoi(value) // readRows has seen it
	case "timezone":
		s.zone = nil
		if zone, err := times.LoadZone(value); err == nil && value != "UTC" {
			s.zone = new(*utc)
			s.zone.Zone = zone
		}
	case settingDateStyle:
		// The default stays out of the statements' prefix, so that a statement has the same text
		// whether or not its session has named the default.
		if s.dateOrder = strings.TrimPrefix(value, dateStylePrefix); s.dateOrder == times.MDY {
			s.dateOrder = ""
		}
	case settingDialect:
		s.dialect = value
	case "juno.exact":
		s.exact = value
	case "client_min_messages":
		s.loud = slices.Index(severities, strings.ToUpper(value)) // readSeverity has seen it
	}
	return s
}

// scoped records how long the new value of a setting lasts: for the transaction if local is true,
// or else for the session. The argument before has the previous value. The first SET LOCAL of a
// setting saves that value in hidden, and a plain SET drops the saved one. Otherwise nothing
// changes.
func (s settings) scoped(name string, local bool, before settings) settings {
	if _, isLocal := s.hidden[name]; isLocal == local {
		return s
	}
	all := map[string]hidden{name: {before.get(name), before.asOf}}
	if maps.Copy(all, s.hidden); !local {
		delete(all, name)
	}
	s.hidden = all
	return s
}

// committed returns the settings without the effects of SET LOCAL.
func (s settings) committed() settings {
	for name, h := range s.hidden { // order: each by itself
		if s = s.with(name, h.value); name == typed.AsOfSetting {
			s.asOf = h.asOf
		}
	}
	s.hidden = nil
	return s
}

var severities = []string{
	"DEBUG5", "DEBUG4", "DEBUG3", "DEBUG2", "DEBUG1", "LOG", "INFO", "NOTICE", "WARNING", "ERROR",
}

// quiet reports whether the client wants no messages of a severity.
func (s settings) quiet(severity string) bool {
	return slices.Index(severities, severity) < s.loud
}

// timer cancels a statement once its time is over.
func (s settings) timer(cancel context.CancelCauseFunc) (stop func()) {
	if s.timeout == 0 {
		return func() {}
	}
	t := time.AfterFunc(s.timeout, func() { cancel(errTimeout) })
	return func() { t.Stop() }
}

func readEncoding(value string) (string, error) {
	if e, found := encodingNamed(value); found && e.table == nil {
		return "UTF8", nil
	}
	return "", fail("22023", "client_encoding %.40q: texts are UTF-8", value).advise(
		"Set PGCLIENTENCODING=UTF8. COPY converts a file with its option ENCODING.")
}

func readZone(value string) (string, error) {
	zone, err := times.LoadZone(value)
	if err != nil {
		return "", err
	}
	return zone.String(), nil
}

func readExact(value string) (string, error) {
	value = strings.ToLower(value)
	if value != exactNumeric && value != exactText {
		return "", fail("22023", "juno.exact %.40q: want numeric or text", value)
	}
	return value, nil
}

func readDialect(value string) (string, error) {
	value = strings.ToLower(value)
	if value != juno.DialectPostgres && value != juno.DialectJuno {
		return "", fail("22023", "juno.dialect %.40q: want postgres or juno", value)
	}
	return value, nil
}

func readReading(value string) (string, error) {
	switch r := Reading(strings.ToLower(value)); r {
	case ReadLocal, ReadQuorum, ReadOrdered:
		return string(r), nil
	}
	return "", fail("22023", "juno.read %.40q: want local, quorum or ordered", value)
}

func readMode(value string) (string, error) {
	mode, err := transaction.ParseMode(value)
	return string(mode), err
}

func readIsolation(value string) (string, error) {
	level, err := transaction.ParseIsolation(value)
	return string(level), err
}

// errReadOnly refuses a request for write access on a connection that cannot write.
var errReadOnly = fail("25006", "the ledger can only be read on this connection")

func readSwitch(value string) (string, error) {
	on, err := readBoolean(value)
	if on {
		return "on", err
	}
	return "off", err
}

func readRequest(value string) (string, error) {
	n, err := strconv.ParseUint(value, 10, 64)
	if value != "" && (err != nil || n == 0) {
		return "", fail("22023", "juno.request %.40q: want a number from 1", value)
	}
	return value, nil
}

func readRows(value string) (string, error) {
	if n, err := strconv.Atoi(value); err != nil || n < 1 {
		return "", fail("22023", "juno.rows %.40q: want a number from 1", value)
	}
	return value, nil
}

func readBoolean(value string) (bool, error) {
	switch strings.ToLower(value) {
	case "on", "true", "yes", "1", "t", "y":
		return true, nil
	case "off", "false", "no", "0", "f", "n":
		return false, nil
	}
	return false, fail("22023", "%.40q: want on or off", value)
}

// units are the units of time in settings, with their lengths in milliseconds. They are matched as
// suffixes, so "us" and "ms" must precede "s".
var units = []struct {
	name   string
	millis float64
}{{"us", 0.001}, {"ms", 1}, {"min", 60_000}, {"s", 1000}, {"h", 3_600_000}, {"d", 86_400_000}}

// readTimeout validates a timeout such as 2s, and normalizes it to a number of milliseconds.
func readTimeout(value string) (string, error) {
	d, err := parseTimeout(value)
	return strconv.FormatInt(d.Milliseconds(), 10), err
}

func parseTimeout(value string) (time.Duration, error) {
	number, factor := strings.TrimSpace(value), 1.0
	for _, u := range units {
		if rest, found := strings.CutSuffix(number, u.name); found {
			number, factor = strings.TrimSpace(rest), u.millis
			break
		}
	}
	n, err := strconv.ParseFloat(number, 64)
	const most = 1<<31 - 1
	if n *= factor; err != nil || !(n >= 0 && n <= most) {
		return 0, fail("22023", "%.40q: want a time such as 500ms or 2s", value)
	}
	return time.Duration(n) * time.Millisecond, nil
}
