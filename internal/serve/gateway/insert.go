package gateway

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/command"
	"juno/internal/command/journal"
	"juno/internal/command/written"
	"juno/internal/query"
	"juno/internal/query/nearby"
	"juno/internal/write/submit"
	"juno/internal/write/transaction"
)

// translate turns the SQL of a submission into commands that apply atomically, and stores them in
// the submission. Arguments become values in the commands, and cannot change their structure.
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
	if err := checkReturning(write); err != nil {
		return err
	}
	s.skips, s.conflict = write.SkipConflicts, *written.Conflict(write)
	// A CALL is a plain command text, which every ledger takes.
	if write.Into != "" {
		if err := g.requireRules(ctx); err != nil {
			return err
		}
	}
	// write.Rows is the query of an INSERT … SELECT, so the statement is also logged as a read.
	if write.Rows != nil {
		caller.From(ctx).LogRead("", s.SQL, args)
	}
	// An idempotency key needs special care only for an INSERT … SELECT.
	if write.Rows == nil || s.key == "" {
		return q.Locate(g.setCommands(ctx, s, write))
	}
	// The query of a retry may give other rows, so the key identifies the statement instead of the
	// commands.
	s.digest = digestOf(q.Text, args)
	err = q.Locate(g.setCommands(ctx, s, write))
	// An earlier attempt may have had valid rows, and paid. So the error is not returned yet: the
	// empty command is submitted under the key, to learn the first outcome.
	if err != nil && causedByRows(err) {
		s.parsed, s.rowsErr, err = command.Parsed{}, err, nil
	}
	return err
}

const nothingWritten = "Nothing was written."

// withoutRows answers a keyed INSERT whose query gave no command when the key was first used. The
// key was then submitted with the empty command, which the ledger refuses with juno.CodeSyntax;
// first is the log index of that refusal. The refusal uses up the key, so an attempt that is still
// on its way cannot pay after this answer.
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

// causedByRows reports whether an error of setCommands may depend on the data, as opposed to one
// that says that the ledger could not be read.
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

// setCommands gives a submission the commands for the rows of a write. It first runs the write's
// query, if there is one. Several commands become one group if that is within the size limit of a
// command, and otherwise an atomic batch.
func (g *Gateway) setCommands(ctx context.Context, s *submission, write *juno.Write) error {
	if write.Rows != nil {
		if err := g.addRows(ctx, s, write); err != nil {
			return err
		}
	}
	all, err := transaction.Split(write)
	switch invalid, _ := errors.AsType[*transaction.Error](err); {
	// SQLSTATE 54000 is program_limit_exceeded.
	case invalid != nil && invalid.State == "54000":
		return tooLarge(err)
	case err != nil:
		return bad(err.Error(), nothingWritten)
	case len(all.Texts) == 0:
		return &problem{
			Status: http.StatusUnprocessableEntity, Title: "The INSERT selects no rows",
			Hint: nothingWritten,
		}
	case len(all.Texts) == 1:
		s.parsed = all.First
		return nil
	case write.SkipConflicts:
		return bad("ON CONFLICT takes one row or entry here", "Several apply whole or not at all.")
	}
	// The sum of the texts is a cheap first test. Only fitsCommand sees the size of the group, with
	// its quoting and its key.
	if sizeOf(all.Texts) <= juno.CommandTextBytesMax {
		if s.parsed, _, err = transaction.Whole(write); err != nil {
			return bad(err.Error(), nothingWritten)
		}
		if s.fitsCommand(scope.From(ctx)) {
			return nil
		}
	}
	return s.setBatch(all)
}

func sizeOf(texts []string) (size int) {
	for _, text := range texts {
		size += len(text)
	}
	return size
}

// fitsCommand reports whether the group, together with its Idempotency-Key if it has one, is within
// the size limit of one command. It leaves space for the clauses of its token.
func (s *submission) fitsCommand(token scope.Scope) bool {
	text := s.parsed.Text
	// All stored keys have the same length, so the zero key stands in for the real one.
	if s.key != "" {
		text = s.withKey(scopedKey{})
	}
	return len(text) <= juno.CommandTextBytesMax-journal.AuthorityBytes(token)
}

// setBatch makes a submission an atomic batch of the commands in all, after it has validated them
// and reserved their memory.
func (s *submission) setBatch(all transaction.Commands) error {
	if s.Request != 0 {
		return &problem{
			Status: http.StatusRequestEntityTooLarge,
			Title: fmt.Sprintf("The rows exceed the %d bytes of one command",
				juno.CommandTextBytesMax),
			Hint: nothingWritten + ` A number in "request" stands for one command: send an ` +
				"Idempotency-Key instead.",
		}
	}
	if err := submit.CheckMode(all.Texts, juno.Atomic); err != nil {
		return tooLarge(err)
	}
	if err := s.place.grow(sizeOf(all.Texts)); err != nil {
		return err
	}
	var digest batchDigest
	for i, text := range all.Texts {
		if _, err := submit.Commands([]string{text}); err != nil {
			return bad(fmt.Sprintf("Row %d: %v", all.Rows[i]+1, err), nothingWritten)
		}
		digest.add(text)
	}
	s.parsed, s.batch = all.First, &batch{texts: all.Texts, rows: all.Rows}
	// The digest of an INSERT … SELECT, which translate has set, takes precedence.
	s.digest = cmp.Or(s.digest, digest.String())
	return nil
}

// addRows computes the rows of an INSERT … SELECT. They will be signed, so a cluster is read by
// quorum whatever the request asks for.
func (g *Gateway) addRows(ctx context.Context, s *submission, write *juno.Write) error {
	// nearby.Writing announces a write of the query's rows (true), which a copy of the ledger
	// refuses. A caller who cannot write at all gets that error later instead.
	if g.signsFor(ctx) {
		ctx = nearby.Writing(ctx, true)
	}
	// nearby.Deciding keeps a node from answering from a state that may lack acknowledged writes.
	rows, err := g.query(nearby.Deciding(ctx), g.byQuorum(), *write.Rows)
	if err != nil {
		return err
	}
	defer rows.Close()
	size := 0
	var growing transaction.Growing
	notes, err := transaction.Fill(write, rows, func() error {
		// The limits and the memory are checked after each row, so that a huge result is refused
		// early.
		size += len(write.Texts[len(write.Texts)-1])
		if err := transaction.CheckGrowing(write, size); err != nil {
			return tooLarge(bad("The rows exceed the limit: "+problemOf(err).Title, ""))
		}
		if err := s.place.grow(size); err != nil {
			return err
		}
		return s.place.reserve(growing.WholeMemory(write))
	})
	if refused, ok := errors.AsType[*transaction.Error](err); ok {
		p := bad(shortened(refused.Message), refused.Hint)
		p.SQLState = refused.State
		return p
	}
	s.notes = append(s.notes, query.Texts(notes)...)
	return err
}

// byQuorum returns the ledger, read by quorum if it is a cluster.
func (g *Gateway) byQuorum() Ledger {
	if cluster, several := g.ledger.(Cluster); several {
		return cluster.Reading(ReadQuorum)
	}
	return g.ledger
}
