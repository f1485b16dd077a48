package shell

import (
	"io"
	"os"

	"golang.org/x/term"
)

// screen describes standard output and standard error, and whether they are terminals.
type screen struct {
	out, errs         io.Writer
	outTerminal       bool
	errTerminal       bool
	outStyle          style
	errStyle          style
	width             func() int // columns of the terminal
	outFile, errsFile *os.File   // nil if out or errs is not a file
}

// screenColumns is the width that is assumed if the terminal reports less than screenColumnsMin. A
// terminal whose size was never set reports 0.
const (
	screenColumns    = 80
	screenColumnsMin = 20
)

func newScreen(out, errs io.Writer, getenv func(string) string) *screen {
	s := &screen{out: out, errs: errs}
	s.outFile, s.outTerminal = terminal(out)
	s.errsFile, s.errTerminal = terminal(errs)
	s.outStyle.colored = s.outTerminal && colorWanted(getenv)
	s.errStyle.colored = s.errTerminal && colorWanted(getenv)
	s.width = s.columns
	return s
}

// terminal returns the file behind a reader or writer, and reports whether it is a terminal. A
// wrapper of a file can expose it with a method File.
func terminal(v any) (*os.File, bool) {
	f, _ := v.(*os.File)
	if wrapper, ok := v.(interface{ File() *os.File }); ok {
		f = wrapper.File()
	}
	return f, f != nil && term.IsTerminal(int(f.Fd()))
}

// columns asks the terminal for its width.
func (s *screen) columns() int {
	for _, f := range []*os.File{s.outFile, s.errsFile} {
		if f == nil {
			continue
		}
		if w, _, err := term.GetSize(int(f.Fd())); err == nil && w >= screenColumnsMin {
			return w
		}
	}
	return screenColumns
}

// screenLines is the height that is assumed if the terminal reports none.
const screenLines = 24

// lines asks the terminal of standard output for its height.
func (s *screen) lines() int {
	if _, h, err := term.GetSize(int(s.outFile.Fd())); err == nil && h > 0 {
		return h
	}
	return screenLines
}
