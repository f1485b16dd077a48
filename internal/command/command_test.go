package command

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"reflect"
	"testing"
	"unicode/utf8"

	"juno"
	"juno/internal/command/journal"
)

func TestMembers(t *testing.T) {
	for text, want := range map[string]string{
		`transfer(a->b, 1 USD)`:                    `Group { Do "transfer(a->b, 1 USD)" }`,
		`Post it##CODE(f)`:                         `Group { Do "Post it\u{23}#CODE(f)" }`,
		`Open  "a";`:                               `Group { Open "a" }`,
		`Group nonce "n" { Open "a"; Do "(f)" }`:   `Group { Open "a"; Do "(f)" }`,
		`Open a`:                                   "",
		`Group ref "g" { Open "a" }`:               "",
		`Group key "k" { Open "a" }`:               "",
		`Group expect unchanged since 1 { Do "" }`: "",
	} {
		c, err := Read(text)
		if err != nil {
			t.Fatal(text, err)
		}
		got := ""
		if all, err := c.Members(); err == nil {
			got = Format(journal.Command{Group: true, Statements: all}).Text
		}
		if got != want {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}

// FuzzWithKey: whatever a text is, it stays inside its group, and unchanged if it is a Do.
func FuzzWithKey(f *testing.F) {
	for _, text := range []string{
		"", "a\x00\r\n##CODE(f)", `" }; Do "x`, `\`, `Open a`, `Post run (f "##CODE")`,
		"Post run (f) ; ##CODEtransfer(a->b, 1%1)", `Group ref "g" { Open "a"; Do "(f)" }`,
		`Post ref "r" date 2026-01-31 memo "m" tag "k" "v" debit "a" 1 USD, credit "b" 1 USD`,
		`Reverse "r"`, `CloseBooks 2026-01-31`, `SetAccount "a" status frozen floor none`,
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		given, err := Read(text)
		if err != nil || !utf8.ValidString(text) {
			return
		}
		keyed := given.Fields().WithKey("key", "").String()
		c, err := Read(keyed)
		if err != nil || !c.HasKey() || c.Journal.Key != "key" {
			t.Fatalf("%q became %q: %v", text, keyed, err)
		}
		if sole := c.Journal.Sole(); given.Journal == nil && (sole == nil || sole.Text != text) {
			t.Fatalf("%q became %q", text, keyed)
		}
	})
}

// The clients in other languages are tested with the same vectors.
func TestTwoReadings(t *testing.T) {
	data, err := os.ReadFile("../../testdata/readings.json")
	var vectors []struct {
		Text     string
		Readings int
	}
	if err != nil || json.Unmarshal(data, &vectors) != nil || len(vectors) == 0 {
		t.Fatal("no vectors:", err)
	}
	for _, v := range vectors {
		for _, text := range []string{v.Text, Format(Do(v.Text)).Text} {
			if _, err := Read(text); (err != nil) != (v.Readings == 2) {
				t.Errorf("%q: %v, want %d readings", text, err, v.Readings)
			}
		}
	}
}

func TestEveryMemoHasOneReading(t *testing.T) {
	pieces := []string{"(", ")", ";", `"`, `\`, " ", "\n", "x", "Post ", "memo ", "Open ", "run "}
	names := []string{"a", "a b", "a;b", `a"b`, `a\b`, "a(b"}
	rng := rand.New(rand.NewPCG(1, 2))
	for range 50_000 {
		memo := ""
		for range rng.IntN(7) {
			memo += pieces[rng.IntN(len(pieces))]
		}
		text, err := juno.TransferText(names[rng.IntN(len(names))], "b", juno.NewAmount(1), "USD",
			memo)
		if err != nil {
			continue
		}
		if language, err := Language(text); err != nil || language != juno.LanguageHoplite {
			t.Fatalf("%q: language %d, %v", text, language, err)
		}
	}
}

// A retry is identified by its text, so the text of an ordinary memo is that of every release.
func TestMemosKeepTheirBytes(t *testing.T) {
	for _, memo := range []string{
		"rent", `5" disk`, `(1) 27" monitor`, `(a) 27" monitor`, `(27" monitor)`, "(March",
		"(Invoice 12; May", "(see invoice; May)", "(gift) for Ann :); thanks", "Group (A; B",
		`Post office, 5" box`, "Open day; tickets (2",
	} {
		got, err := juno.TransferText("a", "b", juno.NewAmount(1), "USD", memo)
		if want := memo + "##CODEtransfer(a->b, 1 USD)"; got != want || err != nil {
			t.Errorf("got %q, %v, want %q", got, err, want)
		}
	}
}

// The fields of a row and its text are one command, and a text that a program has changed wins.
func TestFieldsOfRows(t *testing.T) {
	for into, columns := range map[string][]string{
		"transfers": {"source", "target", "amount", "currency", "memo", "reference", "date"},
		"postings":  {"account", "side", "amount", "currency", "memo", "reference", "date"},
	} {
		w := &juno.Write{Into: into, Columns: columns}
		var row []juno.Value
		for _, cell := range []string{`a "b`, "D", "1.50", "USD", "##CODE\n", `r"`, "2026-01-31"} {
			row = append(row, juno.TextValue(cell))
		}
		if err := w.Add(row); err != nil {
			t.Fatal(err)
		}
		c, built, _ := At(w, 0)
		_, read, _ := At(&juno.Write{Into: into, Texts: w.Texts}, 0)
		if built == nil || !reflect.DeepEqual(built, read) {
			t.Errorf("%s: built %+v, read %+v", w.Texts[0], built, read)
		}
		if want := Of(journal.Statement{Verb: journal.Post, Entry: *built}).Text; c.Text != want {
			t.Errorf("got %s, want %s", c.Text, want)
		}
		w.Texts[0] = "(f)"
		if c, entry, err := At(w, 0); c.Text != "(f)" || entry != nil || err != nil {
			t.Errorf("a changed text: %+v, %+v, %v", c, entry, err)
		}
	}
}
