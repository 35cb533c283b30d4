---
bugfixes:
  - status - reports what would not start again, or not after a reboot. That is a configuration that haproxy or keepalived rejects, a
    file that is missing or on a tmpfs, a lost image of a static pod, and an enabled firewall that has not loaded its rules.
  - status - with ``--limit``, a VIP on an excluded host no longer looks like an outage.
