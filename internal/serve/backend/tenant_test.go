package backend

import (
	"context"
	"encoding/json"
	"io/fs"
	"log/slog"
	"reflect"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/query"
)

const hostPath = "/srv/vault"

// fillTexts puts hostPath into every text of a struct, except for those whose values are fixed.
func fillTexts(v reflect.Value) {
	for i := range v.NumField() {
		fixed := []string{"Version", "Role", "Engine", "LogKept", "Rebuild"}
		switch field := v.Field(i); {
		case field.Kind() == reflect.Struct:
			fillTexts(field)
		case field.Kind() == reflect.String && !slices.Contains(fixed, v.Type().Field(i).Name):
			field.SetString(hostPath)
		}
	}
}

func TestTenantsReportQuotesNothing(t *testing.T) {
	whole := &juno.NodeReport{Alarms: []juno.AlarmReport{{Text: hostPath}}}
	fillTexts(reflect.ValueOf(whole).Elem())
	shown := (&Tenant{FreeBytes: func() int64 { return -1 }}).report(whole)
	text, err := json.Marshal(shown)
	if err != nil || strings.Contains(string(text), hostPath) || shown.Storage.Damage == "" {
		t.Errorf("the tenant sees %s, %v", text, err)
	}
}

// failingReads is a ledger whose reads fail. Its queries fail only once their rows are read.
type failingReads struct {
	Backend
	err error
}

type failedRows struct {
	juno.Rows
	err error
}

func (r failedRows) Err() error { return r.err }

func (b failingReads) Query(context.Context, juno.Query) (juno.Rows, error) {
	return failedRows{err: b.err}, nil
}

func (b failingReads) Receipt(context.Context, juno.Index) ([]byte, error) { return nil, b.err }

func TestTenantsErrorsQuoteNothing(t *testing.T) {
	for _, c := range []struct {
		err    error
		hidden bool
	}{
		{&juno.QueryError{Message: "archive " + hostPath, Code: query.StateUnavailable}, true},
		{&fs.PathError{Op: "open", Path: hostPath, Err: fs.ErrPermission}, true},
		{&juno.QueryError{Message: "no column " + hostPath, Code: "42703"}, false},
		{query.NoEntriesYet(9, 3, "the archive"), false},
	} {
		var log strings.Builder
		tenant := WithTenant(t.Context(), &Tenant{Log: slog.New(slog.NewTextHandler(&log, nil))})
		guarded := Guard(failingReads{err: c.err})
		for ctx, hidden := range map[context.Context]bool{tenant: c.hidden, t.Context(): false} {
			rows, err := guarded.Query(ctx, juno.Query{})
			if err != nil {
				t.Fatal(err)
			}
			_, err = guarded.Receipt(ctx, 1)
			for _, got := range []error{rows.Err(), err} {
				if hidden && (strings.Contains(got.Error(), hostPath) || !query.Unavailable(got)) ||
					!hidden && got != c.err {
					t.Errorf("%v is shown as %v", c.err, got)
				}
			}
		}
		if got := strings.Contains(log.String(), hostPath); got != c.hidden {
			t.Errorf("%v: the log has %q", c.err, log.String())
		}
	}
}
