package sql

import (
	"cmp"
	"math"
	"strings"

	"juno"

	lite "modernc.org/sqlite/lib"
)

// fill makes a scan of the conditions' values, except for those whose bits are in skip. Then it is
// of the entries that are held.
func (plan *scanPlan) fill(r *run, s *scan, args *arguments, t *tableInfo, skip uint64) error {
	*s = scan{run: r, at: r.presentOf(t), ofLog: t.ofLog()}
	for i, c := range plan.conditions {
		if c.push == pushAsOf {
			if err := s.setMoment(r, args, i); err != nil {
				return err
			}
		}
	}
	s.From, s.To, s.Descending = 1, s.at+1, plan.backward
	s.needs = plan.needs | r.shown
	for i, c := range plan.conditions {
		if skip>>i&1 != 0 {
			s.From = max(s.From, r.first)
		} else if err := s.narrow(r, c, args, i); err != nil {
			return err
		}
	}
	if err := s.wants(r); err != nil {
		return err
	}
	if s.From >= s.To && s.at > 0 {
		s.none = true // conditions on index or time that no entry meets
	}
	return nil
}

// wants compares the stretch of the log that the conditions leave with the one that is held. An
// answer must not look as if nothing had happened before: where a condition asks for what is not
// held the statement is refused, otherwise the answer says what it lacks.
func (s *scan) wants(r *run) error {
	if s.From >= min(s.To, r.first) || !s.ofLog {
		return nil
	}
	if s.low || s.high && s.To <= r.first {
		return r.lacks()
	}
	s.From = min(s.To, r.first)
	if s.cut = true; s.Descending && s.From < s.To {
		return nil // an answer of the newest entries may not get so far
	}
	return r.lack()
}

// setMoment takes the value of as_of.
func (s *scan) setMoment(r *run, args *arguments, i int) error {
	switch args.storage(i) {
	case lite.SQLITE_INTEGER:
		at, err := r.heldIndex(args.integer(i))
		s.at = at
		return err
	case lite.SQLITE_NULL:
		return refuse("", "AS OF NULL is no moment: %s", r.held())
	}
	return refuse("AS OF TIMESTAMP '…' takes a time", "AS OF %.40q: not a log index",
		args.text(i))
}

// narrow applies one condition.
func (s *scan) narrow(r *run, c condition, args *arguments, i int) error {
	if c.op == opRare {
		s.rare = true
		return nil
	}
	storage := args.storage(i)
	if storage == lite.SQLITE_NULL && c.op != 0 && c.push != pushArg && c.op != opLimit {
		s.none = true // nothing is equal to NULL, or less, or more
		return nil
	}
	switch {
	case c.op == 0 || c.push == pushAsOf:
		return nil
	case c.op == opLimit:
		if n := args.integer(i); storage == lite.SQLITE_INTEGER && n > 0 {
			s.RowsHint = int(min(n, math.MaxInt32))
		}
		return nil
	case c.push == pushHint:
		s.hint = r.hintOf(args.integer(i))
	case c.push == pushArg:
		return s.setArgument(c, args, i)
	case c.push == pushTime:
		return s.narrowTime(r, c.op, args, i)
	case c.push == pushIndex:
		s.narrowIndex(c.op, args, i)
		return nil
	case c.push == pushCovers:
		s.narrowCovers(args, i)
	case c.push == pushEntry:
		if n := args.integer(i); storage == lite.SQLITE_INTEGER && n >= 0 && n < math.MaxInt32 {
			s.entries.Entry = int(n) + 1
		}
	case c.push == pushReverses:
		if n := args.integer(i); storage == lite.SQLITE_INTEGER && n > 0 {
			s.entries.Reverses = juno.Index(n)
		}
	case c.push == pushRequest:
		if n := args.integer(i); storage == lite.SQLITE_INTEGER && n > 0 {
			s.request = juno.RequestID(n)
		}
		return nil
	case storage == lite.SQLITE_TEXT:
		s.narrowText(c, strings.Clone(args.text(i)))
	}
	return nil
}

// narrowCovers bounds where an attested stretch begins. SQLite drops the one that < leaves over.
func (s *scan) narrowCovers(args *arguments, i int) {
	if args.storage(i) != lite.SQLITE_INTEGER {
		return
	}
	to := clampIndex(args.integer(i))
	if s.none = s.none || to == 0; s.coversTo == 0 || to < s.coversTo {
		s.coversTo = to
	}
}

// setArgument takes the argument of a table-valued function; one that is NULL was not given.
func (s *scan) setArgument(c condition, args *arguments, i int) error {
	a := &s.arguments[c.number]
	storage := args.storage(i)
	switch {
	case storage == lite.SQLITE_NULL:
		return nil
	case storage == lite.SQLITE_INTEGER && c.takes != classText:
		*a = argument{value: args.integer(i), given: true}
		return nil
	case storage == lite.SQLITE_TEXT && c.takes == classText,
		storage == lite.SQLITE_BLOB && c.takes == classBlob:
		*a = argument{text: strings.Clone(args.text(i)), given: true}
		return nil
	case storage == lite.SQLITE_TEXT && c.takes == classAny:
		if t, ok := parseInstant(args.text(i)); ok {
			*a = argument{value: int64(t.upward()), time: true, given: true}
			return nil
		}
		return refuseAs("22007", instantHint, "argument %d: %.40q is neither an index nor a time",
			c.number+1, args.text(i))
	}
	return refuse("", "argument %d: %.40q is not %s", c.number+1, args.text(i), c.takes)
}

// narrowIndex bounds the stretch of the log. Values that SQLite would convert first are left to
// SQLite.
func (s *scan) narrowIndex(op byte, args *arguments, i int) {
	var low, high int64 // the indexes that satisfy index >= value are [low, …), > value [high, …)
	switch args.storage(i) {
	case lite.SQLITE_INTEGER:
		low = args.integer(i)
		high = low
		if high < math.MaxInt64 {
			high++
		}
	case lite.SQLITE_FLOAT:
		low = clamp(math.Ceil(args.real(i)))
		high = clamp(math.Floor(args.real(i)) + 1)
	default:
		return
	}
	s.bound(op, clampIndex(low), clampIndex(high))
}

// bound applies an operator: low is the first index not below the value, high the first above.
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

// narrowTime bounds the stretch of the log by commit time, which never decreases along it.
func (s *scan) narrowTime(r *run, op byte, args *arguments, i int) error {
	if args.storage(i) != lite.SQLITE_TEXT {
		return nil
	}
	t, ok := parseInstant(args.text(i))
	if !ok || !t.isStored(args.text(i)) {
		return nil // byte order is time order for canonical times only
	}
	through, err := r.entryAt(t.at)
	if err != nil {
		return err
	}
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
func (s *scan) narrowText(c condition, text string) {
	switch {
	case c.push == pushDate:
		s.narrowDate(c.op, text)
		return
	case c.op == '=':
	case c.push == pushReference:
		s.references.narrowName(c.op, text)
		return
	case c.push == pushAccount:
		s.accounts.narrowName(c.op, text)
		return
	default:
		s.narrowName(c.op, text)
		return
	}
	var place *string
	switch c.push {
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
	case pushParty: // an entry has several, and any of them narrows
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
	if *place != "" && *place != text {
		s.none = true
	}
	*place = text
}

func (s *keyRange) narrowName(op byte, text string) {
	switch op {
	case '>', 'g':
		s.nameFrom = max(s.nameFrom, text)
	case opPrefix:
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
