package execute

import (
	"regexp"
	"unsafe"

	"juno/internal/command/journal"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// plainKey matches the keys that no dialect reads as a path or a position.
var plainKey = regexp.MustCompile(`^[A-Za-z][\w-]*$`)

// readTagDirectly rewrites tags ->> 'key' and tags::jsonb ->> 'key' as a call of tagValue, which
// needs no JSON parser. It requires a constant key, and the column tags of a ledger's journal or
// accounts, which is always an object of strings in one canonical spelling.
func readTagDirectly(e *tree.Expr) {
	if e.Op != tree.OpCall || e.Func.Name != "->>" {
		return
	}
	of, key := bare(e.Args[0]), bare(e.Args[1])
	if of.Op == tree.OpCall && of.Func.Scalar != nil && len(of.Args) == 1 &&
		(of.Func.Name == "jsonb" || of.Func.Name == "json") {
		of = of.Args[0]
	}
	if of.IsLedgerColumn() && columnName(of) == "tags" &&
		(of.Source.Table.Name == "journal" || of.Source.Table.Name == "accounts") &&
		key.Op == tree.OpConst && key.Value.Class == types.String &&
		plainKey.MatchString(key.Value.Text) {
		e.Func, e.Args = tagValue, []*tree.Expr{of, key}
	}
}

// tagValue returns the value of one key in such an object, or NULL.
var tagValue = &types.Signature{
	Name: "tag_value", Result: types.Text,
	Scalar: func(_ *types.Call, args []types.Value) (types.Value, error) {
		tags := unsafe.Slice(unsafe.StringData(args[0].Text), len(args[0].Text))
		key, value, rest, ok := journal.CutTagJSON(tags)
		for ; ok; key, value, rest, ok = journal.CutTagJSON(rest) {
			if string(key) == args[1].Text {
				return types.Str(stringOf(value)), nil
			}
		}
		return types.Value{}, nil
	},
}
