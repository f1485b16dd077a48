package times

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"juno/internal/sql/types"
)

const (
	zoneNameBytesMax = 255
	zonesCachedMax   = 1024 // more than the number of named zones
	zoneHoursMax     = 167  // the largest POSIX offset
)

// LoadZone returns the time zone that a name means in SET TIME ZONE. The name is an IANA name in
// any case, a number of hours east of Greenwich, INTERVAL '…', or a POSIX zone such as UTC+3, whose
// offset counts west of Greenwich. The empty name is UTC. The String method of the result gives
// what SHOW TIME ZONE prints, and loading that name gives the same zone.
func LoadZone(name string) (*time.Location, error) {
	if name == "" {
		return time.UTC, nil
	}
	if hours, err := strconv.ParseFloat(name, 64); err == nil && math.Abs(hours) < zoneHoursMax+1 {
		return offsetZone(int(hours * 3600)), nil
	}
	if m := intervalZone().FindStringSubmatch(name); m != nil {
		v, err := parseInterval(m[1], "")
		seconds := v.Micros / microsPerSecond
		if err == nil && v.Months == 0 && v.Days == 0 && abs(seconds) < (zoneHoursMax+1)*3600 {
			return offsetZone(int(seconds)), nil
		}
	}
	if z := findZone(name); z != nil {
		return z, nil
	}
	err := types.Errorf(invalidParameter, `invalid value for parameter "TimeZone": %.64q`, name)
	err.Hint = "write a name such as 'Europe/Berlin' or 'UTC'"
	return nil, err
}

// pattern returns a regular expression that is compiled at its first use.
func pattern(expression string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expression) })
}

var intervalZone = pattern(`^(?i:interval)\s*'([^']*)'$`)

// offsetZone returns a zone with a fixed offset, in seconds east of Greenwich. Its name is the
// POSIX form that PostgreSQL shows, such as <+02>-02, in which the offset counts west.
func offsetZone(seconds int) *time.Location {
	east, west := offsetText(seconds), offsetText(-seconds)
	if seconds == 0 {
		west = "-00"
	}
	return ruleZone("<"+east+">"+west, east, seconds, "")
}

// offsetText prints an offset as +02, -03:30 or +00:53:28.
func offsetText(seconds int) string {
	sign := '+'
	if seconds < 0 {
		sign, seconds = '-', -seconds
	}
	s := fmt.Sprintf("%c%02d:%02d:%02d", sign, seconds/3600, seconds/60%60, seconds%60)
	return strings.TrimSuffix(strings.TrimSuffix(s, ":00"), ":00")
}

// ruleZone returns a zone without a history: an offset, and optionally a POSIX rule for daylight
// saving time. Package time accepts such a rule only in a TZif file (RFC 8536), so ruleZone builds
// one.
func ruleZone(name, abbreviation string, offset int, rule string) *time.Location {
	var b []byte
	put32 := func(n int) { b = append(b, byte(n>>24), byte(n>>16), byte(n>>8), byte(n)) }
	// The file has its data twice, for versions 1 and 2 of the format. Each has a header in which
	// all counts are 0 but for one type of local time and its abbreviation.
	for range 2 {
		b = append(append(b, "TZif2"...), make([]byte, 15+4*4)...)
		put32(1)
		put32(len(abbreviation) + 1)
		put32(offset)
		b = append(append(append(b, 0, 0), abbreviation...), 0)
	}
	z, err := time.LoadLocationFromTZData(name, append(b, "\n"+rule+"\n"...))
	if err != nil {
		return time.FixedZone(name, offset)
	}
	return z
}

// zones caches the results of findZone. It is emptied when it is full.
var zones struct {
	sync.RWMutex
	byName map[string]*time.Location
}

// findZone returns an IANA or POSIX zone, or nil.
func findZone(name string) *time.Location {
	if strings.EqualFold(name, "UTC") {
		return time.UTC
	}
	zones.RLock()
	z := zones.byName[name]
	zones.RUnlock()
	if z != nil || len(name) > zoneNameBytesMax {
		return z
	}
	name = strings.Clone(name)
	if z = posixOrNamedZone(name); z == nil {
		return nil
	}
	zones.Lock()
	defer zones.Unlock()
	if zones.byName == nil || len(zones.byName) >= zonesCachedMax {
		zones.byName = map[string]*time.Location{}
	}
	zones.byName[name] = z
	return z
}

const (
	posixName   = `<[^<>]*>|[^-+,0-9<]`
	posixOffset = `[-+]?\d{1,3}(?::[0-5]?\d){0,2}`
	posixDay    = `,(?:M(?:[1-9]|1[0-2])\.[1-5]\.[0-6]|J?(?:[1-9]\d?|[12]\d\d|3[0-5]\d|36[0-5]))` +
		`(?:/[-+]?\d\d?(?::[0-5]?\d){0,2})?`
)

// posixZone matches a POSIX zone such as CET-1CEST,M3.5.0,M10.5.0/3. Its five groups are the name
// and the offset of standard time, the name and the offset of daylight saving time, and the two
// days on which the clocks change.
var posixZone = pattern(`^(` + posixName + `*)(` + posixOffset + `)` +
	`(?:(<[^<>]+>|[A-Z]+)(` + posixOffset + `)?((?:` + posixDay + `){2})?)?$`)

// posixOrNamedZone loads an IANA or POSIX zone without using the cache, or returns nil. It also
// accepts NAME@VERSION if VERSION is the version of the embedded data, and then looks NAME up with
// findZone, which does use the cache.
func posixOrNamedZone(name string) *time.Location {
	if plain, versioned := strings.CutSuffix(name, "@"+ZoneVersion()); versioned {
		return findZone(plain)
	}
	if f, ok := database().files[strings.ToLower(name)]; ok {
		z, _ := time.LoadLocationFromTZData(f.name, f.data) // a test loads them all
		return z
	}
	name = strings.ToUpper(name)
	m := posixZone().FindStringSubmatch(name)
	if m == nil || strings.ContainsFunc(name, func(r rune) bool { return r < ' ' || r > '~' }) {
		return nil
	}
	standard, daylight := strings.Trim(m[1], "<>"), strings.Trim(m[3], "<>")
	west := posixSeconds(m[2])
	if max(abs(west), abs(posixSeconds(m[4]))) >= (zoneHoursMax+1)*3600 {
		return nil
	}
	rule := ""
	if daylight != "" {
		rule = "<" + standard + ">" + m[2] + "<" + daylight + ">" + m[4] + m[5]
	}
	return ruleZone(name, standard, -west, rule)
}

// posixSeconds returns the value of a text that is empty or matches posixOffset.
func posixSeconds(s string) (seconds int) {
	unit := 3600
	for part := range strings.SplitSeq(strings.TrimLeft(s, "+-"), ":") {
		seconds, unit = seconds+max(digits(part), 0)*unit, unit/60
	}
	if strings.HasPrefix(s, "-") {
		return -seconds
	}
	return seconds
}

func abs[T int | int64](n T) T { return max(n, -n) }

// abbreviations holds the common zone abbreviations of PostgreSQL's default set, by their
// lower-case names. The table below is in minutes east of Greenwich.
var abbreviations = sync.OnceValue(func() map[string]*time.Location {
	all := map[string]*time.Location{}
	for minutes, names := range map[int]string{ // order: each name occurs once
		-600: "hst", -540: "akst", -480: "pst akdt", -420: "mst pdt", -360: "cst mdt",
		-300: "est cdt cot pet", -240: "ast edt bot", -210: "nst", -180: "adt brt clst uyt",
		-150: "ndt", -120: "brst", 0: "utc ut uct gmt z zulu wet", 60: "cet met mez bst wat",
		120: "cest mest mesz eet sast ist", 180: "eest eat idt", 240: "mut",
		300: "pkt uzt", 345: "npt", 360: "bdt almt", 390: "mmt",
		420: "ict", 480: "awst hkt myt pht", 540: "jst kst", 570: "acst", 600: "aest",
		630: "acdt", 660: "aedt", 720: "nzst fjt", 780: "nzdt",
	} {
		for name := range strings.FieldsSeq(names) {
			all[name] = time.FixedZone(strings.ToUpper(name), minutes*60)
		}
	}
	return all
})

// abbreviatedZones are the abbreviations that stand for a zone, with all its history.
var abbreviatedZones = map[string]string{
	"art": "America/Argentina/Buenos_Aires", "clt": "America/Santiago", "sgt": "Asia/Singapore",
	"vet": "America/Caracas",
}

// maybeAbbreviation reports whether a word in lower case may be one of PostgreSQL's other zone
// abbreviations.
func maybeAbbreviation(word string) bool {
	return word == "msk" || word == "msd" || word == "bra" ||
		len(word) >= 3 && len(word) <= 6 && strings.HasSuffix(word, "t")
}

// zoneArgument returns the zone that AT TIME ZONE and timestamp literals mean by a name. Unlike in
// LoadZone, abbreviations come first, and a number is a POSIX offset.
func zoneArgument(name string) (*time.Location, error) {
	// Only a name of at most six letters can be an abbreviation.
	var word string
	if len(name) <= len("cetdst") {
		word = strings.ToLower(name)
	}
	if z := abbreviations()[word]; z != nil {
		return z, nil
	}
	if z := findZone(cmp.Or(abbreviatedZones[word], name)); z != nil {
		return z, nil
	}
	if maybeAbbreviation(word) {
		err := types.Unsupported("the time zone abbreviation %q", name)
		err.Hint = "write a name such as 'Europe/Berlin', or an offset"
		return nil, err
	}
	return nil, types.Errorf(invalidParameter, "time zone %.64q not recognized", name)
}

// offsetAt returns how many microseconds the clocks of a zone are ahead at an instant.
func offsetAt(z *time.Location, at int64) int64 {
	if z == time.UTC || z == nil {
		return 0
	}
	_, seconds := zoneAt(z, at)
	return int64(seconds) * microsPerSecond
}

// zoneAt returns the abbreviation and the offset in seconds of a zone at an instant.
func zoneAt(z *time.Location, at int64) (string, int) {
	// Package time applies a POSIX rule wrongly before 1970. The calendar repeats every 400 years,
	// which are 146097 days, so the instant is moved to its equivalent after 1970. A zone of the
	// IANA database has a history instead, and needs the real instant.
	if at < 0 && database().files[strings.ToLower(z.String())].data == nil {
		at = floorMod(at, 146097*microsPerDay)
	}
	return time.UnixMicro(at).In(z).Zone()
}

// toLocal returns the local time of an instant.
func toLocal(z *time.Location, at int64) int64 {
	if !finite(at) {
		return at
	}
	return at + offsetAt(z, at)
}

// fromLocal returns the instant of a local time. A local time that occurs twice gets the offset
// after the transition, and one that is skipped gets the offset before it.
func fromLocal(z *time.Location, local int64) int64 {
	if !finite(local) {
		return local
	}
	before, after := offsetAt(z, local-microsPerDay), offsetAt(z, local+microsPerDay)
	if before == after || offsetAt(z, local-after) == after {
		return local - after
	}
	return local - before
}
