package arrays

import (
	"strconv"
	"strings"

	"juno/internal/sql/types"
)

// boundMax limits the bounds in an array literal, so that all subscripts fit into a 32-bit integer
// however much the array grows.
const boundMax = 1 << 30

func malformed(text string) error {
	return types.Errorf("22P02", "malformed array literal: %.200q", text)
}

func errDimensions() error {
	err := types.Unsupported("an array with more than one dimension")
	err.Hint = oneDimension
	return err
}

// parseArray reads the text form of an array. Its elements are still texts.
func parseArray(e *types.Env, text string) (l types.List, err error) {
	// length is the number of elements that a prefix such as [0:2]= demands, or -1 without one.
	rest, length := strings.Trim(text, spaces), -1
	l.Lower = 1
	if strings.HasPrefix(rest, "[") {
		if l.Lower, length, rest, err = parseBounds(rest); err != nil {
			return l, err
		}
	}
	rest, ok := strings.CutPrefix(rest, "{")
	if !ok {
		return l, malformed(text)
	}
	if strings.HasPrefix(strings.TrimLeft(rest, spaces), "{") {
		return l, errDimensions()
	}
	for more := strings.TrimLeft(rest, spaces) != "}"; more; {
		var v types.Value
		if v, rest, ok = parseElement(strings.TrimLeft(rest, spaces)); !ok {
			return l, malformed(text)
		}
		if err := grow(e, len(l.Items)); err != nil {
			return l, err
		}
		l.Items = append(l.Items, types.Item{Value: v})
		if rest, more = strings.CutPrefix(rest, ","); !more && rest != "}" {
			return l, malformed(text)
		}
	}
	if length >= 0 && length != len(l.Items) {
		return l, malformed(text)
	}
	return l, nil
}

// parseBounds reads "[lower:upper]=" or "[upper]=".
func parseBounds(text string) (lower, length int, rest string, err error) {
	inside, rest, closed := strings.Cut(text[1:], "]")
	first, last, both := strings.Cut(inside, ":")
	if !both {
		first, last = "1", first
	}
	if !closed || first == "" || last == "" || strings.Trim(first+last, "+-0123456789") != "" {
		return 0, 0, "", malformed(text)
	}
	lower, errLower := strconv.Atoi(first)
	high, errHigh := strconv.Atoi(last)
	rest = strings.TrimLeft(rest, spaces)
	switch {
	case errLower != nil || errHigh != nil ||
		min(lower, high) < -boundMax || max(lower, high) > boundMax:
		err = types.Unsupported("the array bounds [%.40s]", inside)
	case high < lower:
		err = types.Errorf("2202E", "upper bound cannot be less than lower bound")
	case strings.HasPrefix(rest, "["):
		err = errDimensions()
	case !strings.HasPrefix(rest, "="):
		err = malformed(text)
	default:
		rest = strings.TrimLeft(rest[1:], spaces)
	}
	return lower, high - lower + 1, rest, err
}

// parseElement reads one element, and the white space after it. An element is quoted, or ends
// before the next comma or closing brace. The word NULL, in any case and without quotes or
// backslashes, is the NULL value. ok is false if the element is malformed or missing.
func parseElement(s string) (v types.Value, rest string, ok bool) {
	s, quoted := strings.CutPrefix(s, `"`)
	var b []byte
	kept, escaped := 0, false // kept is the length of b without trailing unescaped white space
	for i := 0; i < len(s); i++ {
		switch ch := s[i]; {
		case ch == '\\' && i+1 < len(s):
			i++
			b = append(b, s[i])
			kept, escaped = len(b), true
		case quoted && ch == '"':
			return types.Str(string(b)), strings.TrimLeft(s[i+1:], spaces), true
		case quoted:
			b = append(b, ch)
		case ch == '"' || ch == '{':
			return v, "", false
		case ch == ',' || ch == '}':
			if text := string(b[:kept]); escaped || !strings.EqualFold(text, "null") {
				v = types.Str(text)
			}
			return v, s[i:], kept > 0
		default:
			if b = append(b, ch); strings.IndexByte(spaces, ch) < 0 {
				kept = len(b)
			}
		}
	}
	return v, "", false
}
