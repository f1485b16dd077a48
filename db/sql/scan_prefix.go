package sql

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"juno/db/internal/books"
)

// keyPrefix is the prefix of all keys that a pattern can match. If case is ignored, those keys lie
// in many ranges, one for each spelling: ILIKE 'ab%' has AB, Ab, aB and ab. A scan covers all of
// them, and skips from a key without the prefix to the next spelling, so it need not visit every
// range.
type keyPrefix struct {
	folding folding
	text    string // folded, and valid UTF-8
}

// keyRange bounds a key: [nameFrom, nameTo). An empty text is no bound.
type keyRange struct {
	nameFrom, nameTo string
	prefix           keyPrefix // set only if the prefix has several spellings
}

// encode returns the prefix as a SQL text, the value of a bound: a digit for the folding, and then
// the text.
func (p keyPrefix) encode() string { return string('0'+rune(p.folding)) + p.text }

func decodeKeyPrefix(s string) keyPrefix {
	if s == "" {
		return keyPrefix{}
	}
	return keyPrefix{folding(s[0] - '0'), s[1:]}
}

// isOrderedKey reports whether the rows come in the order of a column that scans can bound.
func (t *tableInfo) isOrderedKey(column int) bool {
	c := &t.columns[column]
	return c.push == pushName && len(t.order) > 0 && t.order[0] == c.name
}

// takesPrefix reports whether the planner can count on a prefix of a column to narrow a scan. If it
// does, so does a range. The column reference of transfers does not qualify. It may show a label,
// which programs and the prototype's commands give to a single transfer. The ordered index of
// references has no labels, so a range narrows that scan only if the ledger has few.
func (t *tableInfo) takesPrefix(column int) bool {
	push := t.columns[column].push
	return t.isOrderedKey(column) || push == pushAccount && t.name == "postings" ||
		push == pushReference && t.name != "transfers" || push == pushName && t.reorders
}

// appendSpellings appends the runes that fold to r, ascending.
func (f folding) appendSpellings(all []rune, r rune) []rune {
	if f <= foldCase || r < 'a' || r > 'z' {
		return append(all, r)
	}
	all = append(all, r-'a'+'A', r)
	switch {
	case f != foldUnicode:
	case r == 'i':
		all = append(all, 'İ', 'ı')
	case r == 'k':
		all = append(all, '\u212a') // the Kelvin sign
	case r == 's':
		all = append(all, 'ſ')
	}
	return all
}

// spellingsMax is how many runes fold to one.
const spellingsMax = 4

// spell returns the first or the last spelling of a folded text.
func (f folding) spell(text string, last bool) string {
	return strings.Map(func(r rune) rune {
		all := f.appendSpellings(make([]rune, 0, spellingsMax), r)
		if last {
			return all[len(all)-1]
		}
		return all[0]
	}, text)
}

// follow reports whether a key has the prefix. If not, next is the first spelling after the key,
// and empty if there is none. For the prefix ab in any case, the key "Ac" gives "aB".
func (p keyPrefix) follow(key string) (has bool, next string) {
	// last is the latest point at which a spelling can leave the key upward: the first inKey bytes
	// of the key, then the rune r, and then p.text from inText on. inKey is -1 while there is no
	// such point.
	var last struct { // the last position at which a later spelling branches off
		inKey, inText int
		r             rune
	}
	last.inKey = -1
	at := 0
	// Match the key rune by rune. at is the length matched so far, so the empty case below means
	// that this rune has matched. On a mismatch, the next spelling branches off at last, and
	// continues with the lowest spelling of the rest.
	for i, r := range p.text {
		start := at
		for _, spelling := range p.folding.appendSpellings(make([]rune, 0, spellingsMax), r) {
			if strings.HasPrefix(key[start:], string(spelling)) {
				at += utf8.RuneLen(spelling)
			} else if string(spelling) > key[start:] {
				last.inKey, last.inText, last.r = start, i+utf8.RuneLen(r), spelling
				break
			}
		}
		switch {
		case at > start:
		case last.inKey < 0:
			return false, ""
		default:
			rest := p.folding.spell(p.text[last.inText:], false)
			return false, key[:last.inKey] + string(last.r) + rest
		}
	}
	return true, ""
}

// narrowPrefix bounds the ordered key by the spellings of a prefix.
func (s *keyRange) narrowPrefix(p keyPrefix) {
	if p.text == "" {
		return
	}
	first, last := p.folding.spell(p.text, false), p.folding.spell(p.text, true)
	s.narrowName('g', first)
	s.narrowName('<', books.PrefixEnd(last))
	if first != last && len(p.text) > len(s.prefix.text) {
		s.prefix = p
	}
}

// keysFrom returns the range of the ordered key that the conditions leave from a key on.
func (s *scan) keysFrom(from string) books.Keys {
	if s.name != "" {
		return books.Only(s.name)
	}
	return books.Keys{From: from, To: s.nameTo}
}

// firstWithPrefix returns the first key at or after from that has the prefix, or "" if there is
// none. The function first returns the first key of a range.
func (s *scan) firstWithPrefix(
	from string, first func(books.Keys) (string, error),
) (string, error) {
	for from != "" {
		key, err := first(s.keysFrom(from))
		if err = cmp.Or(err, s.run.tick()); key == "" || err != nil {
			return "", err
		}
		has, next := s.prefix.follow(key)
		if from = next; has {
			return key, nil
		}
	}
	return "", nil
}

// skipper is a Cursor that can continue at a later key, which is cheaper than opening another.
type skipper interface{ SkipTo(key string) }

// byPrefix opens the scan of a table with an ordered key. open reads from a key up to s.nameTo.
func byPrefix[R any](
	s *scan, key func(*R) string, open func(from string) (Cursor[R], error),
) (Cursor[R], error) {
	rows, err := open(s.nameFrom)
	if err != nil || s.prefix.text == "" || s.name != "" {
		return rows, err
	}
	return &prefixRows[R]{rows: rows, run: s.run, prefix: s.prefix, key: key, open: open}, nil
}

// prefixRows returns the rows whose keys have a prefix.
type prefixRows[R any] struct {
	rows   Cursor[R]
	run    *run
	prefix keyPrefix
	from   string // where it has skipped to; a source may return rows before that again
	key    func(*R) string
	open   func(from string) (Cursor[R], error)
}

// Next implements Cursor.
func (c *prefixRows[R]) Next() (*R, error) {
	for {
		row, err := c.rows.Next()
		if row == nil || err != nil {
			return nil, err
		}
		if key := c.key(row); key >= c.from {
			has, next := c.prefix.follow(key)
			if has {
				return row, nil
			}
			if next == "" {
				return nil, nil
			}
			if err := c.skipTo(next); err != nil {
				return nil, err
			}
		}
	}
}

func (c *prefixRows[R]) skipTo(key string) error {
	c.from = key
	if s, ok := c.rows.(skipper); ok {
		s.SkipTo(key)
		return c.run.tick()
	}
	rows, err := c.open(key)
	if err != nil {
		return err
	}
	c.rows.Close()
	c.rows = rows
	return c.run.tick()
}

// Close implements Cursor.
func (c *prefixRows[R]) Close() { c.rows.Close() }
