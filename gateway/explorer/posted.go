package explorer

import "juno"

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
