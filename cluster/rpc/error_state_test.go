package rpc

import (
	"reflect"
	"testing"

	"juno"
	"juno/internal/query"
)

func TestSQLStateCrossesTheNetwork(t *testing.T) {
	for _, want := range []*juno.QueryError{
		{Message: "division by zero", Offset: -1, Code: "22012"},
		{Message: "no such column", Offset: 7, Hint: "did you mean name?", Code: "42703"},
		{Message: "refused", Offset: 0, Hint: "add a LIMIT"},
		query.NoEntriesForReport(7, "ask another node"),
	} {
		got := decodeError(juno.NewDecoder(ErrorOf(want).appendTo(nil))).AsQuery()
		if !reflect.DeepEqual(got, want) {
			t.Errorf("got %#v, want %#v", got, want)
		}
	}
}
