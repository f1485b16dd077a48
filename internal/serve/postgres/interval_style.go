package postgres

import (
	"juno/internal/sql/times"
	"juno/internal/sql/types"
)

// Nodes print intervals in the style postgres. Rails asks for ISO 8601, and reads any other text as
// nil, so the server converts the cells.

const (
	settingIntervalStyle = "intervalstyle"
	stylePostgres        = "postgres"
	styleISO             = "iso_8601"
)

// isoCodec formats an interval in ISO 8601, such as P1DT2H.
var isoCodec = &types.Codec{
	Type: types.Interval,
	Output: func(_ *types.Env, v types.Value) (string, error) {
		i, err := times.IntervalOf(v)
		return i.ISO8601(), err
	},
}

func hasIntervals(t types.Type) bool { return t == types.Interval || t.Element() == types.Interval }

// appendISO appends the text of an interval, or of an array of them, in ISO 8601.
func appendISO(out []byte, t types.Type, text string) ([]byte, error) {
	v, err := utc.Input(t, text)
	if err != nil {
		return out, err
	}
	iso := *utc
	iso.Codec = func(t types.Type) *types.Codec {
		if t == types.Interval {
			return isoCodec
		}
		return utc.Codec(t)
	}
	text, err = iso.Output(t, v)
	return append(out, text...), err
}
