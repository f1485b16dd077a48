package decoded

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"juno"
	"juno/db/effects"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

const plainText = `Post ref "r" debit "a" 1.50 USD, credit "b" 1.50 USD`

// checkPlain compares AppendPlainPayment with the general encoder and decoder, and reports whether
// the text is a plain payment. It uses the statements of a malformed text too, as far as the parser
// has filled them in.
func checkPlain(t interface{ Fatalf(string, ...any) }, text string) bool {
	var c journal.Command
	malformed := c.ParseUnder(juno.RulesVersion(), text) != nil
	const prefix = "earlier entries"
	got, plain := AppendPlainPayment([]byte(prefix), c.Statements)
	want := []byte(prefix)
	if !plain {
		if !bytes.Equal(got, want) {
			t.Fatalf("%s is not plain, but has left %q", text, got)
		}
		return false
	}
	entries := new(effects.Movements).Of([]effects.Applied{{Statement: c.Statements[0]}})
	for i := range entries {
		want = AppendEntry(want, &entries[i])
	}
	if !bytes.Equal(got, want) {
		t.Fatalf("%s:\n got %q\nwant %q", text, got, want)
	}
	var read []effects.Entry
	var e effects.Entry
	Records(nil).Append(1, 2, "alice", got[len(prefix):]).Read(&e, func(juno.Millis, string) {
		read = append(read, e)
	})
	// The texts are compared, because equal amounts and empty slices have several representations.
	if got, want := fmt.Sprintf("%+v", read), fmt.Sprintf("%+v", entries); got != want {
		t.Fatalf("%s is read as\n%s, want\n%s", text, got, want)
	}
	return !malformed
}

func TestWhichPaymentsArePlain(t *testing.T) {
	for _, c := range []struct {
		old, new string
		want     bool
	}{
		{`ref "r"`, `ref "r" date 2021-02-03 memo "m" tag "k" "v" nonce "n"`, true},
		{`"b"`, `"a"`, true},
		{"1.50", "0", true},
		{"1.50", "123456789012345678901234567890", true},
		{`ref "r"`, `id "i"`, false},
		{`ref "r"`, `ref "r" force`, false},
		{`ref "r"`, `ref "r" pending`, false},
		{`"a"`, fmt.Sprintf("%q", hopper.Issuance), false},
		{`"b"`, fmt.Sprintf("%q", hopper.Issuance), false},
		{`"b"`, fmt.Sprintf("%q", journal.Transit), false},
		{"debit", "credit", false},
		{"credit", "debit", false},
		{`"b" 1.50`, `"b" 1.51`, false},
		{"USD,", "EUR,", false},
		{"USD,", `USD, credit "c" 0 USD,`, false},
	} {
		text := strings.ReplaceAll(plainText, c.old, c.new)
		if got := checkPlain(t, text); got != c.want {
			t.Errorf("%s is plain: %t, want %t", text, got, c.want)
		}
	}
}

func TestPlainPaymentsAreEncodedLikeAnyEntry(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		// pick prefers the first choice, so that most texts are plain or nearly so.
		pick := func(usual string, others ...string) string {
			all := append(slices.Repeat([]string{usual}, 3*len(others)), others...)
			return rapid.SampledFrom(all).Draw(t, "choice")
		}
		amount := pick("1.50", "0", "7", "1%3", "99999999999999999999999")
		posting := func(side, account string) string {
			return fmt.Sprintf("%s %q %s %s", pick(side, "debit", "credit"),
				pick(account, "a", "", hopper.Issuance, journal.Transit, strings.Repeat("n", 128)),
				pick(amount, "1.5", "2"), pick("USD", "EUR"))
		}
		text := strings.Join([]string{
			"Post", pick("", `id "i"`), pick(`ref "r"`, ""), pick("", "date 2021-02-03"),
			pick("", `memo "é"`, fmt.Sprintf("memo %q", strings.Repeat("m", 200))),
			pick("", `tag "k" "v"`, `tag "k" "v" tag "l" ""`), pick("", "force", "pending"),
			posting("debit", "a"), ",", posting("credit", "b"), pick("", ";", ", debit", "x"),
		}, " ")
		checkPlain(t, fmt.Sprintf(pick("%s", "Group { %s }", "Group { %s; %[1]s }"), text))
	})
}

// A field that is added to an entry may change its encoding, which the generators above would not
// notice.
func TestPlainPaymentsKnowEveryField(t *testing.T) {
	for typ, want := range map[reflect.Type]int{
		reflect.TypeFor[effects.Entry]():   10,
		reflect.TypeFor[effects.Payment](): 9,
		reflect.TypeFor[journal.Entry]():   16,
	} {
		if got := typ.NumField(); got != want {
			t.Errorf("%s has %d fields instead of %d: review AppendPlainPayment", typ, got, want)
		}
	}
}

func FuzzPlainPayment(f *testing.F) {
	f.Add(plainText)
	f.Add(`Post id "i" date 2021-02-03 tag "k" "v" force debit "a" 0 USD, credit "a" 0 USD`)
	f.Add(`Group { Post debit "a" 1%3 USD, credit "b" 1%3 USD }`)
	f.Add(`Post ref "h" pending for 7 days debit "a" 1 USD, credit "b" 1 USD`)
	f.Fuzz(func(t *testing.T, text string) { checkPlain(t, text) })
}
