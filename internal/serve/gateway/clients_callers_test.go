package gateway

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// The libraries compare the caller of a line with the signed bytes, and check its entries as they
// do without one.
func TestClientsCheckCallers(t *testing.T) {
	commands := []struct{ sent, shown string }{
		{`Post by "ben" ref "h" pending debit "alice" 2 USD, credit "bob" 2 USD`, `Post ref "h"`},
		{`Capture by"b\u{65}n""h" ref "c" date 2999-01-01`, `Capture"h"`},
		{`Reverse by "ben" "c"`, `Reverse "c"`},
		{`Group by "ben" { Do "transfer(alice->bob, 1 USD)" }`, "transfer("},
		{`Group by "ben" key "k" { Post debit "alice" 5 USD, credit "bob" 5 USD }`, "Post debit"},
		{`Post by "ben"debit "alice" 999 USD, credit "bob" 999 USD`, "Post debit"},
		{`Post by "ben" plain debit "alice" 1 USD, credit "bob" 1 USD`, "Post debit"},
		{`Group by "ben"plain within"a" within "alice"{ Do "ObserveAccount alice" }`, "Group{"},
	}
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		f := &forger{s, map[string]string{}}
		l, last := d.open(s, f, true), 6+len(commands)
		for _, c := range commands {
			l.get(new(told), "send", strings.Replace(c.sent, "2999", nextYear(), 1))
		}
		if n := s.count("SELECT count(*) FROM commands WHERE status = 'refused'"); n != 1 {
			t.Fatalf("%d commands were refused, want 1", n)
		}
		var got []struct{ Command struct{ Caller, Text string } }
		l.get(&got, "follow", 7, len(commands), named{"journal": "all", "pending": "all"})
		for i, c := range commands {
			line := got[i].Command
			if line.Caller != "ben" || !strings.HasPrefix(line.Text, c.shown) {
				t.Errorf("%s is shown as %+v", c.sent, line)
			}
		}
		honest := s.body("/v1/entries?payload=1")
		for _, c := range [][3]string{
			{`"caller":"ben"`, `"caller":"ann"`, "7"},
			{`,"caller":"ben"`, "", "7"},
			{`12.50 USD)"`, `12.50 USD)","caller":"ben"`, "6"},
		} {
			f.answers["/v1/entries"] = strings.Replace(honest, c[0], c[1], 1)
			l.fails("Refused: the content of entry "+c[2], "follow", 1, last)
		}
	})
}

func TestClientsFollowCommandsWithLimits(t *testing.T) {
	commands := []struct{ sent, shown string }{
		{`Post plain debit "alice" 1 USD, credit "bob" 1 USD`, `Post debit "alice"`},
		{`Post plain within "bob" debit "alice" 1 USD, credit "bob" 1 USD`, `Post debit "alice"`},
		{`Group plain { Do "transfer(alice->bob, 1 USD)" }`, "transfer("},
		{`Group plain { Do "AdjustAccount alice 1 USD" }`, "AdjustAccount"},
		{`Open within "a:" "a"`, `Open within "a:"`},
	}
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		f := &forger{s, map[string]string{}}
		l := d.open(s, f, true)
		for _, c := range commands {
			l.get(new(told), "send", c.sent)
		}
		var got []struct{ Command struct{ Caller, Text string } }
		l.get(&got, "follow", 7, len(commands), named{"journal": "all"})
		for i, c := range commands {
			if line := got[i].Command; line.Caller != "" || !strings.HasPrefix(line.Text, c.shown) {
				t.Errorf("%s is shown as %+v", c.sent, line)
			}
		}
		honest := s.body("/v1/entries?payload=1")
		f.answers["/v1/entries"] = strings.Replace(honest, `"Post debit`, `"Post  debit`, 1)
		l.fails("Refused: the content of entry 7", "follow", 1, 7)
	})
}

func TestClientsNameTheCallerOfAReceipt(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		l := d.open(s, s, true)
		var said []string
		l.get(&said, "prove", l.applied("send", `Open by "ben" "a"`))
		if got := strings.Join(said, "\n"); !strings.Contains(got, "signed for the caller") {
			t.Errorf("the report has no caller:\n%s", got)
		}
	})
}

// Any client can put a text into the log, and must not stop the feeds of others with it.
func TestClientsFollowPastMalformedCallers(t *testing.T) {
	eachLibrary(t, func(t *testing.T, d *driver) {
		s := newSite(t, Options{})
		l := d.open(s, s, true)
		for _, name := range []string{`\u{zz}`, `\u{110000}`} {
			l.get(new(told), "send", `Open by "`+name+`" "a"`)
		}
		var got []struct{ Command struct{ Status string } }
		if l.get(&got, "follow", 7, 2); len(got) != 2 || got[1].Command.Status != statusRefused {
			t.Errorf("got %+v, want two refusals", got)
		}
	})
}

// nextYear dates an entry ahead, so that its reversal inherits the date.
func nextYear() string { return fmt.Sprint(time.Now().Year() + 1) }
