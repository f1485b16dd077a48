package restate

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"juno"
	"juno/internal/sql/parse"
)

var (
	utcNames = strings.Fields("utc gmt z zulu etc/utc etc/gmt utc0 universal")
	// localCalls are the functions whose result depends on the time zone.
	localCalls = strings.Fields(`date time datetime strftime julianday unixepoch end_of_day
		date_trunc extract date_part to_char`)
	// A text that begins with a date is a local time unless it ends with an offset.
	beginsWithDate = regexp.MustCompile(`^\s*\d{4}-\d\d?-\d`)
	endsWithOffset = regexp.MustCompile(`(?i):\d\d(\.\d+)? ?(z|utc|[+-]\d\d(:?\d\d)?)\s*$`)
)

func isUTC(zone string) bool { return slices.Contains(utcNames, strings.ToLower(zone)) }

// isLocalTime reports whether a text looks like a time whose meaning depends on the time zone.
func isLocalTime(text string) bool {
	_, named := namedDays[folded(text)]
	return named || beginsWithDate.MatchString(text) && !endsWithOffset.MatchString(text)
}

// checkZone refuses a statement that may have another result in its time zone than in UTC. Other
// statements must pass, because many drivers set a zone for every session.
func checkZone(s *parse.Statement, args []juno.Arg) {
	if inUTC(s) {
		return
	}
	for _, a := range args {
		if a.Value.Kind == juno.Text && isLocalTime(a.Value.Text) {
			needUTC(s, -1)
		}
	}
	(&parse.Walker{
		Source: func(t *parse.Source) {
			// AS OF DATE means the end of a day, which depends on the zone.
			if t.AsOf != nil && t.AsOf.Day {
				needUTC(s, t.AsOf.Start)
			}
		},
		Expr: func(x *parse.Expr) bool {
			if isLocal(x) {
				needUTC(s, x.Start)
			}
			return true
		},
	}).WalkQuery(s.Query)
}

func inUTC(s *parse.Statement) bool { return isUTC(cmp.Or(s.Settings.TimeZone, "utc")) }

// needUTC refuses a statement whose time zone is not UTC. at is the offset for the error.
func needUTC(s *parse.Statement, at int) {
	if !inUTC(s) {
		parse.Refuse(at, "", "the time zone %.40s is not supported", s.Settings.TimeZone)
	}
}

// isLocal reports whether the value of an expression may depend on the time zone.
func isLocal(x *parse.Expr) bool {
	switch x.Op {
	case parse.OpString:
		return isLocalTime(x.Text)
	case parse.OpWord:
		return isClockWord(x.Text) && x.Text != "current_timestamp"
	case parse.OpZone:
		return true
	case parse.OpCast:
		if x.Type.Name == "interval" { // a day may have 23 hours
			months, days, _ := span(x)
			return months != 0 || days != 0
		}
		// A cast to a date or to a time without a zone is local, and so is any cast of a time.
		return isTimeType(x.Type.Name) && x.Type.Name != "timestamptz" || isTime(x.Args[0])
	}
	return slices.Contains(localCalls, callName(x))
}
