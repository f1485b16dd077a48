package hopper

import "strings"

// Form is a piece of a program: a literal, a name, or a list of forms.
type Form struct {
	Kind  FormKind
	Pos   Pos
	Name  string  // FormName: as it is written
	Value Value   // FormLiteral
	List  []*Form // FormList and FormBraces
	// From and To are the byte offsets of the form in its text; To is exclusive.
	From, To int
}

// FormKind says what a form is.
type FormKind uint8

// The kinds of forms.
const (
	FormLiteral FormKind = iota + 1
	FormName
	FormList   // ( … )
	FormBraces // { … }: an implicit parameter, which the caller does not pass
)

// head returns the name that a list begins with, or "".
func (f *Form) head() string {
	if f.Kind == FormList && len(f.List) > 0 && f.List[0].Kind == FormName {
		return f.List[0].Name
	}
	return ""
}

// isName reports whether f is this name.
func (f *Form) isName(name string) bool { return f.Kind == FormName && f.Name == name }

// String returns the form on one line, as a program would have it.
func (f *Form) String() string {
	var b strings.Builder
	f.write(&b)
	return b.String()
}

func (f *Form) write(b *strings.Builder) {
	switch f.Kind {
	case FormLiteral:
		b.WriteString(Format(f.Value))
	case FormName:
		b.WriteString(f.Name)
	default:
		open, end := byte('('), byte(')')
		if f.Kind == FormBraces {
			open, end = '{', '}'
		}
		b.WriteByte(open)
		for i, part := range f.List {
			if i > 0 {
				b.WriteByte(' ')
			}
			part.write(b)
		}
		b.WriteByte(end)
	}
}

// appendForm appends the canonical bytes of a form, which do not depend on comments, layout or the
// spelling of numbers. A name is the tag 0x10 and a text. A list is 0x11, and braces are 0x12,
// followed by the number of parts and the parts. A literal is encoded as its value.
func appendForm(b []byte, f *Form) []byte {
	switch f.Kind {
	case FormLiteral:
		return AppendValue(b, f.Value)
	case FormName:
		return appendText(append(b, 0x10), f.Name)
	}
	tag := byte(0x11)
	if f.Kind == FormBraces {
		tag = 0x12
	}
	b = appendCount(append(b, tag), len(f.List))
	for _, part := range f.List {
		b = appendForm(b, part)
	}
	return b
}
