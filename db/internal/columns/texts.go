package columns

// textList collects a column of texts. It is encoded as the list marks, which has a number for each
// row, followed by the bytes. For example, the texts "ab", "ab" and "c" have the marks 3, 0 and 2,
// and the bytes "abc".
type textList struct {
	marks []int64 // for each row: 0 if it repeats the previous text, else its length plus 1
	bytes []byte
	last  int // where the last text begins
}

func (l *textList) add(text string) {
	if text == string(l.bytes[l.last:]) {
		l.marks = append(l.marks, 0)
		return
	}
	l.marks, l.last = append(l.marks, int64(len(text))+1), len(l.bytes)
	l.bytes = append(l.bytes, text...)
}

func (l *textList) reset() { *l = textList{marks: l.marks[:0], bytes: l.bytes[:0]} }

// decode fills t with the n texts of the section b. t keeps referring to the bytes of b.
func (t *Texts) decode(b []byte, n int, scratch *[]int64) (err error) {
	t.Starts, t.Ends = resize(t.Starts, n), resize(t.Ends, n)
	// The marks are decoded into t.Ends, and turned into offsets in place below.
	if t.Bytes, err = decodeInts(t.Ends, b, scratch); err != nil {
		return err
	}
	if len(t.Bytes) == 0 {
		clear(t.Starts)
		clear(t.Ends)
		return nil
	}
	var start, end uint64
	starts, ends := t.Starts[:n], t.Ends[:n]
	for i, mark := range ends {
		if mark != 0 {
			start, end = end, end+uint64(mark)-1
		}
		starts[i], ends[i] = uint32(start), uint32(end)
	}
	if end != uint64(len(t.Bytes)) {
		return errMalformed
	}
	return nil
}

// either fills t with the text of first for each row, or with the text of second where the first is
// empty. It overwrites the bytes of t.
func (t *Texts) either(first, second *Texts) {
	n := len(first.Starts)
	t.Bytes, t.Starts, t.Ends = t.Bytes[:0], resize(t.Starts, n), resize(t.Ends, n)
	// For each source, last records the range of the text that was copied last, and its position in
	// t. Rows that share a text go on sharing it, so t is no larger than both sources together.
	var last [2]struct{ start, end, now uint32 }
	for i := range n {
		from, l := first, &last[0]
		if first.Starts[i] == first.Ends[i] {
			from, l = second, &last[1]
		}
		if l.start != from.Starts[i] || l.end != from.Ends[i] {
			l.start, l.end, l.now = from.Starts[i], from.Ends[i], uint32(len(t.Bytes))
			t.Bytes = append(t.Bytes, from.At(i)...)
		}
		t.Starts[i], t.Ends[i] = l.now, l.now+l.end-l.start
	}
}

func (t *Texts) memory() int { return 4 * (cap(t.Starts) + cap(t.Ends)) }
