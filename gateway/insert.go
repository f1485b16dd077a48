package gateway

import (
	"context"
	"fmt"
	"net/http"

	"juno"
	"juno/internal/journal"
	"juno/internal/transaction"
)

// translate makes one command of the SQL in a submission: a group, if it has several rows. An
// argument is never more than a value in it.
func (g *Gateway) translate(ctx context.Context, s *submission) error {
	args, err := readArgs(s.Args)
	if err != nil {
		return err
	}
	if g.options.ParseWrite == nil {
		return bad("This gateway reads no INSERT", "")
	}
	write, err := g.options.ParseWrite(s.SQL, args)
	if err != nil {
		return err
	}
	if write.Rows != nil {
		if err := g.addRows(ctx, write); err != nil {
			return err
		}
	}
	texts, err := transaction.Commands(write)
	if err != nil {
		return bad(err.Error(), "Nothing was written.")
	}
	if write.SkipConflicts && len(texts) > 1 {
		return bad("ON CONFLICT takes one row or entry here", "Several apply whole or not at all.")
	}
	switch len(texts) {
	case 0:
		return &problem{
			Status: http.StatusUnprocessableEntity, Title: "The INSERT selects no rows",
			Hint: "Nothing was written.",
		}
	case 1:
		s.Text = texts[0]
		return nil
	}
	group := journal.Command{Group: true}
	for i, text := range texts {
		statements, err := journal.Statements(text)
		if err != nil {
			return badRow(i, err)
		}
		group.Statements = append(group.Statements, statements...)
	}
	s.Text = group.String()
	return nil
}

func badRow(i int, err error) error {
	return bad(fmt.Sprintf("Row %d: %v", i+1, err), "Nothing was written.")
}

// addRows computes the rows of an INSERT … SELECT. They will be signed, so a cluster is read by
// quorum whatever the request asks for.
func (g *Gateway) addRows(ctx context.Context, write *juno.Write) error {
	ledger := g.ledger
	if cluster, several := ledger.(Cluster); several {
		ledger = cluster.Reading(ReadQuorum)
	}
	rows, err := g.query(ctx, ledger, *write.Rows)
	if err != nil {
		return err
	}
	defer rows.Close()
	size := 0
	for row, more := rows.Next(); more; row, more = rows.Next() {
		if err := write.Add(row); err != nil {
			return badRow(len(write.Texts), err)
		}
		if size += len(write.Texts[len(write.Texts)-1]); size > juno.CommandTextBytesMax {
			return &problem{
				Status: http.StatusRequestEntityTooLarge,
				Title: fmt.Sprintf("The first %d rows exceed the %d bytes of one command",
					len(write.Texts), juno.CommandTextBytesMax),
				Hint: "Nothing was written. Insert fewer rows at a time.",
			}
		}
	}
	return rows.Err()
}
