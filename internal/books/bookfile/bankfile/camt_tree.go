package bankfile

import (
	"encoding/xml"
	"errors"
	"io"
	"strings"
)

// element is an XML element. Its methods accept nil, which is an element that is absent.
type element struct {
	line     int
	name     string // without its namespace, which differs between the versions of camt
	currency string // the attribute Ccy
	value    []byte
	children []*element
	read     bool // text was called, so the element is not reported as ignored
}

// eachElement calls done with each element at its end tag, and with its parent. If done returns
// true, the element is dropped, so that only one entry at a time takes memory.
func eachElement(text string, done func(e, parent *element) (bool, error)) error {
	in := xml.NewDecoder(strings.NewReader(strings.TrimLeft(text, " \t")))
	// The text is decoded already, whatever encoding it declares.
	in.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil }
	// open is the stack of unclosed elements. held counts the elements in memory, and before has
	// that count at the start of each open element.
	open, before, held := []*element{{}}, []int{0}, 0
	for {
		line, _ := in.InputPos()
		token, err := in.Token()
		if err != nil {
			return xmlFault(line, err)
		}
		top := open[len(open)-1]
		switch t := token.(type) {
		case xml.Directive:
			return fault(line, causeDoctype)
		case xml.CharData:
			if len(top.children) == 0 {
				top.value = append(top.value, t...)
			}
		case xml.StartElement:
			if len(open) > depthMax || held == elementsMax {
				return fault(line, "an entry has at most %d elements, and they nest at most %d "+
					"deep", elementsMax, depthMax)
			}
			e := &element{line: line, name: t.Name.Local}
			for _, a := range t.Attr {
				if a.Name.Local == "Ccy" {
					e.currency = strings.TrimSpace(a.Value)
				}
			}
			open, before, held = append(open, e), append(before, held), held+1
		case xml.EndElement:
			n := len(open) - 1
			drop, err := done(top, open[n-1])
			if err != nil {
				return err
			}
			if drop {
				held = before[n]
			} else {
				open[n-1].children = append(open[n-1].children, top)
			}
			open, before = open[:n], before[:n]
		}
	}
}

// xmlFault returns the fault for an error of the decoder, or nil at the regular end of the text.
func xmlFault(line int, err error) error {
	syntax, ok := errors.AsType[*xml.SyntaxError](err)
	switch {
	case err == io.EOF:
		return nil
	case !ok:
		return fault(line, "the XML is damaged: %.200s", err)
	case strings.HasPrefix(syntax.Msg, "unexpected EOF"):
		return fault(syntax.Line, causeCut, "an element is not closed")
	}
	return fault(syntax.Line, "the XML is damaged: %.200s", syntax.Msg)
}

// all returns the elements at a path such as "NtryDtls/TxDtls".
func (e *element) all(path string) (found []*element) {
	if e == nil {
		return nil
	}
	name, rest, deeper := strings.Cut(path, "/")
	for _, child := range e.children {
		switch {
		case child.name != name:
		case deeper:
			found = append(found, child.all(rest)...)
		default:
			found = append(found, child)
		}
	}
	return found
}

// first returns the first element at any of some paths.
func (e *element) first(paths ...string) *element {
	for _, path := range paths {
		if found := e.all(path); len(found) > 0 {
			return found[0]
		}
	}
	return nil
}

// text returns the value of the element, and marks the element as read.
func (e *element) text() string {
	if e == nil {
		return ""
	}
	e.read = true
	if len(e.children) > 0 {
		return ""
	}
	return strings.TrimSpace(string(e.value))
}

// get returns the value of the first element at any of some paths.
func (e *element) get(paths ...string) string { return e.first(paths...).text() }

// texts returns the values of all elements at some paths.
func (e *element) texts(paths ...string) (values []string) {
	for _, path := range paths {
		for _, found := range e.all(path) {
			values = append(values, found.text())
		}
	}
	return values
}

// unread returns the names of the outermost elements in e that contain some value, but of which
// nothing was read. It also reports whether anything in e was read.
func (e *element) unread() (names []string, read bool) {
	read = e.read
	for _, child := range e.children {
		inner, childRead := child.unread()
		names, read = append(names, inner...), read || childRead
	}
	if !read && (len(names) > 0 || strings.TrimSpace(string(e.value)) != "") {
		return []string{e.name}, false
	}
	return names, read
}
