package resolve

import (
	"fmt"
	"slices"

	"juno/internal/sql/builtin"
	"juno/internal/sql/parse"
	"juno/internal/sql/texts"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// invoke resolves a call of an operator or function by its name.
func (r *resolver) invoke(name string, at int, args ...value) value {
	s := r.choose(name, at, args)
	if s == nil {
		r.failCall(name, at, args)
	}
	return r.applySignature(s, at, args)
}

// choose returns the overload that fits some arguments best, or nil.
func (r *resolver) choose(name string, at int, args []value) *types.Signature {
	if name == "balance" && len(args) > 1 {
		r.checkBalanceIndex(args[1])
	}
	if r.LooseTypes {
		return r.chooseLoosely(name, at, args)
	}
	if addsDigits(name, args) {
		for i, v := range args {
			if isClockText(v) {
				args[i] = r.force(v, types.Numeric) // so that a quotient keeps its fraction
			}
		}
	}
	return r.chooseStrictly(name, at, args)
}

// applySignature converts the arguments to the parameter types of s, and returns the call with the
// facts that follow from the arguments. It also notes whether the statement reads the ledger or the
// catalog, and adds the checks that certain functions need.
func (r *resolver) applySignature(s *types.Signature, at int, args []value) value {
	r.checkRefused(s, at)
	if local := r.inLocalTime(s, at, args); local != nil {
		s, args = r.choose(s.Name, at, local), local
	}
	if s.Flags&types.ReadsCatalog != 0 {
		r.needCatalog(at, s.Name)
	}
	r.out.Ledger = r.out.Ledger || s.Flags&types.ReadsLedger != 0
	r.out.Local = r.out.Local || s.Flags&types.Volatile != 0
	if r.LooseTypes {
		r.prepareArguments(s, at, args)
	}
	r.markJSON(s, args)
	r.checkDirectives(s, args)
	b, _ := r.bind(s, args)
	converted := make([]value, len(args))
	var known facts
	var elements []value
	// The result of hopper(), which calls a function of a contract, has its numbers as texts.
	known.contract = s.Native == "hopper"
	// A function such as lag, which returns one of its polymorphic arguments, returns a log index
	// if all of those arguments are log indexes.
	known.index = isPolymorphic(s.Result)
	for i, a := range args {
		declared := parameterType(s, i)
		converted[i] = r.argument(a, declared, b)
		known.money, known.contract = known.money || a.money, known.contract || a.contract
		known.collation = max(known.collation, a.collation)
		if isPolymorphic(declared) && !a.isNull() {
			elements, known.shape = append(elements, a), known.shape.or(a.shape)
			known.index = known.index && a.index
			if i == 0 && isPolymorphic(s.Result) {
				known.fields, known.declared = a.fields, a.declared
			}
		}
	}
	if known.shape.hash != 0 && comparesElements(s) {
		r.checkRecords(elements, at)
	}
	known.printed = callPrinting(s, args)
	r.checkClockArguments(s, converted)
	r.watchArguments(s, converted)
	s = r.collated(s, known.collation)
	if s.Result == types.Name {
		known.collation = max(known.collation, implicitASCII)
	}
	t := b.of(s.Result)
	switch {
	case isPolymorphic(s.Result) && b.element == 0 && b.compatible == 0:
		// No argument has bound the polymorphic type, as when all of them are literals.
		t = converted[0].Type
	case t == 0:
		r.unsupported(at, "", "an array of %s", args[0].Type)
	case r.WideIntegers && s.Name == "sum" && s.Args[0] == types.Int8:
		t = types.Int8
	}
	// index_at(time) can be answered only once the ledger has reached that time.
	if s.Name == "index_at" {
		r.awaited(converted[0])
	}
	v := value{facts: known}.with(apply(s, t, at, converted...).Expr)
	v.index = v.index || s.Name == "index_at" || s.Name == "last_index"
	if s.Name == "min" || s.Name == "max" {
		r.needSortable(value{Expr: v.Expr, facts: v.facts, src: args[0].src})
	}
	r.traceCurrency(&v, converted)
	if len(s.Columns) > 0 && t == types.Record {
		v.fields = r.resultColumns(v)
	}
	// The caller finishes the call of an aggregate or window function after it has added the
	// clauses.
	if s.Aggregate != nil || s.Rows != nil || s.Role != types.ScalarRole {
		return v
	}
	return r.finishCall(v, args)
}

// collated returns the signature that does what s does under a collation. That is s itself unless s
// depends on the collation and assumes the other one. An overload for the type name assumes ASCII,
// and the others Unicode.
func (r *resolver) collated(s *types.Signature, c collation) *types.Signature {
	ascii := c.isASCII()
	if !texts.DependsOnCollation(s) || ascii == (s.Args[0] == types.Name) {
		return s
	}
	return r.signature(fmt.Sprint("collated ", s.Name, s.Args), func() *types.Signature {
		return texts.Collated(s, ascii)
	})
}

// argument converts an argument to its declared type. b has the types that the polymorphic types
// stand for in this call. If it has none for this one, either the argument has no type yet, or its
// type has no array type.
func (r *resolver) argument(a value, declared types.Type, b binding) value {
	t := b.of(declared)
	switch {
	case declared == types.Any, declared == types.AnyArray && !a.unknown():
		return r.typed(a)
	case t != 0:
		return r.force(a, t)
	case !a.unknown():
		r.unsupported(a.start(), "", "an array of %s", a.Type)
	case !r.LooseTypes || declared == types.AnyArray:
		r.fail(stateMismatch, a.start(), "add an explicit type cast",
			"could not determine polymorphic type because input has type unknown")
	}
	return r.typed(a)
}

// resultColumns returns the columns of a call that returns records.
func (r *resolver) resultColumns(call value) []types.Column {
	args := make([]value, len(call.Args))
	for i, a := range call.Args {
		args[i] = plain(a)
	}
	b, _ := r.bind(call.Func, args)
	columns := slices.Clone(call.Func.Columns)
	for i := range columns {
		columns[i].Type = b.of(columns[i].Type)
	}
	return columns
}

// call resolves a function call.
func (r *resolver) call(e *parse.Expr, sc *scope) value {
	c := e.Call
	name, at := r.folded(c.Name.Text), c.Name.Start
	r.scan(at, name)
	if s := c.Schema; s != "" && s != "pg_catalog" && s != "information_schema" &&
		!r.isDefaultSchema(s) {
		r.fail(stateNoFunction, e.Start, "", "function %.80s.%.80s does not exist", s, name)
	}
	if hint := unitFunctions[name]; hint != "" {
		r.fail(stateNoFunction, at, hint,
			r.wording("no such function: %s", "function %s does not exist"), name)
	}
	if v, ok := r.specialCall(e, name, sc); ok {
		return v
	}
	before := sc.calls
	args := r.callArguments(e, name, sc)
	if c.Within {
		for _, t := range c.Order {
			args = append(args, r.expr(t.Expr, sc))
		}
	}
	r.prepareCall(name, args)
	var s *types.Signature
	// The switch chooses the overload. The default is the usual rule, and the other cases are
	// exceptions for single functions or forms of call.
	switch {
	case c.Variadic:
		s = r.variadic(name, at, args)
	case name == "pg_typeof" && len(args) == 1 && args[0].unknown() && args[0].Op == tree.OpConst:
		return constant(types.Regtype, types.Int(int64(types.Unknown)), at)
	case r.isFunctionalCast(name, args) && args[0].unknown() && !r.LooseTypes:
		// A call such as int4('1') is a cast. s stays nil, and the cast is made below.

	// In the next two cases Juno's dialect takes PostgreSQL's function instead of SQLite's, because
	// the call uses keywords, as in substring(x FROM 2), or a directive that SQLite lacks.
	case c.Keywords && r.LooseTypes && len(sharedOverloads(name, len(args))) > 0:
		s = r.cheapest(sharedOverloads(name, len(args)), args)
	case name == "format" && r.LooseTypes && len(args) > 0 && args[0].isLiteral() &&
		unknownDirective(args[0].Value.Text) != "": // such as %L
		s = r.cheapest(sharedOverloads(name, len(args)), args)
	case name == "substring" && r.LooseTypes && len(args) > 1 &&
		(!args[1].isLiteral() || r.canRead(args[1], types.Int8)) && len(args) < 4:
		// Unless the second argument is a literal that is no integer, and so a pattern, it is a
		// position, as in SQLite's substr.
		s = r.choose("substr", at, args)
	default:
		s = r.choose(name, at, args)
	}
	if s == nil && r.isFunctionalCast(name, args) {
		r.checkScalar(e, name)
		return r.force(args[0], r.widened(types.Named(name)))
	} else if s == nil {
		r.failCall(name, at, args)
	}
	r.boundPrefix(s, args)
	v := r.applySignature(s, at, args)
	if s.Aggregate != nil || s.Role != types.ScalarRole {
		return r.checkFraction(r.finishCall(r.aggregate(e, v, args, sc, before), args))
	}
	if r.checkScalar(e, name); s.Rows != nil && e != sc.topCall {
		r.admit(sc, calls{sets: 1}, at, name)
	}
	return v
}

// specialCall resolves the calls that have no signature, such as coalesce and GROUPING, and reports
// whether e is one. It also refuses a misplaced or missing *, as in sum(*) in Juno's dialect and
// count() in PostgreSQL's.
func (r *resolver) specialCall(e *parse.Expr, name string, sc *scope) (_ value, ok bool) {
	if v, ok := r.setting(name, e.Start); ok && len(e.Args) == 0 {
		return v, true
	}
	switch {
	case e.Call.Star && name != "count" && (r.LooseNames || len(r.overloads(name, 0)) > 0) &&
		e.Call.Over == nil:
		r.fail(stateWrongObject, e.Call.Name.End, "", "only count takes *")
	case name == "count" && len(e.Args) == 0 && !e.Call.Star && !r.LooseNames:
		r.fail(stateWrongObject, e.Start, "",
			"count(*) must be used to call a parameterless aggregate function")
	case e.Call.Variadic:
		return value{}, false
	case name == "grouping" && len(e.Args) > 0:
		return r.groupingCall(e, sc), true
	}
	return r.conditional(e, name, sc)
}

// isFunctionalCast reports whether a call such as text(x) can be a cast.
func (r *resolver) isFunctionalCast(name string, args []value) bool {
	t := types.Named(name)
	if len(args) != 1 || builtin.Codec(t) == nil || t == types.Dynamic || t.Category() == 'P' {
		return false
	}
	if from := args[0].Type; !r.LooseTypes &&
		(from == types.Record || from != t && from.Element() != 0 && t.Element() != 0) {
		return false
	}
	_, context := r.conversion(args[0].Type, t)
	return context != 0 || args[0].unknown()
}

// intervalArguments are the names of the arguments of make_interval.
var intervalArguments = []string{"years", "months", "weeks", "days", "hours", "mins", "secs"}

// callArguments resolves the arguments of a call, and returns them by position. Only make_interval
// accepts named arguments, and those that a call omits are 0.
func (r *resolver) callArguments(e *parse.Expr, name string, sc *scope) []value {
	c, list := e.Call, e.Args
	// In a function that PostgreSQL lacks, X'…' is a bytea and not a bit string.
	if len(c.ArgNames) == 0 && !isPostgresFunction(name, len(list)) &&
		len(r.overloads(name, len(list))) > 0 && !isPostgresFunction(name, 1) {
		return r.blobs(list, sc)
	}
	args := r.list(list, sc)
	if len(c.ArgNames) == 0 {
		return args
	}
	positional := len(args) - len(c.ArgNames)
	if name != "make_interval" || positional > len(intervalArguments) {
		r.unsupported(c.ArgNames[0].Start, "", "calling %.80s with named arguments", name)
	}
	all := make([]value, len(intervalArguments))
	copy(all, args[:positional])
	for i, n := range c.ArgNames {
		place := slices.Index(intervalArguments, r.folded(n.Text))
		if place < 0 || all[place].Expr != nil {
			r.fail(stateNoFunction, n.Start, parse.Nearest(n.Text, intervalArguments),
				"make_interval has no further argument %.80q", n.Text)
		}
		all[place] = args[positional+i]
	}
	for i, a := range all {
		if a.Expr == nil {
			all[i] = constant(types.Int4, types.Int(0), e.Start)
		}
	}
	return all
}

// checkScalar refuses the syntax of aggregates and windows on another function.
func (r *resolver) checkScalar(e *parse.Expr, name string) {
	switch c := e.Call; {
	case c.Over != nil:
		r.fail(stateWrongObject, c.Name.Start, "", "%s is not a window function", name)
	case c.Distinct, c.Filter != nil, c.Order != nil:
		r.fail(stateWrongObject, c.Name.Start, "", "%s is not an aggregate", name)
	}
}
