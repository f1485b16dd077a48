package metamorphic

import (
	"fmt"
	"slices"
)

// A deadline either never comes or is imminent: the run waits for it before its next command. So no
// verdict depends on the speed of the machine, not even on an engine that reads the real clock.
const (
	distantDeadline  = ` until "2099-01-01T00:00:00Z"`
	imminentDeadline = " for 1 second"
	// outageDeadline passes only in the outage before a restored copy starts.
	outageDeadline = " for 1 hour"
)

func (d *draw) reserve() command { return d.reservation(d.postings()) }

func (d *draw) reservation(postings []posting) command {
	h := hold{postings: postings, state: "pending", holder: d.client}
	if d.rules < 5 { // these rules would sum them
		h.postings = summed(h.postings)
	}
	h.lines = h.postings
	if d.oneIn(3) {
		h.holder = oneOf(d.Rand, clients...)
	}
	deadline := oneOf(d.Rand, "", distantDeadline, outageDeadline, outageDeadline, imminentDeadline,
		imminentDeadline)
	h.imminent, h.scheduled = deadline == imminentDeadline, deadline != "" && d.oneIn(2)
	if h.scheduled {
		deadline += " then capture"
	}
	name, header := d.header(outOfScope(h.postings) && h.holder != limited)
	text := fmt.Sprintf("Post %s pending%s holder %q %s", header, deadline, h.holder,
		postingsText(h.postings))
	c := referenced(name, text, func(m *model) bool {
		allowed := m.allows(name.client, h.postings)
		m.holds[name] = h
		return allowed
	})
	c.alone = h.imminent
	return c
}

// onHold draws a command about a pending entry. clauses returns the end of its text and its effect.
func (d *draw) onHold(
	verb string, clauses func(of, as entryName) (string, func(*model) bool),
) command {
	of, found := known(d, d.m.holds, func(_ entryName, h hold) bool {
		return h.state == "pending" && h.holder == d.client
	})
	if !found {
		return command{}
	}
	as := d.name(of.hidden())
	end, apply := clauses(of, as)
	text := fmt.Sprintf("%s %q of %q ref %q%s", verb, of.reference, of.client, as.reference, end)
	c := referenced(as, text, apply)
	c.alone = end == imminentDeadline
	return c
}

func (d *draw) capture() command {
	return d.onHold("Capture", func(of, as entryName) (string, func(*model) bool) {
		postings, part := d.m.holds[of].postings, portion{}
		if inOneCurrency(postings) {
			part = d.part(postings, len(postings) > 2)
		}
		text, keep := part.clause(false), part.postings != nil && d.oneIn(2)
		if keep {
			text += " keep"
		}
		return text, func(m *model) bool {
			return m.holds[of].holder == as.client && m.capture(of, as, part, keep)
		}
	})
}

func inOneCurrency(all []posting) bool {
	return !slices.ContainsFunc(all, func(p posting) bool { return p.currency != all[0].currency })
}

// captureForced draws a capture with a tip, or after the deadline.
func (d *draw) captureForced() command {
	of, found := known(d, d.m.holds, func(_ entryName, h hold) bool {
		return len(h.postings)+len(h.expired) > 0 && h.holder == d.client
	})
	if !found || d.client != operator && !d.oneIn(4) {
		return command{}
	}
	h, as, part := d.m.holds[of], d.name(of.hidden()), portion{}
	if postings := slices.Concat(h.postings, h.expired); len(postings) == 2 && !d.oneIn(3) {
		part.postings = resized(postings, total(postings)+d.amount())
	}
	text := fmt.Sprintf("Capture %q of %q ref %q%s force", of.reference, of.client, as.reference,
		part.clause(false))
	return referenced(as, text, func(m *model) bool {
		return m.holds[of].holder == as.client && m.forceCapture(of, as, part)
	})
}

func (d *draw) void() command {
	payeesDecline := d.rules >= 6
	return d.onHold("Void", func(of, as entryName) (string, func(*model) bool) {
		return "", func(m *model) bool {
			h := m.holds[of]
			byHolder := h.holder == as.client || as.client == operator
			declines := !byHolder && h.state == "pending" && m.isSolePayee(as.client, h.postings)
			// The ledger may have later rules than the script.
			m.undecided = m.undecided || declines && !payeesDecline
			return (byHolder || declines) && m.end(of, "voided")
		}
	})
}

func (d *draw) adjust() command {
	return d.onHold("Adjust", func(of, as entryName) (string, func(*model) bool) {
		postings := d.m.holds[of].postings
		if len(postings) != 2 || d.oneIn(4) {
			return imminentDeadline, func(m *model) bool { return m.hasten(of, as.client) }
		}
		amount := d.amount()
		return " amount " + money(amount, postings[0].currency),
			func(m *model) bool { return m.resize(of, as.client, amount) }
	})
}
