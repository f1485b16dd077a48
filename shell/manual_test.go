package shell

import (
	"path/filepath"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// TestCommandTables keeps the references in docs/books/SHELL.md equal to the shell's own tables.
func TestCommandTables(t *testing.T) {
	page := filepath.Join("..", "docs", "books", "SHELL.md")
	code := func(text string) string { return "`" + strings.ReplaceAll(text, "|", `\|`) + "`" }
	prose := strings.NewReplacer("*", `\*`, "<", "&lt;").Replace
	only := map[where]string{localOnly: " (on a directory)", clusterOnly: " (with `--connect`)"}
	rows := [][]string{{"Command", "Effect"}}
	for _, b := range backslashes {
		rows = append(rows, []string{code(b.synopsis()), prose(b.help) + only[b.where]})
	}
	testenv.Table(t, page, "Shell commands", rows)
	rows = [][]string{{"Command", "Effect"}}
	for _, d := range dotCommands {
		effect := "refused: " + prose(d.advice)
		if d.name == "headers" {
			effect = "`on` changes nothing; `off` is " + effect
		}
		if d.advice == "" {
			effect = "as " + code(findBackslash(d.backslash).synopsis())
		}
		rows = append(rows, []string{code("." + d.name), effect})
	}
	testenv.Table(t, page, "Commands of sqlite3", rows)
}

func TestEveryCommandHasHelp(t *testing.T) {
	for _, v := range taughtVerbs {
		name := strings.TrimSpace(v.begins)
		if name != "(" && !strings.Contains(findTopic(name), "Syntax:\n  "+name+" ") {
			t.Errorf("topics.txt lacks the syntax of %s", name)
		}
	}
}
