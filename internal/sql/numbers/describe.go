package numbers

import "juno/internal/sql/types"

// descriptions holds the usage and purpose of each function, and the flags of all its overloads.
var descriptions = map[string]struct {
	usage, doc string
	flags      types.Flags
}{
	"+":         {flags: types.KeepsCurrency},
	"-":         {flags: types.KeepsCurrency},
	"@":         {flags: types.KeepsCurrency},
	"abs":       {"(x)", "absolute value", types.KeepsCurrency},
	"round":     {"(x [, places])", "x rounded to the nearest value", types.KeepsCurrency},
	"trunc":     {"(x [, places])", "x rounded towards zero", types.KeepsCurrency},
	"ceil":      {"(x)", "smallest integer that is not less than x", types.KeepsCurrency},
	"ceiling":   {"(x)", "the same as ceil", types.KeepsCurrency},
	"floor":     {"(x)", "largest integer that is not greater than x", types.KeepsCurrency},
	"sign":      {"(x)", "-1, 0 or 1", 0},
	"mod":       {"(x, y)", "remainder of x / y, with the sign of x", 0},
	"div":       {"(x, y)", "x / y truncated to an integer", 0},
	"gcd":       {"(x, y)", "greatest common divisor", 0},
	"lcm":       {"(x, y)", "least common multiple", 0},
	"scale":     {"(x)", "number of digits after the point", 0},
	"min_scale": {"(x)", "number of digits after the point, without trailing zeros", 0},
	"power":     {"(x, y)", "x raised to the power of y", 0},
	"pow":       {"(x, y)", "the same as power", 0},
	"sqrt":      {"(x)", "square root", 0},
	"cbrt":      {"(x)", "cube root", 0},
	"exp":       {"(x)", "e raised to the power of x", 0},
	"ln":        {"(x)", "natural logarithm", 0},
	"log":       {"([base,] x)", "logarithm, by default to base 10", 0},
	"log10":     {"(x)", "logarithm to base 10", 0},
	"pi":        {"()", "approximation of π", 0},
	"degrees":   {"(radians)", "an angle in degrees", 0},
	"radians":   {"(degrees)", "an angle in radians", 0},
	"sin":       {"(radians)", "sine", 0},
	"cos":       {"(radians)", "cosine", 0},
	"tan":       {"(radians)", "tangent", 0},
	"cot":       {"(radians)", "cotangent", 0},
	"asin":      {"(x)", "inverse sine, in radians", 0},
	"acos":      {"(x)", "inverse cosine, in radians", 0},
	"atan":      {"(x)", "inverse tangent, in radians", 0},
	"atan2":     {"(y, x)", "angle of the point (x, y), in radians", 0},
	"factorial": {"(n)", "product of the integers from 1 to n", 0},
	"random":    {"()", "random number from 0 up to 1", types.Volatile},
	"to_char":   {"(value, format)", "a number or time formatted by a template", 0},
	"to_number": {"(text, format)", "the number that a text holds according to a template", 0},

	"trim_scale":      {"(x)", "x without trailing zeros", types.KeepsCurrency},
	"width_bucket":    {"(x, low, high, count)", "number of the histogram bucket that holds x", 0},
	"generate_series": {"(start, stop [, step])", "the values from start to stop", 0},

	"sum":         {"(x)", "sum", types.KeepsCurrency | types.OneCurrency},
	"avg":         {"(x)", "arithmetic mean", types.KeepsCurrency | types.OneCurrency},
	"bool_and":    {"(b)", "whether all values are true", 0},
	"every":       {"(b)", "the same as bool_and", 0},
	"bool_or":     {"(b)", "whether any value is true", 0},
	"bit_and":     {"(n)", "bitwise AND of all values", 0},
	"bit_or":      {"(n)", "bitwise OR of all values", 0},
	"bit_xor":     {"(n)", "bitwise exclusive OR of all values", 0},
	"stddev":      {"(x)", "the same as stddev_samp", 0},
	"stddev_samp": {"(x)", "sample standard deviation", 0},
	"stddev_pop":  {"(x)", "population standard deviation", 0},
	"variance":    {"(x)", "the same as var_samp", 0},
	"var_samp":    {"(x)", "sample variance", 0},
	"var_pop":     {"(x)", "population variance", 0},
	"corr":        {"(y, x)", "correlation coefficient", 0},
	"covar_samp":  {"(y, x)", "sample covariance", 0},
	"covar_pop":   {"(y, x)", "population covariance", 0},
	"regr_count":  {"(y, x)", "number of rows in which neither is NULL", 0},
	"regr_avgx":   {"(y, x)", "mean of x", 0},
	"regr_avgy":   {"(y, x)", "mean of y", 0},
	"regr_sxx":    {"(y, x)", "sum of the squared deviations of x", 0},
	"regr_syy":    {"(y, x)", "sum of the squared deviations of y", 0},
	"regr_sxy":    {"(y, x)", "sum of the products of the deviations", 0},
	"regr_r2":     {"(y, x)", "square of the correlation coefficient", 0},
	"regr_slope":  {"(y, x)", "slope of the least-squares line", 0},
	"mode":        {"() WITHIN GROUP (ORDER BY x)", "most frequent value", 0},

	"regr_intercept":  {"(y, x)", "y-intercept of the least-squares line", 0},
	"percentile_disc": {"(fraction) WITHIN GROUP (ORDER BY x)", "first value at that fraction", 0},
	"percentile_cont": {"(fraction) WITHIN GROUP (ORDER BY x)", "interpolated percentile", 0},
}

// describe gives every signature the flags of its name, and the first signature of each name its
// help text.
func describe(signatures []*types.Signature) {
	seen := map[string]bool{}
	for _, s := range signatures {
		d := descriptions[s.Name]
		s.Flags |= d.flags
		if !seen[s.Name] && d.usage != "" {
			s.Usage, s.Doc, seen[s.Name] = s.Name+d.usage, d.doc, true
		}
	}
}
