package compat

import (
	"encoding/csv"
	"fmt"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// surface is what scripts can depend on, as a set of lines such as "flag init --nodes" or
// "position accounts.name 1". A later version may add lines, and must keep all that were released.
type surface map[string]bool

func (s surface) add(format string, args ...any) { s[fmt.Sprintf(format, args...)] = true }

func TestSurface(t *testing.T) {
	eachRelease(t, func(t *testing.T, r release) {
		now := surfaceOf(t, current(t), r)
		var lost []string
		for _, line := range readLines(t, r.file("surface.txt")) {
			if !now[line] {
				lost = append(lost, line)
			}
		}
		exceptListed(t, lost, r.file("surface-changes.txt"))
	})
}

// exceptListed reports every incompatibility that matches no pattern of a file, and every pattern
// that matches none. The patterns are those of path.Match, with brackets and slashes as ordinary
// characters. A file that does not exist has none.
func exceptListed(t *testing.T, found []string, file string) {
	t.Helper()
	plain := strings.NewReplacer("[", "(", "]", ")", "/", "|").Replace
	var patterns []string
	if _, err := os.Stat(file); err == nil {
		patterns = readLines(t, file)
	}
	for _, pattern := range patterns {
		before := len(found)
		found = slices.DeleteFunc(found, func(line string) bool {
			ok, err := path.Match(plain(pattern), plain(line))
			check(t, err)
			return ok
		})
		if len(found) == before {
			t.Errorf("%s: %q matches nothing; remove it", file, pattern)
		}
	}
	if len(found) > 0 {
		t.Errorf("released, and now missing or different:\n%s", strings.Join(found, "\n"))
	}
}

// readLines returns the lines of a file, except blank ones and comments.
func readLines(t *testing.T, file string) []string {
	t.Helper()
	text, err := os.ReadFile(file)
	check(t, err)
	return slices.DeleteFunc(strings.Split(string(text), "\n"), func(line string) bool {
		return line == "" || line[0] == '#'
	})
}

// surfaceOf asks a program for its surface, on the fixtures of a release.
func surfaceOf(t *testing.T, p program, r release) surface {
	t.Helper()
	s, dir := surface{}, r.unpack(t, "single")
	s.addFlags(t, p)
	s.addSQL(t, p, dir)
	s.addOutput(t, p, dir)
	if s["command gateway"] {
		s.addGateway(t, p.gateway(t, dir, "--sign-as", "alice"))
	}
	c := newCluster(t, p)
	c.start(t, p, 1, 2, 3, 4)
	p.shell(t, c.as("alice"), "CreateAccount alice")
	if status := c.status(t, p); strings.HasPrefix(status, "{") { // 5d3b088 prints a table
		s.addJSON(t, "status --connect", status)
	}
	return s
}

var (
	commandLine = regexp.MustCompile(`(?m)^  juno (\w+)`)
	flagLine    = regexp.MustCompile(`(?m)^  --?([\w-]+)`)
)

// submatches returns the first group of every match.
func submatches(re *regexp.Regexp, text string) (all []string) {
	for _, m := range re.FindAllStringSubmatch(text, -1) {
		all = append(all, m[1])
	}
	return all
}

// help returns a help text, which releases print to different streams.
func (p program) help(t *testing.T, words ...string) string {
	t.Helper()
	r := p.try(t, append([]string{"help"}, words...)...)
	check(t, r.err)
	return r.stdout + r.stderr
}

// addFlags adds subcommands, their actions and their flags. The flag of an action also counts as
// one of its subcommand, where it may have been before.
func (s surface) addFlags(t *testing.T, p program) {
	t.Helper()
	add := func(call, help string) {
		s.add("command %s", call)
		_, flags, _ := strings.Cut(help, "\nFlags:")
		for _, name := range submatches(flagLine, flags) {
			s.add("flag %s --%s", call, name)
		}
	}
	for _, command := range submatches(commandLine, p.help(t)) {
		help := p.help(t, command)
		add(command, help)
		if !strings.Contains(help, "juno help "+command+" ACTION") {
			continue
		}
		usage, _, _ := strings.Cut(help, "Example:")
		actionLine := regexp.MustCompile(`(?m)^  juno ` + command + ` (\w+)`)
		for _, action := range submatches(actionLine, usage) {
			help := p.help(t, command, action)
			add(command, help)
			add(command+" "+action, help)
		}
	}
}

// addSQL adds tables, the types of their columns and their positions in SELECT *, and functions.
func (s surface) addSQL(t *testing.T, p program, dir string) {
	t.Helper()
	results := p.shell(t, []string{dir}, "SELECT name, usage FROM tables",
		"SELECT table_name, name, type FROM columns", `\df`, "SELECT name FROM settings")
	position := make(map[any]int)
	for _, c := range results[1] {
		position[c["table_name"]]++
		s.add("column %s.%s", c["table_name"], c["name"])
		if c["type"] != nil {
			s.add("type %s.%s %s", c["table_name"], c["name"], c["type"])
		}
		s.add("declared %s.%s %d", c["table_name"], c["name"], position[c["table_name"]])
	}
	var tables []any
	args := []string{"shell", dir, "--format", "csv"}
	for _, table := range results[0] {
		s.add("table %s", table["name"])
		if !takesArguments(table) {
			tables = append(tables, table["name"])
			args = append(args, "-c", fmt.Sprintf("SELECT * FROM %s LIMIT 0", table["name"]))
		}
	}
	reader := csv.NewReader(strings.NewReader(p.run(t, args...)))
	reader.FieldsPerRecord = -1
	for _, table := range tables {
		header, err := reader.Read()
		check(t, err)
		for i, name := range header {
			s.add("position %s.%s %d", table, name, i+1)
		}
	}
	for _, f := range results[2] {
		name, _, _ := strings.Cut(fmt.Sprint(f["function"]), "(")
		s.add("function %s", name)
	}
	for _, setting := range results[3] {
		s.add("setting %s", setting["name"])
	}
}

// takesArguments reports whether a row of the table "tables" is of a table-valued function.
func takesArguments(table row) bool {
	name := fmt.Sprint(table["name"])
	usage, _ := table["usage"].(string)
	return usage != "" || name == "trial" || strings.HasPrefix(name, "verify_")
}

// addOutput adds the JSON fields that subcommands print.
func (s surface) addOutput(t *testing.T, p program, dir string) {
	t.Helper()
	s.addJSON(t, "status", p.run(t, "status", dir, "--format", "json"))
	s.addJSON(t, "log", p.run(t, "log", dir, "--json"))
	s.addJSON(t, "receipt", p.run(t, "receipt", dir, "17"))
	if s["flag verify --format"] {
		s.addJSON(t, "verify", p.run(t, "verify", dir, "--format", "json"))
		// Only a run that skips a check has items in not_checked.
		s.addJSON(t, "verify", p.run(t, "verify", dir, "--format", "json", "--replay=false"))
	}
	for name, text := range map[string]string{
		"applied":   "transfer(alice->bob, 1 USD)",
		"refused":   "transfer(alice->bob, 99999 USD)",
		"malformed": "transfer(alice->",
		"accounts":  "SELECT * FROM accounts",
		"transfers": "SELECT * FROM transfers",
	} {
		r := p.try(t, "shell", dir, "--as", "alice", "--format", "json", "-c", text)
		s.add("exit shell %s %d", name, r.code)
		s.addJSON(t, "shell "+name, r.stdout)
	}
}

// addJSON adds the path and the type of every value that is not null.
func (s surface) addJSON(t *testing.T, source, text string) {
	t.Helper()
	var walk func(path string, value any)
	walk = func(path string, value any) {
		switch value := value.(type) {
		case map[string]any:
			for name, field := range value {
				s.add("field %s %s.%s", source, path, name)
				walk(path+"."+name, field)
			}
		case []any:
			for _, element := range value {
				walk(path+"[]", element)
			}
		case string, bool:
			s.add("json %s %s %T", source, path, value)
		case nil:
		default:
			s.add("json %s %s number", source, path)
		}
	}
	for _, value := range decodeAll[any](t, text) {
		walk("$", value)
	}
}

// lines returns the surface in the order of its file.
func (s surface) lines() []string { return slices.Sorted(maps.Keys(s)) }
