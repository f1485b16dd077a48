package journal

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// shapes are statements whose parts after the first may come in any order. N is a name, T a text.
var shapes = []string{
	"Open N|kind asset|owner N|floor 0|ceiling 5 USD|currencies EUR , USD|tag N T|if not exists",
	"SetAccount N|status open|floor none|ceiling none",
	"Post|ref N|date 2026-01-31|memo T|tag N T|nonce N|force|debit N 1.50 USD , credit N 3%2 USD",
	"Post|ref N|pending for 7 days then capture holder N|debit N 1 USD , credit N 1 USD",
	`Post|memo T|run (Pay!"It's;")`,
	"Reverse N|of N|index 7|amount 5 USD|force",
	"Reverse id 17|memo T",
	"Capture N|debit N 1 USD , credit N 1 USD|keep|ref N",
	`Adjust N|amount 1 USD|until "2027-01-08T12:00:00Z"`,
	"Void N|memo T", "Tag N N T|of N", "Price 2026-01-31 USD 0.92 EUR|ref N",
	"Assert N 5 USD on 2026-01-31 cleared|memo T", "CloseBooks ahead 3 days",
	"SetQuota N 5 MiB", "SetQuota N batch none", "SetScope N none",
}

var (
	awkwardText = rapid.StringMatching(`(a|É|'|"|\\|;|,|\{|\}|\(|--|/\*|##CODE|memo|x debit){1,4}`)
	plainName   = rapid.StringMatching(`(Ann|é|7|x)([:./@-](run|B|1))?`)
	keywordForm = regexp.MustCompile(`^[A-Za-z]*[a-z][A-Za-z]*$`)
)

// drawSpellings returns the words of a shape as the ledger takes them, and as a user may type them.
func drawSpellings(t *rapid.T, words string) (strict, relaxed string) {
	for word := range strings.FieldsSeq(words) {
		forms := []string{word}
		switch {
		case word == "N" && rapid.Bool().Draw(t, "bare"):
			name := plainName.Draw(t, "name")
			forms = []string{Quote(name), name}
		case word == "N", word == "T":
			text := awkwardText.Draw(t, "text")
			forms = []string{Quote(text), "'" + strings.ReplaceAll(text, "'", "''") + "'"}
		case keywordForm.MatchString(word):
			forms = append(forms, strings.ToLower(word), strings.ToUpper(word))
		case word == "USD", word == "2026-01-31":
			forms = append(forms, "'"+word+"'")
		}
		strict += forms[0] + " "
		relaxed += rapid.SampledFrom(forms).Draw(t, "form") +
			rapid.SampledFrom([]string{" ", "\n\t", " -- it's;\n"}).Draw(t, "blank")
	}
	return strict, relaxed
}

func TestEverySpellingGivesTheSameCommand(t *testing.T) {
	for _, shape := range shapes {
		rapid.Check(t, func(t *rapid.T) {
			strict, parts := "", []string{}
			for part := range strings.SplitSeq(shape, "|") {
				s, r := drawSpellings(t, part)
				strict, parts = strict+s, append(parts, r)
			}
			relaxed := parts[0] + strings.Join(rapid.Permutation(parts[1:]).Draw(t, "order"), "")
			if rapid.Bool().Draw(t, "group") {
				s, r := drawSpellings(t, "Group ref N expect N USD version 1 { Do T ;")
				strict, relaxed = s+strict+"}", r+relaxed+"}"
			}
			want, err := Parse(strict)
			if err != nil {
				t.Fatalf("%s: %v", strict, err)
			}
			text, err := Respell(relaxed + "; Void 'next'")
			got, _ := Parse(text)
			if err != nil || got == nil || got.String() != want.String() {
				t.Fatalf("%s\ngives %s, %v\nwant  %s", relaxed, text, err, want)
			}
		})
	}
}

func TestValidTextsAreNotRespelled(t *testing.T) {
	odd := []string{`Open  "a"  currencies ANY`, `Post memo "'" ref "r" debit "a" 1.50 FORCE`}
	for _, text := range slices.Concat(canonical, pendingTexts, odd) {
		if got, err := Respell(text); got != text || err != nil {
			t.Errorf("%s gives %s, %v", text, got, err)
		}
	}
}

// The caret marks the word at which the error points.
func TestAmbiguousSpellingsAreRefused(t *testing.T) {
	for _, marked := range []string{
		"open ^kind asset", "open petty ^cash", "open ^O'Brien", "open ^a--b", "open ^‘a’",
		"open ^'a", "open ^$1", "open a CURRENCIES ^ANY", "open a tag k ^'\x00'",
		"post ref ^pending debit a 1 USD", "post ref ^NULL debit a 1 USD",
		"post debit a 1 USD memo ^air force", "post debit a 1 ^FORCE", "post debit a 1^,000 USD",
		"post debit a 1 ^usd", "post debit a 1 USD ^credit b 1 USD", "post debit a 1 USD ^pending",
		"post ref a debit a 1 USD ^ref b", "post ref a run (f) ^pending", "post run (f) ^force",
		"post ref a ^pending debit a 1 USD force", "post ref a^", "CAPTURE r AMOUNT 5 ^KEEP",
		"group { setscope bob a ^open b }",
	} {
		text, err := Respell(strings.Replace(marked, "^", "", 1))
		if err == nil || err.Offset != strings.Index(marked, "^") {
			t.Errorf("%s gives %s, %v", marked, text, err)
		}
	}
}

func TestMemosBeforeAMarkStayMemos(t *testing.T) {
	for line, want := range map[string]bool{
		"post office@": false, "open 'til late@": true, "tag Ann's sale@": false,
		"open invoice -- May@": false, "open a; b@": false, "post date '26@": true,
		"open 'a@'": true, "post memo 'a@": true, "post memo 'a@' debit": true,
		"post run (do ; @": true,
	} {
		line = strings.Replace(line, "@", "##CODEtransfer(a->b, 1 USD)", 1)
		if got := BeginsRelaxed(line); got != want {
			t.Errorf("%s: got %t", line, got)
		}
	}
}
