# `make help` lists the targets. Each target installs its own prerequisites.
SHELL := /bin/sh
.DEFAULT_GOAL := help
.SHELLFLAGS := -euc

export PATH := $(CURDIR)/.venv/bin:$(PATH)
export ANSIBLE_CONFIG := $(CURDIR)/ansible.cfg
export ANSIBLE_FORCE_COLOR ?= $(if $(MAKE_TERMOUT),1,0)
# Many CI images set this. The environment is installed without bytecode, so every Ansible worker would recompile its imports.
unexport PYTHONDONTWRITEBYTECODE

S ?= cluster
LAB ?= demo
MINUTES ?= 30
# 0 picks a random seed.
SEED ?= 0
# 0 uses each row's own number of repetitions.
REPEAT ?= 0
# A multiple of the drills' default load. auto is a third of the measured capacity, and at most 1.
LOAD ?= auto

.PHONY: help setup setup-lab setup-python setup-engine setup-browser setup-promtool setup-haproxy setup-sandbox setup-postgresql setup-databases setup-linters lint test-unit test-rig test-patches test-patroni digests test-playbooks test-browser molecule scenarios scenarios-status test demo demo-sites demo-down drills bench soak compare bundle docs lock

help: ## list the targets
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 18

setup: setup-python ## set up the Python environment and, with root, the lab's container engine (other targets do this as needed)
	@scripts/bootstrap engine-if-possible

setup-lab: setup-python setup-engine

setup-python:
	@scripts/bootstrap python

setup-engine:
	@scripts/bootstrap engine

setup-browser:
	@scripts/bootstrap browser

setup-promtool:
	@scripts/bootstrap promtool

setup-haproxy:
	@scripts/bootstrap haproxy

setup-sandbox:
	@scripts/bootstrap sandbox

setup-postgresql:
	@scripts/bootstrap postgresql

setup-databases:
	@scripts/bootstrap databases

setup-linters:
	@scripts/bootstrap linters

lint: setup-python setup-linters ## run the linters and mypy, and check the handbook's links
	@scripts/run-checks lint

test-unit: setup-python setup-promtool setup-haproxy setup-sandbox setup-postgresql ## run the unit tests (no containers)
	@scripts/run-checks unit

test-rig: setup-python setup-browser setup-haproxy setup-sandbox setup-postgresql setup-databases ## test the features and the patches on real LangFlow, without containers: make test-rig RELEASE=1.12.8
	@RIG_RELEASE=$(RELEASE) scripts/run-checks rig

test-patches: setup-python setup-browser setup-haproxy setup-sandbox setup-postgresql setup-databases ## check that each patch's test fails without it: make test-patches PATCHES="run_deadline"
	@python -m langflow_ha.dev.rig.without $(PATCHES)

test-patroni: setup-python setup-postgresql ## test the corrections of Patroni on its real releases, without containers
	@scripts/bootstrap etcd
	@pytest tests/patroni -m patroni

digests: setup-python ## record the source of the functions that the patches need, in the tested LangFlow releases
	@python -m langflow_ha.dev.rig.digests

test-playbooks: setup-python ## run the playbooks against stub roles, with the slow tests that `make test` omits
	@scripts/run-checks playbooks

test-browser: setup-python setup-browser ## test the status page in Chromium
	@scripts/run-checks browser

molecule: setup-lab ## run one molecule scenario in containers: make molecule S=cluster [LAB_OS=debian14]
	@scripts/run-checks molecule $(S)

scenarios: setup-lab ## run the molecule scenarios in turn, and resume after an interruption: make scenarios [ONLY="sites witness"]
	@python -m langflow_ha.dev.scenarios $(ONLY)

scenarios-status: setup-python ## show when and on which commit each scenario last passed
	@python -m langflow_ha.dev.scenarios --status

test: setup-lab setup-browser setup-promtool setup-haproxy setup-sandbox setup-postgresql setup-linters ## run lint, the tests and the molecule scenario "small"
	@scripts/run-checks all

demo: setup-lab ## deploy a cluster in local containers and measure a failover
	@langflow-ha demo

demo-sites: setup-lab ## deploy two sites in local containers and measure the loss of one
	@langflow-ha demo --sites

demo-down: setup-lab ## remove the demo cluster; LAB=demo-sites removes the two sites
	@langflow-ha lab down --name $(LAB)

drills: setup-lab ## run every drill against the demo cluster and write reports: make drills REPEAT=1 LOAD=1 OPTIONS=--integrity=never
	@langflow-ha drill run --lab $(LAB) --profile full --repeat $(REPEAT) --load $(LOAD) --report .lab/$(LAB)/drills/report.md $(OPTIONS)

bench: setup-lab setup-haproxy setup-sandbox setup-postgresql ## measure the demo cluster against the targets and update docs/benchmarks.md: make bench ROWS="overload site" REPEAT=3
	@langflow-ha bench --lab $(LAB) --write docs/benchmarks.md --repeat $(REPEAT) $(addprefix --row ,$(ROWS))

soak: setup-lab ## run random drills against the demo cluster for MINUTES; SEED fixes their order
	@langflow-ha drill soak --lab $(LAB) --minutes $(MINUTES) --seed $(SEED)

compare: setup-lab ## inject the same faults into a basic setup as tutorials describe it
	@langflow-ha compare --lab $(LAB)

bundle: setup-python ## build the artefacts that nodes install from
	@langflow-ha bundle build

docs: setup-python ## build the handbook into .cache/handbook
	@scripts/run-checks docs

lock: setup-python ## regenerate the lock files from requirements/*.in
	@for set in controller bundle rig; do uv pip compile --quiet --universal --python-version 3.11 \
	  --generate-hashes --no-emit-index-url --no-header requirements/$$set.in --output-file requirements/$$set.txt; done
