# Every command sets up what it needs and works first on a clean clone; `make help` lists them.
SHELL := /bin/bash
.DEFAULT_GOAL := help
.PHONY: help demo defaults test test-all lint unit integration sanity package reports kubernetes fidelity fuzz scenario scenarios bench assets lab-up lab-down clean

# Only from the command line: the environment may have VERSION or STEPS for other purposes.
ifeq ($(origin VERSION),command line)
export QUORUM_KUBE_VERSION := $(VERSION)
endif
STEPS :=
WITH_PROGRESS := .ci/pipeline exec

help: ## List the commands
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "  make %-22s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

demo: ## Create a cluster on five hosts in containers, show a failover and the gate (VERSION=1.37.2 selects Kubernetes)
	@.ci/pipeline demo

test: ## The tests for every change, from lint to a cluster with a failover (STEPS="lint unit" selects steps)
	@.ci/pipeline test $(STEPS)

test-all: ## All tests, as in CI: every scenario, Python and ansible-core, and the long comparisons
	@.ci/pipeline test-all $(STEPS)

defaults: ## Generate the defaults of each role from its argument_specs
	@. .ci/env; python .ci/quorum_ci/defaults.py roles/*

lint: ## Format, style, types, layers, playbooks, roles, changelog, documentation
	@$(WITH_PROGRESS) .ci/lint

unit: ## Unit tests on every Python of this machine (ARGS=… goes to ansible-test units)
	@$(WITH_PROGRESS) .ci/unit $(ARGS)

integration: ## Modules, filters and their documented examples as a play runs them (ARGS=… goes to ansible-test integration)
	@$(WITH_PROGRESS) .ci/integration $(ARGS)

sanity: ## ansible-test sanity on ansible-core 2.19, 2.20 and 2.21 (CORES="2.19 2.20" for all of it on older ones)
	@$(WITH_PROGRESS) .ci/sanity

package: ## Build the tarball, install it offline, load every playbook and documentation from it
	@$(WITH_PROGRESS) .ci/package

reports: ## The gate's page in a headless Chromium, SARIF by its schema; fetches what is missing (ARGS=… goes to pytest)
	@$(WITH_PROGRESS) .ci/reports $(ARGS)

kubernetes: ## The gate compared with the real kube-apiserver and kube-scheduler (ARGS=… goes to pytest)
	@$(WITH_PROGRESS) .ci/kubernetes $(ARGS)

fidelity: ## As many comparisons as wanted: make fidelity N=10000 (VERSION=1.36.3 selects Kubernetes)
	@N=$(or $(N),10000) $(WITH_PROGRESS) .ci/kubernetes $(ARGS)

fuzz: ## Odd values anywhere, as often as wanted: make fuzz N=100000
	@$(WITH_PROGRESS) .ci/fuzz $(or $(N),100000)

scenario: ## One molecule scenario on real hosts: make scenario NAME=keepalived (on Debian 13: DISTRO=trixie)
	@$(if $(DISTRO),QUORUM_LAB_DISTRO=$(DISTRO)) $(WITH_PROGRESS) .ci/scenarios $(NAME)

scenarios: ## All molecule scenarios, several labs in parallel
	@.ci/pipeline scenarios $(STEPS)

bench: ## Benchmarks that need no lab, each against its bounds (one of them: make bench NAME=gate)
	@$(WITH_PROGRESS) .ci/bench $(NAME)

assets: ## Find, download or build the Kubernetes and etcd programs of the tests
	@$(WITH_PROGRESS) .ci/assets

lab-up: ## Start the five hosts (QUORUM_LAB_SUBNET, QUORUM_LAB_NAME choose others)
	@$(WITH_PROGRESS) molecule/lab/lab up

lab-down: ## Remove the hosts and their network
	@molecule/lab/lab down

clean: ## Remove what tools left in the checkout (caches outside it stay)
	@git clean -fdXq
