package resolve

import (
	"cmp"
	"maps"
	"slices"

	"juno"
	"juno/internal/sql/builtin"
	"juno/internal/sql/parse"
	"juno/internal/sql/types"
)

// conditionals describe the functions that have no signatures; see resolver.conditional.
var conditionals = []juno.FunctionInfo{
	{Name: "coalesce", Usage: "coalesce(x, y, …)", Doc: "the first argument that is not NULL"},
	{Name: "greatest", Usage: "greatest(x, …)", Doc: "the largest argument that is not NULL"},
	{Name: "least", Usage: "least(x, …)", Doc: "the smallest argument that is not NULL"},
	{Name: "nullif", Usage: "nullif(x, y)", Doc: "x, or NULL if it equals y"},
	{Name: "if", Usage: "if(condition, x, …)", Doc: "the same as iif"},
	{Name: "ifnull", Usage: "ifnull(x, y)", Doc: "x, or y where x is NULL"},
	{
		Name: "iif", Usage: "iif(condition, x, …)",
		Doc: "x where the condition holds, otherwise what follows, otherwise NULL",
	},
}

// Functions describes the functions that a profile has without the catalog, sorted by name.
func Functions(p *types.Profile) []juno.FunctionInfo {
	infos := map[string]juno.FunctionInfo{}
	for _, s := range builtin.Signatures() {
		if s.Refused != "" || s.Flags&types.ReadsCatalog != 0 || isOperator(s.Name) ||
			s.Only != nil && s.Only != p {
			continue
		}
		// The help text of the profile's own signature takes precedence over a shared one.
		info := juno.FunctionInfo{Name: s.Name}
		for _, other := range builtin.Named(s.Name) {
			if other.Usage != "" && (other.Only == p || other.Only == nil && info.Usage == "") {
				info.Usage, info.Doc = other.Usage, other.Doc
			}
		}
		if info.Usage != "" {
			infos[s.Name] = info
		}
	}
	// order: sorted by name below.
	all := append(slices.Collect(maps.Values(infos)), conditionals...)
	slices.SortFunc(all, func(a, b juno.FunctionInfo) int { return cmp.Compare(a.Name, b.Name) })
	return all
}

// equivalents are functions of other databases, and what does the same here.
var equivalents = map[string]string{
	"year": "extract(year FROM t)", "month": "extract(month FROM t)", "nvl": "coalesce(x, y)",
	"isnull": "coalesce(x, y)", "len": "length(x)", "getdate": "now()",
}

// unitFunctions are functions of other databases whose first argument may be a bare unit, as in
// datediff(day, a, b). They are refused before that word is looked up as a column.
var unitFunctions = map[string]string{
	"datediff":      daysHint,
	"date_diff":     daysHint,
	"timestampdiff": daysHint,
	"dateadd":       "add an interval, as in t + interval '3 days'",
}

const daysHint = "subtract the dates, as in later::date - earlier::date, for a number of days"

// nearestFunction returns a hint for the name of a function that does not exist.
func (r *resolver) nearestFunction(name string) string {
	if name == "top" {
		return parse.TopHint
	}
	if same := equivalents[name]; same != "" {
		return "write " + same
	}
	var names []string
	for _, f := range Functions(r.Profile) {
		names = append(names, f.Name)
	}
	return parse.Nearest(name, names)
}
