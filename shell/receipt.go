package shell

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"

	"juno"
	"juno/internal/sql/restate"
	"juno/internal/sql/ties"
	"juno/internal/sys/home"
)

// queryProver is a Ledger that makes query receipts. A query receipt is a document in which the
// nodes sign a query and its result, for a reader who does not have the ledger.
type queryProver interface {
	QueryReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error)
}

// provable remembers the query that \receipt would prove.
type provable struct {
	started juno.Query  // the latest query, as it was sent to the ledger
	shown   *juno.Query // the latest printed query, at its entry; nil if it failed
}

// keep is called when the query p.started has ended. If it succeeded, keep records it with the log
// entry at which it was read. If it failed, nothing is left to prove.
func (p *provable) keep(rows juno.Rows, err error) {
	if p.shown = nil; err == nil {
		q := p.started
		q.At = rows.Head().Index
		p.shown = &q
	}
}

// receipt runs \receipt. With a number, it prints the receipt of that log entry, which proves that
// the entry is committed. Otherwise it gets a receipt for the result of the last query, and prints
// it or saves it in the file that the argument names.
func (s *session) receipt(ctx context.Context, args []string) error {
	if len(args) > 0 && args[0] != "" && '0' <= args[0][0] && args[0][0] <= '9' {
		n, err := parseIndex(args[0])
		if err != nil {
			return err
		}
		document, err := s.ledger.Receipt(ctx, juno.Index(n))
		if err != nil {
			return err
		}
		return s.printReceipt(document)
	}
	if s.provable.shown == nil {
		return errors.New(`there is no result to prove: run a query first, or use \receipt N`)
	}
	prover, ok := s.ledger.(queryProver)
	if !ok {
		return errors.New("this ledger proves no queries")
	}
	// restate.Receipt adds the query's warnings to its text as comments, so that they are signed
	// too.
	r, err := restate.Receipt(*s.provable.shown,
		func(q juno.Query) (*juno.QueryReceipt, error) { return prover.QueryReceipt(ctx, q) })
	if err != nil {
		return err
	}
	// Warn if the result can depend on the order of rows that sort as equal.
	if note := ties.Note(r); note != "" {
		s.remark("note: " + note)
	}
	document, err := juno.FormatQueryReceipt(r)
	if err != nil {
		return err
	}
	if len(args) == 0 {
		return s.printReceipt(document)
	}
	if err := os.WriteFile(home.Expand(args[0]), document, 0o644); err != nil {
		return err
	}
	s.remark(fmt.Sprintf("%s proves %s at entry %d", clean(args[0]),
		count(int64(len(r.Rows)), "row", "rows"), r.Index))
	return nil
}

func (s *session) printReceipt(document []byte) error {
	out, err := s.output()
	if err != nil {
		return err
	}
	text := string(document)
	if out.look.terminal {
		text = cleanLines(text) // elsewhere the bytes stay as they are: a program checks them
	}
	_, _ = out.WriteString(text)
	if len(document) > 0 && document[len(document)-1] != '\n' {
		_ = out.WriteByte('\n')
	}
	return errors.Join(out.Flush(), out.close())
}

// ParseArgs reads the values of --arg flags, as Options.Args has them, into the arguments of one
// statement.
func ParseArgs(texts []string) ([]juno.Arg, error) {
	b := newBindings()
	if err := b.parseArgs(texts); err != nil {
		return nil, err
	}
	return b.forParameters(slices.Sorted(maps.Keys(b.named)), len(b.positions)), nil
}
