package node

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/access/scope"
	"juno/verify"
)

func errorOf[T any](_ T, err error) error { return err }

func TestEveryReadHonoursAScope(t *testing.T) {
	path := filepath.Join(t.TempDir(), "ledger")
	if _, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}}); err != nil {
		t.Fatal(err)
	}
	l, err := Open(path, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	must(t, l, "bank", `Group { Open "ann"; Open "bob" }`)
	bank, _ := l.Client("bank")
	bob, _ := scope.New([]string{"bob"})
	ctx, at := scope.With(t.Context(), bob), l.Head().Index
	_, _, state := l.StateHash(ctx)
	_, _, projected := l.ProjectedHash(ctx)
	_, _, _, request := l.Request(ctx, bank.KeyID(), 1)
	refused := map[string]error{
		"Balance": errorOf(l.Balance(ctx, "ann", "XXX", at)), "StateHash": state,
		"Export":  errorOf(l.Export(ctx, filepath.Join(t.TempDir(), "x"), true)),
		"Request": request, "ExportTo": errorOf(l.ExportTo(ctx, io.Discard, false)),
		"ExportPart": l.ExportPart(ctx, io.Discard, 0, at), "ProjectedHash": projected,
		"ExportAfter": l.ExportAfter(ctx, io.Discard, 0, at),
		"Receipt":     errorOf(l.Receipt(ctx, at)), "Snapshot": errorOf(l.Snapshot(ctx, nil)),
		"Verify": errorOf(l.Verify(ctx, 0, 0, nil)), "StartScrub": errorOf(l.StartScrub(ctx)),
	}
	for name, err := range refused {
		if !errors.Is(err, scope.ErrForbidden) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if names, err := l.Accounts(ctx, "", 9); err != nil || !slices.Equal(names, []string{"bob"}) {
		t.Errorf("Accounts: %q, %v", names, err)
	}
	if r, err := l.Report(ctx); err != nil || r.State != (juno.Hash{}) || r.LogBytes != 0 {
		t.Errorf("Report: %+v, %v", r, err)
	}
	r, err := l.QueryReceipt(ctx, juno.Query{Text: "SELECT name FROM accounts"})
	if err != nil || len(r.Rows) != 1 || r.Settings["scope"] != `"bob"` ||
		errorOf(verify.QueryReceipt(r, l.cluster)) != nil {
		t.Errorf("QueryReceipt: %+v, %v", r, err)
	}
	rows, err := l.Query(ctx, juno.Query{Text: "SELECT hash, state_hash FROM nodes"})
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	if row, ok := rows.Next(); !ok || row[0].Kind != juno.Null || row[1].Kind != juno.Null {
		t.Errorf("nodes: %v, %v", row, rows.Err())
	}
	// The others are filtered, write, wait, or tell positions of the log or its mode.
	others := strings.Fields(`Accounts Query QueryReceipt Report AsReader Propose SubmitSigned
		Alive Watch AwaitExecuted Certified Proof Standing AskWitnesses KeepWitnessed Halted`)
	for m := range reflect.TypeOf(l).Methods() {
		_, known := refused[m.Name]
		if m.Type.NumIn() > 1 && m.Type.In(1) == reflect.TypeFor[context.Context]() && !known &&
			!slices.Contains(others, m.Name) {
			t.Errorf("%s: filter or refuse it for a limited reader, and list it here", m.Name)
		}
	}
}
