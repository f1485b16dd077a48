package operator

import (
	"os"
	"regexp"
	"slices"
	"strings"
)

// A printed command ends where the sentence goes on. Its arguments are flags, absolute paths,
// placeholders such as NEWDIR, writer ids and numbers.
const (
	argumentPattern = `--[a-z-]+|/\S*[^\s.,;:)]|[A-Z]{3,}\b|first\b|\d+-[0-9a-f]{16}[\w-]*|\d+\b`
	commandPattern  = `juno [a-z]+( (` + argumentPattern + `))+`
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

func (r remedy) has(text string) bool { return strings.Contains(string(r), text) }

// in names the directory that a remedy is to create.
func (r remedy) in(path string) remedy {
	return remedy(strings.NewReplacer("NEWDIR", path, "COPY", path).Replace(string(r)))
}

// apply runs the commands of a remedy, which must all succeed. other is the directory for the
// placeholder OTHER. It returns the directory that was promoted, or "" if none was.
func (l *life) apply(r remedy, other string) (primary string) {
	l.Helper()
	// A standby makes only its first update, because --follow would never end.
	names := strings.NewReplacer("OTHER", other, "ARCHIVE", l.vault, " --follow", "")
	for _, command := range separator.Split(names.Replace(string(r.in(l.newPath("new")))), -1) {
		args := strings.Fields(command)[1:]
		l.must(args...)
		if args[0] == "promote" {
			primary = args[1]
		}
	}
	return primary
}

// tryEach runs each remedy of a message, because an operator may choose any. It leaves those that
// promote a directory to try. Before each further one, it puts back the model, the archive and the
// named directories, which are stopped. The life goes on from a random one.
func (l *life) tryEach(r result, paths []string, try func(remedy)) {
	var all []remedy
	for _, each := range r.remedies() {
		if each.has("juno promote") {
			all = append(all, each)
		} else {
			l.apply(each, "") // such as the restore of abandoned entries
		}
	}
	if len(all) == 0 {
		l.Fatal("no remedy leads to a primary")
	}
	l.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	paths = append(slices.Clone(paths), l.vault)
	for _, each := range all[1:] {
		before := l.model.clone()
		var saved []string
		for _, path := range paths {
			saved = append(saved, l.clone(path))
		}
		l.Log("try", each)
		try(each)
		l.stopAll()
		for i, path := range paths {
			l.check(os.RemoveAll(path))
			l.check(os.Rename(saved[i], path))
		}
		l.model = before
	}
	l.Log("keep", all[0])
	try(all[0])
}
