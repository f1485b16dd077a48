package vector

import (
	"math"
	"math/bits"
	"strings"
	"sync"
	"time"
	"unsafe"

	"juno/db/internal/columns"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// numbering writes a number to out for each of the given rows: out[r] for the row r. The number
// stands for the value of an expression, or is 1 or 0 for a condition.
type numbering func(rows []row, out *ids)

// memoEntriesMax is the number of cached integers beyond which byInteger empties its cache.
const memoEntriesMax = 1 << 17

// onlyColumn returns the column of an expression that reads exactly one.
func onlyColumn(e *tree.Expr) (columns.Column, bool) {
	set := uint64(uses(e))
	return columns.Column(bits.TrailingZeros64(set)), bits.OnesCount64(set) == 1
}

// hasFewValues reports whether an expression has so few distinct values that all are worth caching.
// It must read a single column: a name, the date, or only the day or hour of the commit time.
func (w *worker) hasFewValues(e *tree.Expr) bool {
	c, ok := onlyColumn(e)
	return ok && (coded.Has(c) || c == columns.Date ||
		c == columns.CommittedAt && w.grain(e) > 1)
}

// repeats reports whether an expression reads a single column of codes or integers, by which
// memoized can cache its results.
func repeats(e *tree.Expr) bool {
	c, ok := onlyColumn(e)
	return ok && !textual.Has(c)
}

// memoized returns a numbering that applies compute to many rows. compute must depend on the value
// of e alone. It is not called again for a row that is known to have the value of an earlier row.
func (w *worker) memoized(e *tree.Expr, compute func(row) uint32) numbering {
	// An expression of one textual column is cached by its recent texts. One of several columns is
	// not cached.
	switch c, _ := onlyColumn(e); {
	case !repeats(e) && bits.OnesCount64(uint64(uses(e))) == 1:
		return w.byText(c, compute)
	case !repeats(e):
		return func(rows []row, out *ids) {
			for _, r := range rows {
				out[r] = compute(r)
			}
		}
	case c >= firstCell:
		return w.byCell(c, compute)
	case coded.Has(c):
		return w.byCode(c, compute)
	case c == columns.CommittedAt:
		return w.byPeriod(c, w.grain(e), compute)
	case c == columns.LogIndex:
		return w.byPeriod(c, 1, compute)
	default:
		return w.byInteger(c, compute)
	}
}

// byCode caches the results by the code of a coded column.
func (w *worker) byCode(c columns.Column, compute func(row) uint32) numbering {
	// known has the result for each code plus one, or 0 if it is not computed yet.
	known := grown[uint32](w, nil, w.scan.Dictionary(c).Len())
	return func(rows []row, out *ids) {
		codes := w.codes[c]
		for _, r := range rows {
			n := known[codes[r]]
			if n == 0 {
				n = compute(r) + 1
				known[codes[r]] = n
			}
			out[r] = n - 1
		}
	}
}

// byText remembers recentTexts texts, each of at most recentTextBytes bytes.
const recentTexts, recentTextBytes = 64, 23

// byText caches the results for recent texts, because the postings of an entry share their texts,
// and tags have few.
func (w *worker) byText(c columns.Column, compute func(row) uint32) numbering {
	var recent [recentTexts]struct {
		text   [recentTextBytes]byte
		length uint8 // the length of text plus one; 0 for an empty slot
		number uint32
	}
	w.take(int(unsafe.Sizeof(recent)))
	return func(rows []row, out *ids) {
		for _, r := range rows {
			text, slot := w.text(c, r), 0
			if len(text) > recentTextBytes {
				out[r] = compute(r)
				continue
			} else if text != "" {
				// This is a cheap hash. A collision only causes another call of compute.
				slot = len(text) + int(text[len(text)-1]) + 5*int(text[len(text)/2])
			}
			known := &recent[slot%recentTexts]
			if int(known.length) != len(text)+1 || string(known.text[:len(text)]) != text {
				known.number, known.length = compute(r), uint8(copy(known.text[:], text)+1)
			}
			out[r] = known.number
		}
	}
}

// byPeriod caches only the result for the last period of grain milliseconds (see periodOf), which
// suffices for a column that never decreases. With a grain of 1, a period is a single integer.
func (w *worker) byPeriod(c columns.Column, grain int64, compute func(row) uint32) numbering {
	var from, to int64
	var number uint32
	return func(rows []row, out *ids) {
		ints := w.ints[c]
		for _, r := range rows {
			if n := ints[r]; n < from || n >= to {
				number = compute(r)
				from, to = periodOf(n, grain, w.env.Zone)
			}
			out[r] = number
		}
	}
}

// periodOf returns the range of milliseconds [from, to) around t in which neither the time in UTC
// nor the local time in a zone crosses a multiple of grain, and the zone's offset stays the same.
// With a grain of one day and a zone two hours ahead of UTC, a day in UTC has two such periods:
// before 22:00, and from then on.
func periodOf(t, grain int64, zone *time.Location) (from, to int64) {
	if grain == 1 {
		return t, t + 1
	}
	local := time.UnixMilli(t).In(zone)
	_, offset := local.Zone()
	inUTC, inZone := t%grain, ((t+1000*int64(offset))%grain+grain)%grain
	from, to = t-min(inUTC, inZone), t+grain-max(inUTC, inZone)
	start, end := local.ZoneBounds()
	if !start.IsZero() {
		from = max(from, start.UnixMilli())
	}
	if !end.IsZero() {
		to = min(to, end.UnixMilli())
	}
	return from, to
}

// byInteger caches the results by the integer of a column. For amounts, the cache holds only for
// one scale.
func (w *worker) byInteger(c columns.Column, compute func(row) uint32) numbering {
	known, scale, charged := map[int64]uint32{}, 0, 0
	return func(rows []row, out *ids) {
		if c == columns.Amount && scale != w.scale || len(known) > memoEntriesMax {
			clear(known)
			scale = w.scale
		}
		// last is the integer of the previous row, whose result is reused without a look at the
		// map.
		ints, hasLast, last, number := w.ints[c], false, int64(0), uint32(0)
		for _, r := range rows {
			if c == columns.Amount && w.isExact(r) {
				out[r] = compute(r)
				continue
			}
			if n := ints[r]; n != last || !hasLast {
				if number, hasLast = known[n]; !hasLast {
					number, hasLast = compute(r), true
					known[n] = number
				}
				last = n
			}
			out[r] = number
		}
		if len(known) > charged {
			w.take((len(known) - charged) * entryBytes)
			charged = len(known)
		}
	}
}

// domain numbers the distinct values of an expression, in the same way for all workers.
type domain struct {
	// dictionary is set if the expression is a coded column. Its codes serve as the numbers, and
	// the other fields are unused.
	dictionary columns.Dictionary

	mu sync.Mutex // guards what follows while the workers run
	// values numbers the values, as appendValue writes them.
	values columns.Names
	// numerics has the same values without trailing zeros, if the type is numeric. It shows when
	// 1.0 and 1.00 both occur.
	numerics columns.Names
	buffer   []byte
	// class is the class of all values that are not NULL.
	class types.Class
}

func (d *domain) value(n uint32) types.Value {
	if d.dictionary != nil {
		return textOf(d.dictionary.Text(n))
	}
	return parseValue(d.values.Text(n))
}

// number returns the number of a value. It gives up on equal values that look different, because
// their group would show whichever came first.
func (d *domain) number(w *worker, t types.Type, v types.Value) uint32 {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.class == types.Null {
		d.class = v.Class
	}
	if !v.IsNull() && v.Class != d.class || v.Float == 0 && math.Signbit(v.Float) {
		check(errClass)
	}
	d.buffer = appendValue(d.buffer[:0], v)
	text, next := stringOf(d.buffer), uint32(d.values.Len())
	before := d.values.Bytes() + d.numerics.Bytes()
	if n := d.values.Add(text); n != next {
		return n
	}
	if v.Class == types.String {
		text = withoutZeros(text)
	}
	if t == types.Numeric && d.numerics.Add(text) != next {
		check(errAmbiguous)
	}
	// Give up before the texts outgrow the 32-bit offsets of columns.Names.
	if before > math.MaxInt32 {
		check(errMemory)
	}
	w.take(d.values.Bytes() + d.numerics.Bytes() - before)
	return next
}

// numbered compiles an expression to the numbers of its values, and returns the domain that has the
// value of each number.
func (w *worker) numbered(e *tree.Expr) (numbering, *domain) {
	c, bare := columnOf(e)
	if bare && coded.Has(c) {
		return func(rows []row, out *ids) {
			codes := w.codes[c]
			if len(rows) == len(codes) {
				copy(out[:], codes)
				return
			}
			for _, r := range rows {
				out[r] = codes[r]
			}
		}, &domain{dictionary: w.scan.Dictionary(c)}
	}
	w.mu.Lock()
	d := w.domains[e]
	if d == nil {
		d = &domain{}
		w.domains[e] = d
	}
	w.mu.Unlock()
	value := w.forMemo(e)
	return w.memoized(e, func(r row) uint32 { return d.number(w, e.Type, value(r)) }), d
}

// forMemo compiles an expression whose results memoized will remember. An expression with few
// values needs no second cache inside it.
func (w *worker) forMemo(e *tree.Expr) scalar {
	if w.hasFewValues(e) {
		return w.plain(e)
	}
	return w.scalar(e)
}

// withoutZeros returns a decimal number without the zeros that end its fraction.
func withoutZeros(text string) string {
	if !strings.Contains(text, ".") {
		return text
	}
	return strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
}
