.PHONY: run quick test test-system shots soak bench check package test-packages test-platforms
# `test`, `test-system` and `check` share one build.
.NOTPARALLEL:

run:   ; @scripts/run
quick: ; @scripts/quick
test:  ; @scripts/test
shots: ; @scripts/shots
soak:  ; @scripts/soak
bench: ; @scripts/bench
check: ; @scripts/check

package:        ; @scripts/package
test-system:    ; @scripts/test system
test-packages:  ; @scripts/test-packages
test-platforms: ; @scripts/test-platforms
