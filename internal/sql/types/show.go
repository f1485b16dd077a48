package types

// ShownAsStored reports whether a result shows the values of a type in their internal
// representation. It is also true for Numeric, although Show rounds a fraction if the settings
// allow none.
func ShownAsStored(t Type) bool {
	switch t {
	case Bool, Bytea, Int2, Int4, Int8, Float4, Float8, Numeric, Text, Varchar, Bpchar, Name,
		UUID, JSON, JSONB, Date, Dynamic:
		return true
	}
	return false
}

// Show converts a value from its internal representation to the form that a result shows.
func (e *Env) Show(t Type, v Value) (Value, error) {
	switch {
	case v.IsNull(), t != Numeric && ShownAsStored(t):
		return v, nil
	case t == Timestamptz:
		return Str(RFC3339(v.Text)), nil
	}
	text, err := e.Output(t, v)
	return Str(text), err
}

// RFC3339 converts the internal representation of a timestamp to RFC 3339, by moving its
// microseconds before the Z: 2026-03-31T23:59:59.123Z456 becomes 2026-03-31T23:59:59.123456Z.
func RFC3339(stored string) string {
	const z = len("2026-03-31T23:59:59.123")
	if len(stored) != z+len("Z456") || stored[z] != 'Z' {
		return stored
	}
	return stored[:z] + stored[z+1:] + "Z"
}
