# Every command sets up what it needs and works on a fresh clone; `make help` lists them.
SHELL := /bin/bash
.DEFAULT_GOAL := help
.PHONY: help demo docs defaults changelog pins new-version shell test test-more test-all test-matrix test-vm lint ansible-lint unit playbooks integration sanity dist package offline reports kubernetes fidelity fuzz mutate scenario scenarios chaos conformance bench assets lab-up lab-down clean

# Only from the command line: the environment may have VERSION, STEPS or BASE for other purposes.
ifeq ($(origin VERSION),command line)
export QUORUM_KUBE_VERSION := $(VERSION)
endif
STEPS :=
BASE :=
HOSTS :=
INVENTORY :=
LAYOUT :=
WITH_PROGRESS := .ci/pipeline exec

help: ## List the commands
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "  make %-22s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

demo: ## Create a cluster on three hosts in containers, show a failover and the gate (HOSTS=5 adds two worker nodes; VERSION=1.37.2 selects Kubernetes)
	@molecule/lab/lab check
	@.ci/demo host_count >/dev/null
	@.ci/pipeline demo

shell: ## Start your shell with ansible-core, the tools and this checkout's collection, for molecule, pytest and ansible-playbook
	@. .ci/env; echo "molecule, pytest and ansible-playbook now use this checkout, until you exit."; exec $$(getent passwd $$UID | cut -d: -f7)

test: ## Run the tests for every change: lint, types, unit tests, golden files, the gate against kube-apiserver. Needs no root (STEPS="lint unit")
	@.ci/pipeline test $(STEPS)

test-more: ## Run the second phase of CI: playbooks on simulated hosts, tests/kubernetes, the integration tests, the hosts' code on Python 3.9, the oldest ansible-core and libraries
	@.ci/pipeline test-more $(STEPS)

test-all: ## Run the checks without hosts that CI leaves out (only some: STEPS="sanity ansible-lint")
	@.ci/pipeline test-all $(STEPS)

test-matrix: ## Run the checks on every Python up to 3.14 and every ansible-core, before a release
	@.ci/pipeline test-matrix $(STEPS)

test-vm: ## Create a cluster on an emulated VM with Debian 13, and reboot it (LAYOUT=lab runs the lab in that VM)
	@$(if $(LAYOUT),QUORUM_VM_LAYOUT=$(LAYOUT)) $(WITH_PROGRESS) .ci/vm

docs: ## Build the documentation site in build/docs (ARGS=--check also tests it in a browser)
	@$(WITH_PROGRESS) .ci/docs $(ARGS)

defaults: ## Generate the roles' defaults, READMEs and wiring, docs/variables.md, docs/playbooks.md and docs/flags.md
	@. .ci/env; PYTHONPATH=$$ANSIBLE_COLLECTIONS_PATH:.ci python -m quorum_ci.defaults

changelog: ## Move changelogs/fragments/ into CHANGELOG.md, under the version of galaxy.yml, also if that version is already there
	@. .ci/env; antsibull-changelog release --update-existing

pins: ## Confirm the pinned checksums and image digests, and add those of all tested versions. Needs internet access
	@. .ci/env; PYTHONPATH=$$ANSIBLE_COLLECTIONS_PATH python .ci/quorum_ci/pins.py

new-version: ## Update all tables for a Kubernetes version, and list what still differs (VERSION=1.39.0; ARGS=… goes to pytest)
	@. .ci/env; PYTHONPATH=$$ANSIBLE_COLLECTIONS_PATH:tests/assets python tests/kubernetes/new_version.py "$$QUORUM_KUBE_VERSION" $(ARGS)

lint: ## Check format, style, types, layers, changelog, documentation
	@$(WITH_PROGRESS) .ci/lint

ansible-lint: ## Check the playbooks, roles and scenarios
	@$(WITH_PROGRESS) .ci/ansible-lint

unit: ## Run the unit tests on every installed Python up to 3.14 (ARGS=… goes to ansible-test units)
	@$(WITH_PROGRESS) .ci/unit $(ARGS)

playbooks: ## Run the playbooks on simulated hosts, also on ones that lie (ARGS=… goes to pytest)
	@$(WITH_PROGRESS) .ci/playbooks $(ARGS)

integration: ## Test modules, filters and their documented examples in plays (ARGS=… goes to ansible-test integration)
	@$(WITH_PROGRESS) .ci/integration $(ARGS)

sanity: ## Run ansible-test sanity on ansible-core 2.20 to 2.22 (CORES="2.20 2.21" runs every check on these versions)
	@$(WITH_PROGRESS) .ci/sanity

dist: ## Build the tarball, the wheel and the sdist into dist/, reproducibly
	@.ci/dist

package: ## Check and install the packages, and test them and the CI integrations
	@$(WITH_PROGRESS) .ci/package

offline: ## Test mirrors, the named add-ons and the playbook bundle with a real registry (ARGS=… goes to pytest)
	@$(WITH_PROGRESS) .ci/offline $(ARGS)

reports: ## Test the HTML report in headless Chromium, and SARIF against its schema (ARGS=… goes to pytest)
	@$(WITH_PROGRESS) .ci/reports $(ARGS)

kubernetes: ## Compare the gate with the real kube-apiserver and kube-scheduler (ARGS=… goes to pytest)
	@$(WITH_PROGRESS) .ci/kubernetes $(ARGS)

fidelity: ## Run that comparison on new random objects: make fidelity N=10000 (VERSION=1.36.3 selects Kubernetes)
	@N=$(or $(N),10000) $(WITH_PROGRESS) .ci/kubernetes $(ARGS)

fuzz: ## Test the gate with malformed input: make fuzz N=100000 (NAME=hosts: the playbooks with lying hosts)
	@$(WITH_PROGRESS) .ci/fuzz $(or $(filter hosts,$(NAME)),$(N),100000)

mutate: ## List the faults in your changed Python lines that no unit test notices (BASE=HEAD~3; ARGS=… selects test files)
	@.ci/mutate '$(BASE)' $(ARGS)

scenario: ## Run one molecule scenario on real hosts: make scenario NAME=smoke (RESUME=yes goes on after a failure; STEPS=upgrade; DISTRO=trixie)
	@$(if $(DISTRO),QUORUM_LAB_DISTRO=$(DISTRO)) $(WITH_PROGRESS) .ci/scenarios $(NAME) $(if $(STEPS),--steps='$(STEPS)')

scenarios: ## Run all scenarios, one after the other, and update molecule/results.md (only some: STEPS="etcd smoke")
	@.ci/pipeline scenarios $(STEPS)

chaos: ## Inject random faults into the cluster of make demo HOSTS=5, under load (SEED=7 repeats a run, FAULTS=3 shortens it)
	@.ci/demo five_hosts >/dev/null
	@HOSTS=5 .ci/pipeline chaos
	@.ci/demo chaos

conformance: ## Run Kubernetes' conformance, NetworkPolicy and dual-stack tests on the cluster of make demo HOSTS=5 (FOCUS=regex selects, RESUME=yes continues)
	@.ci/demo five_hosts >/dev/null
	@HOSTS=5 .ci/pipeline conformance
	@.ci/demo conformance

bench: ## Run the benchmarks that need no lab, and check their limits (only one: make bench NAME=gate)
	@$(WITH_PROGRESS) .ci/bench $(NAME)

assets: ## Find, download or build the Kubernetes and etcd binaries for the tests
	@$(WITH_PROGRESS) .ci/assets

lab-up: ## Start the five hosts (QUORUM_LAB_NAME and QUORUM_LAB_SUBNET select another lab)
	@$(WITH_PROGRESS) molecule/lab/lab up

lab-down: ## Remove the hosts and their network
	@molecule/lab/lab down

clean: ## Delete caches and build results. An inventory's etcd CA, backups and kubeconfig stay
	@rm -rf .ansible .cache .hypothesis .*_cache build collections dist tests/output \
		changelogs/.plugin-cache.yaml quorum-kube-*.tar.gz
	@find . -name __pycache__ -prune -exec rm -r {} +
