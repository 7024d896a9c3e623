# make         the explorers in C: bin/MODEL-VARIANT, where VARIANT is plain, prefetch or limit
# make check   runs them and compares the counts; the broken twins must be found out
# make spin    the verifiers by SPIN 6.5: bin/MODEL-spin-N, and bin/MODEL-spin-usual-N with the options that all use
CC = gcc
CFLAGS = -std=gnu23 -O3 -march=native -Wall -Wextra

# The fastest set found for a full and exact search. NOREDUCE: there is one process, hence nothing to reduce, and a
# state need not tell whether it is on the stack. NOCOMP: stores the state vector as it is. NO_RESIZE: states keep no
# hash for a larger table, so -w must be about right (the binary logarithm of the states, and one more). HASH32: a
# 32-bit hash. A breadth-first search (BFS) is a third slower and takes twice the memory.
SPIN_CFLAGS = -O3 -march=native -DSAFETY -DNOREDUCE -DNOCOMP -DNO_RESIZE -DHASH32

# model:size:states:transitions:depth
COUNTS = two-phase-commit:3:288:1145:10 two-phase-commit:5:8832:58145:16 two-phase-commit:7:296448:2744705:22 \
  two-phase-commit:8:1745408:18507777:25 two-phase-commit:9:10340352:123558401:28 paxos:2:3921:23466:16 \
  paxos:3:185369:1350915:24 paxos:4:8220065:69931796:32

MODELS = two-phase-commit paxos
VARIANTS = plain prefetch limit
HEADERS = explore.h table-of-pairs.h table-of-lines.h

all: $(foreach variant,$(VARIANTS),$(MODELS:%=bin/%-$(variant)))

bin/%-plain: %.c $(HEADERS) | bin
	$(CC) $(CFLAGS) $< -o $@

bin/%-prefetch: %.c $(HEADERS) | bin
	$(CC) $(CFLAGS) -DPREFETCH $< -o $@

bin/%-limit: %.c $(HEADERS) | bin
	$(CC) $(CFLAGS) -DLIMIT $< -o $@

bin/%-broken: %.c $(HEADERS) | bin
	$(CC) $(CFLAGS) -DBROKEN $< -o $@

check: all $(MODELS:%=bin/%-broken)
	@for row in $(COUNTS); do \
	  set -- $$(echo $$row | tr : ' '); \
	  for variant in $(VARIANTS); do \
	    line=$$(bin/$$1-$$variant $$2); echo "$$variant $$line"; \
	    case $$line in *"\"states\":$$3,\"transitions\":$$4,\"depth\":$$5,"*) ;; \
	      *) echo "expected $$3 states, $$4 transitions, depth $$5"; exit 1 ;; esac; \
	  done; \
	done
	bin/two-phase-commit-broken 3 | grep 'violated after 5 steps'
	bin/paxos-broken 2 | grep 'violated after 10 steps'

SPIN_SIZES = two-phase-commit-spin-7 two-phase-commit-spin-8 two-phase-commit-spin-9 \
  paxos-spin-2 paxos-spin-3 paxos-spin-4

spin: $(SPIN_SIZES:%=bin/%) $(subst -spin-,-spin-usual-,$(SPIN_SIZES:%=bin/%))

# SPIN writes pan.c and its headers into the directory where it runs.
define VERIFIER
bin/$(1)-$(2)-%: $(1).pml | bin
	mkdir -p $$@.source
	cd $$@.source && spin -a -DN=$$* ../../$$< && $$(CC) $(3) pan.c -o ../$$(@F)
	rm -r $$@.source
endef
$(foreach model,$(MODELS),$(eval $(call VERIFIER,$(model),spin,$(SPIN_CFLAGS))))
$(foreach model,$(MODELS),$(eval $(call VERIFIER,$(model),spin-usual,-O2 -DSAFETY)))

bin:
	mkdir -p bin

clean:
	rm -rf bin

.PHONY: all check spin clean
