package datadir

import (
	"io"

	"juno"
)

// These are names of release 0.1.0. See docs/UPGRADING.md.

// Deprecated: use [Directory.ClientNames].
func (d *Directory) Names() ([]string, error) { return d.ClientNames() }

// Deprecated: use [Directory.ClientKey].
func (d *Directory) Key(name string) (juno.PrivateKey, error) { return d.ClientKey(name) }

// Deprecated: use [Directory.Lock].
func (d *Directory) Hold() (io.Closer, error) { return d.Lock() }

// Deprecated: use [Directory.PossessNext].
func (d *Directory) PossessDrawn(change *juno.ConfigChange) error { return d.PossessNext(change) }
