//go:build unix

package main

import (
	"bufio"
	"io"
	"strings"
	"testing"

	"github.com/creack/pty"

	"juno/internal/cli"
	"juno/internal/test/testenv"
)

func TestCostlyChangeNeedsAConfirmation(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	o := &ownNode{village: newVillage(t, 4)}
	keyboard, terminal, err := pty.Open()
	o.check(err)
	defer keyboard.Close()
	defer terminal.Close()
	_, err = keyboard.WriteString("n\n")
	o.check(err)
	remove := []string{"node", "remove", o.Paths[0], "3"}
	console := cli.Console{In: terminal, Out: io.Discard, Err: terminal}
	if code := program().Run(t.Context(), console, remove); code == cli.ExitOK {
		t.Fatal("the change was made against the answer")
	}
	shown, err := bufio.NewReader(keyboard).ReadString('?')
	if err != nil || !strings.Contains(shown, "3 voters tolerate no Byzantine node") {
		t.Errorf("the terminal shows %q, %v", shown, err)
	}
	o.run("no Byzantine node.*nothing was signed.*--yes\nexit 1", remove...)
	o.run("epoch 1: 3 voters.*no Byzantine node.*exit 0", append(remove, "--yes")...)
	o.run("epoch 2: 2 voters, 0 observers\nexit 0", "node", "remove", o.Paths[0], "4")
	replace := []string{"node", "recover", o.Paths[0], t.TempDir() + "/new", "2"}
	o.run("1 of 2 voters run.*--yes\nexit 1", replace...)
	o.run("1 of 2 voters run.*: node2\nexit 0", append(replace, "--yes")...)
}
