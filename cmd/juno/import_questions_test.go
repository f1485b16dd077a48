package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"juno/datadir"
	"juno/internal/cli"
)

func TestBothAnswersAboutACarriedBalanceAreChoicesAtATerminal(t *testing.T) {
	folder := t.TempDir()
	path, name := filepath.Join(folder, "books"), filepath.Join(folder, "bank.csv")
	const months = "Date,Text,Amount\n2026-03-01,Save,500\n2026-04-01,Save,500\n2026-04-09,Tea,-5\n"
	_, err := datadir.Create(path, datadir.Options{Clients: []string{"shop"}})
	if err == nil {
		err = os.WriteFile(name, []byte(months), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	for typed, want := range map[string]string{"1": "balance-label", "2": "payment-label"} {
		var said strings.Builder
		i := importCall{files: []string{name}}
		i.accept("account assets:bank\ncurrency EUR\ncreate true")
		c := cli.Console{In: strings.NewReader(typed + "\ny\n"), Out: io.Discard, Err: &said}
		err := i.ask(t.Context(), c, path, name, i.run(t.Context(), c, path, name))
		if want = " --" + want + " '^Save$'"; err != nil ||
			!strings.Contains(said.String(), typed+")"+want) ||
			!strings.HasSuffix(i.command(path), want) {
			t.Errorf("answer %s gives %v and %s, after\n%s", typed, err, i.command(path), &said)
		}
	}
}

func TestAnImportAsksAtATerminal(t *testing.T) {
	folder := t.TempDir()
	path, name := filepath.Join(folder, "books"), filepath.Join(folder, "card.csv")
	_, err := datadir.Create(path, datadir.Options{Clients: []string{"shop"}})
	if err == nil {
		err = os.WriteFile(name, []byte("Date,Text,Amount\n01/02/2026,Fuel,44.00\n"), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	const answers = "liabilities:card\n\n7\n2\n1\n!\nchf\n1\n"
	for typed, want := range map[string]string{
		answers + "y\n": "",
		answers + "\n":  ":card --date-order mdy --unmarked out --currency chf",
		answers:         "nothing was written",
		"1\n":           "name that account",
	} {
		var said strings.Builder
		i := importCall{files: []string{name}}
		c := cli.Console{In: strings.NewReader(typed), Out: io.Discard, Err: &said}
		err := i.ask(t.Context(), c, path, name, i.run(t.Context(), c, path, name))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", typed, err, want)
		}
		if row := "2026-01-02     -44.00 CHF"; err == nil && !strings.Contains(said.String(), row) {
			t.Errorf("the preview lacks %q:\n%s", row, said.String())
		}
	}
}
