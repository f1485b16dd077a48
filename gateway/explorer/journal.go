package explorer

import (
	"strconv"
	"strings"

	"juno"
)

const (
	journalColumns = "SELECT log_index, date, reference, memo AS description, actor, " +
		"reversed_by, entry AS place FROM journal WHERE log_index <= ?1 AND " +
		"(log_index < ?1 OR entry < ?2) "
	journalOrder = "ORDER BY log_index DESC, entry DESC LIMIT ?3"
)

// buildJournal lists journal entries from the newest, or those with one reference.
func buildJournal(v *visit) (any, error) {
	last, place := juno.IndexValue(v.At+1), juno.IntegerValue(0)
	before, reference := v.values.Get(paramBefore), v.values.Get("reference")
	if before != "" {
		entry, number, _ := strings.Cut(before, ".")
		index, err := entryNumber(entry)
		n, errPlace := strconv.ParseUint(number, 10, 31)
		if err != nil || errPlace != nil {
			return nil, wrong("%s is not the place of a journal entry", juno.Clean(before))
		}
		last, place = juno.IndexValue(index), juno.IntegerValue(int64(n))
	}
	l := &list{
		Table:  Table{Caption: "Journal entries, the newest first", Empty: "There is none yet."},
		Search: &search{"reference", "Reference", reference},
	}
	text, args := journalColumns, []juno.Value{last, place, juno.IntegerValue(listRows + 1)}
	if reference != "" {
		text, args = text+"AND reference = ?4 ", append(args, juno.TextValue(reference))
		l.Empty = "No entry has the reference " + juno.Clean(reference) + "."
	}
	more, err := v.table(&l.Table, listRows, text+journalOrder, args...)
	if more {
		l.Older = v.here(paramBefore, plain(&l.last[0])+"."+plain(&l.last[len(l.last)-1]))
	}
	if before != "" {
		l.Newer = v.here()
	}
	return l, err
}

// posted is one journal entry of a command.
type posted struct {
	Facts    []Fact
	Postings Table
}

const (
	// postedMax is how many journal entries of a group are shown.
	postedMax = 20

	postedPlacesSQL = "SELECT entry FROM journal WHERE log_index = ? ORDER BY entry LIMIT ?"
	postedFactsSQL  = "SELECT date, reference, memo, tags, reverses, reversed_by FROM journal " +
		"WHERE log_index = ? AND entry = ?"
	postingsSQL = "SELECT account, iif(side = 'D', fixed(amount, currency), NULL) AS debit, " +
		"iif(side = 'C', fixed(amount, currency), NULL) AS credit, currency FROM postings " +
		"WHERE log_index = ? AND entry = ? ORDER BY op LIMIT ?"
)

// journal adds the journal entries of a journal command to its page.
func (e *entryPage) journal(v *visit) error {
	at := juno.IndexValue(e.Index)
	var places []juno.Value
	err := v.each(postedPlacesSQL, func(row []juno.Value) { places = append(places, row[0]) }, at,
		juno.IntegerValue(postedMax+1))
	if err != nil {
		return err
	}
	cut := len(places) > postedMax
	for _, place := range places[:min(len(places), postedMax)] {
		p := posted{Postings: Table{Caption: "Postings", Empty: "It has no postings."}}
		if p.Facts, err = v.facts(postedFactsSQL, at, place); err != nil {
			return err
		}
		more, err := v.table(&p.Postings, partsMax, postingsSQL, at, place,
			juno.IntegerValue(partsMax+1))
		if err != nil {
			return err
		}
		e.Posted, cut = append(e.Posted, p), cut || more
	}
	if cut {
		e.AllPostings = v.Link("/sql", "sql", "SELECT * FROM postings WHERE log_index = "+
			indexText(e.Index))
	}
	return nil
}
