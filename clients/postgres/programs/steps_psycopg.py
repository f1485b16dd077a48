"""Runs generated steps with psycopg. The protocol is described in ../generated_test.go."""

import json
import re
import sys
from contextlib import nullcontext
from typing import Any

import psycopg


def run(connection: psycopg.Connection[Any], step: list[dict[str, Any]]) -> list[str]:
    """Send the statements of a step, and return the first cell of each row."""
    with connection.pipeline() if len(step) > 1 else nullcontext():
        cursors = [connection.execute(re.sub(r"\$\d+", "%s", s["text"]), s["args"]) for s in step]
    cells: list[str] = []
    for cursor in cursors:
        more: bool | None = True
        while more:
            cells += [str(row[0]) for row in (cursor.fetchall() if cursor.description else [])]
            more = cursor.nextset()
    return cells


connection = psycopg.connect(autocommit=True)
for line in sys.stdin:
    step = json.loads(line)
    if not step:
        connection.close()
        connection = psycopg.connect(autocommit=True)
    try:
        print(json.dumps({"cells": run(connection, step or [])}), flush=True)
    except psycopg.Error as error:
        print(json.dumps({"error": error.sqlstate or repr(error)}), flush=True)
