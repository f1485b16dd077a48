package forge

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"iter"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"juno"
	"juno/internal/command/describe"
	"juno/verify"
)

var opinionsFlag = flag.Uint64("opinions", 0,
	"how many receipts TestOpinions shows to the verifiers in clients")

// script returns a call of a script in testdata, which can use what is in clients.
func script(t *testing.T, program string, args ...string) *exec.Cmd {
	t.Helper()
	library, err := filepath.Abs("../../clients/python")
	if err != nil {
		t.Fatal(err)
	}
	c := exec.CommandContext(t.Context(), program, args...)
	c.Dir = "testdata"
	c.Env = append(os.Environ(), "PYTHONPATH="+library, "PYTHONDONTWRITEBYTECODE=1")
	c.Stderr = os.Stderr
	return c
}

// opinion is a verifier in another language, which answers line by line.
type opinion struct {
	language string
	to       io.WriteCloser
	from     *bufio.Reader
}

// opinions are all of them, which think at the same time.
type opinions []*opinion

func newOpinions(t *testing.T) opinions {
	t.Helper()
	if *opinionsFlag == 0 {
		t.Skip("only with -opinions: make test-clients")
	}
	return opinions{
		newOpinion(t, "Python", script(t, "python3", "judge.py")),
		newOpinion(t, "TypeScript", script(t, "node", "judge.mjs")),
	}
}

func newOpinion(t *testing.T, language string, c *exec.Cmd) *opinion {
	t.Helper()
	to, err := c.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	from, err := c.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { // the context of the test has ended, and with it the program
		_ = to.Close()
		_ = c.Wait()
	})
	return &opinion{language: language, to: to, from: bufio.NewReader(from)}
}

// spoken is what a verifier says of a receipt.
type spoken struct {
	Language string   `json:"-"`
	Proven   []string `json:"proven"`
	Refused  string   `json:"refused"`
}

// on asks for a receipt, or for bytes that may be a thing of that name.
func (o opinions) on(t *testing.T, what string, data []byte, witnesses ...string) []spoken {
	t.Helper()
	words := append([]string{what, base64.StdEncoding.EncodeToString(data)}, witnesses...)
	line := strings.Join(words, " ") + "\n"
	for _, each := range o {
		if _, err := io.WriteString(each.to, line); err != nil {
			t.Fatalf("the verifier in %s ended: %v", each.language, err)
		}
	}
	said := make([]spoken, len(o))
	for i, each := range o {
		line, err := each.from.ReadBytes('\n')
		if err == nil {
			err = json.Unmarshal(line, &said[i])
		}
		if err != nil {
			t.Fatalf("the verifier in %s ended: %v", each.language, err)
		}
		said[i].Language = each.language
	}
	return said
}

// difference returns how two verifiers judge a receipt differently, or "".
func difference(out *outcome, said spoken) string {
	if out.crash != nil || (out.verified && out.report.Verified()) != (said.Refused == "") ||
		out.verified != (len(said.Proven) > 0) {
		return fmt.Sprintf("Go: %s; %s: %q, %q", out, said.Language, said.Refused, said.Proven)
	}
	if !out.verified {
		return ""
	}
	r := out.report
	changes := r.Type == juno.EntryConfig || r.Type == juno.EntryKeyOp || r.Type == juno.EntryMode
	for start, want := range map[string]bool{ // order: every one is looked for
		fmt.Sprintf("proven: entry %d (%s) of %s is in ledger %s", r.Pos.Index,
			describe.Kind(r.Type), r.Time, r.Cluster): true,
		"proven: its chain hash is " + r.Pos.Hash.String(): true,
		"proven: its result is ":                           r.ResultProven(),
		"not shown: what it changes":                       changes,
		"claimed only":                                     false,
		"not claimed: what came of it; ":                   r.Command != nil && !out.stated,
		"not proven: that this is the ledger":              !r.Pinned,
		"assumed: " + verify.Assumption:                    len(r.Witnesses) == 0,
		"because the chain leads to the recovery":          len(r.Attested) == 0,
		"not checked: which witnesses":                     r.Unchecked(),
		"proven: key " + r.Signer.ID().String():            r.Signer != (juno.PublicKey{}),
	} {
		begins := func(line string) bool { return strings.HasPrefix(line, start) }
		if slices.ContainsFunc(said.Proven, begins) != want {
			return fmt.Sprintf("%s says %q: %t, want %t: %q", said.Language, start, !want, want,
				said.Proven)
		}
	}
	if !strings.Contains(strings.Join(said.Proven, "\n")+"\n", r.Recoveries.String()) {
		return fmt.Sprintf("%s does not say %q: %q", said.Language, r.Recoveries, said.Proven)
	}
	for _, w := range r.Witnesses {
		line := fmt.Sprintf("proven: %s has seen it in the one history that it knows, at %s or "+
			"before", w.Name, w.At)
		if !slices.Contains(said.Proven, line) {
			return fmt.Sprintf("%s does not say %q: %q", said.Language, line, said.Proven)
		}
	}
	return ""
}

// asked returns the witnesses that a verifier asks for: how many, and their keys.
func asked(f *forger) []string {
	w := f.options.Witnesses
	if w == nil {
		return nil
	}
	all := []string{strconv.Itoa(w.Least)}
	for _, k := range w.Keys {
		all = append(all, k.String())
	}
	return all
}

// respellings are other ways to write a receipt down. Some keep its values and most do not;
// what matters is that all verifiers say the same.
var respellings = []struct{ from, to string }{
	{`\n *`, ``},
	{`: `, " :\r\n\t"},
	{`\n`, "\u00a0\n"},
	{`"index": (\d+)`, `"index": $1.0`},
	{`"index": (\d+)`, `"index": "$1"`},
	{`"index": (\d+)`, `"index": ${1}e0`},
	{`"index": (\d+)`, `"Index": $1`},
	{`"bytes": "(..)`, `"bytes": "$1 `},
	{`"bytes": "`, `"bytes": "00`},
	{`"genesis": "(.*)a`, `"genesis": "${1}A`},
	{`"format"`, `"format": "juno receipt 1", "format"`},
	{`"format": .*\n`, ``},
	{`receipt 1`, `receipt 2`},
	{`"answers": \[\]`, `"answers": null`},
	{`"links": \[\],`, ``},
	{`"links"`, `"signer": "", "links"`},
	{`"epochs"`, `"more": {}, "epochs"`},
	{`->`, `-\u003e`},
	{`"term": "0`, `"term": "00`},
	{`"request": \d+`, `"request": 77`},
	{`"text": "`, `"text": "\ud800`},
	{`"text": "`, "\"text\": \"\xff"},
	{`"message": "`, `"message": "\u2028`},
	{`"message": "`, "\"message\": \"\u2028"},
	{`"message": "`, "\"message\": \"\u00e9\U0001f600\x7f\ufffd"},
	{`"message": "`, `"message": "\t\b\u001b\"\\`},
	{`"message": "`, `"message": "\u001B`},
	{`"message": "`, `"message": "\/`},
	{`"message": ("[^"]*")`, `"message": $1, "at": "x"`},
	{`"message": ("[^"]*")`, `"message": $1, "gas": 0`},
	{`"message": ("[^"]*")`, `"message": $1, "gas": 1`},
	{`"message": ("[^"]*")`, `"message": $1, "effects": ""`},
	{`"gas": (\d+)`, `"gas": $1.0`},
	{`"gas": (\d+)`, `"gas": true`},
	{`"status": "ok"`, `"status": "OK"`},
	{`"code": ""`, `"code": "E-X"`},
	{`"code": ""`, `"code": null`},
	{`"place": \d+`, `"place": 0`},
	{`^`, "\ufeff"},
	{`$`, "{}"},
	{`$`, "\x00"},
	{`$`, "\n\n"},
}

// respell writes the receipt in another way, if that one fits.
func (f *forger) respell() {
	how := respellings[f.rng.IntN(len(respellings))]
	f.note("%s written as %q", how.from, how.to)
	f.p.onText = func(text []byte) []byte {
		return regexp.MustCompile(how.from).ReplaceAll(text, []byte(how.to))
	}
}

// pinned returns the ledger that a verifier is asked about, or "".
func pinned(f *forger) string {
	if f.options.Pinned == (juno.ClusterID{}) {
		return ""
	}
	return f.options.Pinned.String()
}

// opinionSeeds yields so many seeds, of which the last quarter are of recovered ledgers.
func opinionSeeds(n uint64) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		for i := range n {
			seed := *fromFlag + i
			if i >= n-n/4 {
				seed += recoveredFrom
			}
			if !yield(seed) {
				return
			}
		}
	}
}

// TestOpinions wants the verifiers in clients to judge sound and forged receipts as package verify
// does.
func TestOpinions(t *testing.T) {
	others := newOpinions(t)
	verified, refused, differ := 0, 0, 0
	compare := func(f *forger, name string) {
		text, err := f.p.receiptText()
		if err != nil {
			return // it cannot be written down
		}
		out := guarded(func() *outcome { return judgeText(text, f.options) })
		if out.verified {
			verified++
		} else {
			refused++
		}
		for _, said := range others.on(t, "receipt/"+pinned(f), text, asked(f)...) {
			why := difference(out, said)
			if why == "" {
				continue
			}
			if differ++; differ <= foundMax {
				t.Errorf("%s: %s\n\t%s", name, f, why)
			}
		}
	}
	for seed := range opinionSeeds(*opinionsFlag) {
		f := newForger(seed, aReceipt)
		switch seed % 4 {
		case 0: // it stays sound
		case 1:
			if seed%8 == 1 || !respellCheckpoint(f) {
				f.respell()
			}
		default:
			f.forge()
		}
		compare(f, fmt.Sprintf("seed %d", seed))
	}
	for _, c := range slices.Concat(receiptForgeries, endForgeries, witnessForgeries,
		oddReceipts, recoveryForgeries) {
		if c.kind != aReceipt {
			continue
		}
		c.try(t, "", func(f *forger, _ func() *outcome) bool {
			compare(f, c.rule)
			return true
		})
	}
	t.Logf("%d receipts verified and %d refused by all, %d judged differently", verified, refused,
		differ)
	if verified < int(*opinionsFlag/8) || refused < int(*opinionsFlag/8) {
		t.Errorf("%d verified, %d refused: too few of one kind", verified, refused)
	}
}

// forms are the things in a receipt, and whether bytes are one.
var forms = map[string]func(b []byte) error{
	"genesis":    func(b []byte) error { _, err := juno.ParseGenesis(b); return err },
	"change":     func(b []byte) error { _, err := juno.ParseConfigChange(b); return err },
	"command":    func(b []byte) error { _, err := juno.ParseCommand(b); return err },
	"batch_head": func(b []byte) error { _, err := juno.ParseBatchHead(b); return err },
	"key_change": func(b []byte) error { _, err := juno.ParseKeyOp(b); return err },
	"entry":      func(b []byte) error { d := juno.NewDecoder(b); d.Entry(); return d.Done() },
	"header": func(b []byte) error {
		d := juno.NewDecoder(b)
		d.EntryHeader()
		return d.Done()
	},
	"answer": func(b []byte) error { d := juno.NewDecoder(b); d.Answer(); return d.Done() },
	"result": func(b []byte) error { d := juno.NewDecoder(b); d.Result(); return d.Done() },
	"certificate": func(b []byte) error {
		d := juno.NewDecoder(b)
		if c := d.Certificate(); c.Kind != juno.Commit || !c.Detached {
			return errInput // no receipt has one
		}
		return d.Done()
	},
}

// things returns sound things of a world, by the names of forms.
func (f *forger) things() map[string][]byte {
	w := f.w
	at := f.rng.IntN(len(w.entries))
	head := w.entries[at].Header()
	all := map[string][]byte{
		"genesis":     juno.AppendGenesis(nil, w.genesis),
		"entry":       juno.AppendEntry(nil, &w.entries[at]),
		"header":      juno.AppendEntryHeader(nil, head),
		"certificate": juno.AppendCertificate(nil, f.p.receipt.Certificate),
	}
	payloads := map[juno.EntryType]string{
		juno.EntryCommand: "command", juno.EntryBatchHead: "batch_head",
		juno.EntryKeyOp: "key_change", juno.EntryConfig: "change",
	}
	for i := range w.entries { // the next one of each type
		i = (at + i) % len(w.entries)
		e := &w.entries[i]
		if e.Type == juno.EntryConfig && e.Payload[0] != 1 {
			continue // a recovery is read only as a part of its genesis
		}
		if name := payloads[e.Type]; name != "" && all[name] == nil {
			all[name] = e.Payload
			if e.Type == juno.EntryCommand {
				all["result"] = juno.AppendResult(nil, &w.results[i])
			}
		}
	}
	if a := f.p.receipt.Answers; len(a) > 0 {
		all["answer"] = juno.AppendAnswer(nil, &a[0])
	}
	return all
}

// TestOpinionsOnForms wants all to take the same bytes for a thing. A receipt seldom shows that:
// what is wrong in it is mostly a signature, too.
func TestOpinionsOnForms(t *testing.T) {
	others := newOpinions(t)
	good, bad, differ := make(map[string]int), make(map[string]int), 0
	for seed := range opinionSeeds(*opinionsFlag) {
		f := newForger(seed, aReceipt)
		all := f.things()
		for _, name := range slices.Sorted(maps.Keys(all)) {
			b := slices.Clone(all[name])
			switch f.rng.IntN(4) {
			case 0:
				b = f.spoil(b)
			case 1: // a small number, where there are some
				b[f.rng.IntN(min(len(b), 80))] = byte(f.rng.IntN(4))
			case 2:
				b[f.rng.IntN(len(b))] = pick(f, byte(0), 1, 2, 3, 31, 127, 128, 255)
			}
			err := forms[name](b)
			if err == nil {
				good[name]++
			} else {
				bad[name]++
			}
			for _, said := range others.on(t, name, b) {
				if (err == nil) == (said.Refused == "") {
					continue
				}
				if differ++; differ <= foundMax {
					t.Errorf("seed %d: %s %x: Go: %v; %s: %q", seed, name, b, err, said.Language,
						said.Refused)
				}
			}
		}
	}
	t.Logf("%v taken, %v refused by all, %d judged differently", good, bad, differ)
	for name := range forms { // order: all are looked at
		if good[name] == 0 || bad[name] == 0 {
			t.Errorf("%s: %d taken, %d refused: too few", name, good[name], bad[name])
		}
	}
}

// TestOpinionsOnSignatures wants all to agree on signatures that libraries judge differently; the
// one in TypeScript also as it is in a browser.
func TestOpinionsOnSignatures(t *testing.T) {
	if *opinionsFlag == 0 {
		t.Skip("only with -opinions: make test-clients")
	}
	typeScript := opinions{
		newOpinion(t, "TypeScript", script(t, "node", "judge.mjs")),
		newOpinion(t, "a browser's TypeScript", script(t, "node", "judge.mjs", "browser")),
	}
	out, err := script(t, "python3", "signatures.py").Output()
	if err != nil {
		t.Fatal(err)
	}
	good := 0
	for line := range bytes.Lines(out) {
		var key, message, signature []byte
		var said int
		if _, err := fmt.Sscanf(string(line), "%x %x %x %d", &key, &message, &signature,
			&said); err != nil {
			t.Fatalf("%q: %v", line, err)
		}
		want := juno.VerifySignature(juno.PublicKey(key), message, juno.Signature(signature))
		all := typeScript.on(t, "signature", slices.Concat(key, signature, message))
		python := spoken{Language: "Python"}
		if said == 0 {
			python.Refused = "0"
		}
		for _, other := range append(all, python) {
			if want != (other.Refused == "") {
				t.Errorf("key %x, signature %x: Go says %t, %s %t", key, signature, want,
					other.Language, !want)
			}
		}
		good += said
	}
	if good < 14*14+8*8+14 {
		t.Errorf("%d good signatures, want the 196 of ZIP-215, 64 of mixed order, 14 more", good)
	}
}
