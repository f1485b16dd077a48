package times

import (
	"strings"

	"juno/internal/sql/types"
)

// unit is a unit of an interval, or a field of extract and date_trunc. The zero unit is none. The
// order of the constants matters: the lengths of time ascend, and the other fields follow them.
type unit uint8

const (
	microsecondUnit unit = iota + 1
	millisecondUnit
	secondUnit
	minuteUnit
	hourUnit
	dayUnit
	weekUnit
	monthUnit
	quarterUnit
	yearUnit
	decadeUnit
	centuryUnit
	millenniumUnit
	zoneUnit
	zoneHourUnit
	zoneMinuteUnit
	// The remaining units are only for extract.
	epochUnit
	dowUnit
	doyUnit
	isodowUnit
	isoyearUnit
	julianUnit
)

// unitNameBytes is the number of leading bytes by which the name of a unit is recognized.
const unitNameBytes = 10

var unitsByName = func() map[string]unit {
	all := map[string]unit{}
	for u, names := range []string{
		microsecondUnit: "us usec usecs usecond useconds microsecon",
		millisecondUnit: "ms msec msecs msecond mseconds millisecon",
		secondUnit:      "s sec secs second seconds",
		minuteUnit:      "m min mins minute minutes",
		hourUnit:        "h hr hrs hour hours",
		dayUnit:         "d day days",
		weekUnit:        "w week weeks",
		monthUnit:       "mon mons month months",
		quarterUnit:     "qtr quarter",
		yearUnit:        "y yr yrs year years",
		decadeUnit:      "dec decs decade decades",
		centuryUnit:     "c cent century centuries",
		millenniumUnit:  "mil mils millennia millennium",
		zoneUnit:        "timezone",
		zoneHourUnit:    "timezone_h",
		zoneMinuteUnit:  "timezone_m",
		epochUnit:       "epoch",
		dowUnit:         "dow",
		doyUnit:         "doy",
		isodowUnit:      "isodow",
		isoyearUnit:     "isoyear",
		julianUnit:      "j jd julian",
	} {
		for name := range strings.FieldsSeq(names) {
			all[name] = unit(u)
		}
	}
	return all
}()

// unitOf returns the unit of a name in any case, or 0.
func unitOf(name string) unit {
	return unitsByName[strings.ToLower(name[:min(len(name), unitNameBytes)])]
}

// unitMicros has the lengths of the units up to a day.
var unitMicros = [...]int64{
	microsecondUnit: 1, millisecondUnit: microsPerMilli, secondUnit: microsPerSecond,
	minuteUnit: microsPerMinute, hourUnit: microsPerHour, dayUnit: microsPerDay,
}

// unitMonths has the lengths of the units from a month on.
var unitMonths = [...]int64{
	monthUnit: 1, quarterUnit: 3, yearUnit: 12, decadeUnit: 120, centuryUnit: 1200,
	millenniumUnit: 12000,
}

func unknownUnit(name string, t types.Type) error {
	return types.Errorf(invalidParameter, "unit %.64q not recognized for type %s", name, t)
}

func unsupportedUnit(name string, t types.Type) error {
	return types.Errorf(types.FeatureNotSupported, "unit %.64q not supported for type %s", name, t)
}
