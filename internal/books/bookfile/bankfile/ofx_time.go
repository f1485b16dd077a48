package bankfile

import (
	"regexp"
	"slices"
	"time"
)

const ofxDate = "20060102"

// ofxTime matches a time to the minute, and the hours of its zone.
var ofxTime = regexp.MustCompile(`^(\d{12})[\d.]* *(?:\[([-+]?\d+(?:\.\d+)?))?`)

// ofxInstant reads a time such as 20260314120000.000[-5:EST]. The second result is false for a date
// without a time.
func ofxInstant(text string) (time.Time, bool) {
	m := ofxTime.FindStringSubmatch(text)
	if m == nil {
		return time.Time{}, false
	}
	t, err := time.Parse("200601021504", m[1])
	offset, _ := time.ParseDuration(m[2] + "h") // without a zone, the time is UTC
	return t.Add(-offset), err == nil
}

// isBalanceAfterList reports whether the closing balance and the end of the statement's list both
// have a time, and the balance's time is later.
func (o *ofxReader) isBalanceAfterList() bool {
	end, endHasTime := ofxInstant(o.listEnd)
	at, balanceHasTime := ofxInstant(o.balanceAt)
	return endHasTime && balanceHasTime && at.After(end)
}

// isBalanceLate reports whether the closing balance may include transactions after the end of the
// statement's list.
func (o *ofxReader) isBalanceLate(s *statement) bool {
	lastDay, _ := day(ofxDate, o.listEnd)
	end, endHasTime := ofxInstant(o.listEnd)
	at, balanceHasTime := ofxInstant(o.balanceAt)
	// Many banks write a fixed time for a whole day. So if the last day has a row and the balance
	// is of that day, only the dates are compared, as they are if a time is missing.
	coversDay := slices.ContainsFunc(s.rows, func(r Row) bool { return r.Date == lastDay })
	if !endHasTime || !balanceHasTime || coversDay && s.closing.Date == lastDay {
		return s.closing.Date > lastDay
	}
	return at.After(end)
}
