package query

import (
	"strconv"
	"strings"

	"juno"
)

// TrialResult reads the columns what and item of the table trial, which has a row for each line of
// a message or a value.
func TrialResult(rows [][]juno.Value) (r juno.Result) {
	lines := make(map[string][]string)
	for _, row := range rows {
		lines[row[0].Text] = append(lines[row[0].Text], row[1].Text)
	}
	field := func(what string) string { return strings.Join(lines[what], "\n") }
	r.Status = juno.StatusRefused
	if field("status") == "applied" {
		r.Status = juno.StatusOK
	}
	r.Code, r.Message, r.Value = juno.Code(field("code")), field("message"), field("value")
	r.Gas, _ = strconv.ParseUint(field("gas"), 10, 64) // 0 if there is none
	return r
}
