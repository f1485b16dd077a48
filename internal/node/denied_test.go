package node

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno"
)

// TestDeniedIsRemembered: a command signed with a revoked key leaves a trace, also after a restart
// and for whoever only reads; however many there are, only the newest are kept.
func TestDeniedIsRemembered(t *testing.T) {
	path := newLedger(t, false, "bank", "carol")
	l := open(t, path)
	bank, err := l.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	carol, err := l.Client("carol")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := bank.Revoke(t.Context(), carol.KeyID()); err != nil {
		t.Fatal(err)
	}
	outcomes, err := carol.SubmitEach(t.Context(), []string{"CreateAccount c"}, juno.Single, nil)
	if err != nil || !errors.Is(outcomes[0].Err, juno.ErrKeyNotValid) {
		t.Fatalf("%+v, %v", outcomes, err)
	}
	const text = "SELECT client, reason LIKE '%not valid%', length(command_hash), " +
		"at > '2026-01-01' FROM denied"
	want := "carol 1 64 1\n"
	if got := query(t, l, text); got != want {
		t.Errorf("denied are %q, want %q", got, want)
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	reader, err := OpenReader(path, Options{})
	if err != nil {
		t.Fatal(err)
	}
	if got := query(t, reader, text); got != want {
		t.Errorf("read: denied are %q, want %q", got, want)
	}
	if err := reader.Close(); err != nil {
		t.Fatal(err)
	}
	l = open(t, path)
	defer l.Close()
	long := strings.Repeat("é\x1b", 300)
	for i := range deniedMax + 5 {
		l.deny(long, nil, fmt.Errorf("%s %d", long, i))
	}
	got, want := query(t, l, "SELECT count(*) FROM denied"), fmt.Sprintln(deniedMax)
	if got != want {
		t.Errorf("%s rows are kept, want %s", got, want)
	}
	l.writeDenied()
	if rows, err := l.readDenied(); err != nil || len(rows) != deniedMax {
		t.Errorf("%d rows are written, %v", len(rows), err)
	}
	if err := os.WriteFile(filepath.Join(path, deniedName), []byte{9, 9}, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := l.readDenied(); err == nil {
		t.Error("a damaged file is read")
	}
}

// TestReusedNumberIsDenied: the next process lists a request number that came with another text.
// A retry with the same text is no refusal.
func TestReusedNumberIsDenied(t *testing.T) {
	path := newLedger(t, false, "bank")
	l := open(t, path)
	bank, err := l.Client("bank")
	if err != nil {
		t.Fatal(err)
	}
	for i, text := range []string{"CreateAccount a", "CreateAccount a", "CreateAccount b"} {
		got, err := bank.SubmitEachAt(t.Context(), 7, []string{text}, juno.Single, nil)
		if err != nil || errors.Is(got[0].Err, juno.ErrReused) != (i == 2) {
			t.Fatalf("%s: %+v, %v", text, got, err)
		}
	}
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	l = open(t, path)
	defer l.Close()
	got := query(t, l, "SELECT client, reason LIKE '%used for another command%' FROM denied")
	if want := "bank 1\n"; got != want {
		t.Errorf("denied are %q, want %q", got, want)
	}
}
