package compat

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"juno/internal/test/testenv"
)

// withMatching are the releases that match rows with the books.
var withMatching = releases[3:]

// importJob is a folder with the ledger b, in which the steps of testdata/imports.txt run.
type importJob struct {
	*testing.T
	dir   string
	codes []int  // of the steps that ran juno import or juno reconcile
	said  string // by those steps
}

func newImportJob(t *testing.T, p program) *importJob {
	j := &importJob{T: t, dir: t.TempDir()}
	p.run(t, "init", j.books()[0])
	p.shell(t, j.books(), "CreateCurrency USD 2", `Open "assets:bank" kind asset floor none`,
		`Open "costs" kind expense floor none`)
	return j
}

func (j *importJob) books() []string { return []string{filepath.Join(j.dir, "b")} }

func (j *importJob) copy(t *testing.T) *importJob {
	c := &importJob{T: t, dir: t.TempDir(), codes: slices.Clone(j.codes)}
	_, err := tool(j.dir, "cp", "-Rp", ".", c.dir)
	check(t, err)
	return c
}

func (j *importJob) run(p program, steps ...string) *importJob {
	for _, step := range steps {
		verb, rest, _ := strings.Cut(step, " ")
		switch words := strings.Fields(rest); verb {
		case "file":
			_, text, _ := strings.Cut(strings.ReplaceAll(rest, "|", "\n"), " ")
			check(j.T, os.WriteFile(filepath.Join(j.dir, words[0]), []byte(text), 0o600))
		case "pay":
			p.shell(j.T, j.books(), fmt.Sprintf(`Post date %s memo %q debit "costs" %s USD, `+
				`credit "assets:bank" %[3]s USD`, words[0], strings.Join(words[2:], " "), words[1]))
		case "import":
			j.juno(p, "import b --account assets:bank --currency USD --create "+rest)
		case "juno":
			j.juno(p, rest)
		default:
			p.shell(j.T, j.books(), step)
		}
	}
	return j
}

func (j *importJob) juno(p program, args string) {
	if p == current(j.T) {
		args = strings.ReplaceAll(args, " --strict", "")
	}
	cmd := exec.CommandContext(j.Context(), string(p), strings.Fields(args)...)
	cmd.Dir = j.dir
	r := capture(cmd)
	j.codes, j.said = append(j.codes, r.code), j.said+r.stdout+r.stderr
}

func (j *importJob) balances(p program) (text string) {
	const query = "SELECT account, net_debit FROM balances('2199-01-01') ORDER BY account"
	for _, r := range p.shell(j.T, j.books(), query)[0] {
		text += fmt.Sprintln(r["account"], r["net_debit"])
	}
	return text
}

func (j *importJob) outcome(p program) string {
	return fmt.Sprintln("exit codes", j.codes) + j.balances(p)
}

// importJobs runs each job of testdata/imports.txt. says is a part of its output.
func importJobs(
	t *testing.T,
	run func(t *testing.T, d *datadriven.TestData, steps []string, says string) string,
) {
	const path = "testdata/imports.txt"
	datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
		input, says, _ := strings.Cut(strings.ReplaceAll(d.Input, "\n  ", ""), "\nsays ")
		return run(t, d, strings.Split(input, "\n"), says)
	})
}

// No state hash covers the importer, so its jobs are compared by amounts and exit codes.
func TestImportJobs(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	now := current(t)
	empty := newImportJob(t, now)
	importJobs(t, func(t *testing.T, d *datadriven.TestData, steps []string, says string) string {
		j := empty.copy(t).run(now, steps...)
		got := j.outcome(now)
		if !strings.Contains(j.said, says) {
			t.Errorf("%s: want %q in\n%s", d.Pos, says, j.said)
		}
		j.repeat(d, steps[len(steps)-1])
		return got
	})
}

// Each release runs the jobs under its own rules version, and this version recognizes the rows that
// the release has stored.
func TestImportJobsOfReleases(t *testing.T) {
	testenv.Long(t)
	eachOf(t, withMatching, func(t *testing.T, r release) {
		empty := newImportJob(t, r.program(t))
		importJobs(t, func(t *testing.T, d *datadriven.TestData, steps []string, _ string) string {
			empty.copy(t).compare(d, r, steps, d.Expected)
			return d.Expected
		})
	})
}

// compare runs a job with a release, and once more with an upgrade before its last step.
func (j *importJob) compare(d *datadriven.TestData, r release, steps []string, want string) {
	now, old, last := current(j.T), r.program(j.T), len(steps)-1
	upgraded := j.run(old, steps[:last]...).copy(j.T)
	got := j.run(old, steps[last]).outcome(old)
	if d.HasArg("stricter") {
		now.run(j.T, "upgrade", j.books()[0])
		before, accepted := j.balances(now), j.codes[len(j.codes)-1] == 0
		if after := j.run(now, steps[last]).balances(now); accepted && after != before {
			j.Errorf("%s: the repeated step turns\n%sinto\n%s%s", d.Pos, before, after, j.said)
		}
		return
	}
	agrees := !d.HasArg("unlike-" + releasedNumbers[r])
	if agrees != (got == want) {
		j.Errorf("%s: %s gives\n%sand this version\n%s", d.Pos, releasedNumbers[r], got, want)
	}
	if agrees {
		now.run(j.T, "upgrade", upgraded.books()[0])
		if got := upgraded.run(now, steps[last]).outcome(now); got != want {
			j.Errorf("%s: after %s:\n%s%s", d.Pos, releasedNumbers[r], got, upgraded.said)
		}
	}
	if agrees || !d.HasArg("completed") {
		now.run(j.T, "upgrade", j.books()[0])
		j.repeat(d, steps[last])
	}
}

// repeat requires that the last step, if it has succeeded, does so again and changes no balance.
func (j *importJob) repeat(d *datadriven.TestData, last string) {
	if j.codes[len(j.codes)-1] != 0 {
		return
	}
	now := current(j.T)
	before := j.balances(now)
	after := j.run(now, last).balances(now)
	if after != before || j.codes[len(j.codes)-1] != 0 {
		j.Errorf("%s: the repeated step turns\n%sinto\n%s%s", d.Pos, before, after, j.said)
	}
}
