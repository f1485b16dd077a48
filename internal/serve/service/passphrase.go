package service

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"syscall"

	"golang.org/x/term"

	"juno"
)

// askPassphrase asks for the passphrase of the key file at path. It uses the controlling terminal,
// so that standard input and output stay free for data. A new passphrase is asked for twice.
func askPassphrase(path string, isNew bool) (string, error) {
	name, out := "/dev/tty", os.Stderr
	if runtime.GOOS == "windows" {
		name = "CONIN$"
	}
	tty, err := os.OpenFile(name, os.O_RDWR, 0)
	if err != nil {
		return "", errors.New("there is no terminal to ask for the passphrase")
	}
	defer tty.Close()
	if runtime.GOOS != "windows" {
		out = tty
	}
	if !isNew {
		return readHidden(tty, out, "Passphrase for "+juno.Clean(path))
	}
	first, err := readHidden(tty, out, "New passphrase for "+juno.Clean(path))
	if err != nil {
		return "", err
	}
	again, err := readHidden(tty, out, "Repeat it")
	if err == nil && again != first {
		err = errors.New("the passphrases differ")
	}
	return first, err
}

// readHidden reads a line without echo. The terminal is raw before the prompt appears, so nothing
// typed in answer is shown, and Ctrl-C ends the read instead of leaving it pending.
func readHidden(tty, out *os.File, prompt string) (string, error) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	fd := int(tty.Fd())
	state, err := term.MakeRaw(fd)
	if err != nil {
		return "", fmt.Errorf("ask for the passphrase: %w", err)
	}
	defer func() { _ = term.Restore(fd, state) }() // nothing else can be done for it
	var line string
	done := make(chan error, 1)
	go func() {
		var err error
		line, err = term.NewTerminal(console{tty, out}, "").ReadPassword(prompt + ": ")
		done <- err
	}()
	select {
	case err := <-done:
		if err == nil {
			return line, nil
		}
	case <-ctx.Done():
	}
	fmt.Fprint(out, "\r\n")
	return "", errors.New("no passphrase was entered")
}

// console joins a terminal's input and output. It reads one byte at a time, so that what is typed
// ahead stays for the next reader.
type console struct{ in, out *os.File }

func (c console) Read(b []byte) (int, error)  { return c.in.Read(b[:min(len(b), 1)]) }
func (c console) Write(b []byte) (int, error) { return c.out.Write(b) }
