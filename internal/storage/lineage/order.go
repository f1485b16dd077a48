package lineage

import (
	"path/filepath"
	"slices"

	"juno/internal/storage/controlfile"
	"juno/internal/storage/copymark"
	"juno/vfs"
)

const (
	// OrderName is the file of a ledger's directory that holds its Order. No copy inherits it,
	// except one that is made with cp.
	OrderName = "order"
	// TimelineName is the file that holds the newest promotion record that a directory has seen.
	TimelineName = "timeline"
	// replacedMax bounds the writers that an order names. The oldest are left out.
	replacedMax = 256
)

// Order says that an operator has told a directory to be the primary, with juno promote or juno
// resume. Only a round with an order may abandon archived entries. For example, the order of writer
// "9-00000000000000b2-resumed" replaces "5-00c0ffee00c0ffee-resumed", which was the primary then.
type Order struct {
	// Writer is zero if there is no order.
	Writer Writer
	// Replaces has the writer of the directory's previous order, and those that it replaced. A
	// promotion adds the other writers that the directory knew of. A promotion or resume that is
	// neither here nor in the directory's own history can fence the directory.
	Replaces Writers
	// Promoted says that the order is from juno promote, or continues a promotion that has no
	// record yet. It normally needs a promotion record even if no archived entry conflicts with the
	// log.
	Promoted bool
}

// storedOrder is an Order as JSON.
type storedOrder struct {
	Writer   string `json:"writer"`
	Replaces string `json:"replaces,omitempty"`
	Promoted bool   `json:"promoted,omitempty"`
}

// LastOrder returns the newest order of a directory, even if that has ended. The error is a damaged
// file, which counts as no order: the directory then abandons nothing.
func LastOrder(fsys vfs.FS, dir string) (Order, error) {
	const bytesMax = 64 << 10
	o, err := controlfile.ReadJSON[storedOrder](fsys, filepath.Join(dir, OrderName), bytesMax)
	return Order{Parse(o.Writer).LastResumed(), Parse(o.Replaces), o.Promoted}, err
}

// ReadOrder returns the order that is in force. An order ends when its directory becomes a copy of
// another writer, or draws a writer id without a new order.
func ReadOrder(fsys vfs.FS, dir string) Order {
	o, _ := LastOrder(fsys, dir) // takeover.ControlFiles reports the damage
	if o.Writer.First == 0 || copymark.IsSet(fsys, dir) {
		return Order{}
	}
	if own := Read(fsys, dir); len(own) == 0 || own[len(own)-1] != o.Writer {
		return Order{}
	}
	return o
}

// Write stores the order in a directory, durably.
func (o Order) Write(fsys vfs.FS, dir string) error {
	var replaces Writers
	for _, w := range o.Replaces {
		if w.First > 0 && !slices.Contains(replaces, w) {
			replaces = append(replaces, w)
		}
	}
	replaces = replaces.sorted()[max(0, len(replaces)-replacedMax):]
	stored := storedOrder{o.Writer.String(), replaces.String(), o.Promoted}
	return controlfile.WriteJSON(fsys, filepath.Join(dir, OrderName), stored)
}
