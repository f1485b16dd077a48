// Package typist tests the examples of the manual. It types the commands of a page into a shell,
// and compares their output with the output that the page shows.
//
// A session is a fenced block of the language "console". Lines that begin with "$ " are commands.
// Each is followed by its output, in which "…" stands for any text within a line, and a line with
// only "…" for any lines. A final line such as "? 1" gives the exit code, if that is not 0.
//
// A page for several parties has "sh" blocks instead, with prompts such as "ann$ " and without
// output; see [Turns].
package typist

import (
	"net"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"juno/internal/test/testcluster"
)

// Blocks returns the fenced blocks of a language in a page.
func Blocks(t *testing.T, page, language string) []string {
	t.Helper()
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	fence := regexp.MustCompile("(?ms)^```" + language + "\n(.*?)^```$")
	var all []string
	for _, m := range fence.FindAllStringSubmatch(string(text), -1) {
		all = append(all, m[1])
	}
	if len(all) == 0 {
		t.Fatalf("%s has no block of %s", page, language)
	}
	return all
}

// Step is a command of a session, the lines that it is to print, and its exit code.
type Step struct {
	Command string
	Want    []string
	Code    int
}

// hereDocument ends a command whose input follows it, up to a line END.
const hereDocument = "<<'END'"

// Steps returns the commands of a session.
func Steps(block string) (all []Step) {
	input := false
	for line := range strings.Lines(block) {
		line = strings.TrimRight(line, "\n")
		switch {
		case input:
			all[len(all)-1].Command += "\n" + line
			input = line != "END"
		case strings.HasPrefix(line, "$ "):
			all = append(all, Step{Command: line[2:]})
			input = strings.HasSuffix(line, hereDocument)
		case strings.HasPrefix(line, "? "):
			all[len(all)-1].Code, _ = strconv.Atoi(line[2:])
		default:
			last := &all[len(all)-1]
			last.Want = append(last.Want, line)
		}
	}
	return all
}

// Matches reports whether the lines of a page describe what was printed.
func Matches(want []string, got string) bool {
	var pattern strings.Builder
	pattern.WriteString(`\A\s*`)
	for _, line := range want {
		if line == "…" {
			pattern.WriteString(`(?s:.*?)`)
			continue
		}
		quoted := regexp.QuoteMeta(strings.TrimSpace(line))
		quoted = regexp.MustCompile(` +`).ReplaceAllString(quoted, ` +`) // columns have widths
		pattern.WriteString(strings.ReplaceAll(quoted, "…", ".*") + `\s*`)
	}
	pattern.WriteString(`\z`)
	return regexp.MustCompile(pattern.String()).MatchString(got)
}

// Session types all sessions of a page into one shell, which finds programs in the folder bin. The
// nodes get other ports, which are free.
func Session(t *testing.T, page, bin string) {
	t.Helper()
	blocks := Blocks(t, page, "console")
	first := testcluster.Address(t, pagePorts)
	shell := newShell(t, bin)
	for _, block := range blocks {
		for _, s := range Steps(otherPorts(t, block, first)) {
			out, code := shell.run(s.Command)
			if !Matches(s.Want, out) || code != s.Code {
				t.Fatalf("$ %s\nprinted (exit code %d):\n%s\n%s says (%d):\n%s", s.Command,
					code, out, page, s.Code, strings.Join(s.Want, "\n"))
			}
		}
	}
}

// Turn is a command, and the party that types it.
type Turn struct{ Party, Command string }

// Turns returns the commands in the blocks of "sh" of a page. Each has a party's prompt, and
// continues on the next line after a backslash. The nodes get other ports, which are free.
func Turns(t *testing.T, page string) (all []Turn) {
	t.Helper()
	first := testcluster.Address(t, pagePorts)
	prompt := regexp.MustCompile(`^([a-z]+)\$ (.+)$`)
	text := otherPorts(t, strings.Join(Blocks(t, page, "sh"), ""), first)
	for line := range strings.Lines(strings.ReplaceAll(text, "\\\n", "")) {
		m := prompt.FindStringSubmatch(strings.TrimSuffix(line, "\n"))
		if m == nil {
			t.Fatalf("%s: no prompt in %q", page, line)
		}
		all = append(all, Turn{m[1], m[2]})
	}
	return all
}

// pagePorts is the number of ports, from 7101 on, that pages use for nodes, the gateway and
// validators.
const pagePorts = 110

// otherPorts puts the addresses from first on in the place of 127.0.0.1:7101 and so on.
func otherPorts(t *testing.T, text, first string) string {
	t.Helper()
	host, port, err := net.SplitHostPort(first)
	if err != nil {
		t.Fatal(err)
	}
	from, err := strconv.Atoi(port)
	if err != nil {
		t.Fatal(err)
	}
	address := regexp.MustCompile(`127\.0\.0\.1:(71\d\d|720\d)`)
	return address.ReplaceAllStringFunc(text, func(a string) string {
		number, _ := strconv.Atoi(a[strings.LastIndexByte(a, ':')+1:])
		return net.JoinHostPort(host, strconv.Itoa(from+number-7101))
	})
}
