#!/usr/bin/env bash
# chromium.sh OPTION...: starts the browser $CHROMIUM for conftest.py, without three kinds of work
# that no page sees:
# - A spare renderer process is started, and discarded when another person's browser needs one.
# - Each loaded page gets a new frame and compositor, although its tab has them already.
# - Pages are composed on a graphics card that is emulated in software.
#
# Chromium reads only the last --disable-features, so this extends the one that Playwright passes.
unused=SpareRendererForSitePerProcess,RenderDocument
exec "$CHROMIUM" --disable-gpu "${@/#--disable-features=/--disable-features=$unused,}"
