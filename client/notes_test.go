package client

import (
	"slices"
	"testing"

	"juno/cluster/rpc"
	"juno/internal/query"
)

func TestOneNodeCannotMakeAWarningHarmless(t *testing.T) {
	var rows Rows
	first := append(query.Warnings("b"), query.HarmlessWarnings("c", "a")...)
	second := append(query.Warnings("a"), query.HarmlessWarnings("b", "c")...)
	rows.note(&rpc.Notes{Warnings: first})
	rows.note(&rpc.Notes{Warnings: second})
	want := append(query.Warnings("a", "b"), query.HarmlessWarnings("c")...)
	if got := rows.WarningNotes(); !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
