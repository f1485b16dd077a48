package gateway

import (
	"math/rand/v2"
	"testing"

	"juno"
	"juno/internal/command/journal"
	"juno/internal/write/typed"
)

func typedArgument(kind, value string) map[string]string {
	return map[string]string{"type": kind, "value": value}
}

// valueOf returns an argument of a library as Go has it.
func valueOf(t *testing.T, arg any) juno.Value {
	if typed, ok := arg.(map[string]string); ok && typed["type"] == "bytes" {
		return juno.Value{Kind: juno.Blob, Blob: []byte{0xca, 0xfe}}
	}
	v, err := readValue([]byte(asJSON(arg)))
	must(t, err)
	return v
}

// pendingCalls returns commands about pending entries, each followed by its arguments.
func pendingCalls(name, memo string) [][]any {
	return [][]any{
		{
			"Post ref ? pending until ? holder ? then capture debit ? 1 USD, credit 'b' 1 USD",
			name, typedArgument("time", "2027-01-08T12:00:00.500Z"), name, name,
		},
		{"Post ref ? pending holder ? debit 'a' 0 USD", name, nil},
		{"Adjust ? amount 1 USD until ?", name, nil},
		{"Adjust ? of ? amount ? ? until ?", name, nil, "1.50", "USD", "2027-01-08 12:00:00+01"},
		{
			"Group { Adjust ? for ? days; Capture ? of ? amount 1 ? keep; Void ?; Tag ? ? ?; " +
				"SetAccount ? status ? currencies ?, ? }",
			name, 7, name, name, "USD", name, name, name, memo, name, "blocked", "USD", "EUR",
		},
	}
}

// The libraries sign what SQL makes of the same command and arguments.
func TestClientsBindAsGoDoes(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		l, r := d.open(s, s, true), rand.New(rand.NewPCG(3, 6))
		for range 6 {
			name, memo := hostileText(r, true), hostileText(r, false)
			for _, c := range append(pendingCalls(name, memo), [][]any{
				{
					"Post id ? ref ? date ? memo ? tag ? ? debit ? ? ?, credit 'it''s?' 1.5 ?",
					name, name, "2026-01-31", memo, name, memo, name, "1.50", "USD", "USD",
				},
				{`Reverse ? id ? ref ? date ? tag "floor?" ?`, name, name, nil, nil, "date"},
				{"Open ? owner ? kind ? floor ? ?", name, name, "asset", -5, "EUR"},
				{"Price ? ? ? ? ref ?", "2026-01-31", "USD", "0.92", "EUR", name},
				{"Assert ? ? ? on ? memo ?", name, -5, "EUR", "2026-01-31", memo},
				{"SetAccount ? status ? floor 0 ceiling ?", name, "frozen", "none"},
				{
					"Group ref ? expect ? ? version ? expect unchanged since ? { CloseBooks ?; " +
						"SetQuota ? ? ?; SetQuota ? batch ?; SetQuota ? ?; SetScope ? ? ? }",
					name, name, "USD", 3, 4, "2026-01-31", name, 5, "MiB", name, 9, name, "none",
					name, "a", "b",
				},
				{
					"Post memo ? run m.is-it?(?, g!(?, 'a#', -1.50, NULL, w), h(), ?, ?, ?, ?, ?)",
					memo, memo, 7, true, nil, typedArgument("amount", "2.50"),
					typedArgument("time", "2027-01-08T12:00:00.500Z"),
					typedArgument("bytes", "cafe"),
				},
				{`Group { Post ref ? run (f "?)" (g)); Reverse ? }`, name, name},
				{"transfer!(?, ?, 'USD', ?)", name, memo, 1},
			}...) {
				var values []juno.Value
				for _, arg := range c[1:] {
					values = append(values, valueOf(t, arg))
				}
				want := typed.Call(c[0].(string), values)
				must(t, want.Err())
				var o told
				l.get(&o, "call", c...)
				got, err := juno.ParseCommand(o.Command)
				must(t, err)
				if fields, invalid := journal.Parse(got.Text); invalid == nil {
					got.Text = fields.String() // the libraries keep the unit of a quota
				}
				if c := want.Command(); got.Text != c.Text || got.Language != c.Language {
					t.Fatalf("\n got %s\nwant %s", got.Text, c.Text)
				}
			}
		}
	})
}

func TestClientsCall(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		for _, signs := range []bool{true, false} {
			s := signingSite(t)
			l := d.open(s, s, signs)
			for _, c := range [][]any{
				{"Reverse ?"},
				{"Reverse ?", "a", "b"},
				{"Reverse ?", nil},
				{"Post id ? ref ? debit 'alice' 1 USD, credit 'bob' 1 USD", nil, nil},
				{"Reverse id 'p' ref ? amount 1 USD", nil},
				{"Post ref 'r' pending until ? debit 'alice' 1 USD, credit 'bob' 1 USD", nil},
				{"Reverse ?", 5},
				{"Reverse $1"},
				{"Reverse 'a"},
				{"Post date ?", `2026-01-31 ref "x"`},
				{"Post debit 'a' ? USD", `1 USD, credit "b" 1`},
				{"Post debit 'a' ? USD", 0.5},
				{"Post debit 'a' 1 ?", `USD, credit "b" 1 USD`},
				{"Open 'a' kind ?", "asset floor none"},
				{"Open 'a' floor ?", "none ceiling none"},
				{"SetQuota 'a' 1 ?", "MiB; Reverse"},
				{"Adjust 'a' until ?", "2027-01-08T12:00:00"},
				{"Adjust 'a' until ?", 1800000000},
				{"Adjust 'a' for ? days", "1 days; Void"},
				{"Capture 'a' amount ? ?", nil, "USD"},
				{"Capture 'a' amount 1 ?", "USD keep"},
				{"Open 'a' currencies USD, ?", "EUR floor none"},
				{"Post run ?", "(f)"},
				{"Post run (f"},
				{"(f ?)", 1},
				{"f(?)", 0.5},
				{"f(?)", "\x00"},
				{"f(? ?)", 1, 2},
				{"f(1"},
				{"f(1) g(2)"},
				{"?", "Reverse"},
				{""},
			} {
				l.fails("Invalid", "call", c...)
			}
			if entries := s.count(logLength); entries != 6 {
				t.Errorf("the log has %d entries, want 6", entries)
			}
			for _, text := range []string{
				"transfer!('alice', ?, 'USD', 1)", "Post debit 'alice' 1 USD, credit ? 1 USD",
				"Group { Post run transfer!('alice', ?, 'USD', 1) }",
			} {
				key := named{"idempotency_key": text[:4]}
				first := l.applied("call", text, "bob", key)
				again := l.applied("call", text, "bob", key)
				if first.Replayed || !again.Replayed || l.applied("call", text, "bob").Replayed {
					t.Errorf("%s: %+v, then %+v", text, first, again)
				}
			}
			s.wantCell("18.5", bobBalance)
			l.get(new([]any), "follow", 1, s.count(logLength), named{"journal": "all"})
		}
	})
}
