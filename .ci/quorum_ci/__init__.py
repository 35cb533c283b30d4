"""The pipelines behind `make demo`, `make test` and `make test-all`."""
