package snapshot

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"

	"juno"
)

// The checkpoint certificates of an export file are in a skippable zstd frame (RFC 8878, 3.1.2)
// before its compressed contents. Earlier releases would refuse an unknown record, but they skip
// such a frame. The position also gives a reader the checkpoints before it executes their entries.
const (
	checkpointsMagic   = 0x184d2a5a
	checkpointsVersion = 1
	// checkpointsBytesMax limits the frame. It is enough for about 25,000 certificates of four
	// voters.
	checkpointsBytesMax = 8 << 20
	// checkpointsOverhead is the size of the version and the checksum.
	checkpointsOverhead = 5
)

// appendCheckpoints appends the frame with the newest certificates that fit, if there are any.
func appendCheckpoints(b []byte, all []*juno.CheckpointCertificate) []byte {
	encoded, first, size := make([][]byte, len(all)), len(all), checkpointsOverhead
	for ; first > 0; first-- {
		k := juno.AppendBytes(nil, juno.AppendCheckpointCertificate(nil, all[first-1]))
		if size+len(k) > checkpointsBytesMax {
			break
		}
		encoded[first-1], size = k, size+len(k)
	}
	if first == len(all) {
		return b
	}
	start := len(b)
	b = binary.LittleEndian.AppendUint32(b, checkpointsMagic)
	b = append(binary.LittleEndian.AppendUint32(b, uint32(size)), checkpointsVersion)
	for _, k := range encoded[first:] {
		b = append(b, k...)
	}
	return juno.AppendU32(b, crc32.Checksum(b[start:], castagnoli))
}

// readCheckpoints reads the frame, if r begins with one. It accepts all 16 magic numbers of
// skippable frames. Otherwise zstd would silently skip a frame with a flipped bit in its magic
// number, which the checksum detects.
func readCheckpoints(r *bufio.Reader) (all []*juno.CheckpointCertificate, err error) {
	const headBytes = 8
	head, err := r.Peek(headBytes)
	if err != nil || binary.LittleEndian.Uint32(head)>>4 != checkpointsMagic>>4 {
		return nil, err
	}
	size := binary.LittleEndian.Uint32(head[4:])
	if size <= checkpointsOverhead || size > checkpointsBytesMax {
		return nil, fmt.Errorf("checkpoints of %d bytes, at most %d", size, checkpointsBytesMax)
	}
	frame := make([]byte, headBytes+size)
	if _, err := io.ReadFull(r, frame); err != nil {
		return nil, fmt.Errorf("the checkpoints are cut off: %w", err)
	}
	end := len(frame) - crc32.Size
	if crc32.Checksum(frame[:end], castagnoli) != binary.BigEndian.Uint32(frame[end:]) {
		return nil, errors.New("the checkpoints have a wrong checksum")
	}
	d := juno.NewDecoder(frame[headBytes:end])
	d.Version(checkpointsVersion, "checkpoints")
	for d.Rest() > 0 && d.Err() == nil {
		k, err := juno.ParseCheckpointCertificate(d.Bytes(recordBytesMax))
		if err != nil {
			return nil, err
		}
		all = append(all, k)
	}
	return all, d.Done()
}
