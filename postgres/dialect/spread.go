package dialect

import (
	"encoding/hex"
	"slices"
	"strconv"
	"strings"

	"juno"
)

// Spread returns the query and its arguments, with the text form of each array in its place. args
// has the value of $1 at place 0; arrays has the elements of the parameters that s.Arrays names.
// Where it has none, the argument stays as it is.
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
