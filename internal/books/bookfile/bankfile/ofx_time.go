package bankfile

import (
	"time"

	"juno/internal/text/lazy"
)

const ofxDate = "20060102"

// ofxTime matches a time to the minute, and the hours of its zone.
var ofxTime = lazy.Regexp(`^(\d{12})[\d.]* *(?:\[([-+]?\d+(?:\.\d+)?))?`)

// ofxInstant reads a time such as 20260314120000.000[-5:EST]. The second result is false for a date
// without a time.
func ofxInstant(text string) (time.Time, bool) {
	m := ofxTime().FindStringSubmatch(text)
	if m == nil {
		return time.Time{}, false
	}
	t, err := time.Parse("200601021504", m[1])
	offset, _ := time.ParseDuration(m[2] + "h") // without a zone, the time is UTC
	return t.Add(-offset), err == nil
}

// isBalanceLate reports whether the closing balance may include transactions after the end of the
// statement's list.
func (o *ofxReader) isBalanceLate(s *statement) bool {
	lastDay, _ := day(ofxDate, o.listEnd)
	end, endHasTime := ofxInstant(o.listEnd)
	at, balanceHasTime := ofxInstant(o.balanceAt)
	if !endHasTime || !balanceHasTime {
		return s.closing.Date > lastDay
	}
	return at.After(end)
}
