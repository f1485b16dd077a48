package times

import (
	"strings"
	"time"

	"juno/internal/sql/types"
)

func codecs() []*types.Codec {
	all := []*types.Codec{{
		Type: types.Time,
		Input: func(e *types.Env, text string, _ types.Modifier) (types.Value, error) {
			micros, p := parseTime(e, text)
			return clock.result(micros, p.err(types.Time, text))
		},
		Output: func(_ *types.Env, v types.Value) (string, error) {
			return clockText(uint64(v.Int)), nil
		},
		Modify: modifyTime,
	}, {
		Type: types.Interval,
		Input: func(_ *types.Env, text string, m types.Modifier) (types.Value, error) {
			return interval.result(parseInterval(text, m.Fields))
		},
		Output: func(_ *types.Env, v types.Value) (string, error) {
			i, err := IntervalOf(v)
			return i.String(), err
		},
		Modify: modifyInterval, Compare: compareIntervals,
	}}
	for _, k := range []kind[int64]{date, timestamp, timestamptz} {
		c := &types.Codec{
			Type: k.t,
			Input: func(e *types.Env, text string, _ types.Modifier) (types.Value, error) {
				at, p := parseInstant(e, k.t, text)
				return k.result(at, p.err(k.t, text))
			},
			Output: func(e *types.Env, v types.Value) (string, error) { return output(e, k.t, v) },
		}
		if k.t != types.Date {
			c.Modify = modifyTimestamp
		}
		all = append(all, c)
	}
	return all
}

// zoneOf returns the time zone in which the fields of a value of type t are computed: the zone of
// the session for timestamptz, and UTC for the other types.
func zoneOf(e *types.Env, t types.Type) *time.Location {
	if t == types.Timestamptz && e.Zone != nil {
		return e.Zone
	}
	return time.UTC
}

// output returns the text form of a date or a timestamp. The year 0 is printed as 0001 BC.
func output(e *types.Env, t types.Type, v types.Value) (string, error) {
	at, err := readInstant(v)
	// An infinity, and a date that is not in 1 BC, are stored in their text form.
	if err != nil || !finite(at) || t == types.Date && at >= year1 {
		return v.Text, err
	}
	offset := offsetAt(zoneOf(e, t), at)
	local := civil(at + offset)
	s := local.Format("2006-01-02 15:04:05.999999")
	switch {
	case t == types.Date:
		s = v.Text
	case t == types.Timestamptz && offset == 0:
		s += "+00"
	case t == types.Timestamptz:
		s += offsetText(int(offset / microsPerSecond))
	}
	if local.Year() < 0 {
		return "", errYear()
	} else if rest, found := strings.CutPrefix(s, "0000"); found {
		return "0001" + rest + " BC", nil
	}
	return s, nil
}

// roundMicros rounds half away from zero, to the precision of a modifier.
func roundMicros(micros int64, m types.Modifier) (int64, error) {
	if len(m.Args) == 0 {
		return micros, nil
	}
	if len(m.Args) > 1 || m.Args[0] < 0 {
		return 0, types.Errorf(invalidParameter, "the precision must be between 0 and 6")
	}
	step := powerOfTen(6 - min(m.Args[0], 6))
	if micros < 0 {
		return (micros - step/2) / step * step, nil
	}
	return (micros + step/2) / step * step, nil
}

// modifyTimestamp rounds a timestamp to the precision of a modifier. Halves round away from the
// year 2000, because PostgreSQL counts from there.
func modifyTimestamp(_ *types.Env, v types.Value, m types.Modifier) (types.Value, error) {
	at, err := readInstant(v)
	if err != nil || !finite(at) {
		return v, err
	}
	at, err = roundMicros(at-year2000, m)
	return timestamp.result(at+year2000, err)
}

func modifyTime(_ *types.Env, v types.Value, m types.Modifier) (types.Value, error) {
	return clock.result(roundMicros(v.Int, m))
}
