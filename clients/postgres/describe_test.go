//go:build linux

package postgres

import (
	"flag"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

var psqlFlag = flag.String("psql", "", "`path` of the newest psql (make test-psql)")

// describingCommand matches a line of psql's help such as "  \df[anptw][Sx+] [FUNCPTRN …]". Its
// groups are the name, the letters that may follow the name, and the arguments.
var describingCommand = regexp.MustCompile(`(?m)^  (\\(?:d\w*|l|z|lo_list))((?:\[[\w+]+\])*)(.*)$`)

// describingCommands returns each describing command that a psql lists in its help: alone, with
// each of its letters, and with patterns that match objects of the ledger. The list so follows the
// version of psql.
func describingCommands(t *testing.T, psql string) (commands []string) {
	help, err := exec.CommandContext(t.Context(), psql, "--help=commands").Output()
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range describingCommand.FindAllStringSubmatch(string(help), -1) {
		name, letters := m[1], strings.NewReplacer("[", "", "]", "").Replace(m[2])
		forms := []string{name}
		for _, letter := range letters {
			forms = append(forms, name+string(letter))
		}
		if strings.Contains(letters, "S") && strings.Contains(letters, "+") {
			forms = append(forms, name+"S+")
		}
		for _, form := range forms {
			commands = append(commands, form)
			if strings.Contains(m[3], "PATTERN") || strings.Contains(m[3], "PTRN") {
				commands = append(commands, form+" *a*")
			}
		}
	}
	return commands
}

// TestDescribingCommands runs psql's describing commands. Each version of psql sends its own
// queries of the catalog, even to a server of an older version.
func TestDescribingCommands(t *testing.T) {
	if *psqlFlag == "" {
		t.Skip("only with -psql: make test-psql")
	}
	program := testenv.Juno(t)
	dir, _ := makeBooks(t, program)
	environment := startJuno(t, program, dir).environment("books", "auditor")
	run := func(command string) string {
		psql := exec.CommandContext(t.Context(), *psqlFlag, "--no-psqlrc", "-c", command)
		psql.Env = environment
		// The exit code is also 1 if a command finds nothing, so only the messages tell a failure.
		out, _ := psql.CombinedOutput()
		if text := string(out); text == "" || strings.Contains(text, "ERROR:") ||
			strings.Contains(text, "psql: error") || strings.Contains(text, "invalid command") {
			t.Errorf("%s: %s", command, last(text, 600))
		}
		return string(out)
	}
	commands := describingCommands(t, *psqlFlag)
	if len(commands) < 200 {
		t.Fatalf("psql's help gives only these commands: %q", commands)
	}
	for _, command := range commands {
		run(command)
	}
	for command, parts := range map[string][]string{
		`\d accounts`:           {"balance", "numeric", "UNIQUE"},
		`\d+ transfers`:         {"amount", "Description", "PRIMARY KEY"},
		`\d hold.holds`:         {`Table "hold.holds"`},
		`\d+ *.*`:               {`"public.postings"`, `"pg_catalog.pg_class"`},
		`\d transfers_pkey`:     {`primary key, btree, for table "public.transfers"`},
		`\df+ balance`:          {"balance", "numeric"},
		`\dx+`:                  {`Objects in extension "juno"`, "function balance(account"},
		`\dt+`:                  {"accounts", "0 bytes"},
		`\l+`:                   {"books", "UTF8"},
		`\dconfig+ search_path`: {"search_path", "public"},
	} {
		out := run(command)
		for _, part := range parts {
			if !strings.Contains(out, part) {
				t.Errorf("%s does not show %q: %s", command, part, last(out, 2000))
			}
		}
	}
}
