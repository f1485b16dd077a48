package main

import (
	"cmp"
	"errors"
	"fmt"
	"math/big"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

const (
	queryAccounts  = 100_000
	queryTransfers = 2_000_000
)

// database runs statements. It uses the fields Query, Rows and Profile of a request.
type database interface {
	run(request) (reply, error)
	stop() error
}

// system is a database with its name and version.
type system struct {
	name, version string
	database
}

type junoDatabase struct{ *worker }

func (d junoDatabase) run(q request) (reply, error) { return d.ask(q) }

func (d junoDatabase) stop() error {
	_, err := d.close()
	return err
}

func (s *settings) measureQueries() (err error) {
	dir, load := filepath.Join(s.data, "queries"), batches(s.scaled(queryAccounts))
	load.Skewed = true
	err = once(dir, func() error {
		if err := os.Mkdir(dir, 0o755); err != nil {
			return err
		}
		return s.work(request{
			Do: "history", Dir: dir, Workload: load, Transfers: s.scaled(queryTransfers),
		})
	})
	if err != nil {
		return err
	}
	w, err := s.open(filepath.Join(dir, "juno"))
	if err != nil {
		return err
	}
	systems := []system{{"juno", "", junoDatabase{w}}}
	defer func() {
		for _, system := range systems {
			err = errors.Join(err, system.stop())
		}
	}()
	for _, name := range s.peers {
		d, version, err := startPeer(name, dir)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		systems = append(systems, system{name, version, d})
	}
	for _, q := range queries {
		if !s.match.MatchString(q.id) {
			continue
		}
		if err := s.compare(q, systems); err != nil {
			return err
		}
	}
	return nil
}

// textFor returns the statement of a system for the ledger at a scale.
func (q query) textFor(system string, scale int) string {
	text, amount := q.sql, "999"
	switch system {
	case "postgres":
		text = cmp.Or(q.peers, text)
	case "sqlite":
		text, amount = cmp.Or(q.sqlite, q.peers, text), "99900"
	case "duckdb":
		text = cmp.Or(q.duckdb, q.peers, text)
	}
	accounts := queryAccounts / scale
	ordinary := account(accounts * 12_345 / queryAccounts)
	return strings.NewReplacer(
		"{hot}", account(0), "{ordinary}", ordinary, "{prefix}", ordinary[:len(ordinary)-2],
		"{index}", strconv.Itoa(accounts+queryTransfers/scale/2),
		"{date}", fmt.Sprint(historyYear, "-06-30"), "{999}", amount,
	).Replace(text)
}

// compare runs a query once on every system, which warms it and must give the same rows, and then
// times it in turns.
func (s *settings) compare(q query, systems []system) error {
	var want []string
	for i, system := range systems {
		text := q.textFor(system.name, s.scale)
		got, err := system.run(request{Do: "query", Query: text, Rows: true})
		if err != nil {
			return fmt.Errorf("query %s, %s: %w", q.id, system.name, err)
		}
		rows := q.canonical(system, got.Rows)
		if i == 0 {
			want = rows
		}
		if err := sameRows(rows, want); err != nil {
			return fmt.Errorf("query %s, %s against %s: %w", q.id, system.name, systems[0].name,
				err)
		}
	}
	for round := range s.rounds {
		for _, system := range inTurns(systems, round) {
			got, err := system.run(request{
				Do: "query", Query: q.textFor(system.name, s.scale),
				Profile: s.profile("query-"+q.id+"-"+system.name, round),
			})
			if err != nil {
				return fmt.Errorf("query %s, %s: %w", q.id, system.name, err)
			}
			name := system.name + "/" + q.id + " " + q.text
			s.results.Add(name, "ms of CPU", got.CPU*1e3).Note = system.version
			s.results.Add(name+", elapsed", "ms", got.Wall*1e3)
		}
	}
	say("query %s: %d rows", q.id, len(want))
	return nil
}

// canonical returns rows in a form that is the same for all systems.
func (q query) canonical(of system, rows [][]string) []string {
	columns := q.columns
	if _, isJuno := of.database.(junoDatabase); !isJuno {
		columns = strings.ReplaceAll(columns, "-", "")
	}
	var lines []string
	for _, row := range rows {
		if row[0] == "sys:issuance" { // a built-in account, which these ledgers never use
			continue
		}
		var cells []string
		for c, cell := range row[:min(len(row), len(columns))] {
			switch columns[c] {
			case '-':
				continue
			case 'm':
				cell = cell[:min(len(cell), len("2006-01"))]
			case 'a':
				if amount, ok := new(big.Rat).SetString(cell); ok && of.name != "sqlite" {
					cell = amount.Mul(amount, big.NewRat(100, 1)).RatString()
				}
			}
			cells = append(cells, cell)
		}
		lines = append(lines, strings.Join(cells, "|"))
	}
	if !q.ordered {
		slices.Sort(lines)
	}
	return lines
}

// sameRows also refuses empty answers, which would agree without showing anything.
func sameRows(got, want []string) error {
	if len(got) != len(want) || len(got) == 0 {
		return fmt.Errorf("%d rows against %d", len(got), len(want))
	}
	for i := range got {
		if got[i] != want[i] {
			return fmt.Errorf("row %d is %s against %s", i+1, got[i], want[i])
		}
	}
	return nil
}
