package dataset

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/query"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// cells returns some columns of all rows of a table, a text for each row.
func cells(t *testing.T, from objects.Store, m *Manifest, table string, names ...string) []string {
	t.Helper()
	var all []string
	for _, f := range m.Files {
		if f.Table != table {
			continue
		}
		text := content(t, from, f.Path)
		in, err := openParquet(bytes.NewReader(text), int64(len(text)))
		if err != nil {
			t.Fatal(err)
		}
		for row, err := in.row(); row != nil || err != nil; row, err = in.row() {
			if err != nil {
				t.Fatal(err)
			}
			var line []string
			for _, name := range names {
				line = append(line, row[in.columns[name]].String())
			}
			all = append(all, fmt.Sprint(line))
		}
	}
	return all
}

// A replay is a command and no journal entry, and a reversal changes no file that is full.
func TestJournal(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	const post = `Post ref "r" date 2024-01-31 tag "k" "v" debit "alice" 3 XXX, ` +
		`credit "bob" 2 XXX, credit "fee" 1 XXX`
	b.submit(`Open "fee" kind income`)
	b.submit(post)
	b.submit(post)
	b.update(to)
	b.submit(`Reverse "r" ref "undo" date 2024-02-01`)
	m := b.update(to)
	if got := problem(t, to, Checks{Against: b}); got != "" {
		t.Fatal(got)
	}
	for _, c := range []struct {
		table         string
		columns, last []string
	}{
		{
			"journal",
			[]string{"reference", "date", "tags", "reverses_reference"},
			[]string{`[r 2024-01-31 {"k":"v"} <null>]`, "[undo 2024-02-01 <null> r]"},
		},
		{
			"postings",
			[]string{"reference", "side", "amount"},
			[]string{"[r D 3]", "[r C 2]", "[r C 1]", "[undo C 3]", "[undo D 2]", "[undo D 1]"},
		},
		{"commands", []string{"kind"}, []string{"[Open]", "[Post]", "[Post]", "[Reverse]"}},
		{"accounts", []string{"name", "kind"}, []string{"[fee income]", "[sys:issuance <null>]"}},
	} {
		got := cells(t, to, m, c.table, c.columns...)
		if !slices.Equal(got[max(len(got)-len(c.last), 0):], c.last) {
			t.Errorf("%s has %q, want it to end with %q", c.table, got, c.last)
		}
	}
	// Nobody can pass off journal entries in the columns of a release that had none.
	old, err := released(t.Context(), b, &File{Table: "postings", From: 1, To: m.Head.Index + 1})
	if old != nil || err != nil {
		t.Errorf("rows of ddd072e under rules version %d: %v", juno.RulesJournal, err)
	}
}

// transitBooks gives the rows and columns of release eb8a9c4.
type transitBooks struct{ *books }

func (b transitBooks) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if strings.HasPrefix(q.Text, "SELECT * FROM transfers") {
		q.Text = transfersWithoutIDs
	}
	return b.books.Query(ctx, query.Request{Query: q, Transit: true}.Encode())
}

// writeWithTransit writes a dataset whose entries 6 and 7 go through sys:transit, in two files.
func writeWithTransit(t *testing.T, rules uint8) (*books, Options) {
	const post = `Post debit "alice" 97 XXX, debit "bob" 3 XXX, ` +
		`credit "c" 90 XXX, credit "d" 10 XXX`
	b := openBooksWithRules(t, rules)
	b.submit(`Group { Open "c"; Open "d"; Do "AdjustAccount bob 9 XXX" }`, post, post)
	o := b.options(storeOf(t, vfs.NewMem()))
	o.Ledger, o.EntriesPerFile = transitBooks{b}, 6
	if _, err := Update(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	return b, o
}

// Nobody can pass off doubled payments under rules that release eb8a9c4 could not run.
func TestNoTransitUnderLaterRules(t *testing.T) {
	b, o := writeWithTransit(t, juno.RulesJournal+1)
	if got := problem(t, o.To, Checks{Against: b}); !strings.Contains(got, "the ledger has") {
		t.Errorf("got %q", got)
	}
}

// Full files of release eb8a9c4 verify and stay. The others have each payment once.
func TestFilesWithTransit(t *testing.T) {
	b, o := writeWithTransit(t, juno.RulesJournal)
	to := o.To
	if got := problem(t, to, Checks{Against: b}); got != "" {
		t.Fatal(got)
	}
	b.submit(`Open "e"`)
	o.Ledger = b
	m, err := Update(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	got := fmt.Sprint(cells(t, to, m, "transfers", "transfer_id", "source", "target", "amount")[2:])
	if want := "[[6.0 alice sys:transit 97] [6.1 bob sys:transit 3] [6.2 sys:transit c 90] " +
		"[6.3 sys:transit d 10] [7.0 alice d 7] [7.1 bob d 3] [7.2 alice c 90]]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if got := problem(t, to, Checks{Against: b}); got != "" {
		t.Error(got)
	}
}

// A payment by Do has the rows of the plain one, and the retry of a key adds none.
func TestDo(t *testing.T) {
	testenv.Slow(t)
	const (
		pay   = "rent##CODEtransfer(alice->bob, 3 XXX)"
		keyed = `Group key "k" { Do "` + pay + `" }`
	)
	rows := func(texts ...string) (payments, commands []string) {
		b, to := openBooks(t), storeOf(t, vfs.NewMem())
		for _, text := range texts {
			b.submit(text)
		}
		m := b.update(to)
		if got := problem(t, to, Checks{Against: b}); got != "" {
			t.Fatal(got)
		}
		return slices.Concat(
			cells(t, to, m, "transfers", "log_index", "source", "target", "amount", "kind", "memo"),
			cells(t, to, m, "postings", "log_index", "account", "side", "amount", "memo"),
			cells(t, to, m, "journal", "log_index", "actor", "reference", "memo"),
		), cells(t, to, m, "commands", "kind", "body")[3:]
	}
	want, plain := rows(pay)
	if !slices.Contains(want, "[5 alice bob 3 transfer rent]") {
		t.Fatalf("the plain payment has %q", want)
	}
	if got, _ := rows(`Group { Do "` + pay + `" }`); !slices.Equal(got, want) {
		t.Errorf("a group:\n got %q\nwant %q", got, want)
	}
	got, commands := rows(keyed, keyed)
	if !slices.Equal(got, want) {
		t.Errorf("a key:\n got %q\nwant %q", got, want)
	}
	if want := append(plain, "[Group "+keyed+"]"); !slices.Equal(commands, want) {
		t.Errorf("commands:\n got %q\nwant %q", commands, want)
	}
}
