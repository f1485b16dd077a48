package shell

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
)

// pagerDefault shows long lines unbroken (the arrow keys move sideways), ends by itself when all
// fits the screen, and lets colours through.
const pagerDefault = "less -FRSX"

// pagerOptions is set if the user has no variable LESS. Without R, less shows colours as raw escape
// sequences.
const pagerOptions = "LESS=FRSX"

// errNoPager means that the pager's program was not found.
var errNoPager = errors.New("no such program")

// paging says which results on a terminal go to the pager.
type paging uint8

const (
	pagingOff  paging = iota
	pagingOn          // all results, with lines of any width
	pagingAuto        // the results that have more lines than the screen; the default at a prompt
)

// withoutPager turns paging off, because the pager has failed to start with err.
func (s *session) withoutPager(err error) {
	s.pager = pagingOff
	s.note(err.Error() + ", so answers go to the screen")
}

// lazyPager holds back the beginning of a result until it knows whether the result fits the screen.
// It starts the pager only for a result that does not.
type lazyPager struct {
	session   *session
	screen    io.Writer
	linesLeft int
	held      []byte
	// to gets the rest of a long result, and is nil until the result has proved to be long. It is
	// pager, or the screen if no pager could be started.
	to    io.Writer
	pager io.WriteCloser
}

func (p *lazyPager) Write(b []byte) (_ int, err error) {
	if p.to != nil {
		return p.to.Write(b)
	}
	p.held = append(p.held, b...)
	if p.linesLeft -= bytes.Count(b, []byte("\n")); p.linesLeft >= 0 {
		return len(b), nil
	}
	p.pager, err = p.session.openPager()
	p.to = p.pager
	if err != nil {
		p.session.withoutPager(err)
		p.to = p.screen
	}
	_, err = p.to.Write(p.held)
	return len(b), err
}

// Close prints a short result, or waits until the user quits the pager.
func (p *lazyPager) Close() (err error) {
	if p.pager != nil {
		return p.pager.Close()
	} else if p.to == nil {
		_, err = p.screen.Write(p.held)
	}
	return err
}

// openPager starts $PAGER, and returns its standard input. Close waits until the user quits the
// pager.
func (s *session) openPager() (io.WriteCloser, error) {
	line := s.getenv("PAGER")
	if strings.TrimSpace(line) == "" {
		line = pagerDefault
	}
	// If the line uses shell syntax, its first word may not be a program, so sh must interpret it.
	program := strings.Fields(line)[0]
	if _, err := exec.LookPath(program); err != nil && !strings.ContainsAny(program, "=$(;|&'\"") {
		return nil, fmt.Errorf("pager %q: %w", program, errNoPager)
	}
	cmd := exec.Command("sh", "-c", line)
	if s.getenv("LESS") == "" {
		cmd.Env = append(os.Environ(), pagerOptions)
	}
	cmd.Stdout, cmd.Stderr = s.screen.outFile, os.Stderr
	in, err := cmd.StdinPipe()
	if err != nil {
		return nil, fmt.Errorf("pager %q: %w", line, err)
	}
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("pager %q: %w", line, err)
	}
	return &pager{in, cmd}, nil
}

// pager is a program that shows what is written to it.
type pager struct {
	io.WriteCloser
	cmd *exec.Cmd
}

func (p *pager) Close() error {
	err := p.WriteCloser.Close()
	// The exit status of the pager is ignored.
	if waited := p.cmd.Wait(); waited != nil && !errors.As(waited, new(*exec.ExitError)) {
		err = errors.Join(err, waited)
	}
	return err
}

// edit lets a person change a text in $VISUAL or $EDITOR and returns what is in the file then.
func (s *session) edit(text string) (string, error) {
	program := s.getenv("VISUAL")
	if program == "" {
		program = s.getenv("EDITOR")
	}
	if program == "" {
		program = "vi"
	}
	f, err := os.CreateTemp("", "juno-*.sql") // mode 0600
	if err != nil {
		return "", err
	}
	defer os.Remove(f.Name())
	_, err = f.WriteString(text + "\n")
	if err := errors.Join(err, f.Close()); err != nil {
		return "", err
	}
	// The name of the file is passed as $1, so that sh does not interpret it.
	cmd := exec.Command("sh", "-c", program+` "$1"`, "sh", f.Name())
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, s.screen.outFile, os.Stderr
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("editor %q: %w", program, err)
	}
	b, err := os.ReadFile(f.Name())
	if err != nil {
		return "", err
	}
	if len(b) > statementBytesMax {
		return "", fmt.Errorf("the text is longer than %d bytes", statementBytesMax)
	}
	return strings.TrimSpace(string(b)), nil
}
