package importer

import (
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"strings"
	"unicode/utf8"

	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// wording is a memo, or the text of a row, in the form in which the two are compared: as a sorted
// set of words.
type wording struct {
	imports.Words
	numbers []string // the words that are numbers, without leading zeros
}

var (
	chequeWords  = strings.Fields("cheque check chk chq chèque scheck assegno")
	depositWords = strings.Fields("deposit lodgement remise einreichung scheckeinreichung")
	batchWords   = strings.Fields("batch bulk payroll salaries wages sammler sammelüberweisung " +
		"gehälter löhne salaires")
	chargeWords = strings.Fields("fee fees charge charges interest commission gebühr gebühren " +
		"entgelt zinsen frais")
)

// newWording returns the wording of words, which is a result of wordsOf.
func newWording(words string) *wording {
	w := &wording{Words: make([]string, 0, strings.Count(words, " "))}
	for word := range strings.FieldsSeq(words) {
		if isNumber(word) {
			// Drop the leading zeros, but keep one digit.
			word = word[min(len(word)-len(strings.TrimLeft(word, "0")), len(word)-1):]
			w.numbers = append(w.numbers, word)
		}
		w.Words = append(w.Words, word)
	}
	slices.Sort(w.Words)
	w.Words = slices.Compact(w.Words)
	return w
}

func isNumber(word string) bool {
	return !strings.ContainsFunc(word, func(r rune) bool { return r < '0' || r > '9' })
}

func (it *item) wording() *wording {
	if it.text == nil {
		it.text = newWording(wordsOf(it.Memo))
	}
	return it.text
}

func (l *line) wording() *wording {
	if l.parsed == nil {
		l.parsed = newWording(l.words[:l.described])
	}
	return l.parsed
}

func (w *wording) hasAll(words []string) bool {
	return !slices.ContainsFunc(words, func(word string) bool { return !w.Has(word) })
}

// says reports whether the text has a significant word: one of at least three bytes and two
// characters that is no year. Counting bytes admits words of two characters in scripts such as
// Chinese.
func (w *wording) says() bool {
	return slices.ContainsFunc(w.Words, func(word string) bool {
		return len(word) >= 3 && utf8.RuneCountInString(word) > 1 && !imports.IsYear(word)
	})
}

// agrees reports whether one text has all words of the other, or both name the same document. One
// shared word is not enough: "Rent January" is not "Rent February".
func (w *wording) agrees(other *wording) bool {
	return w.hasAll(other.Words) && other.says() || other.hasAll(w.Words) && w.says() ||
		w.sharesNumber(other)
}

// sharedNames returns the words of both texts that may be part of the other party's name.
func (l *line) sharedNames(it *item) []string {
	return l.wording().SharedNames(it.wording().Words)
}

// conflicts reports whether the texts describe different payments of one kind, as "Rent January"
// and "Rent February" do.
func (l *line) conflicts(it *item) bool { return imports.Conflict(l.words[:l.described], it.Memo) }

// sharesNumber reports whether both texts have the same document number, such as an invoice's or a
// cheque's, and one of them has all numbers of the other. A document number has at least three
// digits, and looks like a year only if both texts are cheques.
func (w *wording) sharesNumber(other *wording) bool {
	return slices.ContainsFunc(w.numbers, func(n string) bool {
		return len(n) >= 3 && other.Has(n) &&
			(!imports.IsYear(n) || w.isCheque() && other.isCheque())
	}) && (w.hasAll(other.numbers) || other.hasAll(w.numbers))
}

// textCandidatesMax bounds the entries with which a row is compared for each of its words, or in
// one search by amount, so that many equal payments do not take quadratic time.
const textCandidatesMax = 16

// nameWordsShared is the most shared words that count in the choice among equal payments.
const nameWordsShared = 3

// pairTexts pairs the rows and entries whose texts agree: equal texts first, and near dates first.
// An open item can be any number of days before its row. last is the last day of the file.
func (b *bucket) pairTexts(days int, last journal.Date) {
	equal := map[string]*bucket{}
	var described []*item
	for _, it := range b.items {
		if it.line == nil && it.Memo != "" && it.wording().says() {
			key := strings.Join(it.text.Words, " ")
			if equal[key] == nil {
				equal[key] = new(bucket)
			}
			equal[key].items, described = append(equal[key].items, it), append(described, it)
		}
	}
	if len(described) == 0 {
		return
	}
	for _, l := range b.lines {
		if same := equal[strings.Join(l.wording().Words, " ")]; same != nil && l.item == nil {
			same.lines = append(same.lines, l)
		}
	}
	for _, same := range equal {
		pairNear(same.lines, same.items, days)
		for _, l := range same.lines {
			if l.item != nil {
				l.prove(l.item, byText)
			}
		}
	}
	// Then pair the texts that merely agree, in three passes. The first takes near entries. The
	// second reaches back any number of days, but skips the entries that may have cleared while
	// statements were missing. The third includes them.
	agree := func(l *line, it *item) bool { return l.parsed.agrees(it.text) }
	b.pairWords(described, days, days, agree, byText)
	recent := func(l *line, it *item) bool { return !it.beforeGap && agree(l, it) }
	b.pairWords(described, anyDays, days, recent, byText)
	b.pairWords(described, anyDays, days, agree, byText)
	b.pairNames(slices.DeleteFunc(described, func(it *item) bool {
		return it.line != nil || it.Source != "" || it.Day > last
	}), days)
}

// pairNames pairs near rows and items by the words that they share, the most words first. Shared
// words prove nothing, so the pairs get no reason, but they distinguish equal payments better than
// their dates do. A word that most rows have, such as "dues", counts less than a rare one.
func (b *bucket) pairNames(items []*item, days int) {
	if len(items) == 0 {
		return
	}
	rowsWith := map[string]int{}
	for _, l := range b.lines {
		for _, word := range l.parsed.Words {
			rowsWith[word]++
		}
	}
	for shared := nameWordsShared; shared > 0; shared-- {
		for _, rowsMax := range []int{len(b.lines) / 2, len(b.lines)} {
			rare := func(word string) bool { return rowsWith[word] <= rowsMax }
			b.pairWords(items, days, days, func(l *line, it *item) bool {
				names := l.sharedNames(it)
				return len(names) >= shared && slices.ContainsFunc(names, rare) && !l.conflicts(it)
			}, nil)
		}
	}
}

// pairWords gives each free row the oldest entry that shares a word with it and fits it. The entry
// may be up to before days before the row, and up to after days after it. before equals after in a
// search among near entries, and is larger in a search among distant ones.
func (b *bucket) pairWords(
	items []*item, before, after int, fits func(*line, *item) bool, why *reason,
) {
	q := queues[string]{}
	for _, it := range items {
		for i := 0; it.line == nil && i < len(it.text.Words); i++ {
			// A monthly payment before the first statement is probably cleared, whatever its text.
			// So a search among distant entries takes a presumed item only if it is a cheque and
			// shares a number.
			if word := it.text.Words[i]; !it.presumed || before == after || isNumber(word) {
				q[word] = append(q[word], it)
			}
		}
	}
	for _, l := range b.lines {
		if l.item != nil || len(q) == 0 {
			continue
		}
		var best *item
		for _, word := range l.wording().Words {
			all := q.from(word, l.ordinal-before)
			for _, it := range all[:min(len(all), textCandidatesMax)] {
				if it.line == nil && it.ordinal <= l.ordinal+after &&
					(best == nil || it.ordinal < best.ordinal) && fits(l, it) &&
					(!it.presumed || before == after || it.text.isCheque()) {
					best = it
				}
			}
		}
		if best != nil {
			l.prove(best, why)
		}
	}
}

// wordsOf returns the runs of letters and digits of a text in lower case, with a blank after each.
func wordsOf(text string) string {
	var b strings.Builder
	b.Grow(len(text) + 1)
	for word := range strings.FieldsFuncSeq(strings.ToLower(text), imports.IsSeparator) {
		b.WriteString(word)
		b.WriteByte(' ')
	}
	return b.String()
}

// shortHash returns a hash of eight characters. Links and the references of moves store it, so it
// must not change.
func shortHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return base64.RawURLEncoding.EncodeToString(sum[:6])
}
