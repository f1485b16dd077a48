package texts_test

import (
	"flag"
	"math/rand/v2"
	"strings"
	"testing"

	"juno/internal/sql/builtin"
	"juno/internal/sql/texts"
	"juno/internal/sql/types"
	"juno/internal/test/oracle"
	"juno/internal/test/testenv"
)

var scale = flag.Int("scale", 1, "multiplies the number of calls that are compared with PostgreSQL")

var (
	someTexts = []string{
		"", "a", "ab", "abcabc", " a b ", "Ünï çödé ß ǆ", "b", ",", "a,b,,c,", "x'y\\z\"", "select",
		"l1\nl2", "aaa", "İıΣς 1st_x", strings.Repeat("é", 40), "é", `\101`,
	}
	somePatterns = []string{
		"", "a", "b*", "(a)(x)?(b)", `\w+`, `\m`, ",", "^.", ".$", "(?i)A", "(", `\s*`, "a|ab",
		"a.*?",
	}
	someFlags = []string{"", "", "g", "i", "gi", "n", "p", "w", "x", "q", "qn", "ic", "z"}
)

func samples(name string, position int, t types.Type) []string {
	switch isRegexp := strings.HasPrefix(name, "regexp") || strings.Trim(name, "!*") == "~"; {
	case t == types.Int4 && isRegexp:
		return []string{"1", "1", "1", "2", "2", "0", "3", "7", "-1"}
	case t == types.Int4 && (name == "repeat" || strings.HasSuffix(name, "pad")):
		return []string{"0", "1", "2", "7", "20", "-1"}
	case t == types.Int4 || t == types.Int8 || t == types.Numeric:
		return []string{
			"0", "1", "2", "3", "-1", "-2", "65", "233", "55296", "2147483647",
			"-2147483648",
		}
	case t == types.Bytea:
		return []string{
			"", "a", "abcabc", `\x00ff5c`, `\x 61 62`, `\x6`, `\\\001`, `\9`, "é", "%", "_b%",
			strings.Repeat("x", 57), strings.Repeat("y", 120),
		}
	case t == types.UUID:
		const id = "A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11"
		return []string{id, "{" + id + "}", "{" + id, id + "-", id[1:], "", "a0ee-bc999c0b" +
			id[13:]}
	case t == types.Name && position == 1:
		return []string{"UTF8", "utf-8", "LATIN1"}
	case strings.HasSuffix(name, "code") && position == 1:
		return []string{"hex", "BASE64", "escape", "none"}
	case name == "decode":
		return []string{"", "61 62", "6", "YQ==", "YW Jj\n", "YQ", "YQ==YQ==", "=", `a\\\001`, `\`}
	case isRegexp && position == 1:
		return somePatterns
	case name == "regexp_replace" && position == 2:
		return []string{"", "X", `[\1|\2|\3]`, `\&\&`, `\\1\x\`}
	case isRegexp && position > 1:
		return someFlags
	}
	return someTexts
}

func TestAgainstPostgreSQL(t *testing.T) {
	testenv.Long(t)
	c := oracle.Start(t)
	c.Signatures(texts.Family(), samples, 12**scale)
	g := generator{rand.New(rand.NewPCG(1, 2))}
	call := func(name string, args ...string) {
		for _, s := range builtin.Overloads(types.Postgres, name, len(args)) {
			if last := s.Args[len(s.Args)-1]; s.Args[0] == types.Text &&
				(last == types.Text || last == types.Any) {
				of := []types.Type{types.Text, types.Text, types.Text, types.Text}
				c.Call(s, of[:len(args)], s.Result, args)
			}
		}
	}
	for range 150 * *scale {
		text := g.some(7, "a a a b b c A é _ \x20 \n 1")
		call("regexp_matches", text, g.expression(2), g.pick("g g g gi gn gx gp gw"))
		call("regexp_replace", text, g.some(6, regexpTokens), `<\&\1>`, g.pick("g g gi gx"))
		call("regexp_split_to_array", text, g.expression(1))
		call("~~", g.some(5, `a b é % \`), g.some(5, `a b é % % _ \`))
		call("like_escape", g.some(5, `a é % \ #`), g.some(1, `# \ é`))
		call("similar_to_escape", g.some(8, `a é % _ \ # " [ [ ] ] ^ ( . $`), g.some(1, `# # \`))
		call("substring", text, g.some(6, `a b % % _ #" #" * | [ab]`), "#")
		call("format", g.some(6, "% % % s s I L 1 2 $ - * 0"), g.pick("a 3 -4"), g.pick("2 B'"))
	}
	t.Logf("%d the same, %d refused", c.Same, c.Refused)
}

const regexpTokens = `a b A é 1 ( ( ) ) [ [ ] ] ^ $ - - * + ? { } , | . \ \ w d W y m x ` +
	"0 c u : = ! < # \x20 (? (?i) [:alpha:] [:upper:] {1} {1,2} ***"

type generator struct{ *rand.Rand }

// pick returns one of the words, of which an empty one is a space.
func (g generator) pick(words string) string {
	all := strings.Split(words, " ")
	if word := all[g.IntN(len(all))]; word != "" {
		return word
	}
	return " "
}

func (g generator) some(most int, words string) (s string) {
	for range g.IntN(most + 1) {
		s += g.pick(words)
	}
	return s
}

// expression returns a valid regular expression.
func (g generator) expression(depth int) (s string) {
	for range 1 + g.IntN(3) {
		atom := g.pick(`a a b b c . . \w \W \s \d [ab] [^a] [A-b] é`)
		switch n := g.IntN(20); {
		case n < 8 && depth > 0:
			atom = g.pick("( ( (?:") + g.expression(depth-1) + ")"
		case n == 8 && depth > 0:
			s += g.pick("(?= (?! (?<= (?<!") + g.expression(depth-1) + ")"
		case n == 9:
			s += g.pick(`^ $ \m \M \y \Y \A \Z`)
		}
		if s += atom; g.IntN(2) == 0 {
			s += g.pick("* * + + ? ? *? +? ?? {2} {0,2} {1,2} {1,2}? {0,2}? {1,1}? {2,} {0} {1}")
		}
	}
	if g.IntN(5) == 0 {
		s += "|" + g.expression(depth)
	}
	return s
}
