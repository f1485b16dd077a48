package db

import (
	"fmt"
	"math/rand"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/command/journal"
	notes "juno/internal/query"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// closingDraw writes books with closing entries, and with all that can refer to an earlier entry.
type closingDraw struct {
	*bookDraw
	references int
}

func (d *closingDraw) near() string {
	return journal.DateOf(d.time + juno.Millis(d.Intn(16)-6)*86_400_000).String()
}

func (d *closingDraw) fresh() string {
	d.references++
	return fmt.Sprintf(` ref "r%d"`, d.references)
}

func (d *closingDraw) earlier() string { return fmt.Sprintf(`"r%d"`, 1+d.Intn(d.references+1)) }

func (d *closingDraw) maybe(oneIn int, text string) string {
	if d.Intn(oneIn) > 0 {
		return ""
	}
	return text
}

func (d *closingDraw) entry(options string) string {
	return fmt.Sprintf("Post%s%s debit %q %d %s, credit %q %[4]d %[5]s", options,
		d.maybe(3, ` tag "closing" "y"`), d.account(), 2+d.Intn(90),
		[]string{"USD", "USD", "EUR"}[d.Intn(3)], d.account())
}

func (d *closingDraw) step() {
	if d.Intn(6) == 0 {
		d.time += 86_400_000
	}
	date := d.maybe(3, " date "+d.near())
	switch d.Intn(14) {
	case 0, 1:
		d.text("Reverse %s%s%s%s", d.earlier(), d.fresh(), date, d.maybe(4, " amount 1 USD"))
	case 2:
		d.text(`Tag %s "closing" %q`, d.earlier(), d.maybe(2, "y"))
	case 3:
		d.text("Group%s { %s; %s }", d.fresh(), d.entry(date), d.entry(d.fresh()))
	case 4:
		d.text("Price %s EUR 1.%d USD", d.near(), d.Intn(9))
	case 5:
		d.text("%s", d.entry(d.fresh()+" pending"))
	case 6, 7:
		d.text("Capture %s%s%s", d.earlier(), d.fresh(), date)
	case 8:
		d.text(`Assert %q 0 EUR on %s`, d.account(), d.near())
	default:
		d.text("%s", d.entry(d.maybe(1+d.Intn(2), d.fresh())+date))
	}
}

// questions returns queries of all reports around a day, and of the tables that they rest on.
func (d *closingDraw) questions(at juno.Index) (all []string) {
	for range 6 {
		begin := d.log.entries[at-1].Time + juno.Millis(d.Intn(14)-2)*86_400_000
		days := strings.NewReplacer("FROM_", "'"+journal.DateOf(begin).String()+"'",
			"TO_", "'"+journal.DateOf(begin+juno.Millis(d.Intn(3))*86_400_000).String()+"'")
		for _, from := range []string{
			"income_statement(FROM_, TO_)", "income_statement(FROM_, TO_, 'USD')",
			"income_statement_by('month', FROM_, TO_)", "balance_sheet_by('month', FROM_, TO_)",
			"balance_sheet(TO_)", "balance_sheet(TO_, NULL, FROM_)", "balances(TO_, 'USD')",
			"balance_sheet(TO_, 'USD', FROM_)", "trial_balance_for(FROM_, TO_)",
			"account_statement('income', FROM_, TO_) WHERE line <> 'posting'",
			"journal WHERE date BETWEEN FROM_ AND TO_", "postings WHERE date = TO_",
			"transfers WHERE date >= TO_", "journal WHERE reference = 'r7'",
		} {
			all = append(all, "SELECT * FROM "+days.Replace(from))
		}
	}
	for _, table := range strings.Fields(`prices assertions pending_entries pending_postings
		entry_references journal journal_tags postings transfers account_changes`) {
		all = append(all, "SELECT * FROM "+table,
			fmt.Sprintf("SELECT * FROM %s WHERE log_index >= %d", table, at+1))
	}
	return all
}

// answerOrLack returns the rows of a query, and whether it says that entries are lacking.
func answerOrLack(t *testing.T, e *sql.Engine, text string) (answer string, lacks bool) {
	reference.Check(t.Context(), t, e, juno.Query{Text: text}, reference.Small)
	rows, err := e.Query(t.Context(), juno.Query{Text: text})
	if err == nil {
		defer rows.Close()
		for row, ok := rows.Next(); ok; row, ok = rows.Next() {
			for _, v := range row {
				answer += v.Plain() + "|"
			}
			answer += "\n"
		}
		err, lacks = rows.Err(), notes.Wrap(rows).Lacks() > 0
	}
	if err != nil {
		return err.Error(), strings.Contains(err.Error(), "not held")
	}
	return answer, lacks
}

// shortened returns a ledger that has indexed the entries up to one, and no longer holds them.
func shortened(t *testing.T, w *writer, at juno.Index) *Ledger {
	l := mustOpen(t, w.options(t.TempDir()))
	mustApply(t, l, w.log.entries...)
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	o := l.options
	o.Log = w.log.suffix(at)
	return mustOpen(t, o)
}

func TestPartialLedgerAnswersAlikeOrSaysSo(t *testing.T) {
	testenv.Long(t)
	silent := 0
	for seed := range int64(8) {
		d := &closingDraw{bookDraw: &bookDraw{
			writer: newestBookWriter(), Rand: rand.New(rand.NewSource(seed)),
		}}
		d.text("CreateCurrency EUR 2")
		d.text("Price 2000-01-01 EUR 2 USD")
		steps, without := 70, restored
		if seed%4 == 3 {
			steps, without = 300, shortened // more than a block of the index
		}
		for range steps {
			d.step()
		}
		whole, at := mustOpen(t, d.options(t.TempDir())), juno.Index(20+d.Intn(steps/2))
		mustApply(t, whole, d.log.entries...)
		all, part := mustEngine(t, whole), mustEngine(t, without(t, d.writer, at))
		for _, text := range d.questions(at) {
			want, _ := answerOrLack(t, all, text)
			got, lacks := answerOrLack(t, part, text)
			if !lacks && got != want {
				t.Errorf("seed %d, after %d: %s:\n%swant\n%s", seed, at, text, got, want)
			}
			if !lacks && strings.Contains(text, "income_statement") && strings.Contains(got, "|") {
				silent++
			}
		}
	}
	if silent < 15 {
		t.Errorf("only %d income statements have rows and no note", silent)
	}
}

func TestOnlyPeriodsThatDependOnLostTagsSaySo(t *testing.T) {
	w := newestBookWriter()
	const sale = ` debit "assets:a" 5 USD, credit "income" 5 USD`
	w.text(`Post ref "old" date 2020-01-01` + sale)
	w.text(`Post ref "moved" date 2024-01-01 debit "assets:a" 5 USD, credit "plain" 5 USD`)
	base := w.text(`Post date 2024-02-01` + sale).Index
	w.text(`Post ref "new" date 2024-01-02` + sale)
	w.text(`Reverse "new" date 2024-01-03`)
	w.text(`Reverse "moved" date 2024-01-04`)
	w.text(`Reverse "old" ref "undo" date 2024-03-01`)
	w.text(`Reverse "undo" date 2024-04-01`)
	for range 300 {
		w.text(`Post date 2024-05-01` + sale)
	}
	fromSnapshot := mustEngine(t, restored(t, w, base))
	indexed := mustEngine(t, shortened(t, w, base))
	for month, want := range []bool{false, true, true, true, false} {
		text := fmt.Sprintf("SELECT * FROM income_statement('2024-0%d-01', '2024-0%[1]d-28')",
			month+1)
		if got, lacks := answerOrLack(t, fromSnapshot, text); lacks != want {
			t.Errorf("%s: %s, lacks entries: %t", text, got, lacks)
		}
		if got, lacks := answerOrLack(t, indexed, text); lacks {
			t.Errorf("%s: %s lacks entries, though the index has no closing entry", text, got)
		}
	}
}
