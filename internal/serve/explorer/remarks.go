package explorer

import (
	"slices"

	"juno"
	"juno/internal/query"
)

// warningHeader has the warnings of a response.
const warningHeader = "Juno-Warning"

// remarks are what statements have said about their results, such as that a report was restated.
type remarks struct {
	notes []query.Note
	lacks juno.Index // the last entry that a statement needed, and that is not retained
}

// note adds the notes of a finished statement, each once. It leaves out the text stale, which is
// shown once for the whole page.
func (r *remarks) note(rows juno.Rows, stale string) {
	r.lacks = max(r.lacks, query.Wrap(rows).Lacks())
	for _, n := range query.Wrap(rows).Notes() {
		if n.Text != stale && !slices.Contains(r.notes, n) {
			r.notes = append(r.notes, n)
		}
	}
}

// Notes returns the texts of the notes.
func (r *remarks) Notes() (texts []string) {
	for _, n := range r.notes {
		texts = append(texts, capital(juno.Clean(n.Text)))
	}
	return texts
}

// closesSQL lists the closings of the books after which a day up to ?1 was restated.
const closesSQL = "SELECT DISTINCT closed_index, closed_through FROM restatements " +
	"WHERE closed_index IS NOT NULL AND coalesce(first_day, '') <= ?1 ORDER BY closed_index DESC"

// asClosedLinks returns links to this page as it was when the books were closed, if they were
// restated since. lastDay is the last accounting date of the page.
func (v *visit) asClosedLinks(lastDay string) (all []NavLink, _ error) {
	err := v.each(closesSQL, func(row []juno.Value) {
		// This closing has closed all days of the page, so the later ones show restated figures.
		if row[1].Text >= lastDay {
			all = nil
		}
		index := plain(&row[0])
		all = append(all, NavLink{
			Title: "Figures as closed through " + row[1].Text + ", at entry " + index,
			Href:  v.present().here(paramAt, index),
		})
	}, juno.TextValue(lastDay))
	return all[:min(len(all), overviewRows)], unlessRefused(err)
}
