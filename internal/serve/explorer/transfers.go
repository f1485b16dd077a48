package explorer

import (
	"fmt"
	"strconv"
	"strings"

	"juno"
)

const (
	// transfersSQL is the statement of the downloads, and shownTransfersSQL is the statement of the
	// page. Its last column, transfer_id, is not shown. It has the form of a place, and gives the
	// link to the next page. Its format argument is a list of further columns.
	transfersSQL = "SELECT t.transfer_id, t.log_index, t.date, t.source, t.target,\n" +
		"  fixed(t.amount, t.currency) AS amount, t.currency, t.kind, t.reference, t.memo,\n" +
		"  t.actor, t.committed_at\nFROM transfers t"
	shownTransfersSQL = "SELECT t.date, t.log_index, t.memo, t.source, t.target, " +
		"fixed(t.amount, t.currency) AS amount, t.currency, t.committed_at, %st.transfer_id " +
		"FROM transfers t"
	transfersOrder = "\nORDER BY t.log_index DESC, t.op DESC"
)

func buildTransfers(v *visit) (any, error) {
	before, err := v.before("id of a transfer")
	if err != nil {
		return nil, err
	}
	p := &registerPage{Rows: Table{Caption: "Transfers, the newest first", Stack: true}}
	params := []string{
		paramAccount, paramFrom, paramTo, paramCurrency, paramMin, paramMax, paramReference,
		paramText, paramRows,
	}
	return p, p.run(v, params, func() error { return p.readTransfers(v, before) })
}

// readTransfers reads one page of the payments, from the newest.
func (p *registerPage) readTransfers(v *visit, before place) (err error) {
	// In double-entry books, the columns Debited and Credited can seem reversed, so the page
	// explains them.
	if kinds, _, err := v.hasKinds(); err != nil {
		return err
	} else if kinds {
		p.Subtitle = "A debit raises an asset or an expense: rent is debited to the expense, and " +
			"credited to the bank."
	}
	var c conditions
	if account := p.filter[paramAccount]; account != "" {
		source, err := v.posts("t.source", account)
		if err != nil {
			return err
		}
		target, err := v.posts("t.target", account)
		if err != nil {
			return err
		}
		c = append(c, "("+source+" OR "+target+")")
	}
	c.entries("t", p.filter)
	c.amounts("t", p.filter)
	if text := p.filter[paramText]; text != "" {
		c = append(c, contains("t.memo", text))
	}
	if p.Rows.Empty, err = p.none(v, "transfers", "No money has moved yet."); err != nil {
		return err
	}
	if err := p.offer(v, "transfers", transfersSQL+c.where()+transfersOrder, &p.Rows); err != nil {
		return err
	}
	c = append(c, "t.log_index <= ?1 AND (t.log_index < ?1 OR t.op < ?2)")
	text := fmt.Sprintf(shownTransfersSQL,
		v.inFile("t.kind, t.reference, t.actor, "+cosignersOf("t")+", "))
	more, err := v.list(&p.Rows, v.size(listRows), text+c.where()+transfersOrder,
		juno.IndexValue(before.index), juno.IntegerValue(before.number))
	var next []string
	if more {
		next = []string{paramBefore, p.Rows.last[len(p.Rows.last)-1].Text}
	}
	v.turn(&p.Rows, next...)
	return err
}

// place is the position of a transfer or a journal entry: its log index, and its number within that
// log entry. It is written as in "4711.0".
type place struct {
	index  juno.Index
	number int64
}

// String returns the position as the value of the parameter before.
func (p place) String() string { return fmt.Sprintf("%d.%d", p.index, p.number) }

// before returns the position before which a list continues. what describes such a position in an
// error.
func (v *visit) before(what string) (place, error) {
	text := v.values.Get(paramBefore)
	if text == "" {
		return place{index: v.At + 1}, nil
	}
	entry, number, _ := strings.Cut(text, ".")
	index, err := entryNumber(entry)
	n, errNumber := strconv.ParseUint(number, 10, 31)
	if err != nil || errNumber != nil {
		return place{}, wrong("%s is not the %s", juno.Clean(text), what)
	}
	return place{index, int64(n)}, nil
}
