package wire

import "juno"

const (
	// ProtocolVersion is the version of all formats in this package. Nodes of different versions
	// refuse each other's hello and keep trying.
	ProtocolVersion = 1
	// protocolName follows the version, so that no frame of another program reads as a hello.
	protocolName = "juno"

	// SoftwareBytesMax bounds the name of a program: enough for a name and a version.
	SoftwareBytesMax = 64
	reasonBytesMax   = 256 // a sentence for the operator
	HelloBytesMax    = 512 // bounds a hello or an answer: the sum of their fields, rounded up
)

// Purpose says which frames a connection carries.
type Purpose uint8

const (
	PurposeUrgent Purpose = 1 + iota // a peer's votes and evidence
	PurposeBulk                      // a peer's entries and commands
	PurposeClient                    // a client's requests and their responses
)

var purposeNames = [...]string{"", "urgent", "bulk", "client"}

// Hello is the first frame of the connecting side.
type Hello struct {
	Purpose  Purpose
	Cluster  juno.ClusterID
	From     juno.NodeID    // 0 for a client
	To       juno.NodeID    // 0 means any node; a client sends 0
	Key      juno.PublicKey // the ed25519 key of the connecting side
	Software string
	// Signature proves that the sender holds Key, if an external signer holds it and the handshake
	// has used a guest key; see DialConfig.TransportKey. Otherwise it is zero.
	Signature juno.Signature
}

// AppendHello appends: version (1), name (text), purpose (1), cluster (32), from (4), to (4),
// key (32), software (text) and, unless it is zero, signature (64). Numbers are big-endian; a text
// is its length as a uvarint, then UTF-8.
func AppendHello(b []byte, h *Hello) []byte {
	b = juno.AppendText(append(b, ProtocolVersion), protocolName)
	b = append(append(b, byte(h.Purpose)), h.Cluster[:]...)
	b = juno.AppendU32(juno.AppendU32(b, uint32(h.From)), uint32(h.To))
	b = juno.AppendText(append(b, h.Key[:]...), h.Software)
	if h.Signature != (juno.Signature{}) {
		b = append(b, h.Signature[:]...)
	}
	return b
}

// ParseHello is the inverse of AppendHello. For a hello of another protocol version it returns only
// the version. The version is 0 if the frame is not a hello of any version.
func ParseHello(b []byte) (h Hello, version uint8, err error) {
	d := juno.NewDecoder(b)
	version = parsePrefix(d)
	if version != ProtocolVersion {
		return Hello{}, version, d.Err()
	}
	h.Purpose = Purpose(d.U8())
	h.Cluster = d.Hash()
	h.From, h.To = juno.NodeID(d.U32()), juno.NodeID(d.U32())
	copy(h.Key[:], d.Fixed(juno.PublicKeyBytes))
	h.Software = d.Text(SoftwareBytesMax)
	// Only a client's hello may end with a signature. A zero signature is refused, so that each
	// hello has only one encoding.
	if h.Purpose == PurposeClient && d.Rest() == juno.SignatureBytes {
		if copy(h.Signature[:], d.Fixed(juno.SignatureBytes)); h.Signature == (juno.Signature{}) {
			d.Fail("signature is zero; expected none instead")
		}
	}
	switch {
	case d.Err() != nil:
	case h.Purpose < PurposeUrgent || h.Purpose > PurposeClient:
		d.Fail("purpose is %d; expected %d to %d", h.Purpose, PurposeUrgent, PurposeClient)
	case (h.Purpose == PurposeClient) != (h.From == 0):
		d.Fail("%s connection has node ID %d; expected 0 for clients alone",
			purposeNames[h.Purpose], uint32(h.From))
	}
	if err := d.Done(); err != nil {
		return Hello{}, version, err
	}
	return h, version, nil
}

// parsePrefix parses the version and the protocol's name, with which every version begins.
func parsePrefix(d *juno.Decoder) (version uint8) {
	version = d.U8()
	if name := d.Text(len(protocolName)); d.Err() == nil && name != protocolName {
		d.Fail("protocol is %q; expected %q", name, protocolName)
	}
	if d.Err() == nil && version == 0 {
		d.Fail("version is 0; expected 1 or more")
	}
	if d.Err() != nil {
		return 0
	}
	return version
}

// AnswerCode is the listening side's decision on a hello.
type AnswerCode uint8

// The decisions.
const (
	CodeOK           AnswerCode = iota
	CodeVersion                 // another protocol version
	CodeCluster                 // another cluster
	CodeNode                    // the hello is for another node
	CodeIdentity                // the key is not the key of the node or client in the hello
	CodeTooManyConns            // too many connections of clients
	CodeCount                   // number of codes
)

// Answer is the first frame of the listening side. It may send another one later, to refuse a
// session that it has accepted.
type Answer struct {
	Code     AnswerCode
	Cluster  juno.ClusterID
	From     juno.NodeID
	Software string
	Reason   string // for the operator of the connecting side; empty with CodeOK
}

// AppendAnswer appends: version (1), name (text), code (1), cluster (32), from (4), software
// (text), reason (text).
func AppendAnswer(b []byte, a *Answer) []byte {
	b = juno.AppendText(append(b, ProtocolVersion), protocolName)
	b = append(append(b, byte(a.Code)), a.Cluster[:]...)
	b = juno.AppendU32(b, uint32(a.From))
	return juno.AppendText(juno.AppendText(b, a.Software), a.Reason)
}

// ParseAnswer is the inverse of AppendAnswer; the version is as in ParseHello.
func ParseAnswer(b []byte) (a Answer, version uint8, err error) {
	d := juno.NewDecoder(b)
	version = parsePrefix(d)
	if version != ProtocolVersion {
		return Answer{}, version, d.Err()
	}
	a.Code = AnswerCode(d.U8())
	a.Cluster = d.Hash()
	a.From = juno.NodeID(d.U32())
	a.Software = d.Text(SoftwareBytesMax)
	a.Reason = d.Text(reasonBytesMax)
	switch {
	case d.Err() != nil:
	case a.Code >= CodeCount:
		d.Fail("code is %d; expected less than %d", a.Code, CodeCount)
	case (a.Code == CodeOK) != (a.Reason == ""):
		d.Fail("code is %d with reason %q; expected no reason with code 0 alone", a.Code, a.Reason)
	}
	if err := d.Done(); err != nil {
		return Answer{}, version, err
	}
	return a, version, nil
}
