package journal

import (
	"bytes"
	"encoding/hex"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"juno"
	"juno/internal/command/replay"
)

var canonical = []string{
	`Open "assets:bank" kind asset floor none`,
	`Open "wallet:ann" owner "ann" floor -50 USD ceiling 5000 USD tag "tier" "gold"`,
	`SetAccount "a" status frozen floor 0 floor 0 EUR floor 1%3 GOLD ceiling none tag "k" ""`,
	`Post ref "inv-17" date 2026-01-31 memo "a\"\\\n\u{23}#CODE" tag "order" "17" nonce "n" ` +
		`debit "assets:bank" 108.5 USD, credit "tax" 0 USD`,
	`Post ref "order-7" run (hold.capture! "h)" 30 ; )` + "\n" + `) (f)`,
	`Reverse "inv-17" ref "inv-17-r" date 0001-02-02`,
	`CloseBooks 2024-02-29`,
	`Group ref "g" nonce "n" expect "a" USD version 0 expect unchanged since 7 ` +
		`{ Open "a"; Post run (f "}"); Reverse "r" }`,
	`Group ref "g" key "k" nonce "n" { Do "rent\u{23}#CODEtransfer(a->\"b; }\", 1 USD)"; Do "" }`,
	`Post id "p-1" ref "r" debit "a" 1 USD, credit "b" 1 USD`,
	`Group { Do id "p-2" "transfer(a->b, 1 USD)"; Reverse "r" id "p-3" }`,
	`Group expect "a" state "` + strings.Repeat("ab", 16) + `" { }`,
	`Group expect moves "` + strings.Repeat("ab", 16) + `" { Post run (f) }`,
	`SetQuota "eve" batch 1000`,
	`Post ref "p" pending credit "b" rest X, credit "c" 0 X, debit "a" all X, debit "c" 0 X`,
	`Group { Reverse "r" amount 40 USD prorata force; Capture "h" amount 1 ALL prorata keep }`,
	`Group { Do "(f \"\\\"\u{0}\")\n; c"; Open "a" }`,
}

func TestCanonicalTexts(t *testing.T) {
	var reused Command
	for _, text := range canonical {
		if err := reused.Parse(text); err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		if got := reused.String(); got != text {
			t.Errorf("got  %s\nwant %s", got, text)
		}
		if got := juno.CommandLanguage(text); got != juno.LanguageJournal {
			t.Errorf("%s is in language %d", text, got)
		}
	}
}

func TestErrors(t *testing.T) {
	for text, want := range map[string]string{
		`Do "ObserveAccounts"`:           "column 1: want Open,",
		`Group { Do ObserveAccounts }`:   "want a command in double quotes",
		`Group key "a" key "b" {`:        "key is given twice",
		`Group { Do "x"; Open "\u{0}" }`: "want one of the escapes",

		`Post debit "a" rest X, debit "b" rest X, credit "c" 1 X`: "rest is given twice in X",
		`Post debit "a" fill X, debit "a" rest X, credit "c" 1 X`: "a is computed twice in X",

		`Post debit "a" all USD, credit "b" 1 USD`:       "column 6: all needs a fill or a rest",
		`Post debit "a" all USD, credit "b" rest EUR`:    "all needs a fill or a rest in USD",
		`Post debit "a" 1 USD, credit "b" rest EUR`:      "rest needs a posting in EUR on the",
		`Post debit "a" fill X, credit "b" rest X`:       "fill and rest are on both sides in X",
		`Post debit "a" all X, credit "a" fill X`:        "a is computed twice in X",
		`Post debit "a" all, credit "b" rest USD`:        "want a currency code",
		`Capture "h" debit "a" all X, credit "b" rest X`: "only a Post takes all, fill and rest",
		`Reverse "r" prorata`:                            "prorata needs the amount",
		`Adjust "h" prorata amount 1 USD prorata`:        "prorata is given twice",
		`Void "h" prorata`:                               "want of, index, ref or memo",

		`Open a`:                           "E-SYNTAX line 1, column 6: want an account in",
		`Open "é" kind cash`:               "E-SYNTAX line 1, column 15: want asset,",
		`Open "a" status frozen`:           "E-SYNTAX line 1, column 10: want kind, owner,",
		`Open "a" floor -5`:                "E-SYNTAX line 1, column 18: want a currency code",
		`Open "a" floor 1 USD floor 2 USD`: "the floor in USD is given twice",
		`Open ""`:                          "E-SYNTAX",
		`Open "a\q"`:                       "column 8: want one of the escapes",
		`Open "a\u{0}"`:                    "want one of the escapes",
		`Open "a`:                          "no closing quote",
		`Open "` + strings.Repeat("x", 257) + `"`: "E-SIZE",
		`SetAccount "a"`:                "want status,",
		"Post\n  date 2026-02-30":       "E-SYNTAX line 2, column 8: \"2026-02-30\" is not a date",
		`Post memo "x"`:                 "found the end of the command",
		`Post ref "a" ref "b"`:          "ref is given twice",
		`Post tag "a" "1" tag "a" "2"`:  `tag "a" is given twice`,
		`Post debit "a" 1 USD memo "x"`: "precede the postings",
		`Post debit "a" 1 USD,`:         "want debit or credit",
		`Post debit "a" 1e3 USD`:        "want an amount",
		`Post debit "a" 1%0 USD`:        "E-LITERAL",
		`Post debit "a" 1 usd`:          "want a currency code",
		`Post run (f`:                   "not closed",
		`Post run (f) ; x`:              "want the end of the command",
		`Reverse "a" keep`:              "want of, index, ref, date, memo, tag, amount",
		`Group { Open "a" `:             "want ; or }",
		"Open \"a\"\x00":                "E-SYNTAX",
	} {
		_, err := Parse(text)
		if err == nil || !strings.Contains(string(err.Code)+" "+err.Error(), want) {
			t.Errorf("%.60s: %v, want %s", text, err, want)
		}
	}
}

// No memo, name or tag is read as syntax, by this parser or by the detection of languages.
func TestTextStaysText(t *testing.T) {
	part := rapid.SampledFrom([]string{
		`"`, `\`, "##CODE", "#", "transfer(a->b, 1 USD)", ";", "}", "(", ")", ",", " ", "é",
		`\u{41}`,
	})
	join := func(all []string) string { return strings.Join(all, "") }
	text := rapid.Map(rapid.SliceOfN(part, 1, 6), join)
	amount, _ := juno.ParseAmount("12.5")
	rapid.Check(t, func(t *rapid.T) {
		want := Statement{Verb: Post, Entry: Entry{
			Reference: text.Draw(t, "reference"), Memo: text.Draw(t, "memo") + "\r\n\t",
			Tags: []Tag{{text.Draw(t, "key"), text.Draw(t, "value")}},
			Postings: []Posting{
				{Account: text.Draw(t, "account"), Amount: amount, Currency: "USD"},
			},
		}}
		c, err := Parse(want.String())
		if err != nil || !reflect.DeepEqual(c.Statements, []Statement{want}) ||
			juno.CommandLanguage(want.String()) != juno.LanguageJournal {
			t.Fatalf("%s: %+v, %v", &want, c, err)
		}
	})
}

func FuzzParse(f *testing.F) {
	for _, text := range append(pendingTexts, canonical...) {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		c, err := Parse(text)
		if err != nil {
			return
		}
		again, err := Parse(c.String())
		if err != nil || again.String() != c.String() {
			t.Fatalf("%q is written as %q, which gives %v, %v", text, c, again, err)
		}
	})
}

func goldenElements() (terms, reference []byte) {
	post := Statement{Verb: Post, Entry: Entry{
		Reference: "r",
		Postings: []Posting{
			{Account: "a", Debit: true, Amount: juno.NewAmount(5), Currency: "USD"},
		},
	}}
	terms = AppendTerms(nil, &Terms{
		Kind: Asset, Status: StatusFrozen, Namespace: true,
		Unlimited: &Signer{Client: "b", Operator: true},
		Floors:    []Limit{{"USD", juno.NewAmount(-5)}}, Tags: []Tag{{"k", "v"}},
	})
	return terms, AppendReference(nil, &Reference{
		Index: 7, Time: 9, Statement: 1, ReversedBy: 8, Content: post.Digest(), Value: "3",
		Postings: post.Entry.Postings,
	})
}

func TestElementBytes(t *testing.T) {
	terms, reference := goldenElements()
	for _, row := range []struct {
		got  []byte
		want string
	}{
		{terms, "0102010001 0162" + strings.Repeat("00", 32) + "0101035553448100050001016b0176"},
		{reference, "0107090108 671d7ced03a57226ad5201edda97fffdb0c1f13b 00 0133 " +
			"01 0161 01 010005 03555344"},
		{AppendBooks(nil, 2026_01_31), "01a3cad409"},
	} {
		if hex.EncodeToString(row.got) != strings.ReplaceAll(row.want, " ", "") {
			t.Errorf("%x, want %s", row.got, row.want)
		}
	}
}

func FuzzElements(f *testing.F) {
	terms, reference := goldenElements()
	f.Add(terms)
	f.Add(reference)
	for _, b := range pendingElements() {
		f.Add(b)
	}
	f.Add(AppendReference(nil, &Reference{Index: 3, Code: juno.CodeFunds}))
	f.Add(AppendBooks(nil, 2026_01_31))
	f.Fuzz(func(t *testing.T, b []byte) {
		if v, err := ParseTerms(b); err == nil && !bytes.Equal(AppendTerms(nil, v), b) {
			t.Errorf("terms %x are not canonical", b)
		}
		if v, err := ParseReference(b); err == nil && !bytes.Equal(AppendReference(nil, &v), b) {
			t.Errorf("reference %x is not canonical", b)
		}
		if v, err := ParseBooks(b); err == nil && b != nil && !bytes.Equal(AppendBooks(nil, v), b) {
			t.Errorf("books %x are not canonical", b)
		}
	})
}

func TestResolve(t *testing.T) {
	first := Reference{Index: 17, Time: 1_700_000_000_123, Value: "30"}
	o := juno.Outcome{Request: 5, Index: 99, Time: 1, Result: first.Replay()}
	replay.Resolve(&o)
	want := juno.Outcome{
		Request: 5, Index: 17, Time: first.Time, Replayed: true,
		Result: juno.Result{Status: juno.StatusOK, Value: "30"},
	}
	if o != want {
		t.Errorf("%+v, want %+v", o, want)
	}
	line := strings.TrimSuffix(first.Replay().Value, "\n30")
	for _, r := range []juno.Result{{Value: line, Gas: 1}, {Value: line + "\tUSD\t5\n"}} {
		if _, ok := Replayed(&r); ok {
			t.Errorf("%+v is taken for a replay", r)
		}
	}
}
