package shell

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"juno"
	"juno/internal/write/transaction"
)

// implicit is the state of a -c with several statements. They are one transaction, as a simple
// query is in PostgreSQL and on the port, unless juno.transactions is immediate.
type implicit struct {
	// more is true if another unit of the -c follows the running one, and several is true if the
	// -c has more than one.
	more, several bool
	// open is true if s.txn is a block that the shell, and not the user, has begun.
	open bool
	// held is the output since the first write of that block. A write shows its entry in the log,
	// which only the commit supplies, and later results must stay behind it.
	held []heldOutput
}

// heldOutput prints the result of one statement.
type heldOutput struct {
	print   func() error
	isWrite bool
}

// text runs the text of one -c. It splits the whole text first, to know which unit is the last.
func (s *session) text(ctx context.Context, text string) error {
	var units []unit
	err := s.eachUnit(strings.NewReader(text), func(u unit) error {
		units = append(units, u)
		return nil
	})
	defer func() { s.implicit = implicit{} }()
	for i := 0; i < len(units) && err == nil; i++ {
		s.implicit.more, s.implicit.several = i < len(units)-1, len(units) > 1
		err = s.do(ctx, units[i])
	}
	if !s.implicit.open {
		return err
	}
	if err != nil && !errors.Is(err, errQuit) {
		_ = s.endImplicit(ctx, false) // the error of the statement has been printed, and decides
		s.note("note: the statements of one -c are a transaction, which was rolled back")
		return err
	}
	if failed := s.reported(ctx, unit{}, s.endImplicit(ctx, true)); failed != nil {
		return failed
	}
	return err
}

// joinsImplicit reports whether a write would begin the implicit transaction. The last statement
// of a -c needs none, but a file of \i may have further statements.
func (s *session) joinsImplicit() bool {
	return s.txn.State() == transaction.Idle && s.mode != transaction.Immediate &&
		(s.implicit.more || s.implicit.several && s.depth > 0)
}

// openImplicit begins the implicit transaction, if joinsImplicit says so.
func (s *session) openImplicit() {
	if s.joinsImplicit() {
		s.beginBlock()
		s.implicit.open = true
	}
}

// endImplicit commits or rolls back the implicit transaction, and prints the held output. Writes
// that were not committed print nothing.
func (s *session) endImplicit(ctx context.Context, commit bool) error {
	o, err := s.endBlock(ctx, commit)
	failed := err != nil || o.Err != nil || o.Index != 0 && o.Result.Status != juno.StatusOK
	if errPrint := s.releaseOutput(commit && !failed); !failed {
		return errPrint
	}
	if err != nil {
		return err
	}
	return s.committed(ctx, &o, 0)
}

// releaseOutput prints the held output, and holds no more.
func (s *session) releaseOutput(withWrites bool) (err error) {
	held := s.implicit.held
	s.implicit.open, s.implicit.held = false, nil
	for _, h := range held {
		if withWrites || !h.isWrite {
			err = errors.Join(err, h.print())
		}
	}
	return err
}

// showWrite calls print, which prints the result of a write, now or after the implicit commit.
func (s *session) showWrite(print func() error) error {
	// The file of \g is closed before the commit, so a file gets the result of the trial.
	if !s.implicit.open || s.file != nil {
		return print()
	}
	format := s.format
	s.implicit.held = append(s.implicit.held, heldOutput{isWrite: true, print: func() error {
		defer func(f Format, file *os.File) { s.format, s.file = f, file }(s.format, s.file)
		s.format, s.file = format, nil
		return print()
	}})
	return nil
}

// stdout returns where results go that are meant for standard output.
func (s *session) stdout() io.Writer {
	if !s.implicit.open {
		return s.screen.out
	}
	b := new(bytes.Buffer)
	s.implicit.held = append(s.implicit.held, heldOutput{print: func() error {
		_, err := b.WriteTo(s.screen.out)
		return err
	}})
	return b
}

// readsLog lists the shell commands that read or copy what is committed, and so would miss the
// writes of the implicit transaction.
var readsLog = strings.Fields("log tx receipt verify status snapshot source diff why watch")

// checkImplicit refuses a shell command that needs the earlier writes of its -c to be committed.
func (s *session) checkImplicit(name string) error {
	if !s.implicit.open || !slices.Contains(readsLog, name) {
		return nil
	}
	return fmt.Errorf(`\%s cannot follow a write in the same -c, which commits only at its end; `+
		"give it a -c of its own", name)
}
