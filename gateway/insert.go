package gateway

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"

	"juno"
	"juno/internal/journal"
	"juno/internal/query"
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
	q, err := query.Decode(juno.Query{
		Text: s.SQL, Dialect: s.Dialect, TimeZone: s.TimeZone,
	})
	if err != nil {
		return err
	}
	write, err := g.options.ParseWrite(q.Text, args)
	if err != nil {
		return q.Locate(err)
	}
	s.Text, err = g.textOf(ctx, write)
	err = q.Locate(err)
	if write.Rows == nil || s.key == "" {
		return err
	}
	s.digest = digestOf(q.Text, args)
	if err != nil && causedByRows(err) { // an earlier attempt may have had other rows
		s.Text, s.rowsErr, err = textWithoutRows, err, nil
	}
	return err
}

// textWithoutRows is submitted for a keyed INSERT whose query gives no command. The ledger replays
// the first outcome if the key is used. Otherwise it refuses this text with juno.CodeSyntax, which
// no text of rows gets, and that uses the key: an attempt that is still on its way cannot pay.
const textWithoutRows = "transfer(the INSERT has no valid rows)"

var errNoRowsBefore error = &problem{
	Status: http.StatusUnprocessableEntity,
	Title:  "The INSERT had no valid rows when its Idempotency-Key was first used",
	Hint:   "Nothing was written. To try it again, use a new key.",
}

// causedByRows reports whether an error of textOf may depend on the data, as opposed to one that
// says that the ledger could not be read.
func causedByRows(err error) bool {
	status := problemOf(err).Status
	return status == http.StatusBadRequest || status == http.StatusRequestEntityTooLarge ||
		status == http.StatusUnprocessableEntity
}

// digestOf identifies a statement with its arguments. It must never change: ledgers keep it.
func digestOf(sql string, args []juno.Arg) string {
	b := juno.AppendText([]byte("juno1/statement"), sql)
	for i := range args {
		b = juno.AppendText(juno.AppendText(b, args[i].Name), args[i].Value.Kind.String())
		b = juno.AppendText(b, cellText(&args[i].Value))
	}
	sum := sha256.Sum256(b)
	return base64.RawURLEncoding.EncodeToString(sum[:16])
}

// textOf returns the command for the rows of a write, which it computes if necessary.
func (g *Gateway) textOf(ctx context.Context, write *juno.Write) (string, error) {
	if write.Rows != nil {
		if err := g.addRows(ctx, write); err != nil {
			return "", err
		}
	}
	texts, err := transaction.Commands(write)
	if err != nil {
		return "", bad(err.Error(), "Nothing was written.")
	}
	if write.SkipConflicts && len(texts) > 1 {
		return "", bad("ON CONFLICT takes one row or entry here",
			"Several apply whole or not at all.")
	}
	switch len(texts) {
	case 0:
		return "", &problem{
			Status: http.StatusUnprocessableEntity, Title: "The INSERT selects no rows",
			Hint: "Nothing was written.",
		}
	case 1:
		return texts[0], nil
	}
	group := journal.Command{Group: true}
	for i, text := range texts {
		statements, err := journal.Statements(text)
		if err != nil {
			return "", badRow(i, err)
		}
		group.Statements = append(group.Statements, statements...)
	}
	return group.String(), nil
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
