package pgcatalog

import "testing"

// The modifier of float chooses the type, so it must not be dropped like that of other types.
func TestFloatWithAModifier(t *testing.T) {
	const float4, float8 = 700, 701
	for text, want := range map[string]uint32{
		"float": float8, "float(10)": float4, "float (10)": float4, "FLOAT\t( 24 )": float4,
		"float (25)": float8, "float(53)": float8, "float (54)": 0, "float (0)": 0,
		"float (1, 2)": 0, "float (10)[]": 1021,
	} {
		if got := builtinType(text); got != want {
			t.Errorf("%q is type %d, want %d", text, got, want)
		}
	}
}
