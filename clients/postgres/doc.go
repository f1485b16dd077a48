// Package postgres runs the PostgreSQL clients that people use against Juno and, beside it, against
// a PostgreSQL server that holds the same tables with the same rows. It holds tests only:
//
//	make test-clients                                               # installs what is missing
//	go test ./clients/postgres -clients -run 'TestClients/JDBC'     # one client
//	go test ./clients/postgres -clients -run 'TestClients' -write   # writes the table anew
//
// This package is not for applications (docs/CLIENTS.md#go-packages).
//
// # Concepts
//
// A program for each client, most in its own language, makes some checks: it lists tables, passes
// parameters, cancels a statement. A check prints what the client made of the answer, names, types
// and values, as one line of JSON. The same program runs on both servers, and the lines have to be
// equal. What differs is listed in differences_test.go with its reason. The table in
// docs/POSTGRES.md is made of both.
//
// pg_dump's output has to restore into PostgreSQL with the same rows, and Django's inspectdb has to
// make the same models of both servers.
//
// make test-psql runs all describing commands of the newest psql against Juno alone.
//
// The programs in the directory programs write, in transactions. Each runs the scenarios of
// transactions_test.go against PostgreSQL with testdata/shop.sql, and against Juno in two modes.
// Balances and exceptions have to be equal, except for the deviations in differences_test.go.
//
// # What it does not do
//
// It does not look at the bytes between client and server. That is for the tests of juno/postgres.
package postgres
