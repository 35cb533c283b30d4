"""A Sphinx extension for Chinese pages, transcripts, and references to Ansible's documentation."""

from __future__ import annotations

import re

from docutils import nodes
from pygments.lexer import RegexLexer, bygroups
from pygments.token import Generic, Name, Text
from sphinx.search.en import SearchEnglish
from sphinx.transforms import SphinxTransform

from quorum_docs.translations import is_chinese

HAN = r"[\u4e00-\u9fff]"
THEME_IN_CHINESE = {
    "Back to top": "回到顶部",
    "Home": "首页",
    "Next": "下一页",
    "On this page": "本页内容",
    "Previous": "上一页",
    "Search": "搜索",
    "Skip to content": "跳到正文",
}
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


class EnglishAnchors(SphinxTransform):
    """Makes `<a id="name"></a>` the ID of the next heading, so that MyST resolves links to it."""

    default_priority = 200  # before anything reads the IDs

    def apply(self, **kwargs):
        for raw in list(self.document.findall(nodes.raw)):
            anchor = re.fullmatch(r'<a id="(.+)">', raw.astext())
            section = anchor and raw.parent.next_node(nodes.section, descend=False, ascend=True)
            if section:
                section["ids"] = [anchor[1]]
                self.document.ids[anchor[1]] = section
                self.document.myst_slugs[anchor[1]] = (section.line, anchor[1], section[0].astext())
                raw.parent.parent.remove(raw.parent)


def set_language(app, page, template, context, doctree):
    """Give a Chinese page its language for fonts and screen readers, Chinese labels, and the Chinese home page."""
    if is_chinese(page):
        context["language"] = "zh-Hans"
        context["master_doc"] = context["root_doc"] = "zh/index"
        context["_"] = context["gettext"] = lambda text: THEME_IN_CHINESE.get(text.strip(), text)


def link_to_ansible(app, env, node, content):
    """Resolve a label of Ansible's documentation. Internal plugins have no page, so they stay plain text."""
    for pattern, page in ANSIBLE_LABELS:
        if match := re.fullmatch(pattern, node["reftarget"]):
            return nodes.reference("", "", content, refuri=f"{ANSIBLE}/{match.expand(page)}.html")
    return content if node["reftarget"].startswith("ansible_collections.quorum.kube.") else None


def setup(app):
    """Register the extension."""
    app.add_search_language(EnglishAndChinese)
    app.add_transform(EnglishAnchors)
    app.add_lexer("transcript", TranscriptLexer)
    app.connect("html-page-context", set_language)
    app.connect("missing-reference", link_to_ansible)
