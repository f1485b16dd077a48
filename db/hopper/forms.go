package hopper

// Forms describes most special forms of the language for documentation. Unlike functions, they may
// evaluate only some of their arguments, or take names that are not values. In their signatures,
// words in capitals are placeholders.
func Forms() []Function {
	return []Function{
		{"let", "(let ((NAME VALUE) …) FORM …)", "names values; each sees those before it"},
		{"if", "(if CONDITION THEN ELSE)", "one of two values"},
		{"when", "(when CONDITION FORM …)", "runs the forms if the condition holds"},
		{
			"cond", "(cond (CONDITION VALUE) … (else VALUE))",
			"the value of the first condition that holds",
		},
		{"match", "(match VALUE (PATTERN VALUE) …)", "takes an option or a record apart: " +
			"(some x), none, (Hold from to), _"},
		{"do", "(do FORM …)", "runs the forms, and gives the value of the last one"},
		{
			"lambda", "(lambda (NAME …) FORM …)",
			"a function without a name, for map, fold and others",
		},
		{"and", "(and CONDITION …)", "whether all hold; stops at the first that does not"},
		{"or", "(or CONDITION …)", "whether one holds; stops there"},
		{"require", `(require CONDITION "why")`, "refuses the command unless the condition holds"},
		{"fail", `(fail "why")`, "refuses the command"},
		{"=", "(= A B)", "whether two values of one type are the same"},
		{"list", "(list VALUE …)", "a list of values of one type"},
		{"tuple", "(tuple VALUE VALUE …)", "values of different types, as one"},
		{"some", "(some VALUE)", "an option that has a value; none is one that has not"},
		{"new", "(new RECORD (FIELD VALUE) …)", "makes a record"},
		{"with", "(with RECORD (FIELD VALUE) …)", "the record with other values in some fields"},
		{"amount", "(amount MONEY)", "how much it is; MONEY is a name, and not used up"},
		{"currency-of", "(currency-of MONEY)", "what it is; MONEY is a name, and not used up"},
		{"get", "(get TABLE KEY)", "a row as an option"},
		{"fetch", "(fetch TABLE KEY)", "a row that has to be there"},
		{"insert!", "(insert! TABLE KEY ROW)", "a new row"},
		{"update!", "(update! TABLE KEY ROW)", "changes a row that has to be there"},
		{"put!", "(put! TABLE KEY ROW)", "a new row, or another one in its place"},
		{"delete!", "(delete! TABLE KEY)", "takes a row away"},
		{"scan", "(scan TABLE KEY N)", "at most N rows from a key on, with their keys"},
		{"store!", "(store! TABLE KEY RESOURCE)", "puts a resource into a table"},
		{"take!", "(take! TABLE KEY)", "takes a resource out of a table"},
		{
			"peek", "(peek TABLE KEY FIELD)",
			"a field of a resource that stays in its table, as an option",
		},
		{"module", "(module NAME GUARD DECLARATION …)", "deploys a module, or upgrades it"},
		{"use", "(use MODULE)", "lets a module call another one"},
		{"defrecord", "(defrecord NAME (FIELD TYPE) …)", "a type of records"},
		{
			"defresource", "(defresource NAME (FIELD TYPE) …)",
			"a record that is never copied or lost",
		},
		{
			"defsum", "(defsum NAME (VARIANT (FIELD TYPE) …) …)",
			"a type that is one of several records",
		},
		{"deftable", "(deftable NAME RECORD)", "a table with texts as keys"},
		{"defconst", "(defconst NAME VALUE)", "a value with a name"},
		{
			"defun", "(defun NAME ((PARAMETER TYPE) …) RESULT FORM …)",
			"a function of the module's own",
		},
		{
			"defpub", "(defpub NAME ((PARAMETER TYPE) …) RESULT FORM …)",
			"a function that anybody calls",
		},
		{
			"invariant", "(invariant NAME CONDITION)",
			"holds after every command that changed the module",
		},
	}
}
