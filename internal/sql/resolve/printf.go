package resolve

import (
	"strings"

	"juno/internal/sql/numbers"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// checkDirectives makes a call of SQLite's printf or format fail on an unknown directive, at which
// SQLite would end the result, and on a text for a directive that prints a number.
func (r *resolver) checkDirectives(s *types.Signature, args []value) {
	if s.Native != "printf" && s.Native != "format" || args[0].isNull() {
		return
	}
	layout := r.force(args[0], types.Text)
	args[0] = layout.with(
		r.fold(r.scalar("format", knownDirectives, 0, types.Text, layout.start(), layout)).Expr)
	// withOperands replaces the format by the result of f, which gets all arguments of the call.
	withOperands := func(name string, f types.Scalar) {
		operands := make([]value, len(args))
		for i, a := range args {
			operands[i] = r.again(r.typed(a))
		}
		args[0] = args[0].with(
			r.scalar(name, f, types.TakesNull, types.Text, layout.start(), operands...).Expr)
	}
	mayPrintNumbers := args[0].Op != tree.OpConst ||
		strings.ContainsAny(verbs(args[0].Value.Text), numberVerbs)
	if mayPrintNumbers && hasType(args[1:], types.Unknown, types.Text, types.Dynamic, types.Bytea) {
		withOperands("format numbers", checkNumbers)
	}
	if !r.LooseTypes && hasType(args[1:], types.Numeric) {
		// The format is rewritten at run time, so that amounts are printed exactly.
		withOperands("format amounts", printAmounts)
	}
}

// numberVerbs are the verbs that take a number, and the * that takes a width or a precision.
const numberVerbs = "*diouxXrpfeEgG"

// checkNumbers takes the arguments of a printf, and returns its format unchanged. It fails if a
// text would be printed as the number that it begins with, such as '1,250.50' as 1.
func checkNumbers(c *types.Call, args []types.Value) (types.Value, error) {
	// Each remaining verb consumes one argument.
	consuming := strings.NewReplacer("%", "", "n", "").Replace(verbs(args[0].Text))
	for i, a := range args[1:min(len(args), 1+len(consuming))] {
		verb := consuming[i : i+1]
		if a.Class != types.String && a.Class != types.Blob || c.Args[1+i] == types.Numeric ||
			!strings.Contains(numberVerbs, verb) {
			continue
		}
		// For an integer, SQLite does not read an exponent.
		_, err := numbers.ParseText(a.Text)
		if err != nil || !strings.Contains("feEgG", verb) && strings.ContainsAny(a.Text, "eE") {
			refusal := types.Errorf("22P02", "printf cannot print %.40q with %%%s", a.Text, verb)
			refusal.Hint = "use %s for a text"
			return types.Value{}, refusal
		}
	}
	return args[0], c.Work(len(args[0].Text))
}

// knownDirectives returns a format unchanged, or fails if it has an unknown directive.
func knownDirectives(c *types.Call, args []types.Value) (types.Value, error) {
	if d := unknownDirective(args[0].Text); d != "" {
		err := types.Errorf("22023", "unrecognized format directive %.20q", d)
		err.Hint = "write %% for a percent sign; %I and %L need format() with a literal layout"
		return types.Value{}, err
	}
	return args[0], c.Work(len(args[0].Text))
}

// unknownDirective returns the first unknown directive of a layout, or "". A directive is unknown
// if SQLite lacks it, or if it is SQLite's %j or %J.
func unknownDirective(layout string) string {
	for {
		_, directive, _ := strings.Cut(layout, "%")
		rest := strings.TrimLeft(directive, "-+ #!,0123456789*.l")
		if rest == "" {
			return ""
		}
		if !strings.Contains("%cdeEfgGinopqQrsuwxXz", rest[:1]) {
			return "%" + directive[:len(directive)-len(rest)+1]
		}
		layout = rest[1:]
	}
}
