package explorer

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"juno"
	"juno/internal/books/diff"
)

// recheck says whether the rows of a query receipt are still true. The page Verify checks the
// receipt's signatures in the browser, then posts it, and shows this result below its verdict.
type recheck struct {
	// Refusal is the reason why the rows could not be compared, or "".
	Refusal        string
	Differs        bool
	Earlier, Later Cell // links to the entries that were compared
	Rows, Entries  Table
	Notes          []string
}

// Recheck responds to a POST whose body is a query receipt. If it returns an error, it has written
// nothing.
func (e *Explorer) Recheck(w http.ResponseWriter, r *http.Request) error {
	ctx, cancel := context.WithTimeout(r.Context(), answerWithin)
	defer cancel()
	v, err := e.visit(ctx, r)
	if err != nil {
		return err
	}
	defer v.endQueries()
	v.Stale = w.Header().Get(warningHeader)
	// The rows are compared with the present, so the links must not keep an earlier point in time.
	v = v.present()
	page := &recheck{}
	c, err := diff.OfReceipt(ctx, e.ledger, r.Body, 0)
	if errors.Is(err, diff.ErrUnproven) || errors.Is(err, diff.ErrEntryReceipt) ||
		errors.As(err, new(*juno.QueryError)) {
		page.Refusal, err = capital(juno.Clean(err.Error())), nil
	} else if err == nil {
		err = page.fill(v, c)
	}
	if err != nil {
		return err
	}
	return answer(w, http.StatusOK, "recheck", frame{v, "Recheck a receipt", page})
}

func (p *recheck) fill(v *visit, c *diff.Comparison) error {
	link := func(head juno.Head) Cell {
		index := indexText(head.Index)
		return Cell{Text: "entry " + index, Href: toEntry(v, index)}
	}
	p.Differs, p.Earlier, p.Later = c.Differs(), link(c.Earlier), link(c.Later)
	p.Rows.Caption, p.Entries.Caption = "Rows that differ", "Entries that changed the rows"
	p.Entries.Empty = "No entry was found."
	more, err := v.fill(&p.Rows, consoleRowsMax, new(console).present, c.Rows)
	if err != nil {
		return err
	} else if more {
		p.Notes = append(p.Notes, fmt.Sprintf("Only the first %d rows are shown", consoleRowsMax))
	}
	if p.Differs {
		// The rows are worth showing even if the search takes too long.
		if entries, err := c.Why(v.ctx); err != nil {
			p.Entries.Empty = "The search was not completed: " + juno.Clean(err.Error())
		} else if _, err := v.fill(&p.Entries, len(entries.Cells), asCause, entries); err != nil {
			return err
		}
	}
	for _, note := range c.Notes {
		if note.Text != v.Stale {
			p.Notes = append(p.Notes, capital(juno.Clean(note.Text)))
		}
	}
	return nil
}

// asCause presents a column of diff.Comparison.Why as the list of entries does.
func asCause(c *juno.Column) presentation {
	if c.Name == "command" {
		return presentations["body"]
	}
	return asWritten(c)
}
