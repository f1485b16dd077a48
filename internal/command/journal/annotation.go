package journal

import "juno"

// Annotation is the newest value that the verb Tag gave to one key of an entry. An empty value
// hides the tag.
type Annotation struct {
	Tag
	Signer string
	Index  juno.Index
}

func compareAnnotations(a, b Annotation) int { return compareTags(a.Tag, b.Tag) }

// Annotated returns the sorted annotations with a added. It replaces an annotation with the same
// key.
func Annotated(all []Annotation, a Annotation) []Annotation {
	return merged(all, []Annotation{a}, compareAnnotations)
}

const annotationsVersion = 1

// AppendAnnotations appends the canonical bytes of sorted annotations: version (1), count, then
// key, value, signer (texts) and index (uvarint).
func AppendAnnotations(b []byte, all []Annotation) []byte {
	b = juno.AppendUvarint(append(b, annotationsVersion), uint64(len(all)))
	for _, a := range all {
		b = juno.AppendText(juno.AppendText(juno.AppendText(b, a.Key), a.Value), a.Signer)
		b = juno.AppendUvarint(b, uint64(a.Index))
	}
	return b
}

// ParseAnnotations reads what AppendAnnotations wrote. An absent element, nil, has none.
func ParseAnnotations(value []byte) ([]Annotation, error) {
	if value == nil {
		return nil, nil
	}
	d := juno.NewDecoder(value)
	d.Version(annotationsVersion, "annotations")
	all := sortedList(d, TagsMax, func() Annotation {
		tag := Tag{d.Name(), d.Text(TagValueBytesMax)}
		return Annotation{tag, d.Name(), juno.Index(d.Uvarint())}
	}, compareAnnotations)
	return all, named(d.Done(), "annotations")
}
