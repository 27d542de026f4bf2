"""Read PostgreSQL rows as JSON lines."""


def json_lines(query: str) -> str:
    """Return a query that yields each row of `query` as one line of JSON."""
    # Not jsonb, which refuses \u0000 and lone surrogates. A json column is copied as it is, with its line breaks.
    line = "replace(replace(row_to_json(r.*)::text, chr(10), ' '), chr(13), ' ')"
    return f"SELECT {line} FROM ({query}) r"  # noqa: S608 - the caller's query
