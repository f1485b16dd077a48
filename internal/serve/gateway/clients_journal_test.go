package gateway

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"juno"
	"juno/internal/command"
)

// languagePrograms print the language of each text in the JSON file TEXTS.
var languagePrograms = map[string]string{
	"python": `
import json, juno
for v in json.load(open("TEXTS", encoding="utf-8")):
    print(juno.language_of(v["text"]))
`,
	"typescript": `
import { readFileSync } from "node:fs";
import { languageOf } from "./juno.js";
const all = JSON.parse(readFileSync("TEXTS", "utf8"));
console.log(all.map((v) => languageOf(v.text)).join("\n"));
`,
}

// TestClientsLanguage compares the clients with juno.CommandLanguage: on the shared vectors, and on
// random texts.
func TestClientsLanguage(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	type vector struct {
		Text string `json:"text"`
	}
	var vectors []vector
	data, err := os.ReadFile("../../../testdata/languages.json")
	if err == nil {
		err = json.Unmarshal(data, &vectors)
	}
	if err != nil {
		t.Fatal(err)
	}
	r := rand.New(rand.NewPCG(4, 14))
	parts := strings.Split("Post|Group|Post |ObserveAccount|s|transfer(|(|(|)|)|()|\"|\"|\\|;|#|"+
		"##CODE|##CODE| |\n|\r|\f|{|é|😀|\u2028|Capture|Adjust|Account |Void |Tag", "|")
	for range 50_000 {
		var v vector
		for range r.IntN(9) {
			v.Text += parts[r.IntN(len(parts))]
		}
		vectors = append(vectors, v)
	}
	file := filepath.Join(t.TempDir(), "texts.json")
	if data, err = json.Marshal(vectors); err == nil {
		err = os.WriteFile(file, data, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range clients {
		program := strings.Replace(languagePrograms[c.name], "TEXTS", file, 1)
		got := strings.Fields(runClient(t, c.name, c.run, program))
		if len(got) != len(vectors) {
			t.Fatalf("%s: %d languages for %d texts", c.name, len(got), len(vectors))
		}
		for i, v := range vectors {
			if want := strconv.Itoa(int(juno.CommandLanguage(v.Text))); got[i] != want {
				t.Fatalf("%s: %q is in language %s, want %s", c.name, v.Text, got[i], want)
			}
		}
	}
}

// receiptPrograms send TEXTS, and print what the receipt of each outcome proves of its result.
var receiptPrograms = map[string]string{
	"python": `
import juno
ledger = juno.Ledger("http://127.0.0.1:7180", key="books/keys/alice.key")
for text in TEXTS:
    try:
        o = ledger.send(text)
    except juno.Declined as declined:
        o = declined.details
    said = juno.verify(ledger.receipt(o["index"]), ledger.hash, any_result=True)
    print(o["index"], *(s.split(";")[0] for s in said if "its result" in s))
`,
	"typescript": `
import { readFileSync } from "node:fs";
import { Ledger, readKey, verifyAnyResult } from "./juno.js";
const key = readKey(readFileSync("books/keys/alice.key", "utf8"));
const ledger = await Ledger.open("http://127.0.0.1:7180", { key });
for (const text of TEXTS) {
  const o = await ledger.send(text).catch((declined) => declined.details);
  const said = verifyAnyResult(await ledger.receipt(o.index), ledger.hash);
  console.log(o.index, said.find((s) => s.includes("its result")).split(";")[0]);
}
`,
}

func TestClientsJournal(t *testing.T) {
	if !*clientsFlag {
		t.Skip("only with -clients: make test-clients")
	}
	const post = `Post ref "r" memo "##CODE" debit "alice" 1 USD, credit "bob" 1 USD`
	texts, err := json.Marshal([]string{
		post, `Reverse "r"`, `Group { Open "c"; Post run (transfer! "alice" "c" "USD" 1) }`,
		"Rent##CODEtransfer(alice->bob, 1 USD)", `Reverse "r"`, post,
	})
	if err != nil {
		t.Fatal(err)
	}
	want := strings.NewReplacer(":", " proven: its result is").Replace(
		"7: ok\n8: ok\n9: ok\n10: ok\n11: refused E-REVERSED\n7: ok\n")
	for _, c := range clients {
		s := newSite(t, Options{})
		program := strings.Replace(receiptPrograms[c.name], "TEXTS", string(texts), 1)
		if got := runClient(t, c.name, c.run, serveBooks(s, s).Replace(program)); got != want {
			t.Errorf("%s prints\n%s\nwant\n%s", c.name, got, want)
		}
	}
}

// TestClientsTwoReadings compares the clients with command.Language: on the shared vectors, and on
// random texts.
func TestClientsTwoReadings(t *testing.T) {
	var vectors []struct{ Text string }
	data, err := os.ReadFile("../../../testdata/readings.json")
	must(t, err)
	must(t, json.Unmarshal(data, &vectors))
	r := rand.New(rand.NewPCG(4, 15))
	parts := strings.Split("Post |Void |pending |memo |run |(|(|)|()|\"|\\|;|; |\n|x|##CODE", "|")
	ends := []string{"transfer(a->b, 1 USD)", "transfer(a->b, 1 USD\n)", "(f)", "AdjustAccount a 1"}
	for range 600 {
		text := ""
		for range r.IntN(6) {
			text += parts[r.IntN(len(parts))]
		}
		vectors = append(vectors, struct{ Text string }{text + juno.CodeMark + ends[r.IntN(4)]})
	}
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		l := d.open(s, s, true)
		for _, v := range vectors {
			if _, err := command.Language(v.Text); err == nil {
				l.get(new(any), "sign", v.Text)
			} else if _, got := l.try("send", v.Text); !strings.Contains(got, "two readings") {
				t.Errorf("%q: %s", v.Text, got)
			}
		}
	})
}
