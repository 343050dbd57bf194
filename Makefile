.PHONY: run quick test shots soak bench check package test-packages test-platforms

run:   ; @scripts/run
quick: ; @scripts/quick
test:  ; @scripts/test
shots: ; @scripts/shots
soak:  ; @scripts/soak
bench: ; @scripts/bench
check: ; @scripts/check

package:        ; @scripts/package
test-packages:  ; @scripts/test-packages
test-platforms: ; @scripts/test-platforms
