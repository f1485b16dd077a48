package postgres

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/sql/times"
)

// A session may set what Juno implements, and what makes no difference to it. Any other value is
// refused, because the statements that follow would not mean what their author intends.

const (
	settingDateStyle  = "datestyle"
	settingRole       = "role"
	settingSearchPath = "search_path"
	settingUser       = "session_authorization"
)

// checkSetting validates a new value of a setting, and returns its normalized form. now is the
// value in force.
func (s *session) checkSetting(name, value, now string) (string, error) {
	of, found := known[name]
	switch {
	case slices.Contains(serverSettings, name):
		return "", fail("55P02", "parameter %q cannot be changed", name)
	case !found:
		return value, s.checkForeign(name)
	case of.fixed:
		return now, s.checkFixed(name, value, now)
	case name == settingDateStyle:
		return readDateStyle(value, now)
	case name == settingSearchPath:
		return value, s.checkSearchPath(value)
	case of.read == nil:
		return value, nil
	}
	value, err := of.read(value)
	switch {
	case err == nil && name == settingRead:
		err = s.checkReading(Reading(value))
	case err == nil && name == settingReadOnly && value == "off" && !s.writes:
		err = errReadOnly
	}
	return value, err
}

// checkForeign checks the name of a setting that the map known lacks.
func (s *session) checkForeign(name string) error {
	switch {
	case slices.Contains(ignoredSettings, name):
		s.notice("NOTICE", "00000", "setting "+name+" does nothing here", "")
		return nil
	// As in PostgreSQL, applications keep their own values under names with a dot.
	case strings.Contains(name, ".") && !strings.HasPrefix(name, "juno."):
		return nil
	}
	return unknownSetting(name)
}

// checkFixed refuses a value of a fixed setting that differs from the one in force, which is now.
func (s *session) checkFixed(name, value, now string) error {
	if now == "on" || now == "off" {
		if normalized, err := readSwitch(value); err == nil {
			value = normalized
		}
	}
	isLogin := name == settingRole || name == settingUser
	switch {
	case strings.EqualFold(value, now), isLogin && value == s.parameters["user"]:
		return nil
	case isLogin:
		return fail("42501", "permission denied to set %s %.40q", name, value).advise(
			"A session has the rights of its login. Connect as that user instead.")
	}
	return fail("0A000", "%s %.40q is not supported: it is always %q", name, value, now).advise(
		"Do not change this setting.")
}

// checkSearchPath refuses a path on which a name such as accounts would mean a contract's table.
// Juno does not search the path, and would read the ledger's table of that name instead.
func (s *session) checkSearchPath(path string) error {
	var before []string // the schemas that precede public, and that may be modules
	for schema := range strings.SplitSeq(path, ",") {
		schema = strings.Trim(schema, juno.Blanks+`"`)
		if schema == "public" {
			break
		}
		if schema != "" && schema != "$user" && schema != "pg_catalog" {
			before = append(before, schema)
		}
	}
	if before == nil {
		return nil
	}
	schema, err := s.ledger().Schema(s.context())
	if err != nil {
		return err
	}
	for _, t := range schema.Tables {
		module, name, _ := strings.Cut(t.Name, ".")
		hides := func(other juno.TableInfo) bool { return other.Name == name }
		if slices.Contains(before, module) && slices.ContainsFunc(schema.Tables, hides) {
			return fail("0A000", "search_path cannot make %s mean %s", name, t.Name).advise(
				"Put public first, and write a contract's table with its schema.")
		}
	}
	return nil
}

// dateOrders maps the words of DateStyle to the order of day, month and year that they choose.
var dateOrders = map[string]string{
	"dmy": times.DMY, "euro": times.DMY, "european": times.DMY, "ymd": times.YMD,
	"mdy": times.MDY, "us": times.MDY, "noneuro": times.MDY, "noneuropean": times.MDY,
}

// dateStylePrefix precedes the order in the value of DateStyle. Dates are always printed in the
// format of ISO 8601.
const dateStylePrefix = "ISO, "

// readDateStyle normalizes a value of DateStyle. A value without an order keeps the one of now.
func readDateStyle(value, now string) (string, error) {
	order := ""
	for word := range strings.SplitSeq(strings.ToLower(value), ",") {
		word = strings.Trim(word, juno.Blanks)
		switch chosen := dateOrders[word]; {
		case word == "iso":
		case word == "sql" || word == "german" || strings.HasPrefix(word, "postgres"):
			return "", fail("0A000", "DateStyle %.40q: dates are printed as ISO", value).advise(
				"Write ISO with the order of input, as in 'ISO, DMY'. to_char prints other forms.")
		case chosen == "" || order != "" && order != chosen:
			return "", fail("22023", "DateStyle %.40q: want ISO, and DMY, MDY or YMD", value)
		default:
			order = chosen
		}
	}
	if order == "" {
		return now, nil
	}
	return dateStylePrefix + order, nil
}

func readIntervalStyle(value string) (string, error) {
	value = strings.ToLower(value)
	if value != stylePostgres && value != styleISO {
		return "", fail("0A000", "IntervalStyle %.40q: want postgres or iso_8601", value)
	}
	return value, nil
}

// readSeverity validates client_min_messages.
func readSeverity(value string) (string, error) {
	if value = strings.ToLower(value); value == "debug" {
		return "debug2", nil
	}
	if !slices.Contains(severities, strings.ToUpper(value)) {
		return "", fail("22023", "client_min_messages %.40q: want a level such as warning", value)
	}
	return value, nil
}

// readLocale returns a function that accepts the locale C, and some others whose formats are the
// same in one category. The encoding after a dot makes no difference.
func readLocale(others ...string) func(string) (string, error) {
	return func(value string) (string, error) {
		name, _, _ := strings.Cut(value, ".")
		if name != "C" && name != "POSIX" && !slices.Contains(others, name) {
			return "", fail("0A000", "locale %.40q is not supported: want C", value).advise(
				"Write separators, signs and names into the template of to_char.")
		}
		return value, nil
	}
}
