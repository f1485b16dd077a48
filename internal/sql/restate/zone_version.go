package restate

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/times"
)

// namesZone matches AT TIME ZONE, timezone(…) and names such as Europe/Berlin.
var namesZone = regexp.MustCompile(`(?i:zone)|[A-Za-z]/[A-Z]`)

// withZoneVersion gets the receipt of a query. If local times may matter, it adds the version of
// the zone data to the query's time zone, so that only nodes with that data sign. If the nodes
// refuse that, as nodes of other releases may, the query is asked as it is.
func withZoneVersion(
	q juno.Query, prove func(juno.Query) (*juno.QueryReceipt, error),
) (*juno.QueryReceipt, error) {
	r, err := query.Decode(q)
	// r.Writes has the uncommitted writes of a transaction. Such a request is sent unchanged.
	if err != nil || r.Writes != nil {
		return prove(q)
	}
	s := r.Settings()
	zone := cmp.Or(s.TimeZone, "UTC")
	local := zone != "UTC" || namesZone.MatchString(r.Statement()) ||
		slices.ContainsFunc(r.Args, func(a juno.Arg) bool {
			return namesZone.MatchString(a.Value.Text)
		})
	// A zone with @ names its version already, as in Europe/Berlin@2026c.
	if !local || strings.Contains(zone, "@") {
		return prove(q)
	}
	s.TimeZone = zone + "@" + times.ZoneVersion()
	r.Set(s)
	receipt, err := prove(juno.Query{Text: r.Text, Args: r.Args, At: r.At, RowsMax: r.RowsMax})
	if _, refused := errors.AsType[*juno.QueryError](err); refused {
		return prove(q)
	}
	return receipt, err
}
