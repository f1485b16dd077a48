package times

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/internal/sql/types"
)

var family = Family()

func testEnv(t testing.TB, zone string) *types.Env {
	z, err := LoadZone(zone)
	if err != nil {
		t.Fatal(err)
	}
	return &types.Env{
		Profile: types.Postgres, Zone: z,
		Now: func() time.Time { return time.Date(2026, 3, 31, 23, 30, 0, 0, time.UTC) },
		Codec: func(t types.Type) *types.Codec {
			return family.Codecs[slices.IndexFunc(family.Codecs, func(c *types.Codec) bool {
				return c.Type == t
			})]
		},
	}
}

// evaluate returns the text or SQLSTATE of "type value", or of "function|type value|…".
func evaluate(e *types.Env, call string) string {
	c := &types.Call{Env: e}
	var args []types.Value
	var name string
	var v types.Value
	var err error
	for part := range strings.SplitSeq(call, "|") {
		typeName, text, found := strings.Cut(part, " ")
		if !found {
			name = part
			continue
		}
		switch c.Result = types.Named(typeName); c.Result {
		case types.Text:
			v = types.Str(text)
		case types.Int4, types.Float8:
			v = types.Value{Int: int64(digits(text)), Float: float64(digits(text))}
		default:
			v, err = e.Input(c.Result, text)
		}
		c.Args, args = append(c.Args, c.Result), append(args, v)
	}
	for _, s := range family.Signatures {
		if s.Name == name && slices.Equal(s.Args, c.Args) && err == nil {
			c.Result = s.Result
			v, err = s.Scalar(c, args)
		}
	}
	if err == nil && c.Result != types.Text && c.Result != types.Numeric {
		v.Text, err = e.Output(c.Result, v)
	}
	if q, ok := errors.AsType[*juno.QueryError](err); ok {
		return q.Code
	}
	return v.Text
}

func TestValues(t *testing.T) {
	e := testEnv(t, "Europe/Berlin")
	for call, want := range map[string]string{
		"date 20260305":                                "2026-03-05",
		"date March 5, 2026":                           "2026-03-05",
		"date 3/5/26":                                  "2026-03-05",
		"date 2026-03-31 23:30:00-05:00":               "2026-03-31",
		"date today":                                   "2026-04-01",
		"date 2026-06-31":                              "22008",
		"date not a date":                              "22007",
		"date J2461105":                                "0A000",
		"date 10000-01-01":                             "0A000",
		"timestamp now":                                "2026-04-01 01:30:00",
		"timestamptz yesterday 10:00":                  "2026-03-31 10:00:00+02",
		"timestamptz 2026-03-29 02:30":                 "2026-03-29 03:30:00+02",
		"timestamptz 2026-10-25 02:30":                 "2026-10-25 02:30:00+01",
		"timestamptz 2026-04-01 Asia/Kolkata":          "2026-03-31 20:30:00+02",
		"timestamptz 0001-01-01":                       "0001-01-01 00:00:00+00:53:28",
		"interval 60000ms":                             "00:01:00",
		"interval P1Y2M-3DT4.5H":                       "1 year 2 mons -3 days +04:30:00",
		"current_date":                                 "2026-04-01",
		"localtime":                                    "01:30:00",
		"age|timestamp 2025-01-31":                     "1 year 2 mons 1 day",
		"date|timestamptz 2026-03-31 23:30Z":           "2026-04-01",
		"+|date 2026-01-31|interval 1 month":           "2026-02-28 00:00:00",
		"+|time 09:00|interval 8 hours":                "17:00:00",
		"+|timestamptz 2026-03-29|interval 1 day":      "2026-03-30 00:00:00+02",
		"+|timestamptz 2026-03-29|interval 24 hours":   "2026-03-30 01:00:00+02",
		"+|date 9999-12-31|int4 1":                     "0A000",
		"-|timestamp 2026-03-05|timestamp 2026-1-1":    "63 days",
		"/|interval 1 mon|float8 7":                    "4 days 06:51:25.6896",
		"timestamptz 1969-03-08 12:00 AAA5BBB":         "1969-03-08 18:00:00+01",
		"make_date|int4 2026|int4 4|int4 31":           "22008",
		"date_trunc|text week|timestamptz 2026-4-1":    "2026-03-30 00:00:00+02",
		"extract|text second|time 1:2:3.5":             "3.500000",
		"extract|text hour|date 2026-03-05":            "0A000",
		"timezone|text UTC+3|timestamptz epoch":        "1969-12-31 21:00:00",
		"to_char|timestamp 2026-3-2|text FMDDth Mon":   "2nd Mar",
		"to_date|text 5.3.2026|text DD.MM.YYYY":        "2026-03-05",
		"justify_interval|interval 1 mon -1 hour":      "29 days 23:00:00",
		"to_date|text 2026|text YYYY" + longText(4092): "2026-01-01",
		"to_date|text 2026|text YYYY" + longText(4093): "0A000",
	} {
		if got := evaluate(e, call); got != want {
			t.Errorf("%.80s = %s, want %s", call, got, want)
		}
	}
}

func longText(bytes int) string { return strings.Repeat(" ", bytes) }

func TestJunoProfile(t *testing.T) {
	e := testEnv(t, "")
	e.Profile = types.Juno
	for call, want := range map[string]string{
		"timestamptz 2026-03-05T10:15:00,25Z": "2026-03-05 10:15:00.25+00",
		"date 0000-01-01":                     "0001-01-01 BC",
		"extract|text second|time 1:2:30":     "30",
	} {
		if got := evaluate(e, call); got != want {
			t.Errorf("%s = %s, want %s", call, got, want)
		}
	}
}

func TestWithoutClock(t *testing.T) {
	e := testEnv(t, "")
	e.Now = nil
	for _, text := range []string{"now", "today", "tomorrow 10:00"} {
		if _, err := e.Input(types.Timestamptz, text); !errors.Is(err, types.ErrNeedsClock) {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func TestLoadZone(t *testing.T) {
	july := time.Date(2026, 7, 1, 0, 0, 0, 0, time.UTC)
	for name, want := range map[string]string{
		"europe/BERLIN": "Europe/Berlin +02:00", "utc": "UTC +00:00", "UTC+3": "UTC+3 -03:00",
		"2": "<+02>-02 +02:00", "<+02>-02": "<+02>-02 +02:00", "+02:00": "+02:00 -02:00",
		"-3.5": "<-03:30>+03:30 -03:30", "INTERVAL '5:30'": "<+05:30>-05:30 +05:30",
		"aaa5bbb": "AAA5BBB -04:00", "Local": "", "PST": "", "../UTC": "", "168": "", "NaN": "",
	} {
		got := ""
		if z, err := LoadZone(name); err == nil {
			got = z.String() + " " + july.In(z).Format("-07:00")
		}
		if got != want {
			t.Errorf("LoadZone(%q) = %q, want %q", name, got, want)
		}
	}
	if len(ZoneNames()) < 500 || ZoneVersion() < "2026" {
		t.Errorf("version %q has %d zones", ZoneVersion(), len(ZoneNames()))
	}
	names := ZoneNames()
	for i := range zonesCachedMax {
		names = append(names, fmt.Sprintf("UTC+%d:%02d", i/60, i%60))
	}
	for _, name := range names {
		if z, err := LoadZone(name); err != nil || z.String() != name {
			t.Errorf("LoadZone(%q) = %v, %v", name, z, err)
		}
	}
	if len(zones.byName) > zonesCachedMax {
		t.Errorf("%d zones are cached", len(zones.byName))
	}
}

// FuzzRepresentation checks that byte order is time order, and that the helpers are inverse.
func FuzzRepresentation(f *testing.F) {
	f.Add(int64(1772705700123000), int64(1772705700123001))
	f.Add(int64(-1), int64(year0))
	f.Fuzz(func(t *testing.T, a, b int64) {
		v, errA := FromTime(time.UnixMicro(a))
		w, errB := FromTime(time.UnixMicro(b))
		if errA != nil || errB != nil {
			return
		}
		back, _, err := ToTime(v)
		if err != nil || back.UnixMicro() != a ||
			strings.Compare(v.Text, w.Text) != cmp.Compare(a, b) {
			t.Fatalf("%d is %s and then %v (%v); %d is %s", a, v.Text, back, err, b, w.Text)
		}
	})
}

// FuzzText checks that no text causes a panic, and that output reads back as the same value.
func FuzzText(f *testing.F) {
	f.Add("2026-03-05 10:15:00.5 Europe/Berlin", "YYYY-MM-DD HH24:MI TZH")
	f.Add("-1-2 3 4:05:06.7", `FMDay "x" DDth`)
	f.Add("P1Y2.5M", "IYYY IW")
	e := testEnv(f, "America/Sao_Paulo")
	f.Fuzz(func(t *testing.T, text, layout string) {
		c := &types.Call{Env: e}
		_, _ = LoadZone(text)
		_, _ = scan(c, types.Timestamptz, text, layout)
		for _, codec := range family.Codecs {
			v, err := e.Input(codec.Type, text)
			if err != nil {
				continue
			}
			_, _ = format(c, codec.Type, v, layout)
			out, err := e.Output(codec.Type, v)
			back, errBack := e.Input(codec.Type, out)
			if first(err, errBack) == nil && back != v {
				t.Fatalf("%s %q is %v, printed %q, read as %v", codec.Type, text, v, out, back)
			}
		}
	})
}
