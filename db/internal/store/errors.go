package store

import "errors"

// These are the errors of package db that the store, its views or a comparison return or test for.
// Package db documents them.
var (
	ErrCluster  = errors.New("db: belongs to another cluster")
	ErrVersion  = errors.New("db: written by a newer version of Juno")
	ErrDiverged = errors.New("db: state and log belong to different histories")
	ErrBehind   = errors.New("db: the log begins after this state")
	ErrDamaged  = errors.New("db: damaged")
	ErrLocked   = errors.New("db: in use by another process")
	ErrFailed   = errors.New("db: failed, stop the process")
	ErrFull     = errors.New("db: disk full")
	ErrRange    = errors.New("db: index out of range")
	ErrNoPoint  = errors.New("db: not a sync point")
	ErrClosed   = errors.New("db: closed")
)
