package hopper

import "strings"

// Layout formats a text in the canonical way, without changing its meaning. It indents by two
// columns for each level, or by one in a list that begins with a list. It breaks forms that exceed
// 100 columns, and keeps comments and single empty lines. source names the text in errors.
func Layout(source, text string) (string, error) {
	if _, err := ReadScript(source, text); err != nil {
		return "", err
	}
	p := layoutReader{text: text}
	var b strings.Builder
	for i, n := range p.nodes(0) {
		if i > 0 && n.space {
			b.WriteByte('\n')
		}
		b.WriteString(n.lines(0))
		b.WriteByte('\n')
	}
	return b.String(), nil
}

const layoutColumns = 100

// node is a form as it is written, or a comment. Layout has its own tree, because a Form keeps
// neither comments nor the spelling of literals.
type node struct {
	text    string // of an atom, a text in quotes or a comment
	open    byte   // ( or { of a list
	parts   []*node
	comment bool
	beside  bool // a comment that stands after a form, on its line
	space   bool // an empty line stands before it
}

// layoutReader splits a text into nodes. It checks nothing, because ReadScript has accepted the
// text. at is its byte offset.
type layoutReader struct {
	text string
	at   int
}

// nodes reads up to the byte that closes the list, or to the end.
func (r *layoutReader) nodes(end byte) []*node {
	var all []*node
	feeds := 2 // line feeds since the last node
	for r.at < len(r.text) {
		switch c := r.text[r.at]; c {
		case '\n':
			feeds++
			r.at++
			continue
		case ' ', '\t', '\r':
			r.at++
			continue
		case end:
			r.at++
			return all
		}
		n := r.node()
		n.space = feeds > 1 && len(all) > 0
		n.beside = n.comment && feeds == 0 && len(all) > 0
		all, feeds = append(all, n), 0
	}
	return all
}

func (r *layoutReader) node() *node {
	start := r.at
	switch c := r.text[r.at]; c {
	case ';':
		for r.at < len(r.text) && r.text[r.at] != '\n' {
			r.at++
		}
		return &node{text: strings.TrimRight(r.text[start:r.at], " \t\r"), comment: true}
	case '(', '{':
		r.at++
		return &node{open: c, parts: r.nodes(closing(c))}
	case '"':
		for r.at++; r.text[r.at] != '"'; r.at++ {
			if r.text[r.at] == '\\' {
				r.at++
			}
		}
		r.at++
	default:
		for r.at < len(r.text) && atomByte(r.text[r.at]) {
			r.at++
		}
	}
	return &node{text: r.text[start:r.at]}
}

// flat returns the node on one line. It returns false if the node contains a comment, an empty
// line, a text of several lines, or a body of several forms.
func (n *node) flat() (string, bool) {
	if n.open == 0 {
		return n.text, !n.comment
	}
	if len(n.parts) > 0 && bodies[n.parts[0].text] && len(n.parts) > heads[n.parts[0].text]+1 {
		return "", false
	}
	parts := make([]string, len(n.parts))
	for i, p := range n.parts {
		s, ok := p.flat()
		if !ok || strings.Contains(s, "\n") || p.space {
			return "", false
		}
		parts[i] = s
	}
	return string(n.open) + strings.Join(parts, " ") + string(closing(n.open)), true
}

func closing(open byte) byte {
	if open == '{' {
		return '}'
	}
	return ')'
}

// heads gives, for a form that is broken into lines, the number of parts that may stay on its first
// line, including its name.
var heads = map[string]int{
	"module": 3, "defrecord": 2, "defresource": 2, "defsum": 2, "deftable": 3, "defconst": 2,
	"defun": 4, "defpub": 4, "let": 2, "lambda": 2, "match": 2, "if": 2, "when": 2, "require": 2,
	"new": 2, "with": 2, "expect-error": 2, "insert!": 3, "update!": 3, "put!": 3,
}

// bodies are the forms that end with a body.
var bodies = map[string]bool{"defun": true, "defpub": true, "let": true, "when": true}

// lines formats the node for the given column. The first line is not indented, because the caller
// has already written up to that column.
func (n *node) lines(column int) string {
	if n.open == 0 {
		return n.text
	}
	// An empty list cannot be broken into lines, however far it is indented.
	if s, ok := n.flat(); ok && (column+len(s) <= layoutColumns || len(n.parts) == 0) {
		return s
	}
	var b strings.Builder
	b.WriteByte(n.open)
	// first is the number of parts that stay on the first line, and indent the column of the
	// others.
	first, indent := 1, column+2
	if n.parts[0].open != 0 {
		indent = column + 1 // a list of bindings or clauses
	} else {
		first = max(1, heads[n.parts[0].text])
	}
	at := column + 1
	for i, p := range n.parts {
		switch {
		case i == 0:
		// A comment that stood beside a form stays there. Another part continues the line if it
		// belongs on the first line and fits there, unless it is a comment or follows one.
		case p.beside || i < first && !p.comment && !n.parts[i-1].comment && fitsAt(p, at+1):
			b.WriteByte(' ')
			at++
		default:
			if b.WriteByte('\n'); p.space {
				b.WriteByte('\n')
			}
			b.WriteString(strings.Repeat(" ", indent))
			at = indent
		}
		s := p.lines(at)
		b.WriteString(s)
		if feed := strings.LastIndexByte(s, '\n'); feed >= 0 {
			at = len(s) - feed - 1
		} else {
			at += len(s)
		}
	}
	// The closing bracket must not become a part of a comment.
	if last := len(n.parts) - 1; last >= 0 && n.parts[last].comment {
		b.WriteString("\n" + strings.Repeat(" ", column))
	}
	b.WriteByte(closing(n.open))
	return b.String()
}

// fitsAt reports whether n may stay on the first line of its form at the given column. A list of
// bindings always may, because it can continue on the next lines.
func fitsAt(n *node, column int) bool {
	s, ok := n.flat()
	return ok && column+len(s) <= layoutColumns || n.open != 0 && len(n.parts) > 0 &&
		n.parts[0].open != 0
}
