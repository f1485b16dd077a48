package bookfile

import (
	"cmp"
	"strings"
)

// surveyLostDigits records the first numbers whose value may lack digits of the real amount. One
// kind is 1.23457E+11, whose exponent pads it with zeros. The other is 25.000, which loses three
// digits if its point is wrongly taken for the decimal mark.
func (c *numberColumn) surveyLostDigits(n *numberText, index int) {
	if n.typed || n.exponent <= 0 && !strings.HasSuffix(n.digits, "000") || n.isZero() {
		return
	}
	// places counts the digits after the last point or comma.
	at, places := strings.LastIndexAny(n.digits, markBytes), 0
	if at >= 0 {
		places = len(n.digits) - at - 1
	}
	switch {
	case n.exponent > places:
		c.padded = cmp.Or(c.padded, new(index))
	case at >= 0 && n.fits(point) && n.fits(comma):
		mark := strings.IndexByte(markBytes, n.digits[at])
		c.thousands[mark] = cmp.Or(c.thousands[mark], new(index))
	}
}

// checkLostDigits reports the numbers that surveyLostDigits has found in a column. A number such as
// 25.000 is reported only under --unit minor: minor units have no fraction, so there it is more
// likely 25000 than 25.
func (f *File) checkLostDigits(column int) {
	c := &f.columns[column].numbers
	if c.padded != nil && f.IsTable() {
		f.recordAmbiguity(f.Errorf(Cell{*c.padded, column}, "a spreadsheet may have rounded "+
			"this number: export it with all its digits, and without an exponent"))
	}
	if first := c.thousands[c.mark]; first != nil && f.options.unit == MinorUnit {
		f.recordAmbiguity(f.Errorf(Cell{*first, column}, "%q is the decimal mark, but "+
			"here it may separate thousands: export minor units as digits only", markBytes[c.mark]))
	}
}
