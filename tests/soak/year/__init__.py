"""A bad year of one market, with real processes (docs/internals/bad-year.md)."""
