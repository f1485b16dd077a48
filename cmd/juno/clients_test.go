package main

import (
	"flag"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno/internal/test/typist"
)

var clientsFlag = flag.Bool("clients", false,
	"run TestDemoShell, with the programs of docs/develop/CLIENTS.md that are not in Go")

// clients run the programs of docs/develop/CLIENTS.md: in which language, where, with what.
var clients = []struct {
	language, directory string
	run                 []string
}{
	{"sh", ".", []string{"bash", "-c"}},
	{"python", "python", []string{"python3", "-B", "-c"}},
	{"py", "python", []string{"/usr/bin/python3", "-B", "-c"}}, // Debian's, which has psycopg
	{"js", "typescript", []string{"node", "--input-type=module", "-e"}},
}

// tryClients runs those programs against the gateway of the demo. Lines that are comments
// say what they print.
func tryClients(t *testing.T, address, sql string) {
	t.Helper()
	comment := regexp.MustCompile(`(?m)^(?:#|//) (.*)$`)
	for _, c := range clients {
		for _, program := range typist.Blocks(t, clientsPage, c.language) {
			var want []string
			for _, m := range comment.FindAllStringSubmatch(program, -1) {
				want = append(want, m[1])
			}
			program = strings.ReplaceAll(program, "http://127.0.0.1:7180", address)
			program = strings.ReplaceAll(program, "postgresql://127.0.0.1:7132/juno", sql)
			cmd := exec.CommandContext(t.Context(), c.run[0], append(c.run[1:], program)...)
			cmd.Dir = filepath.Join("..", "..", "clients", c.directory)
			out, err := cmd.CombinedOutput()
			if err != nil || len(want) == 0 || !typist.Matches(want, string(out)) {
				t.Errorf("the page's program in %s prints\n%s(%v), want\n%s", c.language, out,
					err, strings.Join(want, "\n"))
			}
		}
	}
}
