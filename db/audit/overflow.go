package audit

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"runtime"
)

const (
	// overflowAfterBytes is the size from which a Memory keeps long values in a temporary file, and
	// overflowValueBytes the length from which a value is long.
	overflowAfterBytes, overflowValueBytes = 64 << 20, 256
	// overflowMark begins the pointer that stands for such a value: mark (1), offset (8),
	// length (4), room (4). A value that begins with it is taken for long.
	overflowMark, overflowPointerBytes = 0xff, 17
)

// overflow is the temporary file of a Memory. It has no name, and goes away with its Memory.
type overflow struct {
	file *os.File
	end  int64
}

// wants reports whether a value goes to the file, given the memory in use.
func (o *overflow) wants(value []byte, used int64) bool {
	return len(value) >= overflowValueBytes && used >= overflowAfterBytes ||
		len(value) > 0 && value[0] == overflowMark
}

func isPointer(stored []byte) bool { return len(stored) > 0 && stored[0] == overflowMark }

// put writes a value and returns its pointer. It uses the place of what is stored of the element
// now, if that is a pointer with enough room, and otherwise tells take of the new bytes.
func (o *overflow) put(value, stored []byte, take func(int) error) ([]byte, error) {
	at, room := o.end, len(value)+memoryRoomBytes
	if isPointer(stored) && int(binary.LittleEndian.Uint32(stored[13:])) >= len(value) {
		at = int64(binary.LittleEndian.Uint64(stored[1:]))
		room = int(binary.LittleEndian.Uint32(stored[13:]))
	} else if err := take(room); err != nil {
		return nil, err
	}
	if o.file == nil {
		f, err := os.CreateTemp("", "juno-audit-")
		if err != nil {
			return nil, fmt.Errorf("%w, and no temporary file takes it: %w", ErrMemory, err)
		}
		if o.file = f; os.Remove(f.Name()) != nil { // Windows removes no open file
			remove := func(f *os.File) { _ = errors.Join(f.Close(), os.Remove(f.Name())) }
			runtime.AddCleanup(o, remove, f)
		}
	}
	if _, err := o.file.WriteAt(value, at); err != nil {
		return nil, fmt.Errorf("%w, and no temporary file takes it: %w", ErrMemory, err)
	}
	o.end = max(o.end, at+int64(room))
	pointer := append(make([]byte, 0, overflowPointerBytes), overflowMark)
	pointer = binary.LittleEndian.AppendUint64(pointer, uint64(at))
	pointer = binary.LittleEndian.AppendUint32(pointer, uint32(len(value)))
	return binary.LittleEndian.AppendUint32(pointer, uint32(room)), nil
}

// get returns the value that stored is, or stands for.
func (o *overflow) get(stored []byte) ([]byte, error) {
	if !isPointer(stored) {
		return stored, nil
	}
	value := make([]byte, binary.LittleEndian.Uint32(stored[9:]))
	if _, err := o.file.ReadAt(value, int64(binary.LittleEndian.Uint64(stored[1:]))); err != nil {
		return nil, fmt.Errorf("audit: read the state from its temporary file: %w", err)
	}
	return value, nil
}
