package zmq

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"juno/cluster/stream"
)

// These are the socket types of the connecting end and of the listening end.
const (
	dealer = "DEALER"
	router = "ROUTER"
)

// peerTypes lists the socket types that each of the two may talk to (ZeroMQ RFC 37).
var peerTypes = map[string][]string{
	dealer: {"REP", dealer, router},
	router: {"REQ", dealer, router},
}

// compression is the metadata property, as name and value, by which an end offers compressed
// frames.
var compression = [2]string{"X-Compression", "zstd"}

// Compresses implements stream.Channel.
func (c *channel) Compresses() bool { return c.compresses }

// metadata encodes the properties that an end sends in the handshake: its socket type, an empty
// identity, and offers.
func metadata(socketType string, offers ...[2]string) []byte {
	var b []byte
	properties := [][2]string{{"Socket-Type", socketType}, {"Identity", ""}}
	for _, property := range append(properties, offers...) {
		b = append(b, byte(len(property[0])))
		b = append(b, property[0]...)
		b = binary.BigEndian.AppendUint32(b, uint32(len(property[1])))
		b = append(b, property[1]...)
	}
	return b
}

// checkMetadata parses the other end's properties, and notes whether it offers compression. Its
// Socket-Type is optional, but must be one that may talk to the type ours.
func (c *channel) checkMetadata(b []byte, ours string) error {
	malformed := &stream.FrameError{Problem: "malformed metadata in the handshake"}
	for len(b) > 0 {
		nameEnd := 1 + int(b[0])
		if b[0] == 0 || len(b) < nameEnd+4 {
			return malformed
		}
		name, rest := string(b[1:nameEnd]), b[nameEnd+4:]
		size := binary.BigEndian.Uint32(b[nameEnd:])
		if uint64(size) > uint64(len(rest)) {
			return malformed
		}
		value := string(rest[:size])
		if strings.EqualFold(name, "Socket-Type") && !slices.Contains(peerTypes[ours], value) {
			return &stream.FrameError{
				Problem: fmt.Sprintf("a %.20q socket, which cannot talk to a %s", value, ours),
			}
		}
		c.compresses = c.compresses || [2]string{name, value} == compression
		b = rest[size:]
	}
	return nil
}
