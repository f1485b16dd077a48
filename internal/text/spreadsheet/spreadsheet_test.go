package spreadsheet

import "testing"

func TestText(t *testing.T) {
	formulas := []string{
		"=1+1", "+1", "-1+1", "@SUM(A1)", "'-", "=cmd|' /C calc'!A0", "\tx", "\rx", "\nx", " =1",
		"\u00a0\u3000=1", "\u200b\ufeff@x", "\x00=1", " \r\n+1", "＝1", "＋1", "－1", "＠x", "﹦1",
		"-5.00+A1", "-5\n", "-5%", "-A1", " -5", "'=1", "''+1",
	}
	var e Escaper
	for _, text := range formulas {
		if got, want := e.Text(text), "'"+text; got != want {
			t.Errorf("%q is written as %q, want %q", text, got, want)
		}
		if got, escaped := Unescape("'" + text); got != text || !escaped {
			t.Errorf("%q is read back as %q", text, got)
		}
	}
	for _, text := range []string{
		"", " ", "alice", "a=1", "a\tb", "'s", "5", "-5", "-5.00", "-1%3", "2026-03-31", "\xff",
		"-", "+", "'", "'-5",
	} {
		if got := e.Text(text); got != text {
			t.Errorf("%q is written as %q", text, got)
		}
		if got, escaped := Unescape(text); got != text || escaped {
			t.Errorf("%q is read back as %q", text, got)
		}
	}
	if e.Count != len(formulas) {
		t.Errorf("%d cells are counted, want %d", e.Count, len(formulas))
	}
}
