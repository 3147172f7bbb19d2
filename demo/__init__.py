"""The demo market of `resalehub serve --demo`, which runs __main__.py."""
