package pgcatalog

import (
	"strings"

	"juno/internal/sql/types"
)

// readProcedure reads a regprocedure. That is a regproc whose text form also has the types of its
// arguments, as in array_in(cstring,oid,integer). It also accepts a number, and "-" for none.
func readProcedure(e *types.Env, text string, _ types.Modifier) (value, error) {
	if text != "" && strings.Trim(text, "-0123456789") == "" {
		return readIdentifier(e, types.Regproc, text)
	}
	name, rest, _ := strings.Cut(text, "(")
	args, closed := strings.CutSuffix(strings.TrimSpace(rest), ")")
	if !closed {
		return null, types.Errorf("22P02", "expected argument types in parentheses: %.80q", text)
	}
	oid, err := readIdentifier(e, types.Regproc, name)
	if err != nil {
		return null, err
	}
	var given []string
	for arg := range strings.FieldsFuncSeq(strings.TrimSpace(args), isComma) {
		given = append(given, FormatType(int64(builtinType(arg)), null))
	}
	declared, err := argumentsOf(e, oid)
	if err == nil && declared != "("+strings.Join(given, ",")+")" {
		err = types.Errorf("42883", "function %.80q does not exist", text)
	}
	return oid, err
}

func isComma(r rune) bool { return r == ',' }

func showProcedure(e *types.Env, oid value) (string, error) {
	name, err := showIdentifier(e, types.Regproc, oid)
	if err != nil {
		return "", err
	}
	args, err := argumentsOf(e, oid)
	return name + args, err
}

// argumentsOf returns the argument types of a function in parentheses, or "" if there is no such
// function.
func argumentsOf(e *types.Env, oid value) (string, error) {
	s, err := sessionOf(e)
	if err != nil {
		return "", err
	}
	r := s.first("pg_proc", "oid", oid)
	if !r.found() {
		return "", nil
	}
	names, err := s.typeNames(r.get("proargtypes"))
	return "(" + strings.Join(names, ",") + ")", err
}

// typeNames returns the SQL names of the types in an oidvector.
func (s *Session) typeNames(vector value) (names []string, _ error) {
	oids, err := types.ParseList(vector.Text)
	for _, item := range oids.Items {
		name, _ := formatType(s, nil, []value{item.Value, null}) // only a modifier can fail
		names = append(names, name.Text)
	}
	return names, err
}

func vectorTypes(s *Session, c *types.Call, a []value) (value, error) {
	const bytesPerByte = 64
	if err := c.Borrow(bytesPerByte * len(a[0].Text)); err != nil {
		return null, err
	}
	names, err := s.typeNames(a[0])
	return types.Str(strings.Join(names, ", ")), err
}
