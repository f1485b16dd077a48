package sql

import (
	"cmp"
	"math"

	"juno"
	"juno/db/internal/execute"
	"juno/internal/command/journal"
	"juno/internal/sql/native"
	"juno/internal/sql/types"
)

// scanOf turns the bounds of a request into a scan of a table.
func (r *run) scanOf(t *tableInfo, q *execute.Request) (*scan, error) {
	if r.awaited && r.mayDiffer(t, q.Columns) {
		return nil, r.lacks()
	}
	s := &scan{run: r, at: r.presentOf(t), ofLog: t.ofLog(), needs: t.needsOf(q.Columns)}
	// AS OF is applied first, because the range of the log ends at that moment.
	for _, b := range q.Bounds {
		if t.columns[b.Column].push == pushAsOf {
			if err := s.setMoment(r, b.Value); err != nil {
				return nil, err
			}
		}
	}
	s.page = q.Page
	s.Range = Range{From: 1, To: s.at + 1, Descending: q.Descending, RowsHint: q.Limit}
	if q.Limit > 0 && s.ofLog {
		s.Stored = t.stored(q.Columns)
	}
	if q.RetainedOnly && s.ofLog && !r.awaited {
		s.From = max(s.From, r.first)
	}
	for _, b := range q.Bounds {
		if b.Operator == execute.HasTag {
			s.narrowTag(b.Key, b.Value)
		} else if err := s.narrow(&t.columns[b.Column], b.Operator, b.Value); err != nil {
			return nil, err
		}
	}
	err := s.wants(r)
	if s.From >= s.To && s.at > 0 {
		s.none = true // no entry meets the conditions on index or time
	}
	return s, err
}

// wants compares the range of the log that the conditions leave with the range that is held. An
// answer must not look as if nothing had happened before the held entries. Suppose that they begin
// at 100:
//   - log_index >= 50 and log_index < 80 explicitly ask for missing entries, and are refused.
//   - Without a condition, or with log_index < 200, the scan is cut to begin at 100, and the answer
//     records that it lacks entries.
func (s *scan) wants(r *run) error {
	if s.From >= min(s.To, r.first) || !s.ofLog {
		return nil
	}
	// s.low and s.high say that a condition set the lower or the upper bound. The request is
	// explicit if a lower bound precedes the held entries, or an upper bound leaves none of them.
	if s.low || s.high && s.To <= r.first {
		return r.lacks()
	}
	s.From = min(s.To, r.first)
	if s.cut = true; s.Descending && s.From < s.To {
		return nil // a scan from the newest entry may stop before it gets that far
	}
	return r.lack()
}

// setMoment sets the index at which the table is read from the value of as_of.
func (s *scan) setMoment(r *run, v types.Value) error {
	switch v.Class {
	case types.Integer:
		at, err := r.heldIndex(v.Int)
		s.at = at
		return err
	case types.Null:
		return refuse("", "AS OF NULL is no moment: %s", r.held())
	}
	return refuse("AS OF TIMESTAMP '…' takes a time", "AS OF %.40q: not a log index",
		native.Text(v))
}

// narrow applies one bound to the scan. In op, 'l' stands for <= and 'g' for >=.
func (s *scan) narrow(c *columnInfo, op byte, v types.Value) error {
	// The two empty cases do nothing. The first is AS OF, which scanOf has already applied. The
	// second is a value that the last three cases cannot use, because it is no integer or is
	// negative.
	switch {
	case c.push == pushAsOf:
	case c.push == pushArg:
		return s.setArgument(c, v)
	case op == execute.NotNull:
		s.rare = true
	case v.IsNull():
		s.none = true // nothing is equal to NULL, or less, or more
	case c.push == pushTime:
		return s.narrowTime(s.run, op, v)
	case c.push == pushIndex, c.push == pushPlaced:
		s.narrowIndex(op, v)
	case c.push == pushCovers:
		s.narrowCovers(v)
	case v.Class == types.String && op == execute.EitherEquals:
		s.narrowText(pushParty, '=', v.Text)
	case v.Class == types.String:
		s.narrowText(c.push, op, v.Text)
	case v.Class != types.Integer || v.Int < 0:
	case c.push == pushEntry && v.Int < math.MaxInt32:
		s.entries.Entry = int(v.Int) + 1
	case c.push == pushReverses:
		s.entries.Reverses = juno.Index(v.Int)
	// The column shows all ids from math.MaxInt64 on as that number, so it names no single request.
	case c.push == pushRequest && v.Int < math.MaxInt64:
		s.request = juno.RequestID(v.Int)
	}
	return nil
}

// narrowTag lets the index of tags narrow the scan by the first tag that a condition asks for.
func (s *scan) narrowTag(key string, v types.Value) {
	if s.tag.Key == "" && v.Class == types.String {
		s.tag = journal.Tag{Key: key, Value: v.Text}
	}
}

// narrowCovers sets the upper bound for the first entry that a proof covers. The bound is
// inclusive, also for <; the executor drops the rows that are equal.
func (s *scan) narrowCovers(v types.Value) {
	if v.Class != types.Integer {
		return
	}
	to := clampIndex(v.Int)
	if s.none = s.none || to == 0; s.coversTo == 0 || to < s.coversTo {
		s.coversTo = to
	}
}

// setArgument stores an argument of a table-valued function. NULL counts as not given.
func (s *scan) setArgument(c *columnInfo, v types.Value) error {
	// The hidden columns of the arguments are named argument1 to argument4.
	number := int(c.name[len(c.name)-1] - '1')
	a := &s.arguments[number]
	storage := v.Class
	switch {
	case storage == types.Null:
		a.null = true
		return nil
	case storage == types.Integer && c.kind.class != classText:
		*a = argument{value: v.Int, given: true}
		return nil
	case storage == types.String && c.kind.class == classText,
		storage == types.Blob && c.kind.class == classBlob:
		*a = argument{text: v.Text, given: true}
		return nil
	case storage == types.String && c.kind.class == classAny:
		if t, ok := parseInstant(native.Text(v)); ok {
			*a = argument{value: int64(t.upward()), time: true, given: true}
			return nil
		}
		return refuseAs("22007", instantHint, "argument %d: %.40q is neither an index nor a time",
			number+1, native.Text(v))
	}
	return refuse("", "argument %d: %.40q is not %s", number+1, native.Text(v), c.kind.class)
}

// narrowIndex bounds the range of the log by a log index.
func (s *scan) narrowIndex(op byte, v types.Value) {
	var low, high int64 // the first index that is >= the value, and the first that is > it
	switch v.Class {
	case types.Integer:
		low = v.Int
		high = low
		if high < math.MaxInt64 {
			high++
		}
	case types.Float:
		low = clamp(math.Ceil(v.Float))
		high = clamp(math.Floor(v.Float) + 1)
	default:
		return
	}
	s.bound(op, clampIndex(low), clampIndex(high))
}

// bound narrows the range of the log by an operator. low is the first index not below the compared
// value, and high is the first index above it.
func (s *scan) bound(op byte, low, high juno.Index) {
	s.low = s.low || op == '=' || op == '>' || op == 'g'
	s.high = s.high || op == '=' || op == '<' || op == 'l'
	switch op {
	case '=':
		s.From, s.To = max(s.From, low), min(s.To, high)
	case '<':
		s.To = min(s.To, low)
	case 'l':
		s.To = min(s.To, high)
	case '>':
		s.From = max(s.From, high)
	case 'g':
		s.From = max(s.From, low)
	}
}

func clamp(x float64) int64 {
	const limit = 1 << 62
	return int64(math.Max(-limit, math.Min(limit, x)))
}

func clampIndex(n int64) juno.Index { return juno.Index(max(n, 0)) }

// narrowTime bounds the range of the log by commit time, which never decreases along the log.
func (s *scan) narrowTime(r *run, op byte, v types.Value) error {
	if v.Class != types.String {
		return nil
	}
	t, ok := parseInstant(native.Text(v))
	if !ok || !t.isStored(native.Text(v)) {
		return nil // byte order is time order for canonical times only
	}
	through, err := r.entryAt(t.at)
	if err != nil {
		return err
	}
	// A time before the held log is refused, because the earlier commit times are unknown.
	if through == 0 && r.first > 1 {
		return r.lacks()
	}
	before := through
	if !t.finer { // otherwise no entry has that time
		if before, err = r.entryAt(t.at - 1); err != nil {
			return err
		}
	}
	end := s.To
	s.bound(op, before+1, through+1)
	if r.pending && r.pendingTime() <= t.at {
		s.To = end // uncommitted entries come last, even if their time is not the latest
	}
	return nil
}

// narrowText sets an equality, or a bound on the name.
func (s *scan) narrowText(by push, op byte, text string) {
	// The first switch handles dates and ranges. An equality goes on to the second, which finds the
	// field of the scan that stores it.
	switch {
	case by == pushDate:
		s.narrowDate(op, text)
		return
	case op == '=':
	case by == pushReference:
		s.references.narrowName(op, text)
		return
	case by == pushAccount:
		s.accounts.narrowName(op, text)
		return
	default:
		s.narrowName(op, text)
		return
	}
	var place *string
	switch by {
	case pushName:
		place = &s.name
	case pushCurrency:
		place = &s.currency
	case pushTransfer:
		place, text = &s.transfer, s.run.storedID(text)
	case pushPayment:
		place, text = &s.payment, s.run.storedID(text)
	case pushSource:
		place = &s.source
	case pushTarget:
		place = &s.target
	case pushAccount:
		place = &s.account
	// A pending entry has several accounts, and any of them narrows the scan.
	case pushParty:
		s.account = cmp.Or(s.account, text)
		return
	case pushState:
		place = &s.state
	case pushClient:
		place = &s.client
	case pushReference:
		place = &s.entries.Reference
	case pushCaptures:
		place = &s.entries.Captures
	case pushTagKey:
		place = &s.entries.TagKey
	case pushTagValue:
		place = &s.entries.TagValue
	default:
		return
	}
	// Two different equalities on one column leave no row.
	if *place != "" && *place != text {
		s.none = true
	}
	*place = text
}

// narrowName applies a bound to the range. In op, 'l' stands for <= and 'g' for >=. The bound for >
// stays inclusive; the executor drops the rows that are equal.
func (s *keyRange) narrowName(op byte, text string) {
	switch op {
	case '>', 'g':
		s.nameFrom = max(s.nameFrom, text)
	case execute.HasPrefix:
		s.narrowPrefix(decodeKeyPrefix(text))
	case '<', 'l':
		if op == 'l' {
			text += "\x00" // the first name after it
		}
		if s.nameTo == "" || text < s.nameTo {
			s.nameTo = text
		}
	}
}

// looksUp reports whether a scan uses an index, apart from one for a range of references.
func (s *scan) looksUp() bool {
	return s.source != "" || s.target != "" || s.account != "" || s.transfer != "" ||
		s.payment != "" || s.entries.Reference != "" || s.entries.Captures != "" ||
		s.entries.TagKey != "" || s.request != 0 ||
		s.entries.Reverses != 0 || s.accounts.isBounded() ||
		s.entries.DateFrom != "" && s.entries.DateTo != ""
}
