package coverage

import (
	"path/filepath"

	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

// DestinationsName is the file of a ledger's directory that holds its Destinations.
const DestinationsName = "archived.to"

// Destinations are the locations to which a directory was archived while its "archive" setting was
// empty and log_kept was KeepUnarchived. For example, Regular is the nightly archive, and Others
// has a copy that was made for an auditor.
type Destinations struct {
	// Regular is the only archive that lets the node drop entries.
	Regular string `json:"regular,omitempty"`
	// Others are the remaining locations. They are remembered because, from their second round on,
	// they could look like the regular archive at a new address.
	Others []string `json:"others,omitempty"`
}

// ReadDestinations returns the destinations of a directory. The error is a damaged file.
func ReadDestinations(fsys vfs.FS, dir string) (Destinations, error) {
	const bytesMax = 1 << 20
	return controlfile.ReadJSON[Destinations](fsys, filepath.Join(dir, DestinationsName), bytesMax)
}

// Write stores the destinations in a directory, durably.
func (d Destinations) Write(fsys vfs.FS, dir string) error {
	return controlfile.WriteJSON(fsys, filepath.Join(dir, DestinationsName), d)
}
