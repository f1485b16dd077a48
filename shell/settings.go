package shell

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"time"

	"juno/internal/sys/home"
)

// toggle sets a switch to on or off, or inverts it if there is no argument.
func (s *session) toggle(what string, value *bool, args []string) error {
	switch {
	case len(args) == 0:
		*value = !*value
	case args[0] == "on":
		*value = true
	case args[0] == "off":
		*value = false
	default:
		return fmt.Errorf("%s %s: want on or off", what, clip(args[0]))
	}
	state := "off"
	if *value {
		state = "on"
	}
	s.remark(what + " is " + state)
	return nil
}

// remark prints a note only if the session is interactive.
func (s *session) remark(text string) {
	if s.interactive {
		s.note(text)
	}
}

func (s *session) setTiming(_ context.Context, args []string) error {
	return s.toggle("timing", &s.timing, args)
}

// setPlaces runs \places, which pads amounts to the decimal places of their currency.
func (s *session) setPlaces(_ context.Context, args []string) error {
	on := !s.places.off
	err := s.toggle("places", &on, args)
	s.places.off = !on
	return err
}

func (s *session) setPager(_ context.Context, args []string) error {
	if len(args) > 0 && args[0] == "auto" {
		s.pager = pagingAuto
		s.remark("pager is used for long results")
		return nil
	}
	on := s.pager == pagingOn
	if err := s.toggle("pager", &on, args); err != nil {
		return err
	}
	s.pager = pagingOff
	if on {
		s.pager = pagingOn
	}
	return nil
}

// setQuorum runs \quorum, which chooses whether several nodes must agree on the result of a query.
func (s *session) setQuorum(_ context.Context, args []string) error {
	cluster, ok := s.ledger.(Cluster)
	if !ok {
		return errors.New("quorum: this ledger is in this process, nobody else can be asked")
	}
	on := cluster.Quorum()
	if err := s.toggle("quorum", &on, args); err != nil {
		return err
	}
	cluster.SetQuorum(on)
	return nil
}

func (s *session) setFormat(_ context.Context, args []string) error {
	if len(args) > 0 {
		f, err := ParseFormat(args[0])
		if err != nil {
			return err
		}
		s.format = f
	}
	s.remark("format is " + string(s.format))
	return nil
}

// setExpanded is \x, which switches between the vertical format and the one before it.
func (s *session) setExpanded(_ context.Context, args []string) error {
	on := s.format == FormatVertical
	if len(args) > 0 && args[0] == "auto" { // a table that is too wide becomes vertical by itself
		s.format = FormatTable
		return nil
	}
	if !on {
		s.unexpanded = s.format
	}
	if err := s.toggle("expanded display", &on, args); err != nil {
		return err
	}
	if s.format = cmp.Or(s.unexpanded, FormatTable); on {
		s.format = FormatVertical
	}
	return nil
}

// setOutput sends answers to a file, or back to the screen.
func (s *session) setOutput(_ context.Context, args []string) error {
	var next *os.File
	if len(args) > 0 {
		f, err := os.Create(home.Expand(args[0]))
		if err != nil {
			return err
		}
		next = f
	}
	old, name := s.file, s.fileName
	s.file, s.fileName = next, strings.Join(args, "")
	if next != nil {
		s.remark("answers go to " + s.fileName)
	} else {
		s.remark("answers go to the screen")
	}
	if old != nil {
		if err := old.Close(); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return nil
}

func (s *session) includeFile(ctx context.Context, args []string) error {
	return s.include(ctx, args[0])
}

// editLast runs \e. It opens the unfinished statement, or else the last query, in an editor. The
// edited text appears at the next prompt, where Enter runs it. On a dumb terminal it is dropped
// instead.
func (s *session) editLast(context.Context, []string) error {
	if !s.interactive {
		return errors.New(`\e needs a terminal`)
	}
	text := s.lastQuery
	if s.assembler.open() {
		text = s.assembler.pending
	} else if text != "" {
		text += ";"
	}
	edited, err := s.awaitInput(func() (string, error) { return s.edit(text) })
	if err != nil {
		return err
	}
	s.assembler.clear()
	s.preset = edited
	return nil
}

// historyShown is how many entries \history shows where no number is given.
const historyShown = 50

func (s *session) showHistory(_ context.Context, args []string) error {
	n := historyShown
	if len(args) > 0 {
		var err error
		if n, err = strconv.Atoi(args[0]); err != nil || n < 1 {
			return fmt.Errorf("%s: want a number of entries", clip(args[0]))
		}
	}
	out, err := s.output()
	if err != nil {
		return err
	}
	first := max(0, len(s.history.entries)-n)
	for i, e := range s.history.entries[first:] {
		lines := strings.ReplaceAll(cleanLines(e), "\n", "\n       ")
		fmt.Fprintf(out, "%5d  %s\n", first+i+1, lines)
	}
	return errors.Join(out.Flush(), out.close())
}

// Limits of \watch.
const (
	watchDefault = 2 * time.Second
	watchMin     = 100 * time.Millisecond // more often would only load the ledger
	watchMax     = 24 * time.Hour
)

// watch repeats the last query until the context ends or the query fails.
func (s *session) watch(ctx context.Context, args []string) error {
	period := watchDefault
	if len(args) > 0 {
		// time.ParseDuration accepts fractions of a second, and does not round them.
		d, err := time.ParseDuration(args[0] + "s")
		if err != nil || d < watchMin || d > watchMax {
			return fmt.Errorf("%s: want seconds, from %s to %s", clip(args[0]), watchMin, watchMax)
		}
		period = d
	}
	if s.lastQuery == "" {
		return errors.New("nothing to watch: run a SELECT first")
	}
	// \watch can run for a long time and writes nothing, so let other processes write to the
	// ledger's directory meanwhile.
	if err := s.release(); err != nil {
		return err
	}
	// A pager would keep the query from being repeated until the user quits it.
	if s.pager == pagingAuto {
		s.pager = pagingOff
		defer func() { s.pager = pagingAuto }()
	}
	tick := time.NewTicker(period)
	defer tick.Stop()
	for {
		title := s.now().UTC().Format(time.RFC3339) + " every " + period.String()
		if s.interactive {
			s.write(s.screen.out, s.screen.outStyle.dim(title)+"\n")
		}
		s.advanceDeadlines()
		if err := s.query(ctx, unit{text: s.lastQuery}); err != nil {
			return s.watched(ctx, err)
		}
		if s.interactive {
			_, _ = io.WriteString(s.screen.out, "\n")
		}
		select {
		case <-ctx.Done():
			return s.watched(ctx, nil)
		case <-tick.C:
		}
	}
}

// watched returns the error with which \watch ends. At a prompt, Ctrl-C is the normal way to end
// it, and not a failure.
func (s *session) watched(ctx context.Context, err error) error {
	if ctx.Err() == nil {
		return err
	}
	if s.interactive && errors.Is(context.Cause(ctx), errInterrupted) {
		return nil
	}
	return context.Cause(ctx)
}
