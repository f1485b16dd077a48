package shell

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"syscall"

	"juno"
	"juno/internal/write/transaction"
)

// The exit codes of Run, on which scripts can rely.
const (
	ExitFine        = 0
	ExitFailed      = 1   // a statement was refused or failed
	ExitUsage       = 2   // the options are invalid
	ExitUnverified  = 3   // \verify found a fault
	ExitUnknown     = 4   // the outcome of a command is unknown
	ExitInterrupted = 130 // Ctrl-C, or the context ended
)

// exitCode returns the code that an error ends a script with.
func exitCode(ctx context.Context, err error) int {
	switch {
	case err == nil:
		return ExitFine
	case errors.Is(err, juno.ErrUnknown):
		return ExitUnknown
	case errors.Is(err, errInterrupted), ctx.Err() != nil:
		return ExitInterrupted
	}
	return ExitFailed
}

// snippetBefore is the most columns of a long line that are shown before the caret.
const snippetBefore = 50

// snippet returns the line of a statement that contains offset, and a caret below that position.
// first is the number of the statement's first line in its file. If it is 0, a statement of one
// line gets no line number.
func snippet(text string, offset, width, first int) string {
	if offset < 0 || offset > len(text) {
		return ""
	}
	begin := strings.LastIndexByte(text[:offset], '\n') + 1
	end := len(text)
	if i := strings.IndexByte(text[offset:], '\n'); i >= 0 {
		end = offset + i
	}
	label := ""
	if first > 0 || strings.Contains(text, "\n") {
		label = fmt.Sprintf("%d: ", max(first, 1)+strings.Count(text[:offset], "\n"))
	}
	before, after := clean(text[begin:offset]), clean(text[offset:end])
	// Shorten a long line on both sides, so that the caret stays on the screen.
	available := max(width-len(label)-4, 20)
	limit := min(snippetBefore, available-2)
	if textWidth(before) > limit && textWidth(before)+textWidth(after) > available {
		before = ellipsis + cutFront(before, limit-1)
	}
	after = cut(after, available-textWidth(before))
	at := len(label) + textWidth(before)
	return "  " + label + before + after + "\n  " + strings.Repeat(" ", at) + "^\n"
}

// cutFront keeps at most width columns of the end of a text. The result does not begin with a
// combining character.
func cutFront(s string, width int) string {
	rest := textWidth(s) // the width of s[i:]
	for i, r := range s {
		columns := runeWidth(r)
		if rest <= width && columns > 0 {
			return s[i:]
		}
		rest -= columns
	}
	return ""
}

// failedStatement is an error together with the text to which its offset refers. That text may
// differ from what the user typed.
type failedStatement struct {
	text string
	err  error
}

func (f *failedStatement) Error() string { return f.err.Error() }
func (f *failedStatement) Unwrap() error { return f.err }

// problem prints the error of a unit, with its position and any hint.
func (s *session) problem(u unit, err error) {
	// The reader of the output has seen enough, as head does. SIGPIPE would print nothing either.
	write, _ := errors.AsType[*fs.PathError](err)
	if write != nil && write.Path == os.Stdout.Name() && errors.Is(write, syscall.EPIPE) {
		return
	}
	if errors.Is(err, errInterrupted) || errors.Is(err, errTerminated) ||
		errors.Is(err, context.Canceled) {
		if errors.Is(err, juno.ErrUnknown) {
			s.say(s.screen.errStyle.bad("error:"), s.where(u)+"outcome unknown: the wait was "+
				"cancelled, but the command may still be applied; send it again only with the "+
				"same reference")
		} else {
			s.note("cancelled")
		}
		return
	}
	style := s.screen.errStyle
	where := s.where(u)
	if e, ok := errors.AsType[*transaction.Error](transaction.Explain(err)); ok {
		s.transactionProblem(where, e, err)
		return
	}
	var refused *juno.QueryError
	if !errors.As(err, &refused) {
		s.say(style.bad("error:"), where+err.Error())
		return
	}
	line, text := 0, ""
	if failed := new(failedStatement); errors.As(err, &failed) {
		text = failed.text
	}
	// In a script, report the line of the error itself, and not the first line of its statement.
	if s.source != "" && u.kind == unitSQL {
		line = u.line
		if refused.Offset >= 0 && refused.Offset <= len(text) {
			u.line += strings.Count(text[:refused.Offset], "\n")
			where = s.where(u)
		}
	}
	s.say(style.bad("error:"), where+refused.Message)
	if text != "" {
		s.write(s.screen.errs, snippet(text, refused.Offset, s.screen.width(), line))
	}
	if refused.Hint != "" {
		s.say(style.hint("hint:"), refused.Hint)
	}
}

// transactionProblem prints the error e of package transaction, which err is or wraps.
func (s *session) transactionProblem(where string, e *transaction.Error, err error) {
	style := s.screen.errStyle
	label, text := "error:", e.Message
	if o := e.Refusal; o != nil {
		label = "refused:"
		text = refusal(&juno.Result{Code: o.Result.Code, Message: text}, s.screen.errTerminal)
		if o.Index != 0 {
			text = fmt.Sprintf("entry %d: %s", o.Index, text)
		}
	}
	if c, ok := errors.AsType[*transaction.CommittedError](err); ok {
		text += c.Note()
	}
	if s.say(style.bad(label), where+text); e.Hint != "" {
		s.say(style.hint("hint:"), e.Hint)
	}
}

// where names the place in a script, "audit.sql:12: ".
func (s *session) where(u unit) string {
	if s.source == "" || u.line == 0 {
		return ""
	}
	return fmt.Sprintf("%s:%d: ", s.source, u.line)
}
