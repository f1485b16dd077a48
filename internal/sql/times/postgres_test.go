package times_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"juno/internal/sql/builtin"
	"juno/internal/sql/times"
	"juno/internal/sql/types"
	"juno/internal/test/oracle"
	"juno/internal/test/testenv"
)

var combinations = flag.Int("combinations", 8, "of samples, for each function in each zone")

func split(s string) []string {
	return strings.Split(strings.ReplaceAll(strings.TrimSpace(s), "\n", "|"), "|")
}

// instants include the transitions of the zones of the test.
var instants = split(`
2026-03-29 02:30|2026-03-28 02:30|2026-10-25 02:30|2026-10-25 00:30Z|2026-10-25 01:10Z
2026-03-08 02:30|2026-11-01 01:30|2026-11-01 05:30Z|2026-10-04 02:15|2026-04-05 01:45
2026-04-04 14:45Z|2017-10-15 00:00|2017-10-15 12:00|2018-02-17 23:30|2018-02-18 02:30Z
2026-01-31 23:59:59.999999|2024-02-29 12:00:00.5|2021-01-03 00:00:00.000001|2024-12-30 13:01:02.003
2000-01-01|1999-12-31 23:59:59.5|1969-07-20 20:17:40.123456|1880-05-05 05:05|2100-07-01 11:11:11
0001-01-02|0987-06-21|9999-12-30 22:00|infinity|-infinity`)

var instantForms = split(`
20260305|260305|2026-3-5|2026/03/05|2026.03.05|3/5/2026|3/5/26|3-5-70|03.05.2026|13/5/2026
26-03-05|March 5, 2026|5 mar 2026|2026 Mar 5|5-Mar-2026|2026-Mar-05|Mar-05-2026|05-mar-26
Sept 5 26|5Mar2026|Thu Mar 5 10:15:00 2026|Thu, 05 Mar 2026 10:15:00 GMT
Thursday, March 5, 2026 at 10:15 PM|2026-03-05T10:15:00Z|2026-03-05t10:15z
2026-03-05T10:15:00.123456789+05:30|20260305T101500Z|20260305T101500-05|20260305 1015
2026-03-05 10:15 +0530|2026-03-05 10:15:00+00:53:28|2026-03-05 +02|2026-03-05 10:15 UTC
2026-07-05 10:15 europe/berlin|2026-03-05 10:15 EST|2026-07-05 10:15 CET|2026-03-05 10:15 UTC+3
2026-03-05 10:15 Japan|2026-03-05 10:15 America/Port-au-Prince|2026-03-05 10:15 Etc/GMT-3
2026-03-05 10:15 EST5EDT|2026-03-05 10:15 Mars/Olympus|2026-03-05 MSK|2026-03-05 12:00 am
2026-03-05 12:00pm|2026-03-05 13:00 pm|2026-03-05 24:00|2026-03-05 24:00:01|2026-12-31 23:59:60
2026-03-05 10:60|2026-03-05 10:15.5|2026-03-05 10:15+16|2026-03-05 10|2026-03-05 10:15:00.0000005
2026-03-05 10:15:00.9999995|2026-03-05 10:15:00,5|  2026-03-05  |2026-02-29|2026-04-31|2026-13-01
2026-00-10|0000-01-01|0001-01-01|9999-12-31 23:59:59.999999|10000-01-01|0044-03-15 BC|2026-03
2026|2026 03|12|March|March 2026|2026.064|J2461105|epoch|-Infinity||garbage|not a date|INV-1001
10:15|2026-03-05x|2026-03-05 10:15 10:16|é|2026-03-05 10:15 +1 +2`)

var clocks = split(`
00:00|09:00|12:00:00.5|23:59:59.999999|24:00|1:2:3|13:45:10.123`)

var clockForms = split(`
10:15 pm|12:00 AM|101500|1015|T101500.5|10:15+02|10:15 PST|10:15 Europe/Berlin|allballs|25:00
23:59:60|2026-03-05 10:15|2026-03-05T10:15|2026-03-05 10:15 Europe/Berlin|2026-03-05|10|noon|
10:15.5|10:15:00Z`)

var intervals = split(`
0|1 day|-1 day|24 hours|1 mon|-1 mon|1 year 2 mons 3 days 04:05:06.789
-1 year -2 mons +3 days -04:05|15 min|7 days|45 days 100 hours|1 mon -1 sec|-13 hours -0.5 sec
123 years 11 mons|1 us|05:30|-12 hours`)

var intervalForms = split(`
500 ms|60000ms|1 m|1h30m|1d2h|1day2hours|@ 1 hour 2 mins ago|1.5 years|1.05 year|1.5 mons
-1.5 weeks|.5 days|1.5|5.|1 2|1 2:03|1 2 hours|-1 2:03:04|-1 -2:03:04|+1-2|-1-2|1-12
1-2 3 4:05:06|1:30|1:30.5|100:00|1:60|-1:60|1:00:60|1 day 1 day|1 hour 1:00|1.5 sec 1 ms
1 sec 1 ms|2 decades 1 century 1 mil|1 microseconds|0.5 us|1.5 us|3 milliseconds|1 quarter
1 fortnight|day|1 ago|1 day hour|1 DAY, 2 HOURS|- 1 day|1e3 sec|infinity||garbage|2147483647 days
2147483648 days|-2147483648 mons|178956971 years|9223372036854775807 us|-9223372036854775808 us
2562047789 hours|10:00 1.5 days|1 days 2.000000 seconds|P1Y2M3DT4H5M6.5S|P1W|PT36H|P-1.5D|P0.5Y
PT0S|P|PT|P1|P1H|p1d|P0001-02-03T04:05:06|P0001-02-03|Pear`)

var units = split(`
microseconds|milliseconds|second|minute|hour|day|week|MONTH|quarter|year|decade|century|millennium
epoch|dow|isodow|doy|isoyear|julian|timezone|timezone_hour|timezone_minute|mons|h|fortnight`)

var zoneArguments = split(`
UTC|Europe/Berlin|america/new_york|Australia/Lord_Howe|America/Sao_Paulo|Asia/Kathmandu|CET|pdt
UTC+3|+02|-05:30|2|<+02>-02|AAA5BBB|CET-1CEST,M3.5.0,M10.5.0/3|Mars/Olympus|+16|+0530|`)

var templates = split(`
YYYY-MM-DD HH24:MI:SS.US|YYYY-MM-DD"T"HH24:MI:SS.MSOF|FMDay, FMDDth FMMonth YYYY
DAY Dy dy MON month RM rm|HH12:MI am P.M. HH|IYYY-IW-ID IDDD IYY IY I
Y,YYY YYY YY Y CC Q WW W DDD D J|SSSS SSSSS FF1 FF3 ff6|TZ tz TZH:TZM FMOF of
AD b.c. DDTH MMth FMHH24 FMMS TMMonth TMDay|"Q"Q \"YY\" "a\"b|Hello, world é||DD HH24:MI:SS
YYYY MM DDD FMDD|yyyy-mm-dd hh24:mi:ss|Yyyy Mm Dd|FXDDSP FM`)

// readings are texts, each followed by its template.
var readings = split(`
2026-03-05|YYYY-MM-DD|20260305|YYYYMMDD|05.03.26|DD.MM.YY|5 March 2026|DD Month YYYY|05MAR2026
DDMONYYYY|2026-03-29 02:30:15.25|YYYY-MM-DD HH24:MI:SS.MS|2026-03-05T10:15:00.000123
YYYY-MM-DD"T"HH24:MI:SS.US|3/5/2026 12:15 AM|MM/DD/YYYY HH:MI AM|2026-03-05 15|YYYY-MM-DD HH
2026-04-31|YYYY-MM-DD|2026|YYYY-MM|2026-03-05 10:15 -05:30|YYYY-MM-DD HH24:MI TZH:TZM|2026 064
YYYY DDD|2026-10-4|IYYY-IW-ID|2461105|J|Thu, 5th Mar 2026|Dy, DDth Mon YYYY|  2026   3  5
YYYY MM DD|2026/03/05|FXYYYY-MM-DD|10:30|HH24:MI|2026-03-05 1.789|YYYY-MM-DD SS.FF2|2026 36900
YYYY SSSS|x|YYYY|2026 10 Sun|IYYY IW Dy|526|YYY|202603|YYYYMM`)

func samples(name string, position int, t types.Type) []string {
	forms := func(values, more []string) []string {
		if name == "input" {
			return slices.Concat(values, more)
		}
		return values
	}
	switch t {
	case types.Date, types.Timestamp, types.Timestamptz:
		if name == "generate_series" {
			return split("2026-03-27 02:30|2026-03-30|2026-01-31|2026-04-06 12:00")
		}
		return forms(instants, instantForms)
	case types.Time:
		return forms(clocks, clockForms)
	case types.Interval:
		if name == "generate_series" {
			return split("0|1 day|-1 day|24 hours|1 mon|1 day -1 hour")
		}
		return forms(intervals, intervalForms)
	case types.Int4:
		if position == 0 && strings.HasPrefix(name, "make_") && name != "make_time" {
			return split("2026|2024|1|0")
		}
		return split("1|2|3|4|10|12|1|2|3|0|-1|24|29|31|60")
	case types.Float8:
		return split("0|1|2|-3|0.5|0.1|7|1.0000005|59.9999999|60|1772705700.123456|1e300|Infinity")
	}
	switch {
	case name == "to_char":
		return templates
	case name == "to_date" || name == "to_timestamp":
		var column []string
		for i := position; i < len(readings); i += 2 {
			column = append(column, readings[i])
		}
		return column
	case name == "timezone" || position > 0:
		return zoneArguments
	}
	return units
}

// timeless returns the family without the functions of the current time.
func timeless() types.Family {
	f := times.Family()
	f.Signatures = slices.DeleteFunc(f.Signatures, func(s *types.Signature) bool {
		return len(s.Args) == 0
	})
	return f
}

func setZone(t *testing.T, c *oracle.Checker, name string) {
	z, err := times.LoadZone(name)
	if err != nil {
		t.Fatal(err)
	}
	c.Env.Zone = z
	shown := c.Exec("SELECT set_config('timezone', $$" + name + "$$, false)")
	if got, want := z.String(), string(shown[0][0]); got != want {
		t.Errorf("the zone %s is called %s, want %s", name, got, want)
	}
}

func signature(name string, args ...types.Type) *types.Signature {
	all := builtin.Overloads(types.Postgres, name, len(args))
	return all[slices.IndexFunc(all, func(s *types.Signature) bool {
		return slices.Equal(s.Args, args)
	})]
}

func TestAgainstPostgres(t *testing.T) {
	testenv.Long(t)
	c := oracle.Start(t)
	check := func(s *types.Signature, texts ...string) { c.Call(s, s.Args, s.Result, texts) }
	f := timeless()
	for _, zone := range []string{
		"Europe/Berlin", "UTC", "America/New_York", "asia/kolkata", "Australia/Lord_Howe",
		"America/Sao_Paulo",
	} {
		setZone(t, c, zone)
		c.Signatures(f, samples, *combinations)
		if f.Codecs = nil; *combinations < 100 {
			f.Signatures = slices.DeleteFunc(f.Signatures, func(s *types.Signature) bool {
				return s.Result != types.Timestamptz
			})
		}
	}
	for _, zone := range split(`2|-3.5|0|+02:00|UTC+3|<+02>-02|utc|AAA5BBB|interval '-08:00'
GMT|est5edt|CET-1CEST,M3.5.0,M10.5.0/3`) {
		setZone(t, c, zone)
		for _, at := range instants[:6] {
			check(signature("to_char", types.Timestamptz, types.Text), at, "DD HH24:MI TZ OF")
		}
	}
	for pair := range slices.Chunk(readings, 2) {
		check(signature("to_timestamp", types.Text, types.Text), pair...)
	}
	dateOrders(c)
	modifiers(c)
	aggregates(c)
	nullPeriods(c)
	mutations(c)
	if c.Refused > c.Same/5 {
		t.Errorf("%d calls are refused, and only %d the same", c.Refused, c.Same)
	}
}

// dateOrders compares the input of dates under each order of DateStyle. The default comes last.
func dateOrders(c *oracle.Checker) {
	input := &types.Signature{Scalar: func(_ *types.Call, args []types.Value) (types.Value, error) {
		return args[0], nil
	}}
	for _, c.Env.DateOrder = range []string{times.DMY, times.YMD, times.MDY} {
		c.Exec("SET DateStyle = " + c.Env.DateOrder)
		for _, text := range slices.Concat(instantForms, split(`01/03/26|1.3.2026|31-12-25|25-12-31
13 Mar 12|Mar 13 12|13-Mar-12|Mar-13-12|45-Mar-12|12 Mar 45|01 02 03|120304|01/03/26 10:15`)) {
			c.Compare("timestamp '"+text+"'", input, []types.Type{types.Timestamp},
				types.Timestamp, []string{text})
		}
	}
}

func modifiers(c *oracle.Checker) {
	check := func(t types.Type, literal, text string, m types.Modifier) {
		codec := builtin.Codec(t)
		s := &types.Signature{Scalar: func(c *types.Call, _ []types.Value) (types.Value, error) {
			v, err := codec.Input(c.Env, text, m)
			if err != nil {
				return v, err
			}
			return codec.Modify(c.Env, v, m)
		}}
		c.Compare(fmt.Sprintf(literal, text), s, nil, t, nil)
	}
	for _, fields := range split(`year|month|day|hour|minute|second|year to month|day to hour
day to minute|day to second|hour to minute|hour to second|minute to second`) {
		for _, text := range split("1|-1.75|1:30|1 2|1 2:03|1-2|-14 mons 3 days -4:05:06.789") {
			check(types.Interval, "interval '%s' "+fields, text, types.Modifier{Fields: fields})
		}
	}
	for _, t := range []types.Type{types.Interval, types.Time, types.Timestamp} {
		for _, text := range samples("cast", 0, t) {
			check(t, t.Name()+"(0) '%s'", text, types.Modifier{Args: []int{0}})
			check(t, t.Name()+"(2) '%s'", text, types.Modifier{Args: []int{2}})
		}
	}
}

func aggregates(c *oracle.Checker) {
	for _, name := range []string{"sum", "avg"} {
		s := signature(name, types.Interval)
		for n := range intervals {
			text := fmt.Sprintf("%s(x) FROM unnest(string_to_array('%s', '|')::interval[]) x",
				name, strings.Join(intervals[:n], "|"))
			c.Compare(text, s, s.Args, s.Result, intervals[:n])
		}
	}
}

func nullPeriods(c *oracle.Checker) {
	s := signature("overlaps", types.Time, types.Time, types.Time, types.Time)
	ends := []string{oracle.Null, "01:00", "02:00", "03:00"}
	for n := range 4 * 4 * 4 * 4 {
		c.Call(s, s.Args, s.Result, []string{ends[n%4], ends[n/4%4], ends[n/16%4], ends[n/64]})
	}
}

// mutations compares the input functions on texts that are spliced from the samples.
func mutations(c *oracle.Checker) {
	random := rand.New(rand.NewPCG(1, 2))
	splice := func(from []string) string {
		a, b := from[random.IntN(len(from))], from[random.IntN(len(from))]
		if random.IntN(2) == 0 {
			b = a
		}
		glue := []string{"", "", " "}[random.IntN(3)]
		return strings.ToValidUTF8(a[:random.IntN(len(a)+1)]+glue+b[random.IntN(len(b)+1):], "")
	}
	identity := func(_ *types.Call, args []types.Value) (types.Value, error) { return args[0], nil }
	input := &types.Signature{Name: "input", Scalar: identity}
	refused := c.Refused
	for range *combinations * 10 {
		for _, t := range []types.Type{types.Date, types.Timestamptz, types.Time, types.Interval} {
			c.Call(input, []types.Type{t}, t, []string{splice(samples("input", 0, t))})
		}
		s := signature("to_timestamp", types.Text, types.Text)
		i := random.IntN(len(readings)/2) * 2
		c.Call(s, s.Args, s.Result, []string{splice(readings[i : i+1]), readings[i+1]})
		s = signature("to_char", types.Timestamptz, types.Text)
		c.Call(s, s.Args, s.Result, []string{instants[i%len(instants)], splice(templates)})
	}
	c.Refused = refused // many of these are rare forms
}
