package shell

import (
	"os"
	"strings"
	"testing"

	"juno"
)

func TestComplete(t *testing.T) {
	ledger := newFakeLedger()
	for _, name := range []string{"Acct1", "Acct2", "bob"} {
		ledger.balances[name] = juno.Amount{}
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("audit.sql", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir("august", 0o700); err != nil {
		t.Fatal(err)
	}
	c := &completer{ledger: ledger, ctx: t.Context(), schema: ledger.Schema()}
	for _, tc := range []struct{ earlier, text, want string }{
		{"", "cr", "Create|CreateAccount ,CreateCurrency "},
		{"", "OBS", "ObserveAccount|ObserveAccount ,ObserveAccounts"},
		{"", "sel", "select "},
		{"", "SEL", "SELECT "},
		{"", "zzz", ""},
		{"", "AdjustAccount a", "Acct|Acct1,Acct2"},
		{"", "AdjustAccount B", "bob"},
		{"", "CreateAccount a", ""},
		{"", "transfer(bob->a", "Acct|Acct1,Acct2"},
		{"", "transfer(b", "bob"},
		{"", "transfer(bob->Acct1, 1", ""},
		{"", "note##CODEtransfer(bob->b", "bob"},
		{"", "batch test:", ""},
		{"", "seta", "SetAccount "},
		{"", "Post ", "|credit ,date ,debit ,force ,memo ,pending ,ref ,run ,tag "},
		{"", "capt", "Capture "},
		{"", `Post ref "r" pending `, "|credit ,debit ,for ,holder ,then ,until "},
		{"", `post REF r PENDING FOR 7 d`, "days "},
		{"", `post memo 'it''s; {' tag k 'v' de`, "debit "},
		{"", `group { open a; setaccount a STATUS fr`, "frozen "},
		{"", `call open a kind as`, "asset "},
		{"", `\gas open a kind as`, "asset "},
		{"", `Post ref "r" pending for 7 d`, "days "},
		{"", `Post ref "r" pending for 7 days then `, "capture "},
		{"", `Capture "r" amount 5 USD k`, "keep "},
		{"", `Capture "r" of `, ""},
		{"", `Adjust "r" u`, "until "},
		{"", `Reverse "r" a`, "amount "},
		{"", `Reverse "r" amount 5 USD p`, "prorata "},
		{"", `Post debit "a" a`, "all "},
		{"", `Post debit "a" 5 USD, credit "b" f`, "fill "},
		{"", `Post debit "a" all USD, credit "b" r`, "rest "},
		{"", `Open "a" currencies U`, "USD"},
		{"", `Open "a" currencies an`, "any"},
		{"", `SetAccount "bob" status b`, "blocked "},
		{"Group {", `Open "a"; V`, "Void "},
		{"", `Post date 2026-01-31 memo "a; b" de`, "debit "},
		{"", `Post memo "de`, ""},
		{"", `Post debit "a`, `"Acct|"Acct1" ,"Acct2" `},
		{`Post debit "a" 1 USD,`, `  credit b`, `"bob" `},
		{"", `Post debit "a" 1 USD, c`, "credit "},
		{"", `Post run (ho`, "hold.place! "},
		{"", `Open "a`, ""},
		{"", `Open "a" kind as`, "asset "},
		{"", `SetAccount "bob" status f`, "frozen "},
		{"Group {", `Open "a"; Rev`, "Reverse "},
		{"Group {", `Do "(f \"{;\")"; D`, "Do "},
		{"", "(ho", "hold.place! "},
		{"(when true", "  (tr", "transfer! "},
		{"", "(transfer! \"b", "bob\""},
		{"", "SELECT * FROM hold.h", "hold.holds"},
		{"", "SELECT * FROM acc", "accounts|accounts,accounts_history"},
		{"", "SELECT * FROM ACCOUNTS_", "accounts_history"},
		{"SELECT *", "from lo", "log"},
		{"", "SELECT del", "delta"},
		{"", "SELECT curr", "currency"},
		{"", "SELECT * FROM log WHERE log", "log|log,log_index"},
		{"", "SELECT * FROM accounts AS ", "OF "},
		{"", "INSERT INTO a", "accounts (name) VALUES ("},
		{"INSERT INTO", "T", "transfers (source, target, amount, currency, memo) VALUES ("},
		{"", "call ho", "hold.place!("},
		{"", "SELECT * FROM accounts AS OF ti", "timestamp "},
		{"", "SELECT balance('a", "Acct|Acct1',Acct2'"},
		{"SELECT balance('", "a", ""},
		{"", "SELECT bala", "balance|balance,balance("},
		{"", `\for`, `\format `},
		{"", `\format v`, "vertical"},
		{"", `\d LO`, "log"},
		{"", `\i au`, "au|audit.sql,august/"},
		{"", `\nosuch a`, ""},
		{"", `\receipt 1`, ""},
	} {
		got := c.complete(tc.earlier, tc.text)
		text := got.common
		if len(got.choices) > 1 {
			text += "|" + strings.Join(got.choices, ",")
		}
		if text != tc.want {
			t.Errorf("%q: %q, want %q", tc.text, text, tc.want)
		}
	}
}

func TestCompleteAlias(t *testing.T) {
	ledger := newFakeLedger()
	for text, want := range map[string]string{ // | is the cursor
		"SELECT h.| FROM accounts a JOIN accounts_history h USING (name)":       "delta name",
		"SELECT a.b| FROM log l, accounts AS OF (l.log_index) AS a":             "balance",
		"SELECT * FROM log l JOIN accounts a ON l.|":                            "log_index",
		"SELECT * FROM log l WHERE EXISTS (SELECT 1 FROM accounts a WHERE a.c|": "currency",
		"SELECT LOG.|": "log_index",
		"SELECT x.d|":  "delta",
	} {
		before, after, _ := strings.Cut(text, "|")
		c := &completer{ledger: ledger, ctx: t.Context(), schema: ledger.Schema(), after: after}
		if got := strings.Join(c.complete("", before).choices, " "); got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}

func TestCompletionList(t *testing.T) {
	c := completion{choices: []string{"a ", "bb", "ccc", "dddd", "e\x1b"}}
	if got, want := c.list(16), "a     dddd\nbb    e␛\nccc\n"; got != want {
		t.Errorf("list:\n%swant:\n%s", got, want)
	}
	wide := completion{choices: []string{strings.Repeat("w", 50)}}
	for width := 20; width < 30; width++ {
		for _, line := range strings.Split(wide.list(width), "\n") {
			if textWidth(line) >= width {
				t.Errorf("width %d: %q", width, line)
			}
		}
	}
}
