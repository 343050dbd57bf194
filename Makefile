.PHONY: run test soak bench check package test-packages

run:   ; @scripts/run
test:  ; @scripts/test
soak:  ; @scripts/soak
bench: ; @scripts/bench
check: ; @scripts/check

package:       ; @scripts/package
test-packages: ; @scripts/test-packages
