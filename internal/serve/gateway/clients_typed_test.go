package gateway

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/node"
)

// hostileText returns a text of characters that mean something in a command. A name has no control
// characters.
func hostileText(r *rand.Rand, name bool) string {
	parts := strings.Split(`"|\|\"|\n|\u{41}|#|##CODE|###CODE|, credit "bob" 1 USD|;|}|{|(|%|`+
		"/|?|&|+|.|$1|é|😀|\uff5e|'| x", "|")
	if !name {
		parts = append(parts, "\n", "\r", "\t", "\x01", "\x1f", "\x7f", "\u2028", "\ufeff")
	}
	text := "x"
	for range r.IntN(6) {
		text += parts[r.IntN(len(parts))]
	}
	return text
}

// signedAs wants an outcome to be of a text that is canonical, and returns its statement.
func signedAs(t *testing.T, o told) journal.Statement {
	t.Helper()
	signed, err := juno.ParseCommand(o.Command)
	must(t, err)
	c, problem := journal.Parse(signed.Text)
	if problem != nil || c.String() != signed.Text || signed.Language != juno.LanguageJournal {
		t.Fatalf("%s: %v, or not canonical", signed.Text, problem)
	}
	return c.Statements[0]
}

func TestClientsFormatAsGoDoes(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		l, r := d.open(s, s, true), rand.New(rand.NewPCG(2, 4))
		amounts := strings.Fields("0 0.00 1.10 010 6%4 2%6 0.000000000000000001 1%1024")
		for i := range 24 {
			name, memo := hostileText(r, true), hostileText(r, false)
			amount := amounts[i%len(amounts)]
			tags := map[string]string{"😀": memo, "\uff5e": "", "__proto__": "1", name: memo}
			header := named{"reference": name, "memo": memo, "tags": tags, "date": "2026-01-31"}
			var o told
			l.get(&o, "post", pay(name, "bob", amount), header)
			e := signedAs(t, o).Entry
			want, err := juno.ParseAmount(amount)
			must(t, err)
			if e.Reference != name || e.Memo != memo || len(e.Postings) != 2 ||
				e.Postings[0].Account != name || e.Postings[0].Amount.String() != want.String() ||
				!sameTags(e.Tags, tags) {
				t.Errorf("%q, %q, %s: %+v", name, memo, amount, e)
			}
			if i >= 6 {
				continue
			}
			if l.get(&o, "reverse", name, header); signedAs(t, o).Entry.Reverses != name {
				t.Errorf("%q is not reversed", name)
			}
			limits := map[string]string{"USD": "-" + amount, "EUR": amount}
			for method, options := range map[string]named{
				"open_account": {"owner": name, "floor": limits, "ceiling": "none"},
				"set_account":  {"status": "frozen", "floor": "0", "ceiling": limits, "tags": tags},
			} {
				l.get(&o, method, name, options)
				a := signedAs(t, o).Account
				if a.Name != name || len(a.Floors)+len(a.Ceilings) != 2 {
					t.Errorf("%s %q: %+v", method, name, a)
				}
			}
		}
	})
}

func sameTags(got []journal.Tag, want map[string]string) bool {
	for _, tag := range got {
		if value, found := want[tag.Key]; !found || value != tag.Value {
			return false
		}
	}
	return len(got) == len(want)
}

func TestClientsRefuseBadValues(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		good, long := pay("alice", "bob", "1"), strings.Repeat
		for _, signs := range []bool{true, false} {
			l := d.open(s, s, signs)
			for _, amount := range []any{
				0.5, true, nil, "", "-1", "1e3", "1,000", "1%0", "1\n", "١", "1 USD, x",
				long("1", 1001),
			} {
				l.fails("Invalid", "post", pay("alice", "bob", amount))
			}
			for _, options := range []named{
				{"reference": ""},
				{"referense": "r"},
				{"memo": 5},
				{"memo": "\x00"},
				{"reference": "a\nb"},
				{"reference": long("é", juno.NameBytesMax/2) + "x"},
				{"date": "2026-02-30"},
				{"date": "0000-01-01"},
				{"tags": map[string]string{"k": "\x00"}},
				{"tags": map[string]string{"": "v"}},
				{"memo": json.RawMessage(`"\ud800"`)},
				{"date": `2026-01-31 ref "x"`},
				{"tags": map[string]int{"k": 1}},
				{"idempotency_key": ""},
				{"idempotency_key": long("k", 201)},
			} {
				l.fails("Invalid", "post", good, options)
			}
			l.fails("Invalid", "post", [][]any{})
			l.fails("Invalid", "post", [][]any{{"debit", "alice", "1", `USD, credit "bob" 1 USD`}})
			l.fails("Invalid", "open_account", "a", named{"kind": "asset floor none"})
			l.fails("Invalid", "open_account", "a", named{"floor": -5})
			l.fails("Invalid", "open_account", "a", named{"floor": map[string]any{"USD": 0.5}})
			l.fails("Invalid", "open_account", "a", named{"ceiling": "0"})
			l.fails("Invalid", "set_account", "alice")
			l.fails("Invalid", "set_account", "", named{"kind": "asset"})
			l.fails("Invalid", "post", pay("alice", "b\u0085", "1"))
			l.fails("Invalid", "balances", "")
		}
		if entries := s.count("SELECT count(*) FROM log"); entries != 6 {
			t.Errorf("the log has %d entries, want 6", entries)
		}
		d.open(s, s, true).applied("post", pay("alice", "bob", long("0", 999)+"1"),
			named{"idempotency_key": long("k", 200), "reference": long("é", juno.NameBytesMax/2)})
	})
}

// returns wants the JSON of a result, in which * is any text.
func (l library) returns(want, method string, args ...any) {
	l.t.Helper()
	var result any
	l.get(&result, method, args...)
	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(want), `\*`, ".*") + "$"
	if got := asJSON(result); !regexp.MustCompile(pattern).MatchString(got) {
		l.t.Errorf("%s %s:\n got %s\nwant %s", method, asJSON(args), got, want)
	}
}

// The typed methods give the same books, whether the library signs or the gateway.
func TestClientsTypedMethods(t *testing.T) {
	const name, reference, memo = `a/b?c&d=%2F +"\#.é`, `r&client=bob +#"`, "\"\n##CODE}"
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, signs := range []bool{true, false} {
			s := newSite(t, Options{Sign: &node.Client{}})
			l := d.open(s, s, signs)
			l.applied("open_account", name, named{"kind": "asset", "floor": "none"})
			header := named{
				"reference": reference, "date": "2026-01-31", "memo": memo,
				"tags": map[string]string{"k": "v"},
			}
			first := l.applied("post", pay(name, "bob", "1.50"), header)
			if again := l.applied("post", pay(name, "bob", "1.5"), header); !again.Replayed {
				t.Errorf("%+v, then %+v", first, again)
			}
			undone := l.applied("reverse", reference, named{"date": "2026-02-01"})
			l.applied("set_account", name, named{"floor": map[string]string{"USD": "-1"}})
			l.returns(`{*"code":"E-FUNDS",*}`, "post", pay(name, "bob", "2"))
			l.applied("post", [][]any{{"debit", name, "0", "USD"}, {"credit", "bob", "0", "USD"}})

			balance := `[{"account":` + asJSON(name) + `,"balance":"-1.5","book_balance":"1.5",` +
				`"currency":"USD","kind":"asset"}]`
			l.returns(balance, "balances", name, named{"date": "2026-01-31"})
			funds := strings.NewReplacer(`"balance"`, `"available":"-1.5","balance"`,
				`}]`, `,"pending_credits":"0","pending_debits":"0","version":1}]`)
			l.returns(funds.Replace(balance), "balances", name, named{"at": first.Index})
			l.returns(fmt.Sprintf(`[{"client":"alice","committed_at":"*Z","date":"2026-01-31",`+
				`"index":%d,"life":[{*"event":"posted",*"event":"reversed",*}],`+
				`"memo":%s,"postings":[{"account":%s,"amount":"1.5","currency":"USD",`+
				`"side":"debit"},{*"side":"credit"}],"reference":%s,"reversed_by":%d,`+
				`"reverses":null,"tags":{"k":"v"}}]`, first.Index, asJSON(memo), asJSON(name),
				asJSON(reference), undone.Index), "lookup", reference)
			l.returns("[]", "lookup", reference, named{"client": "bob"})
			l.get(new([]any), "follow", 1, s.count("SELECT count(*) FROM log"))
		}
	})
}

// Without a signing key, a retry has the idempotency key of its call, and no other call has it.
func TestClientsRetryWithoutAKey(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{Sign: &node.Client{}})
		l, payment := d.open(s, &loser{s, []int{0, 504}}, false), pay("alice", "bob", "0.01")
		first, second := l.applied("post", payment), l.applied("post", payment)
		if !first.Replayed || second.Replayed {
			t.Errorf("%+v, then %+v", first, second)
		}
		l = d.open(s, &loser{s, []int{504, 401}}, false)
		_, exception := l.try("post", payment)
		key := regexp.MustCompile(`^Unknown: .* key .(.*).$`).FindStringSubmatch(exception)
		if key == nil {
			t.Fatal(exception)
		}
		o := l.applied("post", payment, named{"idempotency_key": key[1]})
		if l.fails("Invalid", "prove", o); !o.Replayed || s.count(countCents) != 3 {
			t.Errorf("%+v, and %d payments, want 3", o, s.count(countCents))
		}
	})
}

func TestClientsBalancesInPages(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		l := d.open(s, s, true)
		opens, postings := "Group {", [][]any{{"debit", "alice", "10.01", "USD"}}
		for i := range 1001 {
			opens += fmt.Sprintf(`Open "n%d";`, i)
			postings = append(postings, []any{"credit", fmt.Sprint("n", i), "0.01", "USD"})
		}
		l.applied("send", opens+"}")
		l.applied("post", postings)
		var all []any
		if l.get(&all, "balances"); len(all) != 1001+3 {
			t.Errorf("%d balances, want 1004", len(all))
		}
	})
}

func TestClientsFollowComputedRows(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		s.newGateway()
		s.keyedSQL(200, "k", sweep, "alice")
		s.keyedSQL(200, "k", sweep, "alice")
		s.keyedSQL(422, "none", sweep, "alice")
		d.open(s, s, false).get(new([]any), "follow", 1, s.count("SELECT count(*) FROM log"))
	})
}

// A URL cannot have these names as a segment of its path, unless they are sent percent-encoded.
func TestClientsSetAccountOfDots(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{Sign: &node.Client{}})
		l := d.open(s, s, false)
		for _, name := range []string{".", ".."} {
			l.applied("open_account", name)
			l.applied("set_account", name, named{"status": "frozen"})
		}
		s.wantCell("2", "SELECT count(*) FROM accounts WHERE status = 'frozen'")
	})
}
