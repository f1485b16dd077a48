package shell

import (
	"slices"
	"strings"

	"juno"
	"juno/internal/query"
	"juno/internal/sql/parse"
	"juno/internal/sql/types"
)

var postgresSettings = query.Settings{Dialect: juno.DialectPostgres}

// reference is one use of a variable in a statement, such as :'who' in name = :'who'.
type reference struct {
	name       string
	quote      byte // the quote of :'name' and :"name", or 0
	start, end int
	slot       slot
	inCall     bool
	// takesCode is true where a value such as 2026-03-31 cannot be a subtraction that PostgreSQL
	// would convert to a text.
	takesCode bool
}

// slot says what gives a type to the value of a reference.
type slot uint8

const (
	// slotOpen has no type of its own, as in least(:a, :b).
	slotOpen slot = iota
	// slotEqual has the type of what the value must equal, as in name = :a or name IN (:a, :b).
	slotEqual
	// slotCopied is stored in a column by INSERT, or becomes a part of a text, as in 'inv-' || :a.
	slotCopied
	// slotField takes no expression, and reads a text: a field of a journal command, the name of an
	// account in statement(:a), or an argument of read_csv.
	slotField
)

// variableTokens returns the tokens of a statement, with each form of a variable as one TokenParam.
// The last token is a TokenEnd.
func variableTokens(text string, profile *types.Profile) (tokens []parse.Token) {
	l := parse.NewLexer(text, 0, profile)
	for {
		t := l.Next()
		n := len(tokens)
		isName := t.Kind == parse.TokenWord || t.Kind != parse.TokenEnd &&
			strings.IndexByte(`'"`, text[t.Start]) >= 0
		if isName && n > 0 && tokens[n-1].Is(parse.TokenSymbol, ":") && tokens[n-1].End == t.Start {
			// PostgreSQL's lexer joins the strings of two lines, so the name is cut off here.
			if quote := text[t.Start]; t.Kind != parse.TokenWord {
				t.End = t.Start + 2 + strings.IndexByte(text[t.Start+1:], quote)
			}
			t.Kind, t.Start, tokens = parse.TokenParam, t.Start-1, tokens[:n-1]
			t.Text = text[t.Start:t.End]
		}
		tokens = append(tokens, t)
		if t.Kind == parse.TokenEnd {
			return tokens
		}
	}
}

// frame is the statement itself, or a pair of brackets in it.
type frame struct {
	opener string // the word before the bracket, such as least or in
	clause string // the last keyword that began a clause
	item   int    // the commas since the bracket or that keyword
}

var clauseWords = strings.Fields(
	"into values select from where group having order limit on returning")

// scanner follows the brackets and clauses of a statement.
type scanner struct {
	tokens    []parse.Token
	frames    []frame
	inserts   bool     // the statement is an INSERT
	columns   []string // the columns that the INSERT names
	isJournal bool     // the statement calls a journal command
}

// references returns the uses of variables in a statement, whether or not they are set.
func references(text string, tokens []parse.Token, isCall bool) (all []reference) {
	s := scanner{tokens: tokens, frames: make([]frame, 1)}
	for i, t := range tokens {
		s.advance(i)
		if t.Kind != parse.TokenParam {
			continue
		}
		r := reference{name: strings.Trim(t.Text[1:], `'"`), start: t.Start, end: t.End}
		r.inCall = isCall || s.isJournal // a comment may precede CALL
		// A colon inside a bare name, as in assets:bank, or inside a slice begins no variable.
		isInside := t.Start > 0 && isNameByte(text[t.Start-1]) &&
			(r.inCall || s.top().opener == "[")
		if t.Text[0] == '?' || r.name == "" || juno.CheckArgName(r.name) != nil || isInside {
			continue
		}
		if r.name != t.Text[1:] {
			r.quote = t.Text[1]
		}
		r.slot, r.takesCode = s.slotOf(i)
		all = append(all, r)
	}
	return all
}

func (s *scanner) top() *frame { return &s.frames[len(s.frames)-1] }

// text returns the word, operator or symbol at an index, and "" for any other token.
func (s *scanner) text(i int) string {
	if i < 0 || i >= len(s.tokens) {
		return ""
	}
	switch t := s.tokens[i]; t.Kind {
	case parse.TokenWord, parse.TokenOperator, parse.TokenSymbol:
		return t.Text
	}
	return ""
}

func (s *scanner) advance(i int) {
	t, text, depth := s.tokens[i], s.text(i), len(s.frames)-1
	switch {
	case t.Kind == parse.TokenPiece:
		s.isJournal = true
	case text == "(":
		s.frames = append(s.frames, frame{opener: s.text(i - 1)})
	case text == "[":
		s.frames = append(s.frames, frame{opener: text})
	case (text == ")" || text == "]") && depth > 0:
		s.frames = s.frames[:depth]
	case text == ",":
		s.top().item++
	case slices.Contains(clauseWords, text):
		s.top().clause, s.top().item = text, 0
		s.inserts = s.inserts || text == "into"
	case depth == 1 && s.frames[0].clause == "into":
		s.columns = append(s.columns, t.Text)
	}
}

// slotOf returns the slot of the reference at an index, and its takesCode.
func (s *scanner) slotOf(i int) (_ slot, takesCode bool) {
	f, depth := s.top(), len(s.frames)-1
	before, after := s.text(i-1), s.text(i+1)
	isOperator := func(i int) bool { return i >= 0 && s.tokens[i].Kind == parse.TokenOperator }
	// isWhole is true if the reference is a whole item of a list.
	isWhole := among(before, "( , select =>") && (s.tokens[i+1].Kind == parse.TokenEnd ||
		among(after, ") , as from where union on returning"))
	isArgument := isWhole && f.clause == ""
	isInserted := isWhole && s.inserts && (depth == 0 && f.clause == "select" ||
		depth == 1 && s.frames[0].clause == "values" && f.clause == "")
	cast := ""
	if after == "::" && (!isOperator(i-1) || among(before, "|| "+comparisons)) ||
		after == "as" && isArgument && f.opener == "cast" {
		cast = s.text(i + 2)
	}
	switch {
	case s.isJournal && depth == 0, f.opener == "read_csv",
		isArgument && among(f.opener, "statement account_statement balance") && f.item == 0:
		return slotField, true
	case isInserted:
		return slotCopied, f.item < len(s.columns) && s.columns[f.item] == "date"
	case among(cast, "text varchar"), isArgument && among(f.opener, "concat concat_ws format"),
		before == "||" && (!isOperator(i+1) || among(after, "|| "+comparisons)),
		after == "||" && (!isOperator(i-1) || among(before, comparisons)):
		return slotCopied, false
	case among(before, "= == <> != like ilike glob") && !isOperator(i+1) && !s.isNumber(i-2),
		isArgument && f.opener == "in" && !s.isListOfNumber(i):
		return slotEqual, true
	}
	isCompared := among(before, "of between and date timestamp "+comparisons) && !isOperator(i+1) ||
		among(after, comparisons) && !isOperator(i-1)
	// The functions in FROM are reports, which take dates.
	isReported := isArgument && depth > 0 && s.frames[depth-1].clause == "from"
	return slotOpen, isCompared || isReported || among(cast, "date timestamp timestamptz")
}

const comparisons = "= == <> != < <= > >="

// isNumber reports whether the token at an index is a number, or a variable that may become one.
func (s *scanner) isNumber(i int) bool {
	return i >= 0 && slices.Contains(
		[]parse.Kind{parse.TokenInteger, parse.TokenDecimal, parse.TokenParam}, s.tokens[i].Kind)
}

// isListOfNumber reports whether the list of IN that contains an index follows a number.
func (s *scanner) isListOfNumber(i int) bool {
	for s.text(i) != "in" {
		i--
	}
	return s.isNumber(i-1) || s.text(i-1) == "not" && s.isNumber(i-2)
}

// among reports whether a word is in a list that spaces separate.
func among(word, list string) bool {
	return word != "" && strings.Contains(" "+list+" ", " "+word+" ")
}
