"""A Sphinx extension for Chinese pages, transcripts, and references to Ansible's documentation."""

from __future__ import annotations

import re

from docutils import nodes
from pygments.lexer import RegexLexer, bygroups
from pygments.token import Generic, Name, Text
from sphinx.search.en import SearchEnglish

from quorum_docs.pages import CHINESE_DIRECTORY

HAN = r"[\u4e00-\u9fff]"
ANSIBLE = "https://docs.ansible.com/ansible/latest"
# What intersphinx would resolve, if the build used the network.
ANSIBLE_LABELS = (
    (r"ansible_collections\.(?!quorum\.)(\w+)\.(\w+)\.(\w+?)(__.*)?", r"collections/\1/\2/\3"),
    (r"(\w+)_plugins", r"plugins/\1"),
    (r"common_return_values", "reference_appendices/common_return_values"),
    (r"ansible_configuration_settings", "reference_appendices/config"),
)


class EnglishAndChinese(SearchEnglish):
    """Chinese has no spaces, so the index holds each character and each pair. static/search.js splits the queries."""

    def split(self, input):  # noqa: A002
        words = super().split(re.sub(HAN, " ", input))
        return words + re.findall(HAN, input) + re.findall(f"(?=({HAN}{HAN}))", input)


class TranscriptLexer(RegexLexer):
    """Highlights commands, and the severities in the gate's output."""

    tokens = {
        "root": [
            (r"^(\$ )((?:.*\\\n)*.*)", bygroups(Generic.Prompt, Generic.Strong)),
            (r"\berror(?=  )|^gate: rejected.*", Generic.Error),
            (r"\bwarning(?=  )", Name.Exception),
            (r"\bfix:|^gate: accepted.*", Name.Tag),
            (r"\w+|\W", Text),
        ]
    }


def set_language(app, page, template, context, doctree):
    """Let browsers and screen readers choose Chinese fonts and voices."""
    if page.startswith(CHINESE_DIRECTORY):
        context["language"] = "zh-Hans"


def link_to_ansible(app, env, node, content):
    """Resolve a label of Ansible's documentation. Internal plugins have no page, so they stay plain text."""
    for pattern, page in ANSIBLE_LABELS:
        if match := re.fullmatch(pattern, node["reftarget"]):
            return nodes.reference("", "", content, refuri=f"{ANSIBLE}/{match.expand(page)}.html")
    return content if node["reftarget"].startswith("ansible_collections.quorum.kube.") else None


def setup(app):
    """Register the extension."""
    app.add_search_language(EnglishAndChinese)
    app.add_lexer("transcript", TranscriptLexer)
    app.connect("html-page-context", set_language)
    app.connect("missing-reference", link_to_ansible)
