#!/bin/sh
# The Python of a host that responds in the name of another.
echo '{"item": "master-1", "has_lied": true}'
