package execute

import (
	"regexp"
	"slices"
	"unsafe"

	"juno/internal/command/journal"
	"juno/internal/sql/tree"
	"juno/internal/sql/types"
)

// This file recognizes the expression tags ->> 'key', so that an index can serve it (tagBound) and
// a faster function can compute it. Tags are the pairs of a key and a value that users attach to
// accounts and journal entries. SQL shows them as a JSON object.

// plainKey matches only keys that no dialect reads as a JSON path or as a position in an array.
var plainKey = regexp.MustCompile(`^[A-Za-z][\w-]*$`)

// taggedTables lists tables of a ledger whose column tags is always NULL or an object of strings in
// one canonical spelling.
var taggedTables = []string{"journal", "accounts", "transfers", "postings"}

// tagOperands returns the operands of tags ->> 'key' or tags::jsonb ->> 'key', also with a cast to
// json or as a call of tagValue, or nil for any other expression. It requires a constant key that
// matches plainKey, and the column tags of one of taggedTables.
func tagOperands(e *tree.Expr) (tags, key *tree.Expr) {
	if e.Op != tree.OpCall || e.Func.Name != "->>" && e.Func != tagValue {
		return nil, nil
	}
	tags, key = bare(e.Args[0]), bare(e.Args[1])
	if tags.Op == tree.OpCall && tags.Func.Scalar != nil && len(tags.Args) == 1 &&
		(tags.Func.Name == "jsonb" || tags.Func.Name == "json") {
		tags = tags.Args[0]
	}
	if tags.IsLedgerColumn() && columnName(tags) == "tags" &&
		slices.Contains(taggedTables, tags.Source.Table.Name) && key.Op == tree.OpConst &&
		key.Value.Class == types.String && plainKey.MatchString(key.Value.Text) {
		return tags, key
	}
	return nil, nil
}

// readTagDirectly rewrites an expression that tagOperands accepts as a call of tagValue, which
// needs no JSON parser.
func readTagDirectly(e *tree.Expr) {
	if tags, key := tagOperands(e); tags != nil {
		e.Func, e.Args = tagValue, []*tree.Expr{tags, key}
	}
}

// tagValue takes the column tags of one of taggedTables and a key. It returns the value of that
// key, or NULL.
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
