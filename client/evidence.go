package client

import (
	"fmt"

	"juno"
)

// Fault names a kind of misbehaviour, such as "bad signature".
type Fault string

// The faults that a client can find.
const (
	badFrame      Fault = "bad frame"      // a frame that cannot be decoded
	badSignature  Fault = "bad signature"  // a wrong signature, or one in another's name
	badProof      Fault = "bad proof"      // an invalid membership or certificate
	contradiction Fault = "contradiction"  // a result that differs from what f+1 signed
	twoAnswers    Fault = "two answers"    // two different results for one command
	badRows       Fault = "different rows" // rows or a hash of rows that are wrong
)

// Evidence records a node's misbehaviour, in most cases with the messages that show it. The cause
// may be a broken disk as well as malice.
type Evidence struct {
	Node  juno.NodeID
	Fault Fault
	Text  string
	// Frames are the frames that show it, as received: the node's own, and what contradicts it.
	Frames [][]byte
}

// String describes the evidence in one line.
func (e Evidence) String() string { return fmt.Sprintf("%s: %s: %s", e.Node, e.Fault, e.Text) }

// evidenceMax bounds the stored evidence. The first pieces are kept, as they explain the most.
const evidenceMax = 256

// accuse stores a piece of evidence against a node, and passes it to Options.OnEvidence.
func (c *Client) accuse(node juno.NodeID, f Fault, frames [][]byte, format string, args ...any) {
	e := Evidence{Node: node, Fault: f, Text: fmt.Sprintf(format, args...), Frames: frames}
	c.evidenceMu.Lock()
	if len(c.evidence) < evidenceMax {
		c.evidence = append(c.evidence, e)
	}
	c.evidenceMu.Unlock()
	if c.cfg.OnEvidence != nil {
		c.cfg.OnEvidence(e)
	}
}

// Evidence returns what was found so far, oldest first, at most the first 256 pieces.
func (c *Client) Evidence() []Evidence {
	c.evidenceMu.Lock()
	defer c.evidenceMu.Unlock()
	return append([]Evidence(nil), c.evidence...)
}
