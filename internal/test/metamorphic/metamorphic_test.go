package metamorphic

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/db/state"
	"juno/internal/archive/objects"
	"juno/internal/books/dataset"
	"juno/internal/command/journal"
	"juno/internal/sql/eager"
	"juno/internal/sys/vfs"
	"juno/internal/test/testenv"
)

// Fewer garbage collections save time. Unlike GOGC, the call does not reach the subcommands.
func TestMain(m *testing.M) {
	debug.SetGCPercent(300)
	m.Run()
}

func TestWholeProduct(t *testing.T) {
	testenv.Slow(t)
	checkSeeds(t, testenv.Juno(t), nil, seedsOf(t, false, testenv.Size(t, 3, 0)))
}

// Scripts are too short to fill a column block of the usual size. The setting is the process's, so
// this test is not parallel.
func TestWholeProductOverBlocks(t *testing.T) {
	testenv.Slow(t)
	eager.On.Store(true)
	t.Cleanup(func() { eager.On.Store(false) })
	checkSeeds(t, testenv.Juno(t), nil, seedsOf(t, true, testenv.Size(t, 1, 0)))
}

func TestClosedPeriods(t *testing.T) {
	testenv.Slow(t)
	program := testenv.Juno(t)
	eachSeed(t, consecutive(testenv.Size(t, 1, 5)), func(t *testing.T, seed uint64) {
		r := rand.New(rand.NewPCG(seed, 0))
		rules := oneOf(r, juno.RulesAtomic, juno.RulesVersion(), juno.RulesVersion())
		c := reference(program, rules).vary(r, vocabulary{rules, rules}, seed%8 == 4)
		c.retention = slices.Repeat([]string{"all"}, len(c.retention)) // the reports need history
		report(t, seed, drawClosingScript(r, rules), func(s script) *failure {
			return inWorld(t.Context(), c, func(w *world) {
				w.create()
				w.runClosing(s)
			})
		})
	})
}

// longScript has enough steps to use every generator.
func longScript() script { return slices.Clone(drawnLongScript()) }

var drawnLongScript = sync.OnceValue(drawLongScript)

func drawLongScript() script {
	v := vocabulary{juno.RulesVersion(), juno.RulesVersion()}
	return drawScript(rand.New(rand.NewPCG(1, 0)), v, 600)
}

// ungenerated has the reasons for the verbs without a generator.
var ungenerated = map[string]string{
	"Do":              "groupText writes it around the other commands",
	"Expire":          "only the ledger issues it, after imminentDeadline",
	"EnableContracts": "it applies only to a ledger that release 5d3b088 has created",
}

func TestEveryCommandIsGenerated(t *testing.T) {
	verbs := []string{"Group"}
	for v := journal.Open; v <= journal.Expire; v++ { // the parser needs Expire to be the last
		verbs = append(verbs, v.String())
	}
	for v := state.Verb(0); v.String() != state.Verb(255).String(); v++ {
		verbs = append(verbs, v.String())
	}
	// One script often lacks a command of the lowest weight, so a second is drawn.
	v, applied := vocabulary{juno.RulesVersion(), juno.RulesVersion()}, map[string]bool{}
	for _, s := range []script{longScript(), drawScript(rand.New(rand.NewPCG(2, 0)), v, 600)} {
		m := newModel()
		for _, st := range s {
			for i, applies := range st.predict(m) {
				verb := firstWord.FindString(st.commands[i].text)
				applied[verb] = applied[verb] || applies
			}
		}
	}
	for _, verb := range verbs {
		if applied[verb] == listed(ungenerated, verb) {
			t.Errorf("the command %s needs either a generator or a reason in ungenerated", verb)
		}
	}
}

func TestEveryClauseOfAPaymentApplies(t *testing.T) {
	applied, m := "", newModel()
	for _, st := range longScript() {
		for i, applies := range st.predict(m) {
			if applies {
				applied += st.commands[i].text + "\n"
			}
		}
	}
	for _, pattern := range []string{
		`Post .* force`, `Capture .* amount .* force`, `Capture .*" force`, `Capture .* debit`,
		`Reverse id`, `Reverse \S+ of`, `Reverse .* debit`, `Reverse .* prorata`,
		`Capture .* prorata`, `Adjust .* prorata`, `" debit \S+ all`, `pending debit \S+ all`,
		`credit \S+ fill`, `debit \S+ fill`, `pending .* fill`, `debit \S+ rest`, `EUR; Capture`,
	} {
		if !regexp.MustCompile(pattern).MatchString(applied) {
			t.Errorf("no applied command matches %s", pattern)
		}
	}
	for _, e := range m.entries {
		if m.entries[m.entries[e.refunds].refunds].refunds != (entryName{}) {
			return
		}
	}
	t.Error("no refund that came back is made again by a third reversal")
}

func TestEveryTableGetsRows(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	// Waiting for deadlines would fill no further table.
	s := slices.DeleteFunc(longScript()[:220], func(st step) bool {
		return strings.Contains(st.String(), imminentDeadline)
	})
	s = append(s, step{client: operator, commands: []command{
		closingOn("2024-12-31"), always(`Price by "clerk" 2024-12-31 EUR 2 USD`),
		always(`(orders.note! "last" "words")`),
	}})
	failed := inWorld(t.Context(), reference(testenv.Juno(t), juno.RulesVersion()), func(w *world) {
		w.create()
		w.run(s)
		w.checkLives()
		w.feed()
		// A scan of all accounts adds up postings, and one of a single account reads the state.
		const history = "SELECT * FROM accounts_history WHERE name%s = '%s' " +
			"ORDER BY log_index, currency"
		for name := range w.model.accounts {
			sameResults.compare(
				"a scan", observation{name: w.ask(fmt.Sprintf(history, "||''", name))},
				"a lookup", observation{name: w.ask(fmt.Sprintf(history, "", name))})
		}
		for _, s := range w.sources(perLedger) {
			if empty := len(w.ask(s.scan(perLedger))) == 0; empty != (s.empty != "") {
				t.Errorf("the table %s needs either a generator of rows or a reason", s.Name)
			}
		}
	})
	if failed != nil {
		t.Fatal(failed)
	}
}

// An update keeps the rows of earlier entries, so no later command may change one.
func TestUpdatedDatasetEqualsANewOne(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	v := vocabulary{juno.RulesAtomic, juno.RulesVersion()}
	failed := inWorld(t.Context(), reference(testenv.Juno(t), v.first), func(w *world) {
		w.create()
		update := func(path string) observation {
			w.certify()
			m := must(dataset.Update(w.ctx, dataset.Options{
				Ledger: w.backend(operator), To: must(objects.Open(path, vfs.OS{})),
			}))
			files := observation{}
			for _, f := range m.Files {
				files[f.Path] = []string{f.SHA256.String()}
			}
			return files
		}
		path := w.newPath("dataset")
		for steps := range slices.Chunk(drawScript(rand.New(rand.NewPCG(1, 0)), v, 150), 20) {
			w.run(steps)
			update(path)
			rotateKey(w, w.nodes[0])
		}
		outputs.compare("the updated dataset", update(path), "a new one", update(w.newPath("new")))
	})
	if failed != nil {
		t.Fatal(failed)
	}
}

// otherSubcommands has the reasons for the subcommands that are neither an event nor a read.
var otherSubcommands = map[string]string{
	"upgrade":        "it is a step of scripts",
	"server gateway": "sendAndKill runs them",
	"init":           "runs call its function, datadir.CreateCluster",
	"feed":           "checkConditions runs it, and the lines of /v1/entries are observed",
	"token":          "TestManagedBooks revokes one; observeLimited reads with a token's scope",
	"join admin":     "they set up the parties of a consortium, and change no account",
	"witness":        "it signs checkpoints outside the ledger",

	"demo bench completion manual version": "they open no existing ledger",
}

func TestEverySubcommandRuns(t *testing.T) {
	var run []string
	for _, e := range events {
		run = append(run, strings.Fields(e.subcommands)...)
	}
	for _, r := range reads {
		run = append(run, r.args[0])
	}
	for _, name := range subcommandsOf(t) {
		if slices.Contains(run, name) == listed(otherSubcommands, name) {
			t.Errorf("juno %s needs an event or a read, or else a reason in otherSubcommands", name)
		}
	}
}

func TestASeedDeterminesItsScript(t *testing.T) {
	if first, second := longScript().String(), drawLongScript().String(); first != second {
		t.Errorf("one seed gave\n%s\nand\n%s", first, second)
	}
}

func TestMinimize(t *testing.T) {
	s := longScript()
	first := slices.IndexFunc(s, func(st step) bool { return st.event != nil })
	culprit := s[first]
	s = s[max(0, first-20):][:40]
	run := func(s script) *failure {
		if slices.ContainsFunc(s, func(st step) bool { return st.seed == culprit.seed }) {
			return &failure{property: noDamage}
		}
		return &failure{property: works}
	}
	got, _ := minimize(s, run(s), trialBudget(time.Time{}, false), run)
	if got.String() != culprit.String()+"\n" {
		t.Errorf("got\n%swant only %s", got, culprit)
	}
	got, failed := minimize(s, run(s), trialBudget(time.Now(), true), run)
	if len(got) != len(s) || failed.property != noDamage {
		t.Errorf("at the deadline: %d steps and %v, want the original failure", len(got), failed)
	}
}
