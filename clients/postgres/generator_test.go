//go:build linux

package postgres

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// statement is a text that a driver sends. Without arguments, it may have several statements.
type statement struct {
	Text string   `json:"text"`
	Args []string `json:"args"`
}

// step is what a driver sends before it waits: one text, or a batch. A step without statements
// loses the connection.
type step struct {
	// juno and postgres are equal, except that PostgreSQL gets a failing statement in place of one
	// that Juno has to refuse.
	juno, postgres []statement
	// keyed says that a first column is a key that each server chooses for itself.
	keyed bool
}

// returnings are the clauses that end a generated INSERT.
var returnings = []struct {
	columns string
	// keyed is as in step. position says that Juno refuses the clause after BEGIN. replays says
	// that Juno accepts an exact repetition of a payment, which has no counterpart in PostgreSQL.
	keyed, position, replays bool
}{
	{},
	{},
	{columns: "1"},
	{columns: "memo, payment_id"},
	{columns: "status"},
	{columns: "replayed, payment_id", replays: true},
	{columns: "*", keyed: true, replays: true},
	{columns: "memo, log_index", position: true},
}

const failing = "SELECT 1 / 0"

// generator makes the steps of one script. The memo of each of its payments begins with name.
type generator struct {
	*rand.Rand
	name    string
	inBlock bool
	rows    [][]string // all that it has inserted so far
	step    step       // the one that it is making
}

// generate returns the name and the steps of a script, which leaves no transaction open.
func generate(seed uint64) (name string, steps []step) {
	g := &generator{Rand: rand.New(rand.NewPCG(seed, 0)), name: fmt.Sprint("s", seed, "-")}
	for len(steps) < 20 || g.inBlock {
		g.step = step{}
		g.next()
		steps = append(steps, g.step)
	}
	return g.name, steps
}

func (g *generator) pick(all ...string) string { return all[g.IntN(len(all))] }

func (g *generator) add(text string) {
	g.step.juno = append(g.step.juno, statement{Text: text})
	g.step.postgres = append(g.step.postgres, statement{Text: text})
}

// next makes a step.
func (g *generator) next() {
	switch n := g.IntN(20); {
	case n < 5:
		g.addWork(g.IntN(2) == 0)
	case n < 7: // a batch
		for range 2 + g.IntN(3) {
			g.addWork(true)
		}
	case n < 9: // a query of several statements
		for range 2 + g.IntN(3) {
			g.addWork(false)
		}
		g.step.juno, g.step.postgres = oneQuery(g.step.juno), oneQuery(g.step.postgres)
	case n == 9:
		g.inBlock = false
	case !g.inBlock:
		g.add("BEGIN" + g.pick("", " ISOLATION LEVEL REPEATABLE READ",
			" ISOLATION LEVEL SERIALIZABLE") + g.pick("", "; SAVEPOINT a", "; SAVEPOINT a"))
		g.inBlock = true
	case n < 17:
		g.add(g.pick("SAVEPOINT a", "SAVEPOINT a", "SAVEPOINT b", "ROLLBACK TO a", "ROLLBACK TO a",
			"ROLLBACK TO a", "ROLLBACK TO b", "RELEASE a"))
	default:
		g.add(g.pick("COMMIT", "COMMIT", "COMMIT", "ROLLBACK"))
		g.inBlock = false
	}
}

func oneQuery(all []statement) []statement {
	var texts []string
	for _, s := range all {
		texts = append(texts, s.Text)
	}
	return []statement{{Text: strings.Join(texts, "; ")}}
}

// addWork adds a statement that reads, writes or fails. binds says that values are arguments.
func (g *generator) addWork(binds bool) {
	switch g.IntN(16) {
	case 0:
		g.add(failing)
	case 1, 2:
		g.add("SELECT memo FROM transfers WHERE memo LIKE '" + g.name + "' || repeat('_', 3) " +
			"ORDER BY memo")
	default:
		g.addInsert(binds)
	}
}

func (g *generator) addInsert(binds bool) {
	returning := returnings[g.IntN(len(returnings))]
	columns := []string{"source", "target", "amount", "currency", "memo", "reference"}
	skip := " ON CONFLICT (reference) DO NOTHING"
	if g.IntN(4) == 0 {
		columns, skip = columns[:5], " ON CONFLICT DO NOTHING"
	}
	var s statement
	var rows []string
	for range 1 + g.IntN(2)*g.IntN(3) {
		var cells []string
		for _, value := range g.row(!returning.replays)[:len(columns)] {
			if binds {
				s.Args = append(s.Args, value)
				cells = append(cells, fmt.Sprint("$", len(s.Args)))
			} else {
				cells = append(cells, "'"+value+"'")
			}
		}
		rows = append(rows, "("+strings.Join(cells, ", ")+")")
	}
	s.Text = "INSERT INTO transfers (" + strings.Join(columns, ", ") + ") VALUES " +
		strings.Join(rows, ", ") + g.pick("", "", "", skip)
	if returning.columns != "" {
		s.Text += " RETURNING " + returning.columns
	}
	g.step.keyed = g.step.keyed || returning.keyed
	g.step.juno = append(g.step.juno, s)
	if returning.position && g.inBlock {
		s = statement{Text: failing}
	}
	g.step.postgres = append(g.step.postgres, s)
}

// row returns a payment. Some overdraw, and some have the reference of an earlier one. If repeats
// is set, they may also have its content.
func (g *generator) row(repeats bool) []string {
	name := fmt.Sprintf("%s%03d", g.name, len(g.rows))
	accounts := strings.Fields(g.pick("alice bob", "alice carol", "bob alice", "carol alice"))
	row := []string{accounts[0], accounts[1], fmt.Sprint(1 + g.IntN(5)), "USD", name, name}
	switch n := g.IntN(20); {
	case n == 0:
		row[2] = "1000"
	case n == 1 && len(g.rows) > 0:
		row[5] = g.rows[g.IntN(len(g.rows))][5]
	case n == 2 && len(g.rows) > 0 && repeats:
		row = g.rows[g.IntN(len(g.rows))]
	}
	g.rows = append(g.rows, row)
	return row
}
