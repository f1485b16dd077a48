package resolve

import (
	"slices"
	"strings"

	"juno/internal/sql/builtin"
	"juno/internal/sql/parse"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file has the forms that the PostgreSQL dialect accepts although PostgreSQL does not, because
// programs written for earlier releases of the PostgreSQL port rely on them. Each rule applies only
// where PostgreSQL's own rules end in an error, and so changes no result that PostgreSQL has.

// castHint is the hint for types that do not fit.
const castHint = "add explicit type casts"

// isTextParameter reports whether a value is a parameter that its client declares as a text, or as
// an array of texts. Drivers do so for every string, whatever it stands for.
func (r *resolver) isTextParameter(v value) bool {
	return v.Op == tree.OpParam && v.Index < len(r.declared) && isCollatable(v.Type) &&
		isCollatable(r.declared[v.Index])
}

// isClockText reports whether a value is the text that one of SQLite's time functions returns, such
// as date(x).
func isClockText(v value) bool {
	return v.Op == tree.OpCall && v.Type == types.Text && v.Func.Native != "" &&
		slices.Contains(clockFunctions, v.Func.Name)
}

// adapts reports whether a value is read as the type that it meets, if its own does not fit. That
// holds for a parameter that is declared as a text, and in PostgreSQL's dialect also for a Dynamic
// and for the text of a time function.
func (r *resolver) adapts(v value) bool {
	return r.isTextParameter(v) && v.Type.Element() == 0 ||
		!r.LooseTypes && (v.Type == types.Dynamic || isClockText(v))
}

// adaptedType returns the type to which a value adapts beside a value of type t. Beside an integer
// that is Numeric, since the value may have a fraction.
func adaptedType(t types.Type) types.Type {
	if isInteger(t) {
		return types.Numeric
	}
	return t
}

// adaptCompared converts the values of a comparison that adapt, and booleans among numbers.
func (r *resolver) adaptCompared(values []value) {
	// The target is the type of the first value that has a type and does not adapt, or else Text.
	i := slices.IndexFunc(values, func(v value) bool { return !v.unknown() && !r.adapts(v) })
	if i < 0 {
		i = slices.IndexFunc(values, func(v value) bool { return v.Type == types.Text })
	}
	if i < 0 || values[i].Type == types.Dynamic {
		return
	}
	t := values[i].Type
	numbers := !r.LooseTypes &&
		slices.ContainsFunc(values, func(v value) bool { return isNumeric(v.Type) })
	for i, v := range values {
		if r.adapts(v) && comparedType(t, v.Type) == 0 {
			values[i] = r.force(v, adaptedType(t))
		} else if numbers && v.Type == types.Bool {
			values[i] = r.force(v, types.Int4)
		}
	}
}

func isNumeric(t types.Type) bool { return isInteger(t) || isFloat(t) || t == types.Numeric }

// adaptedCommonType is commonType for alternatives of which some adapt. It returns 0 if the others
// have none.
func (r *resolver) adaptedCommonType(values []value) types.Type {
	t, bad := r.commonType(slices.DeleteFunc(slices.Clone(values), r.adapts))
	switch {
	case bad >= 0:
		return 0
	case hasType(values, types.Dynamic):
		return types.Dynamic
	}
	return adaptedType(t)
}

// ownFunctions are the functions of PostgreSQL that take further arguments in Juno's dialect.
var ownFunctions = strings.Fields("date time json_object json_array_length round sha256 min max")

// chooseStrictly returns the overload that PostgreSQL chooses, or else one that fits if some
// arguments are converted, or nil.
func (r *resolver) chooseStrictly(name string, at int, args []value) *types.Signature {
	shared := r.overloads(name, len(args))
	// Juno's own functions take integers only as Int8, so widen a narrower one for them.
	for i, a := range args {
		if a.Type != types.Int8 && isInteger(a.Type) && !isOperator(name) &&
			takes(shared, i, types.Int8) && !takes(shared, i, types.Int4) &&
			!isPostgresFunction(name, len(args)) {
			args[i] = r.force(a, types.Int8)
		}
	}
	if name == "json_object" && len(args) == 2 && args[0].isLiteral() &&
		!r.canRead(args[0], types.Text.Array()) { // a key, and not PostgreSQL's array of keys
		args[0] = r.typed(args[0])
	}
	if s := r.bestMatch(name, at, shared, args); s != nil || r.isFunctionalCast(name, args) {
		return s
	}
	// PostgreSQL's rules have found nothing. Try its overloads with further conversions, and then
	// the overloads of Juno's dialect for the ownFunctions.
	var s *types.Signature
	if name != "min" && name != "max" { // they return one of the values, unconverted
		s = r.nearestOverload(shared, args)
	}
	if s == nil && slices.Contains(ownFunctions, name) && !slices.ContainsFunc(args,
		func(v value) bool { return v.Type.Element() != 0 || v.Type == types.Record }) &&
		(len(args) != 1 || isClassic(args[0].Type)) {
		s = r.nearestOverload(builtin.Overloads(types.Juno, name, len(args)), args)
	}
	// The chosen overload may need conversions that are not the ordinary casts.
	for i := 0; s != nil && i < len(args); i++ {
		switch a, t := args[i], parameterType(s, i); {
		case a.Type == types.Bool && isNumeric(t):
			args[i] = r.force(a, types.Int4)
		case a.Type == types.Timestamptz && t == types.Text: // as RFC 3339, unlike a cast
			args[i] = r.force(r.force(a, types.Dynamic), t)
		}
	}
	return s
}

// nearestOverload returns the overload whose conversions cost least, or nil.
func (r *resolver) nearestOverload(all []*types.Signature, args []value) (found *types.Signature) {
	r.step(-1, len(all)*(1+len(args)))
	least := impossible
	for _, s := range all {
		total := 0
		for i, a := range args {
			total += r.extensionCost(s.Name, a, parameterType(s, i))
		}
		if total >= least || s.Refused != "" {
			continue
		}
		if _, ok := r.bind(s, args); ok {
			found, least = s, total
		}
	}
	return found
}

// adaptedTypes are the types that an argument adapts to, the preferred ones first.
var adaptedTypes = []types.Type{
	types.Text, types.Numeric, types.Float8, types.Int8, types.Int4, types.Interval,
	types.Timestamptz, types.Date, types.Bool, types.JSONB, types.JSON,
}

// extensionCost returns what it costs to pass a value to a function as a declared type. The numbers
// serve only to rank overloads. An exact match is cheapest, then an implicit cast, then a value
// that adapts or an integer or boolean that changes its type, and last a number or time that is
// printed as a text.
func (r *resolver) extensionCost(name string, v value, to types.Type) int {
	from, place := v.Type, slices.Index(adaptedTypes, to)
	switch {
	case from == to:
		return 0
	case to == types.Any, isPolymorphic(to), r.isImplicit(from, to) && place >= 0:
		return 2 + place
	case r.isImplicit(from, to):
		return 20
	case r.adapts(v) && place >= 0 && (!isClockText(v) || to.Category() == 'D'):
		return 30 + 30*place
	case from == types.Int8 && to == types.Int4, from == types.Bool && isNumeric(to) && place >= 0:
		return 40 - place
	case to == types.Text && (isNumeric(from) || from == types.Date || from == types.Timestamptz) &&
		(!isOperator(name) || name == "||" || strings.Contains(name, "~")):
		return 400
	}
	return impossible
}

// boundPrefix makes a call of substr return the empty text if it starts at 1 and its computed
// length is negative, as SQLite does. An example is substr(s, 1, instr(s, ':') - 1) for a text
// without a colon. With any other start SQLite counts backward, so a negative length remains an
// error there.
func (r *resolver) boundPrefix(s *types.Signature, args []value) {
	if r.LooseTypes || s.Name != "substr" && s.Name != "substring" || len(args) != 3 {
		return
	}
	start, length := args[1], args[2]
	if start.Op != tree.OpConst || !isInteger(start.Type) || start.Value.Int != 1 ||
		length.Op == tree.OpConst || !isInteger(length.Type) {
		return
	}
	args[2] = length.with(r.scalar("max", extremum(1), 0, length.Type, length.Offset, length,
		constant(length.Type, types.Int(0), length.Offset)).Expr)
}

// markJSON makes SQLite's JSON functions take arguments of the types json and jsonb as JSON, which
// they would otherwise quote as texts.
func (r *resolver) markJSON(s *types.Signature, args []value) {
	if !strings.HasPrefix(s.Native, "json") || s.Native == "json" {
		return
	}
	for i, a := range args {
		if a.Type == types.JSON || a.Type == types.JSONB {
			args[i] = apply(builtin.Overloads(types.Juno, "json", 1)[0], types.Text, a.Offset, a)
		}
	}
}

// blob resolves X'…' where only a bytea can stand, and any other expression as usual. Elsewhere the
// literal is a bit string in PostgreSQL.
func (r *resolver) blob(e *parse.Expr, sc *scope) value {
	if e.Op != parse.OpBytes {
		return r.expr(e, sc)
	}
	r.visit(e.Start, 1)
	v := r.bytes(e)
	v.src = e
	return v
}

func (r *resolver) bytes(e *parse.Expr) value {
	return r.read(constant(types.Unknown, types.Str(`\x`+e.Text), e.Start), types.Bytea)
}

// listBeside resolves the expressions that a value is compared with.
func (r *resolver) listBeside(v value, list []*parse.Expr, sc *scope) []value {
	if v.Type != types.Bytea {
		return r.list(list, sc)
	}
	return r.blobs(list, sc)
}

func (r *resolver) blobs(list []*parse.Expr, sc *scope) []value {
	values := make([]value, len(list))
	for i, e := range list {
		values[i] = r.blob(e, sc)
	}
	return values
}
