package query

import (
	"strconv"
	"strings"

	"juno"
)

// TrialResult builds the result of a command from rows of the SQL table trial, which executes a
// command without committing it. Each row must have that table's columns "what" and "item", such as
// "status" and "applied". A message or a value of several lines has one row for each line.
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
