package jsons

import (
	"strings"

	"juno/internal/sql/numbers"
	"juno/internal/sql/types"
)

// kind is the type of a JSON value. The constants are in the sort order of jsonb.
type kind int

const (
	kindNull kind = iota
	kindString
	kindNumber
	kindBoolean
	kindArray
	kindObject
)

func (k kind) String() string {
	return [...]string{"null", "string", "number", "boolean", "array", "object"}[k]
}

const spaces = " \t\n\r"

// kindOf returns the kind of a valid JSON text.
func kindOf(text string) kind {
	if text = strings.TrimLeft(text, spaces); text == "" {
		return kindNull
	}
	switch text[0] {
	case 'n':
		return kindNull
	case '"':
		return kindString
	case 't', 'f':
		return kindBoolean
	case '[':
		return kindArray
	case '{':
		return kindObject
	}
	return kindNumber
}

// node is a JSON value.
type node struct {
	key   string // its key, unescaped, if it is a member of an object
	raw   string // its text
	items []node // the items of an array or object; nil below the parsed levels
}

func (n node) kind() kind     { return kindOf(n.raw) }
func (n node) isScalar() bool { return n.kind() < kindArray }

const (
	// depthMax bounds the nesting of arrays and objects.
	depthMax = 1000
	// nodeBytes is the memory that is counted for a node, including the spare capacity of its
	// slice.
	nodeBytes = 96
)

// mode says how much the parser checks. Each includes those before it.
type mode int

const (
	checkSyntax  mode = iota
	checkEscapes      // each escape stands for a character that a text can hold
	spellNumbers      // numbers are in range, and the nodes have their canonical spelling
)

// parser reads a JSON text from the offset at. It builds nodes only for the outermost levels of
// nesting.
type parser struct {
	env    *types.Env
	text   string
	at     int
	levels int
	mode   mode
	growth int // the total bytes of the numbers that were respelled
}

// parse checks a whole JSON text and returns its value. Nodes are built for the given number of
// levels of nesting; deeper values are only checked.
func parse(e *types.Env, text string, levels int, m mode) (node, error) {
	if err := e.Work(len(text) / 4); err != nil {
		return node{}, err
	}
	p := parser{env: e, text: text, levels: levels, mode: m}
	n, err := p.value(0)
	if p.peek(); err == nil && p.at < len(text) {
		err = p.invalid()
	}
	return n, err
}

func (p *parser) invalid() error {
	if p.at >= len(p.text) {
		return types.Errorf("22P02", "invalid input syntax for type json: the input ends too early")
	}
	return types.Errorf("22P02", "invalid input syntax for type json at %.20q", p.text[p.at:])
}

// peek skips white space, and returns the next byte or 0.
func (p *parser) peek() byte {
	for ; p.at < len(p.text); p.at++ {
		if c := p.text[p.at]; c != ' ' && c != '\t' && c != '\n' && c != '\r' {
			return c
		}
	}
	return 0
}

// accept skips the next byte if it is in the set.
func (p *parser) accept(set string) bool {
	found := p.at < len(p.text) && strings.IndexByte(set, p.text[p.at]) >= 0
	if found {
		p.at++
	}
	return found
}

func (p *parser) value(depth int) (n node, err error) {
	first := p.peek()
	start := p.at
	switch first {
	case '[', '{':
		n.items, err = p.container(depth, first == '{')
	case '"':
		_, err = p.string()
	case 't':
		err = p.word("true")
	case 'f':
		err = p.word("false")
	case 'n':
		err = p.word("null")
	default:
		n.raw, err = p.number()
		return n, err
	}
	n.raw = p.text[start:p.at]
	return n, err
}

func (p *parser) word(word string) error {
	if !strings.HasPrefix(p.text[p.at:], word) {
		return p.invalid()
	}
	p.at += len(word)
	return nil
}

func (p *parser) container(depth int, object bool) (items []node, err error) {
	if depth >= depthMax {
		return nil, types.Unsupported("JSON that is nested more than %d deep", depthMax)
	}
	end := "]"
	if object {
		end = "}"
	}
	p.at++
	if p.peek(); p.accept(end) {
		return nil, nil
	}
	for {
		var key string
		if object {
			if key, err = p.key(); err != nil {
				return nil, err
			}
		}
		n, err := p.value(depth + 1)
		if err == nil && depth < p.levels {
			n.key = key
			items, err = append(items, n), p.env.Borrow(nodeBytes)
		}
		if p.peek(); err != nil || p.accept(end) {
			return items, err
		}
		if !p.accept(",") {
			return nil, p.invalid()
		}
	}
}

func (p *parser) key() (string, error) {
	if p.peek() != '"' {
		return "", p.invalid()
	}
	key, err := p.string()
	if p.peek(); err == nil && !p.accept(":") {
		err = p.invalid()
	}
	return key, err
}

// string reads a string, and returns its content unless only the syntax is checked.
func (p *parser) string() (string, error) {
	start := p.at
	for p.at++; p.at < len(p.text) && p.text[p.at] >= ' '; {
		c := p.text[p.at]
		switch p.at++; {
		case c == '"' && p.mode == checkSyntax:
			return "", nil
		case c == '"':
			return unquote(p.text[start:p.at])
		// Nothing remains to be done for an ordinary byte, or for a short escape such as \n.
		case c != '\\' || p.accept(escapeLetters):
		case !p.accept("u"):
			return "", p.invalid()
		default:
			for range 4 {
				if !p.accept("0123456789abcdefABCDEF") {
					return "", p.invalid()
				}
			}
		}
	}
	return "", p.invalid()
}

func (p *parser) digits() bool {
	start := p.at
	for p.at < len(p.text) && p.text[p.at]-'0' <= 9 {
		p.at++
	}
	return p.at > start
}

// plainBytesMax is a length up to which a number without an exponent is always in the range of the
// type numeric.
const plainBytesMax = 1000

// number reads a number and returns its text. In the mode spellNumbers it returns the canonical
// spelling, such as 1000 for 1e3 and 0 for -0.
func (p *parser) number() (string, error) {
	start := p.at
	p.accept("-")
	if !p.accept("0") && !p.digits() || p.accept(".") && !p.digits() {
		return "", p.invalid()
	}
	exponent := p.accept("eE")
	if exponent {
		if p.accept("+-"); !p.digits() {
			return "", p.invalid()
		}
	}
	raw := p.text[start:p.at]
	plain := !exponent && len(raw) <= plainBytesMax && !strings.HasPrefix(raw, "-0")
	if plain || p.mode < spellNumbers {
		return raw, nil
	}
	d, err := numbers.ParseText(raw)
	if err != nil {
		return "", err
	}
	raw = d.String()
	if p.growth += len(raw); p.growth > types.TextBytesMax {
		return "", p.env.Reserve(p.growth)
	}
	if err := p.env.Work(len(raw) * (1 + len(raw)/4096)); err != nil {
		return "", err
	}
	return raw, p.env.Borrow(len(raw))
}
