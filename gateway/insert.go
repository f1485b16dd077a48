package gateway

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"

	"juno"
	"juno/internal/command"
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
	s.parsed, err = g.commandOf(ctx, write)
	err = q.Locate(err)
	if write.Rows == nil || s.key == "" {
		return err
	}
	s.digest = digestOf(q.Text, args)
	if err != nil && causedByRows(err) { // an earlier attempt may have had other rows
		s.parsed, s.rowsErr, err = command.Parsed{}, err, nil
	}
	return err
}

const nothingWritten = "Nothing was written."

// withoutRows answers a keyed INSERT whose query gave no command when the key was first used. The
// key was then submitted with the empty command, which alone gets juno.CodeSyntax. That uses the
// key, so an attempt that is still on its way cannot pay after this answer.
func withoutRows(s *submission, first juno.Index) error {
	p := problem{
		Status: http.StatusUnprocessableEntity,
		Title:  "The INSERT had no valid rows when its Idempotency-Key was first used",
	}
	if s.rowsErr != nil {
		p = *problemOf(s.rowsErr)
	}
	p.Hint = strings.TrimSpace(fmt.Sprintf("No row was inserted, and entry %d records that under "+
		"the Idempotency-Key. To try again, use a new key. %s", first,
		strings.TrimSpace(strings.TrimPrefix(p.Hint, nothingWritten))))
	return &p
}

// causedByRows reports whether an error of commandOf may depend on the data, as opposed to one that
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

// commandOf returns the command for the rows of a write, which it computes if necessary.
func (g *Gateway) commandOf(ctx context.Context, write *juno.Write) (c command.Parsed, err error) {
	if write.Rows != nil {
		if err := g.addRows(ctx, write); err != nil {
			return c, err
		}
	}
	c, n, err := transaction.Whole(write)
	switch {
	case err != nil:
		return c, bad(err.Error(), nothingWritten)
	case n == 0:
		return c, &problem{
			Status: http.StatusUnprocessableEntity, Title: "The INSERT selects no rows",
			Hint: nothingWritten,
		}
	case n > 1 && write.SkipConflicts:
		return c, bad("ON CONFLICT takes one row or entry here",
			"Several apply whole or not at all.")
	}
	return c, nil
}

// addRows computes the rows of an INSERT … SELECT. They will be signed, so a cluster is read by
// quorum whatever the request asks for.
func (g *Gateway) addRows(ctx context.Context, write *juno.Write) error {
	rows, err := g.query(ctx, g.byQuorum(), *write.Rows)
	if err != nil {
		return err
	}
	defer rows.Close()
	size := 0
	for row, more := rows.Next(); more; row, more = rows.Next() {
		if err := write.Add(row); err != nil {
			return bad(fmt.Sprintf("Row %d: %v", len(write.Texts)+1, err), nothingWritten)
		}
		if size += len(write.Texts[len(write.Texts)-1]); size > juno.CommandTextBytesMax {
			return &problem{
				Status: http.StatusRequestEntityTooLarge,
				Title: fmt.Sprintf("The first %d rows exceed the %d bytes of one command",
					len(write.Texts), juno.CommandTextBytesMax),
				Hint: nothingWritten + " Insert fewer rows at a time.",
			}
		}
	}
	return rows.Err()
}

// byQuorum returns the ledger, read by quorum if it is a cluster.
func (g *Gateway) byQuorum() Ledger {
	if cluster, several := g.ledger.(Cluster); several {
		return cluster.Reading(ReadQuorum)
	}
	return g.ledger
}
