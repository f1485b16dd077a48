package db

import (
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/books"
	"juno/db/sql"
	"juno/internal/access/scope"
	"juno/internal/test/testenv"
)

// askEveryone checks a query for a limited reader, and in a transaction with some commands.
func (s *shop) askEveryone(text string, commands ...string) {
	s.t.Helper()
	bank, err := scope.New([]string{"bank"})
	if err != nil {
		s.t.Fatal(err)
	}
	ctx, q := s.t.Context(), juno.Query{Text: text}
	s.check(ctx, q)
	s.check(scope.With(ctx, bank), q)
	for _, command := range commands {
		s.check(ctx, attach(q, "alice", command))
	}
}

func TestSharedLaterTagsFollowTheLog(t *testing.T) {
	s := newShop(t, 200)
	const all = "SELECT reference, tags FROM journal%s WHERE tags LIKE '%%late%%'"
	var moments []juno.Index
	for _, command := range []string{
		`Tag "r1" "late" "a"`, shopOrder(300), `Tag "r2" "late" "b"`, `Tag "r1" "late" ""`,
		shopOrder(301), `Tag "r2" "late" "c"`,
	} {
		s.commit(command)
		moments = append(moments, s.Applied())
		s.askEveryone(fmt.Sprintf(all, ""), `Tag "r4" "late" "own"`, shopOrder(302))
		s.ask("SELECT tags FROM journal WHERE reference = 'r2'")
		for _, at := range moments {
			s.ask(fmt.Sprintf(all, fmt.Sprint(" AS OF ", at)))
		}
	}
}

func TestEntriesWithALaterTagAreFoundWithoutItsStatements(t *testing.T) {
	testenv.Slow(t)
	const orders, tagged = 8000, 12
	s := newShop(t, 0)
	for i := range orders {
		mustApply(t, s.Ledger, s.w.text(
			`Post ref "r%d" debit "bank" 1 USD, credit "sales" 1 USD`, i))
	}
	for i := range tagged {
		s.commit(fmt.Sprintf(`Tag "r%d" "late" "%d"`, 700*i, i/(tagged-1)))
	}
	s.commit(`Tag "r0" "late" ""`)
	s.commit(`Tag "r700" "late" "2"`)
	for range 1100 { // so that the Tag statements are not among the shared newest entries
		mustApply(t, s.Ledger, s.w.text(`Post debit "bank" 1 USD, credit "sales" 1 USD`))
	}
	s.settle()
	for _, condition := range []string{"key = 'late'", "key = 'late' AND value = '0'"} {
		q := juno.Query{Text: "SELECT log_index, value FROM journal_tags WHERE " + condition}
		s.check(t.Context(), q)
		if _, n := s.measure(t.Context(), q); n.entries > tagged || n.blocks > 0 {
			t.Errorf("%s reads %+v", q.Text, n)
		}
	}
}

func TestPagesByReferencePassOverPendingEntries(t *testing.T) {
	s := newShop(t, 40)
	for i := range 60 {
		s.commit(fmt.Sprintf(`Post ref "%c%d" pending debit "bank" 1 USD, credit "sales" 1 USD`,
			"az"[i%2], i))
	}
	s.commit(`Capture "a2" ref "a2x"`)
	s.commit(`Capture "a4"`)
	s.commit(`Void "a6"`)
	s.commit(`Group ref "a8x" { Post debit "bank" 1 USD, credit "sales" 1 USD; ` +
		`Post ref "a8y" debit "bank" 1 USD, credit "sales" 1 USD }`)
	for _, table := range []string{"journal", "postings", "pending_changes"} {
		for _, order := range []string{"", " DESC"} {
			text := fmt.Sprintf("SELECT reference, log_index FROM %s WHERE reference >= 'a' "+
				"ORDER BY reference%s, log_index LIMIT 3", table, order)
			s.askEveryone(text, `Capture "a0" ref "a0x"`,
				`Post ref "a" pending debit "bank" 1 USD, credit "sales" 1 USD`)
			if n := s.ask(text); n.journals > 16 || n.blocks > 0 {
				t.Errorf("%s reads %+v", text, n)
			}
		}
	}
}

func TestJoinsOnLinksKeepTheirRows(t *testing.T) {
	s := newShop(t, 200)
	s.commit(`Reverse "r4"`)
	s.commit(`Reverse "r9" ref "back"`)
	s.commit(`Post ref "h" pending debit "bank" 1 USD, credit "sales" 1 USD`)
	s.commit(`Capture "h"`)
	for _, join := range []string{
		"JOIN journal j ON j.log_index = r.reverses AND j.entry = r.reverses_entry",
		"JOIN journal j ON r.reversed_by = j.log_index",
		"JOIN journal j ON j.reference = r.reverses_reference",
		"JOIN pending_entries j ON j.reference = r.captures_reference",
		"LEFT JOIN journal j ON j.log_index = r.reverses",
		"JOIN journal j ON j.reverses IS r.reverses AND j.log_index = r.log_index",
		"JOIN journal j ON j.log_index=r.reversed_by WHERE r.reference = 'r9' OR r.log_index = 9",
	} {
		text := "SELECT r.log_index, r.memo, j.log_index FROM journal r " + join
		s.ask(text)
		s.askEveryone(text, `Reverse "r8"`)
	}
}

func TestListsOfReferencesAreLookedUp(t *testing.T) {
	s := newShop(t, 600)
	var list []string
	for i := range 12 {
		list = append(list, fmt.Sprintf("'r%d'", 50*i))
	}
	text := "SELECT reference FROM entry_references WHERE reference IN (" +
		strings.Join(list, ", ") + ")"
	s.limits.HashCostMin = 200
	s.engine = mustEngine(t, s)
	s.ask(text)
	if n := s.wholeReferences.Load(); n != 0 {
		t.Errorf("a list of references scans all of them %d times", n)
	}
}

func (v shopView) ReferenceHeads(names books.Keys) (sql.Cursor[books.Reference], error) {
	if names == (books.Keys{}) {
		v.s.wholeReferences.Add(1)
	}
	return v.View.ReferenceHeads(names)
}

func TestContradictoryDatesReadNothing(t *testing.T) {
	s := newShop(t, 200)
	const count = "SELECT count(*) FROM postings WHERE date >= '2021-01-20' AND date <= "
	if n := s.ask(count + "'2021-01-19'"); n != (reads{}) {
		t.Errorf("an empty range of dates reads %+v", n)
	}
	s.ask(count + "'2021-01-20' HAVING count(*) > 0")
}
