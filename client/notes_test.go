package client

import (
	"slices"
	"testing"

	"juno/cluster/rpc"
	"juno/internal/query"
)

func TestOneNodeCannotMakeAWarningHarmless(t *testing.T) {
	var rows Rows
	rows.note(&rpc.Notes{Warnings: append(query.Warnings("b"), query.HarmlessWarnings("c", "a")...)})
	rows.note(&rpc.Notes{Warnings: append(query.Warnings("a"), query.HarmlessWarnings("b", "c")...)})
	want := append(query.Warnings("a", "b"), query.HarmlessWarnings("c")...)
	if got := rows.WarningNotes(); !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
