package shell

import (
	"context"
	_ "embed" // for the topics
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
)

// topicsText has a section for each SQL statement, and for each command in taughtVerbs except a
// program. A section begins with a line "# NAME, NAME", and a test runs its example.
//
//go:embed topics.txt
var topicsText string

// topic is the help on one statement or command.
type topic struct {
	names []string
	text  string
}

func topics() (all []topic) {
	for section := range strings.SplitSeq(strings.TrimPrefix(topicsText, "# "), "\n# ") {
		names, text, _ := strings.Cut(section, "\n")
		all = append(all, topic{strings.Split(names, ", "), text})
	}
	return all
}

func topicNames() (names []string) {
	for _, t := range topics() {
		names = append(names, t.names...)
	}
	return names
}

// findTopic returns the help text with the given name. Failing that, it accepts a topic whose name
// and the given one differ only by further words at the end. It returns "" if there is none.
func findTopic(name string) string {
	for _, matches := range []func(string) bool{
		func(n string) bool { return strings.EqualFold(n, name) },
		func(n string) bool { return hasPrefixFold(n, name+" ") || hasPrefixFold(name, n+" ") },
	} {
		for _, t := range topics() {
			if slices.ContainsFunc(t.names, matches) {
				return t.text
			}
		}
	}
	return ""
}

// helpOn is \h.
func (s *session) helpOn(ctx context.Context, args []string) error {
	name := strings.Join(strings.Fields(trimSemicolon(args[0])), " ")
	bare := strings.TrimPrefix(name, `\`)
	text, b := findTopic(bare), findBackslash(bare)
	switch {
	case name == "":
		text = `\h NAME explains a table, a function, a command of \?, or one of these:` + "\n" +
			completion{choices: topicNames()}.list(s.screen.width())
	// A topic takes precedence over a table, a function or a shell command of the same name.
	case text != "":
	case name == bare && s.isTableOrFunction(name):
		return s.describe(ctx, []string{name})
	case b != nil:
		text = b.synopsis() + "\n  " + b.help + "\n"
	default:
		return fmt.Errorf(`no help on %s; \h lists the topics`, clip(name))
	}
	out, err := s.output()
	if err != nil {
		return err
	}
	fmt.Fprint(out, text)
	return errors.Join(out.Flush(), out.close())
}

func (s *session) isTableOrFunction(name string) bool {
	all := s.schema()
	return findTable(all, name) != nil || slices.ContainsFunc(all.Functions,
		func(f juno.FunctionInfo) bool { return strings.EqualFold(f.Name, name) })
}
