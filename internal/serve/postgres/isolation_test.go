package postgres

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"juno"
	"juno/internal/test/pgreference"
	"juno/internal/test/testenv"
	"juno/internal/write/transaction"
)

var interleavings = flag.Int("interleavings", 40, "rounds of TestIsolation… for each level")

const (
	wallets        = 5  // of one round
	walletFunds    = 10 // at its beginning
	sessionsAtOnce = 3
)

// move is one statement of a transaction, and what came of it.
type move struct {
	verb     string // read, lock, pay, sweep, COMMIT or ROLLBACK
	from, to int    // wallets
	amount   int    // to pay; afterwards also what was read or swept
	// The statement ran between these entries.
	began, ended juno.Index
}

// play is a transaction.
type play struct {
	name, level string
	moves       []move
	next        int
	running     bool
	failure     string
}

func (p *play) committed() bool {
	return p.failure == "" && p.moves[len(p.moves)-1].verb == "COMMIT"
}

// reads reports whether a query could read a wallet. That of a sweep names no account.
func (p *play) reads(wallet int) bool {
	return slices.ContainsFunc(p.moves, func(m move) bool {
		return m.verb == "sweep" || m.from == wallet && (m.verb == "read" || m.verb == "lock")
	})
}

func drawPlays(r *rand.Rand, round string, level transaction.Isolation) (all []*play) {
	for i := range sessionsAtOnce {
		p := &play{name: fmt.Sprintf("%s-%d", round, i), level: string(level)}
		for range 1 + r.IntN(3) {
			verbs := []string{"read", "read", "read", "lock", "pay", "pay", "pay", "pay", "sweep"}
			m := move{verb: verbs[r.IntN(len(verbs))], from: r.IntN(wallets), amount: 1 + r.IntN(7)}
			m.to = (m.from + 1 + r.IntN(wallets-1)) % wallets
			p.moves = append(p.moves, m)
		}
		end := move{verb: "COMMIT"}
		if r.IntN(10) == 0 {
			end.verb = "ROLLBACK"
		}
		p.moves = append(p.moves, end)
		all = append(all, p)
	}
	return all
}

// stage is a database that plays are run on.
type stage struct {
	admin    *pgx.Conn
	sessions []*pgx.Conn
	waiting  func() int // sessions that wait for a lock
	head     func() juno.Index
	fund     string // statement that opens the wallet %[1]s with %[2]d
	sweep    string // statements that pay all of %[1]s to %[2]s as %[3]s, and return the amount
}

func (s *stage) text(round string, p *play) string {
	m, name := &p.moves[p.next], fmt.Sprintf("%s-%d", p.name, p.next)
	from, to := fmt.Sprint(round, ":", m.from), fmt.Sprint(round, ":", m.to)
	read := "SELECT balance FROM accounts WHERE name = '" + from + "'"
	switch m.verb {
	case "read":
		return read
	case "lock":
		return read + " FOR UPDATE"
	case "pay":
		return shorthands.Replace(fmt.Sprintf("PAYREF ('%s', '%s', %d, 'USD', '%s')", from, to,
			m.amount, name))
	case "sweep":
		return fmt.Sprintf(s.sweep, from, to, name)
	}
	return m.verb
}

// step runs the next statement of a play. A failure ends the transaction.
func (s *stage) step(t *testing.T, conn *pgx.Conn, round string, p *play) {
	m := &p.moves[p.next]
	m.began = s.head()
	results, err := conn.PgConn().Exec(t.Context(), s.text(round, p)).ReadAll()
	m.ended = s.head()
	p.next++
	if err != nil {
		p.failure, p.next = stateOf(err), len(p.moves)
		if !slices.Contains([]string{"40001", "40P01", "23514"}, p.failure) {
			t.Errorf("%s: %v", p.name, err)
		}
		simple(t, conn, "ROLLBACK")
		return
	}
	if rows := results[len(results)-1].Rows; len(rows) > 0 {
		whole, _, _ := strings.Cut(string(rows[0][0]), ".")
		if m.amount, err = strconv.Atoi(whole); err != nil {
			t.Errorf("%s: %v", p.name, err)
		}
	}
}

// run interleaves plays at random. A statement begins when all others have ended or wait for locks.
func (s *stage) run(t *testing.T, r *rand.Rand, round string, plays []*play) {
	for i := range wallets {
		wantAnswer(t, s.admin, fmt.Sprintf(s.fund, fmt.Sprint(round, ":", i), walletFunds),
			"…0 1\n")
	}
	for i, p := range plays {
		wantAnswer(t, s.sessions[i], "BEGIN ISOLATION LEVEL "+p.level, "BEGIN\n")
	}
	ended, running := make(chan *play, len(plays)), 0
	for {
		for running > 0 && (len(ended) > 0 || s.waiting() < running) {
			select {
			case p := <-ended:
				p.running, running = false, running-1
			default:
				runtime.Gosched()
			}
		}
		var ready []int
		for i, p := range plays {
			if !p.running && p.next < len(p.moves) {
				ready = append(ready, i)
			}
		}
		switch {
		case len(ready) > 0:
			i := ready[r.IntN(len(ready))]
			plays[i].running, running = true, running+1
			go func() {
				s.step(t, s.sessions[i], round, plays[i])
				ended <- plays[i]
			}()
		case running == 0:
			return
		default: // PostgreSQL has yet to notice a deadlock
			(<-ended).running, running = false, running-1
		}
	}
}

// coordinated is a signer whose server's locks a test can see.
type coordinated struct {
	Signer
	coordinator *transaction.Coordinator
}

func (c coordinated) Coordinator() *transaction.Coordinator { return c.coordinator }

func junoStage(t *testing.T, servers int) *stage {
	ledger, alice := shop(t)
	ledger.send(t, `Open "world" floor none`)
	coordinators := make([]transaction.Coordinator, servers)
	s := &stage{
		head: func() juno.Index { return ledger.Head().Index },
		waiting: func() (n int) {
			for i := range coordinators {
				n += coordinators[i].Waiting()
			}
			return n
		},
		fund: "INSERT INTO accounts (name) VALUES ('%[1]s'); PAY ('world', '%[1]s', %[2]d, 'USD')",
		sweep: `CALL Post ref "%[3]s" run (transfer! "%[1]s" "%[2]s" "USD" ` +
			`(balance "%[1]s" "USD"));` +
			"SELECT amount FROM transfers WHERE reference = '%[3]s'",
	}
	var urls []string
	for i := range coordinators {
		urls = append(urls, listen(t, ledger, Options{Sign: coordinated{alice, &coordinators[i]}}))
	}
	s.admin = connect(t, urls[0])
	for i := range sessionsAtOnce {
		s.sessions = append(s.sessions, connect(t, urls[i%servers]))
	}
	return s
}

func postgresStage(t *testing.T) *stage {
	url := pgreference.Start(t).URL()
	s := &stage{
		admin: connect(t, url), head: func() juno.Index { return 0 },
		fund: "INSERT INTO accounts VALUES ('%[1]s', %[2]d)",
		sweep: "INSERT INTO transfers SELECT name, '%[2]s', balance, 'USD', '%[3]s' " +
			"FROM accounts WHERE name = '%[1]s' RETURNING amount",
	}
	_, err := s.admin.PgConn().Exec(t.Context(), `
		CREATE TABLE accounts (name text PRIMARY KEY, balance numeric CHECK (balance >= 0));
		CREATE TABLE transfers (source text, target text, amount numeric, currency text,
			reference text UNIQUE);
		CREATE FUNCTION move() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
			UPDATE accounts SET balance = balance - NEW.amount WHERE name = NEW.source;
			UPDATE accounts SET balance = balance + NEW.amount WHERE name = NEW.target;
			RETURN NEW; END $$;
		CREATE TRIGGER move BEFORE INSERT ON transfers
		FOR EACH ROW EXECUTE FUNCTION move()`).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	s.waiting = func() (n int) {
		const text = "SELECT count(*) FROM pg_locks WHERE NOT granted"
		if err := s.admin.QueryRow(t.Context(), text).Scan(&n); err != nil {
			t.Fatal(err)
		}
		return n
	}
	for range sessionsAtOnce {
		conn := connect(t, url)
		// A sequential scan would make PostgreSQL see a conflict with every write.
		simple(t, conn, "SET deadlock_timeout = '10ms'; SET enable_seqscan = off")
		s.sessions = append(s.sessions, conn)
	}
	return s
}

// logged is a payment of a round as the ledger has it.
type logged struct {
	Index    int64
	Name     string
	From, To string
	Amount   int64
}

// history is the payments of a round.
type history struct {
	round    string
	payments []logged
}

func (s *stage) history(t *testing.T, round string) history {
	rows, _ := s.admin.Query(t.Context(), "SELECT log_index, reference, source, target, "+
		"amount::bigint FROM transfers WHERE reference LIKE $1", round+"-%")
	all, err := pgx.CollectRows(rows, pgx.RowToStructByPos[logged])
	if err != nil {
		t.Fatal(err)
	}
	return history{round, all}
}

// balance returns that of a wallet after an entry, and how many payments have led to it.
func (h history) balance(wallet int, at juno.Index) (amount, changes int) {
	amount = walletFunds
	for _, l := range h.payments {
		switch name := fmt.Sprint(h.round, ":", wallet); {
		case juno.Index(l.Index) > at:
		case l.From == name:
			amount, changes = amount-int(l.Amount), changes+1
		case l.To == name:
			amount, changes = amount+int(l.Amount), changes+1
		}
	}
	return amount, changes
}

// sees reports whether the i-th move of a play has the result that it would have after an entry.
func (h history) sees(p *play, i int, at juno.Index) bool {
	m := p.moves[i]
	if m.verb != "read" && m.verb != "lock" && m.verb != "sweep" {
		return true
	}
	want, _ := h.balance(m.from, at)
	for _, own := range p.moves[:i] {
		switch {
		case own.verb != "pay" && own.verb != "sweep":
		case own.from == m.from:
			want -= own.amount
		case own.to == m.from:
			want += own.amount
		}
	}
	return m.amount == want
}

// commitOf checks that the ledger has all payments of a play as it saw them, or none if it has not
// committed. It returns the entry of the first one, 0 if there is none.
func (h history) commitOf(p *play) (first juno.Index, err error) {
	for i, m := range p.moves {
		at := slices.IndexFunc(h.payments, func(l logged) bool {
			return l.Name == fmt.Sprintf("%s-%d", p.name, i)
		})
		pays := p.committed() && (m.verb == "pay" || m.verb == "sweep")
		if pays != (at >= 0) || pays && int(h.payments[at].Amount) != m.amount {
			return 0, fmt.Errorf("move %d is not in the ledger as it was seen", i)
		}
		if pays && first == 0 {
			first = juno.Index(h.payments[at].Index)
		}
	}
	return first, nil
}

// allows returns why the level of a play does not allow its part in the history, or nil.
func (h history) allows(p *play) error {
	commit, err := h.commitOf(p)
	if err != nil || !p.committed() {
		return err
	}
	for i, m := range p.moves {
		holds := m.verb != "read" || p.level == string(transaction.Serializable)
		if commit != 0 && holds && !h.sees(p, i, commit-1) {
			return fmt.Errorf("what move %d saw did not hold at the commit", i)
		}
		seen := false
		for at := m.began; at <= m.ended; at++ {
			seen = seen || h.sees(p, i, at)
		}
		if !seen && p.level == string(transaction.ReadCommitted) {
			return fmt.Errorf("move %d saw no state of its time", i)
		}
	}
	for at := p.moves[0].began; at <= p.moves[0].ended; at++ {
		if p.level == string(transaction.ReadCommitted) || h.isSnapshot(p, at, commit) {
			return nil
		}
	}
	return fmt.Errorf("there is no snapshot without a lost update")
}

// isSnapshot reports whether a play read only the state after an entry. At REPEATABLE READ, nobody
// else may have changed the balances that it reads and changes from there to its commit.
func (h history) isSnapshot(p *play, at, commit juno.Index) bool {
	for i, m := range p.moves {
		if !h.sees(p, i, at) {
			return false
		}
		if m.verb != "pay" && m.verb != "sweep" || p.level == string(transaction.Serializable) {
			continue
		}
		for _, wallet := range []int{m.from, m.to} {
			_, then := h.balance(wallet, at)
			if _, now := h.balance(wallet, commit-1); now != then && p.reads(wallet) {
				return false
			}
		}
	}
	return true
}

var isolationLevels = []transaction.Isolation{
	transaction.ReadCommitted, transaction.RepeatableRead, transaction.Serializable,
}

// playAll runs the rounds of a level, and returns how many transactions have failed.
func (s *stage) playAll(t *testing.T, level transaction.Isolation, check bool) (failed int) {
	for seed := range *interleavings {
		r := rand.New(rand.NewPCG(uint64(seed), 1))
		round := fmt.Sprintf("%.3s%d", level, seed)
		plays := drawPlays(r, round, level)
		s.run(t, r, round, plays)
		for _, p := range plays {
			if p.failure != "" {
				failed++
			}
		}
		if !check {
			continue
		}
		h := s.history(t, round)
		for _, p := range plays {
			if err := h.allows(p); err != nil {
				t.Fatalf("%v\nplay %+v\nhistory %+v", err, *p, h.payments)
			}
		}
	}
	return failed
}

// Between servers there are no locks, so the preconditions alone keep each level.
func TestIsolationAmongServers(t *testing.T) {
	testenv.Slow(t)
	s := junoStage(t, sessionsAtOnce)
	for _, level := range isolationLevels {
		s.playAll(t, level, true)
	}
}

func TestIsolationBesidePostgreSQL(t *testing.T) {
	testenv.Long(t)
	theirs, ours := postgresStage(t), junoStage(t, 1)
	all := *interleavings * sessionsAtOnce
	for _, level := range isolationLevels {
		got, want := ours.playAll(t, level, true), theirs.playAll(t, level, false)
		t.Logf("%s: %d of %d transactions fail, and %d in PostgreSQL", level, got, all, want)
		if 100*(got-want) > 5*all {
			t.Errorf("%s: more than 5 %% more transactions fail", level)
		}
	}
}
