package operator

import (
	"regexp"
	"slices"
	"strings"
)

// A printed command ends where the sentence goes on. Its arguments are flags, absolute paths,
// placeholders such as NEWDIR, positions and numbers.
const (
	argumentPattern = `--[a-z-]+|/\S*[^\s.,;:)]|[A-Z]{3,}\b|\d+/[0-9a-f]{64}|\d+\b`
	commandPattern  = `juno (recover )?[a-z]+( (` + argumentPattern + `))+`
	// separatorPattern joins the commands of one remedy, on one machine or on two.
	separatorPattern = `( && |\. Then run here: )`
)

var (
	separator     = regexp.MustCompile(separatorPattern)
	remedyPattern = regexp.MustCompile(
		commandPattern + `(` + separatorPattern + commandPattern + `)*`)
)

// remedy is a line of commands that a message advises, such as "juno scrub A && juno promote A".
type remedy string

// remedies returns all different remedies in the output. There must be one at least.
func (r result) remedies() (all []remedy) {
	r.t.Helper()
	for _, text := range remedyPattern.FindAllString(r.said, -1) {
		// A report of juno status refers to that same command, as juno status DIR. The advice to
		// test in a sandbox names only the flag, and leads to another ledger.
		mention := text == "juno status DIR" || text == "juno restore --sandbox"
		if !slices.Contains(all, remedy(text)) && !mention {
			all = append(all, remedy(text))
		}
	}
	if len(all) == 0 {
		r.t.Fatal("it advises no command")
	}
	return all
}

// remedyWith returns the first remedy in the output that contains a text.
func (r result) remedyWith(text string) remedy {
	r.t.Helper()
	all := r.remedies()
	i := slices.IndexFunc(all, func(r remedy) bool { return strings.Contains(string(r), text) })
	if i < 0 {
		r.t.Fatalf("no remedy has %q", text)
	}
	return all[i]
}

// apply runs the commands of a remedy, which must all succeed. other is the directory for the
// placeholder OTHER. It returns the directory that was promoted or continued, or "".
func (l *life) apply(r remedy, other string) (primary string) {
	l.Helper()
	names := strings.NewReplacer("OTHER", other, "ARCHIVE", l.vault, "COPY", l.newPath("copy"),
		"NEWDIR", l.newPath("new"))
	for _, command := range separator.Split(names.Replace(string(r)), -1) {
		args := strings.Fields(command)[1:]
		l.must(args...)
		if args[0] == "promote" {
			primary = args[1]
		} else if args[0] == "recover" {
			primary = args[len(args)-1]
		}
	}
	return primary
}
