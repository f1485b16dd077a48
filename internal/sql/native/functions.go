package native

import "juno/internal/sql/types"

// floats lists the functions that compute in floating point whatever they are given. It also lists
// % on floats, and the integer function random.
//
// In these lists, l.native takes the names, the result type and the argument types. l.untyped takes
// the names, the result type, and the fewest and most arguments. juno limits the signatures to the
// Juno profile, and l.keep preserves PostgreSQL's overloads beside them.
func (l *list) floats() {
	l.native("sqrt exp ln log log10 acosh asinh atanh cosh sinh tanh", float, float).juno()
	l.native("sin cos tan asin acos atan degrees radians", float, float).juno()
	l.native("pow power log atan2 %", float, float, float).juno()
	l.native("log2", float, float)
	l.native("random", integer).flags(types.Volatile).juno()
	l.keep("%")
}

// windows lists the window functions, and the aggregate count.
func (l *list) windows() {
	window := func(names string, result types.Type, args ...types.Type) overloads {
		return l.native(names, result, args...).role(types.WindowRole).flags(types.TakesNull)
	}
	window("row_number rank dense_rank", integer)
	window("percent_rank cume_dist", float)
	window("lag lead first_value last_value", element, element).flags(types.KeepsCurrency)
	// PostgreSQL takes an offset or a number of buckets as an int4. The Juno profile, whose
	// integers are all int8, gets overloads for that type instead.
	for _, count := range []types.Type{types.Int4, integer} {
		o := window("lag lead nth_value", element, element, count)
		o = append(o, window("lag lead", types.AnyCompatible,
			types.AnyCompatible, count, types.AnyCompatible)...).flags(types.KeepsCurrency)
		if o = append(o, window("ntile", count, count)...); count == integer {
			o.juno()
		}
	}
	l.native("count", integer).role(types.AggregateRole)
	l.untyped("count", integer, 1, 1).role(types.AggregateRole)
}

func (l *list) texts() {
	l.untyped("substr substring", text, 2, 3).juno()
	l.untyped("concat format", text, 1, many).juno()
	l.untyped("concat_ws", text, 2, many).juno()
	l.untyped("unistr sha256", text, 1, 1).juno()
	l.untyped("char", text, 0, many).juno()
	l.untyped("printf", text, 1, many)
	l.untyped("hex quote typeof soundex", text, 1, 1)
	l.untyped("unicode", integer, 1, 1)
	l.untyped("instr", integer, 2, 2)
	l.untyped("unhex", bytea, 1, 2)
	l.untyped("zeroblob", bytea, 1, 1)
	l.untyped("randomblob", bytea, 1, 1).flags(types.Volatile)
	l.untyped("group_concat", text, 1, 2).role(types.AggregateRole)
	l.untyped("ed25519_verify", boolean, 3, 3)
	l.add(l.find("btrim", text)).named("trim")
	l.add(l.find("btrim", text, text)).named("trim")

	l.untyped("like", boolean, 2, 3).juno()
	l.untyped("like_case", boolean, 2, 3)
	l.untyped("glob regexp", boolean, 2, 2)
	// These are the operators LIKE (~~), NOT LIKE, ILIKE (~~*) and NOT ILIKE, each with the name of
	// the executor's function. They have an escape character only if a third argument gives one.
	const likes = "~~=is_like !~~=is_not_like ~~*=is_ilike !~~*=is_not_ilike"
	l.untyped(likes, boolean, 2, 3).juno()

	l.native("||", text, text, text).juno()
	l.native("||", text, bytea, bytea).juno()
	l.native("||", text, text, types.AnyNonArray).juno()
	l.native("||", text, types.AnyNonArray, text).juno()
	l.keep("||")
}

func (l *list) json() {
	l.untyped("json", text, 1, 1).juno()
	l.untyped("jsonb", bytea, 1, 1).juno()
	l.untyped("json_object", text, 0, many).juno()
	l.untyped("jsonb_object", bytea, 0, many).juno()
	l.untyped("json_array_length", integer, 1, 2).juno()
	l.untyped("json_array", text, 0, many)
	l.untyped("jsonb_array", bytea, 0, many)
	l.untyped("json_insert json_replace json_set json_remove", text, 1, many)
	l.untyped("jsonb_replace jsonb_remove", bytea, 1, many)
	l.untyped("json_type json_pretty", text, 1, 2)
	l.untyped("json_quote", text, 1, 1)
	l.untyped("json_valid", boolean, 1, 2)
	l.untyped("json_error_position", integer, 1, 1)
	l.untyped("json_extract jsonb_extract", dynamic, 2, many)
	l.untyped("json_group_array", text, 1, 1).role(types.AggregateRole)
	l.untyped("json_group_object", text, 2, 2).role(types.AggregateRole)
	l.untyped("jsonb_group_array", bytea, 1, 1).role(types.AggregateRole)
	l.untyped("jsonb_group_object", bytea, 2, 2).role(types.AggregateRole)

	// On a value of type json or jsonb, these keep PostgreSQL's meaning.
	l.untyped("jsonb_insert jsonb_set", bytea, 1, 1).juno()
	for _, t := range []types.Type{text, bytea, dynamic} {
		l.native("jsonb_insert jsonb_set", bytea, t, text, anything).variadic().juno()
		for _, path := range []types.Type{text, types.Int4, integer} {
			l.native("-> ->>", dynamic, t, path).juno()
		}
	}
	l.keep("jsonb_insert jsonb_set -> ->>")
}

func (l *list) times() {
	l.untyped("date time", text, 0, many).juno()
	l.untyped("datetime", text, 0, many)
	l.untyped("strftime", text, 1, many)
	l.untyped("timediff", text, 2, 2)
	l.untyped("julianday", float, 0, many)
	l.untyped("unixepoch", integer, 0, many)
	l.scalar("instant", instantOf, instant, anything)
	l.scalar("end_of_day", endOfDay, instant, anything)
}

// ledger lists the functions that read the ledger, such as the balance of an account.
func (l *list) ledger() {
	l.native("balance", numeric, text).flags(types.ReadsLedger)
	l.native("balance", numeric, text, integer).flags(types.ReadsLedger)
	l.native("balance", numeric, text, integer, text).flags(types.ReadsLedger)
	l.native("index_at", integer, instant).flags(types.ReadsLedger)
	l.native("last_index", integer).flags(types.ReadsLedger)
	l.untyped("fixed", text, 2, 2).flags(types.ReadsLedger | types.KeepsCurrency)
	l.untyped("hopper", dynamic, 1, many).flags(types.ReadsLedger)
}
