package main

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/db/sql"
	"juno/internal/cli"
	"juno/internal/test/testenv"
	"juno/internal/test/typist"
)

// The references of the command language and of SQL.
var (
	commandsPage = filepath.Join("..", "..", "docs", "reference", "COMMANDS.md")
	hopperPage   = filepath.Join("..", "..", "docs", "reference", "HOPPER.md")
	sqlPage      = filepath.Join("..", "..", "docs", "reference", "SQL.md")
)

// typedAs is a line that a client types at the prompt of a shell: "alice> CreateAccount a".
var typedAs = regexp.MustCompile(`^([a-z]+)> (.*)$`)

// reader is the name in a prompt of a shell that acts for nobody.
const reader = "juno"

func TestCommandsPage(t *testing.T) {
	testenv.Slow(t)
	typeHere(t, commandsPage)
}

// TestSQLPage: the session of the page is true, its other statements can be executed, and it names
// every table.
func TestSQLPage(t *testing.T) {
	testenv.Slow(t)
	page, err := os.ReadFile(sqlPage)
	if err != nil {
		t.Fatal(err)
	}
	for _, table := range sql.Tables() {
		if !strings.Contains(string(page), "`"+table.Name) &&
			!slices.Contains([]string{"generate_series", "json_each", "json_tree"}, table.Name) {
			t.Errorf("%s does not name the table %s", sqlPage, table.Name)
		}
	}
	others := typist.Blocks(t, sqlPage, "sql")
	typeHere(t, sqlPage)
	for _, s := range sql.Split(strings.Join(others, "\n")) {
		var out bytes.Buffer
		c := cli.Console{In: strings.NewReader(""), Out: &out, Err: &out}
		args := []string{"shell", "books", "-c", "EXPLAIN " + s.Text}
		if code := program().Run(t.Context(), c, args); code != 0 {
			t.Errorf("%s\n%s", s.Text, out.String())
		}
	}
}

// typeHere types the session of a page into this process, and compares what is printed, as
// TestReadmeSession does. The process is left in the folder of the session.
func typeHere(t *testing.T, page string) {
	t.Helper()
	page, err := filepath.Abs(page)
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	for _, block := range typist.Blocks(t, page, "console") {
		block = strings.ReplaceAll(block, "\n ...> ", " ") // a statement goes on
		block = regexp.MustCompile(`(?m)^([a-z]+>) `).ReplaceAllString(block, "$$ $1 ")
		for _, s := range typist.Steps(block) {
			args := splitLine(t, strings.TrimPrefix(s.Command, "juno "))
			if m := typedAs.FindStringSubmatch(s.Command); m != nil {
				if args = []string{"shell", "books", "-c", m[2]}; m[1] != reader {
					args = append(args, "--as", m[1])
				}
			}
			var out bytes.Buffer
			c := cli.Console{In: strings.NewReader(""), Out: &out, Err: &out}
			code := int(program().Run(context.Background(), c, args))
			if code == 1 && len(s.Want) > 0 && strings.HasPrefix(s.Want[0], "refused") {
				s.Code = 1
			}
			if !typist.Matches(s.Want, out.String()) || code != s.Code {
				t.Fatalf("%s\nprinted (exit code %d):\n%s\nthe page says (%d):\n%s",
					s.Command, code, out.String(), s.Code, strings.Join(s.Want, "\n"))
			}
		}
	}
}

// splitLine splits a line as bash does, as far as the page needs it: '…' keeps blanks together.
func splitLine(t *testing.T, line string) (all []string) {
	t.Helper()
	for i, part := range strings.Split(line, "'") {
		if i%2 == 1 {
			all = append(all, part)
		} else {
			all = append(all, strings.Fields(part)...)
		}
	}
	return all
}

// TestPagesHaveEveryCode: each error code has a cause and an action on the page of its language.
func TestPagesHaveEveryCode(t *testing.T) {
	for _, row := range []struct {
		page    string
		sources []string
	}{
		{commandsPage, []string{"../../result.go", "../../db/state/refusal.go"}},
		{hopperPage, []string{"../../db/hopper/error.go"}},
	} {
		page, err := os.ReadFile(row.page)
		if err != nil {
			t.Fatal(err)
		}
		complete := regexp.MustCompile(`(?m)^\| (.?E-[^|\n]+) \| [^|\n]+ \| [^|\n]+ \|$`)
		table := ""
		for _, m := range complete.FindAllStringSubmatch(string(page), -1) {
			table += m[1] + "\n"
		}
		found := 0
		for _, file := range row.sources {
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			for _, m := range regexp.MustCompile(`"(E-[A-Z0-9-]+)"`).FindAllStringSubmatch(
				string(source), -1) {
				found++
				if !regexp.MustCompile(m[1] + `([^A-Z0-9-]|$)`).MatchString(table) {
					t.Errorf("%s has no action for %s, which %s defines", row.page, m[1], file)
				}
			}
		}
		if found < 18 {
			t.Errorf("%s: %d codes in the source, want 18 or more", row.page, found)
		}
	}
}
