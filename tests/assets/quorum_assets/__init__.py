"""Downloads or builds the real programs and container images that the tests run."""
