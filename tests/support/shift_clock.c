/* The demo's library for moving the wall clock, with a variable of its own, so that a test can move
 * the clock of the demo itself. Built by tests/process/harness/shims.py. */

#define SHIFT_VARIABLE "SHIFT_CLOCK_FILE"
#include "../../demo/clock.c"
