package dialect

import (
	"encoding/hex"
	"slices"
	"strconv"
	"strings"

	"juno"
)

// Spread returns the query and its arguments, with each array argument in its text form, such as
// {1,2}. The value of $1 is args[0]. The map arrays has the elements for the parameter numbers in
// s.Arrays. An argument that it lacks stays unchanged.
func (s *Statement) Spread(args []juno.Value, arrays map[int][]juno.Value) (string, []juno.Value) {
	if len(arrays) > 0 {
		args = slices.Clone(args)
	}
	for _, n := range s.Arrays {
		if elements, given := arrays[n]; given && n <= len(args) {
			texts := make([]string, len(elements))
			for i := range elements {
				texts[i] = elementText(&elements[i])
			}
			args[n-1] = juno.TextValue("{" + strings.Join(texts, ",") + "}")
		}
	}
	return s.Text, args
}

func elementText(v *juno.Value) string {
	switch v.Kind {
	case juno.Null:
		return "NULL"
	case juno.Integer, juno.LogIndex, juno.Boolean:
		return strconv.FormatInt(v.Integer, 10)
	case juno.Float:
		return strconv.FormatFloat(v.Float, 'g', -1, 64)
	case juno.Instant:
		return juno.Millis(v.Integer).String()
	case juno.Blob:
		return `\\x` + hex.EncodeToString(v.Blob)
	}
	return `"` + strings.ReplaceAll(strings.ReplaceAll(v.Text, `\`, `\\`), `"`, `\"`) + `"`
}
