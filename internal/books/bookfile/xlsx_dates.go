package bookfile

import (
	"math"
	"strconv"
	"strings"
	"time"

	"juno/internal/text/lazy"
)

// A workbook stores a date as a number of days. An import knows its date column; in any other
// table, only the format of a cell tells a date from a number.

// formatLiterals matches the parts of a number format that are no fields: "EUR", \d and [Red].
var formatLiterals = lazy.Regexp(`"[^"]*"|[\\_*].|\[[^]]*]`)

// elapsedField matches the field that makes a format one of durations, which stay numbers.
var elapsedField = lazy.Regexp(`\[(h+|m+|s+)]`)

// dateStyles reports for each cell style whether it shows a date or a time. The key is the style's
// number as text.
func (p *cellParts) dateStyles() (map[string]bool, error) {
	const name = "xl/styles.xml"
	if p.all[name] == nil {
		return nil, nil
	}
	type format struct {
		ID   int    `xml:"numFmtId,attr"`
		Code string `xml:"formatCode,attr"`
	}
	var part struct {
		Formats []format `xml:"numFmts>numFmt"`
		Styles  []format `xml:"cellXfs>xf"`
	}
	if err := p.parse(name, &part); err != nil {
		return nil, err
	}
	dated := map[int]bool{}
	// These are the ranges of the built-in number formats that show a date or a time, except the
	// Thai ones. A workbook does not list them.
	for _, builtin := range [][2]int{{14, 22}, {27, 36}, {45, 45}, {47, 47}, {50, 58}} {
		for id := builtin[0]; id <= builtin[1]; id++ {
			dated[id] = true
		}
	}
	for _, f := range part.Formats {
		code := strings.ToLower(f.Code)
		fields := formatLiterals().ReplaceAllString(code, "")
		// # and 0 are placeholders for the digits of a number, except in fractions of a second, as
		// in ss.00.
		digits := strings.ContainsAny(fields, "#0") && !strings.Contains(fields, "s.0")
		dated[f.ID] = strings.ContainsAny(fields, "ymdh") && !digits &&
			!elapsedField().MatchString(code)
	}
	styles := map[string]bool{}
	for i, s := range part.Styles {
		styles[strconv.Itoa(i)] = dated[s.ID]
	}
	return styles, nil
}

// serialText converts a spreadsheet's number of days to ISO 8601, to the millisecond. Less than one
// day gives a time of day. A number outside the range of dates stays a number.
func serialText(number string, since1904 bool) string {
	const dayMillis, year10000, march1900 = 24 * 60 * 60 * 1000, 2958466, 61
	days, err := strconv.ParseFloat(number, 64)
	if err != nil || !(days >= 0 && days < year10000) {
		return typedMark + number
	}
	epoch := time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC)
	if since1904 {
		epoch = time.Date(1904, 1, 1, 0, 0, 0, 0, time.UTC)
	} else if days < march1900 { // spreadsheets take 1900 for a leap year
		epoch = epoch.AddDate(0, 0, 1)
	}
	t := time.UnixMilli(epoch.UnixMilli() + int64(math.Round(days*dayMillis))).UTC()
	if days < 1 {
		return t.Format("15:04:05.999")
	}
	return strings.TrimSuffix(t.Format("2006-01-02 15:04:05.999"), " "+midnight)
}
