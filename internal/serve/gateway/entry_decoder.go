package gateway

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"reflect"
	"strings"
	"sync"
)

// This file decodes the entries of a batch with a tokenizer, because package json takes longer to
// decode an entry than the ledger takes to execute it. It produces no error messages. An entry that
// it does not accept is decoded again by decodeEntry, so a batch has the same messages as the
// routes for single writes.

// entryDecoder is a faster decodeEntry for valid entries. It reuses its buffers, and its zero value
// is ready for use. The tokenizer itself refuses repeated keys and text that is not Unicode.
type entryDecoder struct {
	tokens   jsontext.Decoder
	input    bytes.Buffer
	unquoted []byte
}

// decode returns the body of an entry, which must be one JSON value. It returns nil if decodeEntry
// would refuse the entry, and may do so for an unusual one that decodeEntry accepts.
func (d *entryDecoder) decode(text []byte) writeJSON {
	empty, typed := d.findType(text)
	if empty == nil {
		return nil
	}
	body := empty()
	d.begin(text)
	if !d.object(body, typed) {
		return nil
	}
	return body
}

func (d *entryDecoder) begin(text []byte) {
	d.input = *bytes.NewBuffer(text) // the tokenizer reads a bytes.Buffer without copying it
	d.tokens.Reset(&d.input)
}

// findType returns the constructor of an entry's body, or nil for an unknown type, and whether the
// entry has the field type. An entry without that field has the type "post". findType reads only as
// far as that field, which usually comes first.
func (d *entryDecoder) findType(text []byte) (empty func() writeJSON, typed bool) {
	if bytes.Contains(text, []byte(`"type"`)) {
		d.begin(text)
		d.members(func(name []byte) bool {
			if typed = string(name) == "type"; !typed {
				return d.tokens.SkipValue() == nil
			}
			typeName, _ := d.text()
			empty = writeTypes[string(typeName)]
			return false
		})
	}
	if !typed {
		empty = writeTypes["post"]
	}
	return empty, typed
}

// object decodes an object into the struct that to points to. If typed is set, it skips the field
// type. Like the methods below, it reports whether it has succeeded.
func (d *entryDecoder) object(to any, typed bool) bool {
	target := reflect.ValueOf(to).Elem()
	fields := fieldsOf(target.Type())
	return d.members(func(name []byte) bool {
		f, known := fields[string(name)]
		if !known {
			return typed && string(name) == "type" && d.tokens.SkipValue() == nil
		}
		return d.field(f.name, target.FieldByIndex(f.index).Addr().Interface())
	})
}

// field decodes the value of the named field. It handles the usual values itself.
func (d *entryDecoder) field(name string, to any) bool {
	switch kind := d.tokens.PeekKind(); kind {
	case '"':
		if text := stringOf(to); text != nil {
			value, ok := d.text()
			*text = string(value)
			return ok
		}
	case 't', 'f':
		if flag, ok := to.(*bool); ok {
			*flag = kind == 't'
			return d.take(kind)
		}
	case '{':
		if tags, ok := to.(*map[string]string); ok {
			return d.tags(tags)
		}
	case '[':
		switch list := to.(type) {
		case *[]postingJSON:
			return decodeList(d, list)
		case *notNull[[]postingJSON]:
			return decodeList(d, &list.value)
		case *[]conditionJSON:
			return decodeList(d, list)
		}
	}
	return d.other(name, to)
}

// stringOf marks a field as given, and returns where it keeps its string. It returns nil if the
// field is of another type.
func stringOf(field any) *string {
	switch f := field.(type) {
	case *string:
		return f
	case **string:
		*f = new(string)
		return *f
	case *optional:
		f.given = true
		return &f.text
	case *nullable:
		return stringOf(&f.optional)
	case *notNull[optional]:
		return stringOf(&f.value)
	}
	return nil
}

// other decodes a value that field does not handle itself, such as a null, an index or a floor. It
// applies the checks of decodeStrict.
func (d *entryDecoder) other(name string, to any) bool {
	text, err := d.tokens.ReadValue()
	if err != nil {
		return false
	}
	walk := strictWalk{rest: string(text)}
	if walk.value(name, false) != nil {
		return false
	}
	// Only an object or an array can have unknown fields, and a json.Decoder is expensive.
	if kind := text.Kind(); kind != '{' && kind != '[' {
		return json.Unmarshal(text, to) == nil
	}
	strict := json.NewDecoder(bytes.NewReader(text))
	strict.DisallowUnknownFields()
	return strict.Decode(to) == nil
}

func (d *entryDecoder) tags(to *map[string]string) bool {
	*to = map[string]string{}
	return d.members(func(name []byte) bool {
		key := string(name)
		value, ok := d.text()
		(*to)[key] = string(value)
		return ok
	})
}

// decodeList decodes an array of objects.
func decodeList[T any](d *entryDecoder, to *[]T) bool {
	*to = make([]T, 0, 2)
	ok := d.take('[')
	for ok && d.tokens.PeekKind() != ']' {
		*to = append(*to, *new(T))
		ok = d.object(&(*to)[len(*to)-1], false)
	}
	return ok && d.take(']')
}

// members reads an object, and calls value with the name of each member. That function must read
// the member's value, and returns false to stop. The name is valid only until the next read.
func (d *entryDecoder) members(value func(name []byte) bool) bool {
	if !d.take('{') {
		return false
	}
	for d.tokens.PeekKind() != '}' {
		if name, ok := d.text(); !ok || !value(name) {
			return false
		}
	}
	return d.take('}')
}

// text reads a string, which is valid until the next read.
func (d *entryDecoder) text() ([]byte, bool) {
	quoted, err := d.tokens.ReadValue()
	switch {
	case err != nil || quoted[0] != '"':
		return nil, false
	case bytes.IndexByte(quoted, '\\') < 0:
		return quoted[1 : len(quoted)-1], true
	}
	d.unquoted, err = jsontext.AppendUnquote(d.unquoted[:0], quoted)
	return d.unquoted, err == nil
}

// take reads a token, which must be of the given kind.
func (d *entryDecoder) take(kind jsontext.Kind) bool {
	token, err := d.tokens.ReadToken()
	return err == nil && token.Kind() == kind
}

// structField is a field of a body, such as "memo", and its position in the struct.
type structField struct {
	name  string
	index []int
}

// structFields caches the results of fieldsOf.
var structFields sync.Map

// fieldsOf returns the fields of a struct by their names in JSON. As in package json, a field hides
// an embedded one with the same name.
func fieldsOf(t reflect.Type) map[string]structField {
	if cached, found := structFields.Load(t); found {
		return cached.(map[string]structField)
	}
	all := map[string]structField{}
	for _, f := range reflect.VisibleFields(t) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if other, found := all[name]; name != "" && (!found || len(f.Index) < len(other.index)) {
			all[name] = structField{name, f.Index}
		}
	}
	structFields.Store(t, all)
	return all
}
