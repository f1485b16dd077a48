//go:build linux

package postgres

import (
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"juno/internal/test/testenv"
)

// TestClientsNamingAllColumns runs the tools that build their INSERT from the catalog.
func TestClientsNamingAllColumns(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	program := testenv.Juno(t)
	ledger, postgres := makeShop(t, program), startPostgres(t)
	t.Run("ActiveRecord", func(t *testing.T) {
		if exec.CommandContext(t.Context(), ruby, "-e", rubyGems).Run() != nil {
			testenv.Missing(t, "ActiveRecord")
		}
		shop := startShop(t, program, ledger)
		if got := shop.output(t, "alice", "", ruby, "check_activerecord.rb"); got != railsWant {
			t.Errorf("got\n%s\nwant\n%s", got, railsWant)
		}
	})
	t.Run("postgres_fdw", func(t *testing.T) {
		// PostgreSQL's server may run as another system user, and so needs a token.
		tokens := filepath.Join(t.TempDir(), "tokens")
		line := fmt.Appendf(nil, "shop %x submit\n", sha256.Sum256([]byte("TOKEN")))
		if err := os.WriteFile(tokens, line, 0o600); err != nil {
			t.Fatal(err)
		}
		shop := startShop(t, program, ledger, "--tokens", tokens)
		script := fmt.Sprintf(foreignScript, shop.host, shop.port)
		if got := postgres.output(t, "owner", script, "psql", "-XAtq"); got != foreignWant {
			t.Errorf("got\n%s\nwant\n%s", got, foreignWant)
		}
	})
}

// ruby is Debian's, which knows Debian's packages.
const ruby, rubyGems = "/usr/bin/ruby", `gem "activerecord"; gem "pg"`

const railsWant = `created: first Date 12.5
in the transaction: 13.5
rolled back: 12.5
PG::CheckViolation: 12.5
PG::UniqueViolation: 12.5
skipped one: 1 14.5
without a target: 1 17.5
without a reference: 1 18.5
opened: liability
interval: 3 days
`

const foreignScript = `\set ON_ERROR_STOP on
CREATE EXTENSION postgres_fdw;
CREATE SERVER juno FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '%s', port '%s');
CREATE USER MAPPING FOR CURRENT_USER SERVER juno OPTIONS (user 'shop', password 'TOKEN');
IMPORT FOREIGN SCHEMA public FROM SERVER juno INTO public;
CREATE VIEW bob AS SELECT balance::float8 FROM accounts WHERE name = 'bob';
PREPARE pay AS INSERT INTO transfers (source, target, amount, currency, reference)
	VALUES ('alice', 'bob', $1, 'USD', $2) ON CONFLICT DO NOTHING RETURNING reference;
EXECUTE pay(12.5, 'first'); EXECUTE pay(12.5, 'first'); TABLE bob;
BEGIN; EXECUTE pay(1, 'undone'); TABLE bob; ROLLBACK; TABLE bob;
INSERT INTO accounts (name, kind) VALUES ('dave', 'liability');
INSERT INTO postings (reference, account, side, amount, currency)
	VALUES ('split', 'alice', 'D', 3, 'USD'), ('split', 'bob', 'C', 2, 'USD'),
		('split', 'dave', 'C', 1, 'USD');
SELECT a.kind, sum(p.amount)::float8 FROM postings p JOIN accounts a
	ON (a.name, a.currency) = (p.account, p.currency) WHERE a.name = 'dave' GROUP BY 1;
\set ON_ERROR_STOP off
BEGIN; EXECUTE pay(1, 'undone'); EXECUTE pay(1000, 'large');
\echo :SQLSTATE
COMMIT; TABLE bob;
DROP EXTENSION postgres_fdw CASCADE;
`

const foreignWant = "first\n12.5\nundone\n13.5\n12.5\nliability|1\nundone\n23514\n14.5\n"
