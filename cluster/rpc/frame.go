package rpc

import (
	"fmt"
	"strings"
	"time"
	"unicode/utf8"

	"juno"
)

// A request is version (1), kind (1), session (8), number (uvarint), timeout in milliseconds
// (uvarint, 0: the server's default), body. A response is version (1), kind (1), session (8),
// number (uvarint), body. The figures are sizes in bytes. Integers are big-endian or minimal
// LEB128, and texts and byte strings are prefixed with their length. The comment of each message
// type describes its body. Parsers accept only the forms that the encoders emit, and refuse a field
// that exceeds its limit.
//
// An existing message is not changed, but new kinds may be added. A node answers a kind of request
// that it does not know with CodeMalformed.
//
// A request that is longer than FrameBytesMax travels in several frames; see Part.

// RequestKind is the kind of a request.
type RequestKind uint8

// The kinds of requests. The numbers are part of the protocol. The number 4 is reserved.
const (
	KindHello      RequestKind = 1
	KindSubmit     RequestKind = 2
	KindAsk        RequestKind = 3
	KindCredit     RequestKind = 5
	KindCancel     RequestKind = 6
	KindPosition   RequestKind = 7
	KindComplete   RequestKind = 8
	KindReceipt    RequestKind = 9
	KindStatus     RequestKind = 10
	KindAdmin      RequestKind = 11
	KindSnapshots  RequestKind = 12
	KindQuery      RequestKind = 13
	KindPart       RequestKind = 14
	KindScrub      RequestKind = 15
	KindNotedQuery RequestKind = 16 // a KindQuery whose End may have Notes
	KindExport     RequestKind = 17
)

// ResponseKind is the kind of a response.
type ResponseKind uint8

// The kinds of responses. The numbers are part of the protocol.
const (
	KindInfo         ResponseKind = 1
	KindAnswers      ResponseKind = 2
	KindVerdicts     ResponseKind = 3
	KindRows         ResponseKind = 4
	KindEnd          ResponseKind = 5
	KindError        ResponseKind = 6
	KindPositioned   ResponseKind = 7
	KindNames        ResponseKind = 8
	KindChunk        ResponseKind = 9
	KindFacts        ResponseKind = 10
	KindDone         ResponseKind = 11
	KindSnapshotList ResponseKind = 12
	KindNotedEnd     ResponseKind = 13 // sent only in response to KindNotedQuery
)

// Request is what a client sends: *Hello, *Submit, *Ask, *Query, *Credit, *Cancel, *Position,
// *Complete, *Receipt, *Status, *Admin, *Snapshots, *Part, *Scrub or *Export.
type Request interface {
	requestKind() RequestKind
	appendTo(b []byte) []byte
}

// Response is what a node sends: *Info, *Answers, *Verdicts, *Rows, *End, *Error, *Positioned,
// *Names, *Chunk, *Facts, *Done or *SnapshotList.
type Response interface {
	responseKind() ResponseKind
	appendTo(b []byte) []byte
}

// Header is the beginning of every request. A response repeats the Session and Number of its
// request.
type Header struct {
	Session uint64
	Number  uint64 // counts from 1; 0 in a response that was not requested
	// Timeout is sent in whole milliseconds, and is at most TimeoutMax. 0 means the server's
	// default.
	Timeout time.Duration
}

// AppendRequest appends the frame of a request.
func AppendRequest(b []byte, h Header, r Request) []byte {
	b = juno.AppendU64(append(b, Version, byte(r.requestKind())), h.Session)
	ms := min(max(0, h.Timeout), TimeoutMax).Milliseconds()
	b = juno.AppendUvarint(juno.AppendUvarint(b, h.Number), uint64(ms))
	return r.appendTo(b)
}

// AppendResponse appends the frame of a response. The header's Timeout is not sent.
func AppendResponse(b []byte, h Header, r Response) []byte {
	b = juno.AppendU64(append(b, Version, byte(r.responseKind())), h.Session)
	return r.appendTo(juno.AppendUvarint(b, h.Number))
}

// ParseRequest reads what AppendRequest wrote. Bytes in the request alias the frame.
func ParseRequest(frame []byte) (Header, Request, error) {
	d := juno.NewDecoder(frame)
	checkSize(d, frame)
	return parseRequest(d)
}

// parseRequest is ParseRequest without the limit on the size of a frame, which a request that has
// arrived in parts exceeds.
func parseRequest(d *juno.Decoder) (Header, Request, error) {
	h, kind := decodeHeader(d)
	if d.Err() == nil && h.Number == 0 {
		d.Fail("request number 0")
	}
	var r Request
	if decode := requestDecoders[kind]; decode != nil {
		r = decode(d)
	} else {
		d.Fail("unknown kind of request %d", kind)
	}
	if err := d.Done(); err != nil {
		return h, nil, fmt.Errorf("request: %w", err)
	}
	return h, r, nil
}

// decodeHeader reads the beginning of a request.
func decodeHeader(d *juno.Decoder) (Header, RequestKind) {
	d.Version(Version, "request")
	kind := RequestKind(d.U8())
	h := Header{Session: d.U64(), Number: d.Uvarint()}
	ms := d.Count(int(TimeoutMax.Milliseconds()))
	h.Timeout = time.Duration(ms) * time.Millisecond
	return h, kind
}

// ParseResponse reads what AppendResponse wrote. Bytes in the response alias the frame.
func ParseResponse(frame []byte) (Header, Response, error) {
	d := juno.NewDecoder(frame)
	checkSize(d, frame)
	d.Version(Version, "response")
	kind := ResponseKind(d.U8())
	h := Header{Session: d.U64(), Number: d.Uvarint()}
	var r Response
	if decode := responseDecoders[kind]; decode != nil {
		r = decode(d)
	} else {
		d.Fail("unknown kind of response %d", kind)
	}
	if err := d.Done(); err != nil {
		return h, nil, fmt.Errorf("response: %w", err)
	}
	return h, r, nil
}

func checkSize(d *juno.Decoder, frame []byte) {
	if len(frame) > FrameBytesMax {
		d.Fail("frame of %d bytes, at most %d", len(frame), FrameBytesMax)
	}
}

var requestDecoders = map[RequestKind]func(*juno.Decoder) Request{
	KindHello:      func(d *juno.Decoder) Request { return decodeHello(d) },
	KindSubmit:     func(d *juno.Decoder) Request { return decodeSubmit(d) },
	KindAsk:        func(d *juno.Decoder) Request { return decodeAsk(d) },
	KindQuery:      func(d *juno.Decoder) Request { return decodeQuery(d) },
	KindCredit:     func(d *juno.Decoder) Request { return decodeCredit(d) },
	KindCancel:     func(d *juno.Decoder) Request { return &Cancel{Of: d.Uvarint()} },
	KindPosition:   func(d *juno.Decoder) Request { return &Position{Nonce: d.Hash()} },
	KindComplete:   func(d *juno.Decoder) Request { return decodeComplete(d) },
	KindReceipt:    func(d *juno.Decoder) Request { return &Receipt{juno.Index(d.Uvarint())} },
	KindStatus:     func(*juno.Decoder) Request { return &Status{} },
	KindAdmin:      func(d *juno.Decoder) Request { return decodeAdmin(d) },
	KindSnapshots:  func(*juno.Decoder) Request { return &Snapshots{} },
	KindPart:       func(d *juno.Decoder) Request { return decodePart(d) },
	KindScrub:      func(*juno.Decoder) Request { return &Scrub{} },
	KindNotedQuery: func(d *juno.Decoder) Request { return decodeNotedQuery(d) },
	KindExport:     func(d *juno.Decoder) Request { return decodeExport(d) },
}

var responseDecoders = map[ResponseKind]func(*juno.Decoder) Response{
	KindInfo:         func(d *juno.Decoder) Response { return decodeInfo(d) },
	KindAnswers:      func(d *juno.Decoder) Response { return &Answers{Sheet: d.AnswerSheet()} },
	KindVerdicts:     func(d *juno.Decoder) Response { return decodeVerdicts(d) },
	KindRows:         func(d *juno.Decoder) Response { return decodeRows(d) },
	KindEnd:          func(d *juno.Decoder) Response { return decodeEnd(d) },
	KindError:        func(d *juno.Decoder) Response { return decodeError(d) },
	KindPositioned:   func(d *juno.Decoder) Response { return decodePositioned(d) },
	KindNames:        func(d *juno.Decoder) Response { return decodeNames(d) },
	KindChunk:        func(d *juno.Decoder) Response { return decodeChunk(d) },
	KindFacts:        func(d *juno.Decoder) Response { return decodeFacts(d) },
	KindDone:         func(*juno.Decoder) Response { return &Done{} },
	KindSnapshotList: func(d *juno.Decoder) Response { return decodeSnapshotList(d) },
	KindNotedEnd:     func(d *juno.Decoder) Response { return decodeNotedEnd(d) },
}

// clip makes a text fit for a frame. It replaces invalid UTF-8, and cuts the text to textBytesMax
// bytes at a character boundary.
func clip(s string) string {
	s = strings.ToValidUTF8(s, "?")
	if len(s) <= textBytesMax {
		return s
	}
	end := textBytesMax
	for end > 0 && !utf8.RuneStart(s[end]) {
		end--
	}
	return s[:end]
}

// appendCertificate appends 0, or 1 and the certificate.
func appendCertificate(b []byte, c *juno.QuorumCertificate) []byte {
	if c == nil {
		return append(b, 0)
	}
	return juno.AppendCertificate(append(b, 1), c)
}

func decodeCertificate(d *juno.Decoder) *juno.QuorumCertificate {
	if !d.Bool() || d.Err() != nil {
		return nil
	}
	return d.Certificate()
}

func appendHead(b []byte, h juno.Head) []byte {
	return juno.AppendU64(juno.AppendPos(b, h.Pos), uint64(h.Time))
}

func decodeHead(d *juno.Decoder) juno.Head {
	return juno.Head{Pos: d.Pos(), Time: juno.Millis(d.U64())}
}
