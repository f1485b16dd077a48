package resolve

import (
	"strings"

	"juno/internal/sql/types"
)

// checkDirectives makes a call of SQLite's printf or format fail on an unknown directive. SQLite
// would end the result at a directive that it lacks.
func (r *resolver) checkDirectives(s *types.Signature, args []value) {
	if s.Native != "printf" && s.Native != "format" || args[0].isNull() {
		return
	}
	layout := r.force(args[0], types.Text)
	args[0] = layout.with(
		r.fold(r.scalar("format", knownDirectives, 0, types.Text, layout.start(), layout)).Expr)
	if !r.LooseTypes && hasType(args[1:], types.Numeric) {
		// The format is rewritten at run time, so that amounts are printed exactly; see
		// printAmounts.
		operands := make([]value, len(args))
		for i, a := range args {
			operands[i] = r.again(r.typed(a))
		}
		args[0] = args[0].with(r.scalar("format amounts", printAmounts, types.TakesNull,
			types.Text, layout.start(), operands...).Expr)
	}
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
