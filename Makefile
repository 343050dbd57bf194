.PHONY: run quick test soak bench check package test-packages

run:   ; @scripts/run
quick: ; @scripts/quick
test:  ; @scripts/test
soak:  ; @scripts/soak
bench: ; @scripts/bench
check: ; @scripts/check

package:       ; @scripts/package
test-packages: ; @scripts/test-packages
