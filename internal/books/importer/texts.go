package importer

import (
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"strings"
	"unicode/utf8"

	"juno/internal/books/imports"
	"juno/internal/command/journal"
)

// wording is a memo, or the text of a row, as the two are compared.
type wording struct {
	// words is sorted. numbers has the words that are numbers, without leading zeros.
	words, numbers []string
}

var (
	chequeWords  = strings.Fields("cheque check chk chq chèque scheck assegno")
	depositWords = strings.Fields("deposit lodgement remise einreichung scheckeinreichung")
	batchWords   = strings.Fields("batch bulk payroll salaries wages sammler sammelüberweisung " +
		"gehälter löhne salaires")
	chargeWords = strings.Fields("fee fees charge charges interest commission gebühr gebühren " +
		"entgelt zinsen frais")
)

// newWording takes a result of wordsOf.
func newWording(words string) *wording {
	w := &wording{words: make([]string, 0, strings.Count(words, " "))}
	for word := range strings.FieldsSeq(words) {
		if isNumber(word) {
			word = word[min(len(word)-len(strings.TrimLeft(word, "0")), len(word)-1):]
			w.numbers = append(w.numbers, word)
		}
		w.words = append(w.words, word)
	}
	slices.Sort(w.words)
	w.words = slices.Compact(w.words)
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

func (w *wording) has(word string) bool {
	_, found := slices.BinarySearch(w.words, word)
	return found
}

func (w *wording) hasAll(words []string) bool {
	return !slices.ContainsFunc(words, func(word string) bool { return !w.has(word) })
}

// says reports whether the text has a word that is not there by chance.
func (w *wording) says() bool {
	return slices.ContainsFunc(w.words, func(word string) bool {
		return len(word) >= 3 && utf8.RuneCountInString(word) > 1 && !isYear(word)
	})
}

func isYear(word string) bool { return len(word) == 4 && "2000" <= word && word < "2100" }

// agrees reports whether one text has all words of the other, or both name the same document. One
// shared word is not enough: "Rent January" is not "Rent February".
func (w *wording) agrees(other *wording) bool {
	return w.hasAll(other.words) && other.says() || other.hasAll(w.words) && w.says() ||
		w.sharesNumber(other)
}

func (w *wording) differs(other *wording) bool {
	return w.says() && other.says() && !w.agrees(other)
}

// sharedWords counts the words of both texts that may be part of the other party's name.
func (w *wording) sharedWords(other *wording) (n int) {
	for _, word := range w.words {
		if other.hasName(word) {
			n++
		}
	}
	return n
}

func (w *wording) hasName(word string) bool {
	return len(word) >= 3 && w.has(word) && !isYear(word) && !imports.IsFiller(word)
}

// hasOtherNames reports whether each text has a word without digits that the other lacks.
func (w *wording) hasOtherNames(other *wording) bool {
	lacks := func(a, b *wording) bool {
		return slices.ContainsFunc(a.words, func(word string) bool {
			return a.hasName(word) && !b.has(word) && !strings.ContainsAny(word, "0123456789")
		})
	}
	return lacks(w, other) && lacks(other, w)
}

// sharesNumber reports whether both texts have a number such as that of an invoice or a cheque, and
// one of them has all numbers of the other.
func (w *wording) sharesNumber(other *wording) bool {
	return slices.ContainsFunc(w.numbers, func(n string) bool {
		return len(n) >= 3 && other.has(n) && (!isYear(n) || w.isCheque() && other.isCheque())
	}) && (w.hasAll(other.numbers) || other.hasAll(w.numbers))
}

// textCandidatesMax is how many entries with one of its words a row is compared with.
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
			key := strings.Join(it.text.words, " ")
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
		if same := equal[strings.Join(l.wording().words, " ")]; same != nil && l.item == nil {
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
	agree := func(l *line, it *item) bool { return l.parsed.agrees(it.text) }
	b.pairWords(described, days, days, agree, byText)
	b.pairWords(described, anyDays, days, agree, byText)
	b.pairNames(slices.DeleteFunc(described, func(it *item) bool {
		return it.line != nil || it.Source != "" || it.Day > last
	}), days)
}

// pairNames pairs by shared words. They prove nothing, but tell equal payments apart better than
// their dates do. A word of most rows, such as "dues", tells less than another.
func (b *bucket) pairNames(items []*item, days int) {
	if len(items) == 0 {
		return
	}
	rowsWith := map[string]int{}
	for _, l := range b.lines {
		for _, word := range l.parsed.words {
			rowsWith[word]++
		}
	}
	for shared := nameWordsShared; shared > 0; shared-- {
		for _, rowsMax := range []int{len(b.lines) / 2, len(b.lines)} {
			b.pairWords(items, days, days, func(l *line, it *item) bool {
				rare := func(w string) bool { return it.text.hasName(w) && rowsWith[w] <= rowsMax }
				return l.parsed.sharedWords(it.text) >= shared &&
					slices.ContainsFunc(l.parsed.words, rare) &&
					(shared > 1 || !imports.Conflict(l.words[:l.described], it.Memo))
			}, nil)
		}
	}
}

// pairWords gives each free row the oldest entry that fits it, within some days around it.
func (b *bucket) pairWords(
	items []*item, before, after int, fits func(*line, *item) bool, why *reason,
) {
	q := queues[string]{}
	for _, it := range items {
		for i := 0; it.line == nil && i < len(it.text.words); i++ {
			// A monthly payment before the first statement is probably cleared, whatever its text.
			if word := it.text.words[i]; !it.presumed || before == after || isNumber(word) {
				q[word] = append(q[word], it)
			}
		}
	}
	for _, l := range b.lines {
		if l.item != nil || len(q) == 0 {
			continue
		}
		var best *item
		for _, word := range l.wording().words {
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

func shortHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return base64.RawURLEncoding.EncodeToString(sum[:6])
}
