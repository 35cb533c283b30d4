"""Appends a line to the file QUORUM_RUNS if this ansible-playbook runs a playbook of the collection on hosts."""

from __future__ import annotations

import os
from pathlib import Path

from ansible.plugins.callback import CallbackBase

PLAYBOOKS = Path(__file__).resolve().parents[4] / "playbooks"


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "count_runs"

    def v2_playbook_on_play_start(self, play):
        source = Path(play.get_path().rpartition(":")[0]).resolve()
        if source.is_relative_to(PLAYBOOKS) and play.hosts not in ("localhost", ["localhost"]):
            with Path(os.environ["QUORUM_RUNS"]).open("a", encoding="utf-8") as runs:
                print(source, file=runs)
            self.disabled = True
