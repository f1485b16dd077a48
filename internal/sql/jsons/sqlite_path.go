package jsons

import (
	"regexp"
	"strings"

	"juno/internal/sql/types"
)

// IsPath reports whether a key after -> or ->> begins like a full SQLite path. SQLite itself reads
// more keys as paths: the short form '[0]', and every key that begins with $.
func IsPath(key string) bool {
	return key == "$" || strings.HasPrefix(key, "$.") || strings.HasPrefix(key, "$[")
}

// WithPaths returns a copy of s, the operator -> or ->> with a text key, that also accepts a SQLite
// path such as '$.a[0]' in place of the key.
func WithPaths(s *types.Signature) *types.Signature {
	with := *s
	with.Scalar = func(c *types.Call, args []types.Value) (types.Value, error) {
		if !IsPath(args[1].Text) {
			return s.Scalar(c, args)
		}
		return atSQLitePath(c, args[0].Text, args[1].Text)
	}
	return &with
}

// pathStep matches the next step of a SQLite path. Its groups are the key of ."key", the key of
// .key, the index of [1], and the negative index of [#-1], which counts from the end. [#] has no
// group: it is past the last element, and so selects nothing.
var pathStep = regexp.MustCompile(`^(?:\."([^"]*)"|\.([^.["][^.[]*)|\[(\d+)]|\[#(-\d+)?])`)

// atSQLitePath returns the value at a path in a JSON text, or NULL if there is none.
func atSQLitePath(c *types.Call, text, path string) (types.Value, error) {
	if err := c.Work(len(path)); err != nil {
		return types.Value{}, err
	}
	depth := strings.Count(path, ".") + strings.Count(path, "[")
	n, err := parse(c.Env, text, depth, checkEscapes)
	if err != nil {
		return types.Value{}, err
	}
	for rest := path[1:]; rest != ""; {
		m := pathStep.FindStringSubmatch(rest)
		if m == nil {
			return types.Value{}, types.Errorf("22P02", "bad JSON path: %.80q", path)
		}
		s, isKey := step{key: m[1] + m[2]}, rest[0] == '.'
		s.index, s.isIndex = parseIndex(m[3] + m[4])
		// A key needs an object, and an index does not apply to one. [#-0] is past the last
		// element.
		if isKey != (n.kind() == kindObject) || m[4] != "" && s.index == 0 {
			return types.Value{}, nil
		}
		next, found := find(n, []step{s})
		if !found {
			return types.Value{}, nil
		}
		n, rest = next, rest[len(m[0]):]
	}
	return n.as(c.Result), nil
}
