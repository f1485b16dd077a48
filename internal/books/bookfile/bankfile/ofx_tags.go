package bankfile

import (
	"html"
	"strings"

	"juno/internal/text/lazy"
)

// ofxTag is a tag of an OFX file with the text that follows it. OFX 1 leaves out the end tags of
// values, and banks write & and < as they are, so an XML parser cannot read it.
type ofxTag struct {
	line int
	name string // in capitals
	end  bool
	text string
}

// eachOFXTag calls visit with the tags of a text.
func eachOFXTag(text string, visit func(ofxTag) error) error {
	var last ofxTag
	var value strings.Builder
	flush := func() error {
		last.text = strings.TrimSpace(value.String())
		if value.Reset(); last.name == "" {
			return nil
		}
		return visit(last)
	}
	for line := 1; text != ""; {
		// The next piece reaches up to the next '<'. It begins with a tag only if cutOFXTag accepts
		// it. Otherwise it is text, unless it begins a declaration, a comment or a CDATA section.
		size := strings.IndexByte(text[1:], '<') + 1
		if size == 0 {
			size = len(text)
		}
		name, tagSize := cutOFXTag(text[:size])
		switch {
		case name != "":
			if err := flush(); err != nil {
				return err
			}
			last = ofxTag{line: line, name: strings.ToUpper(name), end: text[1] == '/'}
			size = tagSize
		case strings.HasPrefix(text, "<!DOCTYPE"), strings.HasPrefix(text, "<!ENTITY"):
			return fault(line, causeDoctype)
		case strings.HasPrefix(text, "<![CDATA["), strings.HasPrefix(text, "<!--"):
			end := map[byte]string{'[': "]]>", '-': "-->"}[text[2]]
			inner, _, closed := strings.Cut(text, end)
			if !closed {
				return fault(line, causeCut, end+" is missing")
			}
			if size = len(inner) + len(end); text[2] == '[' {
				value.WriteString(inner[len("<![CDATA["):])
			}
		default:
			value.WriteString(unescape(text[:size]))
		}
		line, text = line+strings.Count(text[:size], "\n"), text[size:]
	}
	return flush()
}

const causeDoctype = "the file declares a document type or an entity, which no statement needs"

// cutOFXTag returns the name and the size of the tag with which a text begins. The name is empty if
// the text does not begin with a tag.
func cutOFXTag(text string) (name string, size int) {
	end := strings.IndexByte(text, '>')
	if text[0] != '<' || end < 0 {
		return "", 0
	}
	name = strings.TrimSpace(strings.Trim(text[1:end], "/"))
	// The root element may have attributes, such as a namespace.
	if strings.HasPrefix(name, "OFX ") {
		name = "OFX"
	}
	// other reports whether r cannot be part of a name. r|' ' turns an ASCII capital into lower
	// case.
	other := func(r rune) bool {
		return r != '.' && r != '_' && (r < '0' || r > '9') && (r|' ' < 'a' || r|' ' > 'z')
	}
	if strings.ContainsFunc(name, other) {
		return "", 0
	}
	return name, end + 1
}

var reference = lazy.Regexp(`&(?:amp|lt|gt|quot|apos|nbsp|#\d{1,7}|#x[[:xdigit:]]{1,6});`)

// unescape replaces the references to characters that OFX defines, and leaves any other &.
func unescape(text string) string {
	if !strings.Contains(text, "&") {
		return text
	}
	return reference().ReplaceAllStringFunc(text, html.UnescapeString)
}
