# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the site in build/docs, which the browser opens from files."""

from __future__ import annotations

import html
import re
from importlib.metadata import distribution
from urllib.parse import unquote, urlsplit

import pytest
from browser import browser, program
from quorum_docs import ROOT

SITE = ROOT / "build/docs"
PAGES = {path: path.read_text(encoding="utf-8") for path in sorted(SITE.rglob("*.html"))}
AXE = distribution("axe-core-python").locate_file("axe_core_python/axe.min.js").read_text(encoding="utf-8")
PHONE, DESKTOP = 390, 1400


@pytest.fixture(name="chromium", scope="module")
def running_browser():
    with browser(program()) as running:
        yield running


def test_every_link_within_the_site_has_a_target():
    dead = []
    for page, text in PAGES.items():
        for link in set(re.findall(r'<\w+ [^>]*?(?:href|src)="(?!https?:)([^"]+)"', text)):
            url = urlsplit(html.unescape(link))
            target = (page.parent / unquote(url.path)).resolve() if url.path else page
            if not target.exists() or (url.fragment and f'id="{unquote(url.fragment)}"' not in PAGES[target]):
                dead.append(f"{page.name}: {link}")

    assert [] == dead


def test_the_reference_has_all_roles_and_only_public_modules():
    names = {page.stem for page in PAGES}

    assert {"manifest_module", *(f"{role.name}_role" for role in ROOT.glob("roles/*"))} <= names
    assert "remove_files_module" not in names


def test_the_references_begin_with_what_people_need_first():
    assert ["site"] == re.findall(r"<h3>(\w+)", PAGES[SITE / "playbooks.html"])[:1]
    assert ["main", "uninstall"] == re.findall(r'id="entry-point-([a-z]+)', PAGES[SITE / "reference/kubeadm_role.html"])


def test_the_sidebar_shows_only_its_sections(chromium):
    chromium.open(SITE / "index.html", DESKTOP)
    links = "[...document.querySelectorAll('.sidebar-tree a')].filter(link => link.checkVisibility())"

    expected = ["Start", "Prepare", "Configure", "Operate", "Troubleshoot", "Pods", "Gate", "Reference", "中文文档"]
    assert expected == chromium.value(f"{links}.map(link => link.textContent)")


@pytest.mark.parametrize("page", ["zh/index", "zh/upgrade", "zh/why"])
def test_a_chinese_page_has_chinese_labels_and_the_chinese_section_of_the_sidebar(chromium, page):
    chromium.open(SITE / f"{page}.html", DESKTOP)

    assert "zh-Hans" == chromium.value("document.documentElement.lang")
    assert "搜索" == chromium.value("document.querySelector('.sidebar-search').placeholder")
    assert "中文文档" == chromium.value("document.querySelector('.toctree-l1.current > a').textContent")


@pytest.mark.parametrize("page", ["zh/index", "zh/backup"])
def test_a_chinese_page_marks_english_links_and_keeps_its_reader_in_chinese(chromium, page):
    chromium.open(SITE / f"{page}.html", DESKTOP)
    links = chromium.value(
        "[...document.querySelectorAll('article a.internal')].filter(link => link.textContent != 'English')"
        ".map(link => [link.pathname, link.textContent])"
    )
    tops = chromium.value("[...document.querySelectorAll('.toctree-l1')].map(item => item.getBoundingClientRect().top)")

    assert {(True, False), (False, True)} == {("/zh/" in path, "英文" in mark) for path, mark in links}
    assert chromium.value("document.querySelector('.sidebar-brand').pathname").endswith("/zh/index.html")
    assert min(tops) == chromium.value("document.querySelector('.toctree-l1.current').getBoundingClientRect().top")


@pytest.mark.parametrize("page", ["guides/zh/requirements", "playbooks"])
def test_a_phone_shows_each_cell_of_a_table_below_the_name_of_its_column(chromium, page):
    chromium.open(SITE / f"{page}.html", PHONE)
    cells = chromium.value(
        "[...document.querySelectorAll('td:has(p:not(:empty))')].map(cell => [cell.getBoundingClientRect().toJSON(), "
        "cell.scrollWidth - cell.clientWidth, getComputedStyle(cell, '::before').content])"
    )

    assert cells
    assert [] == [box for box, hidden, column in cells if hidden or box["right"] > PHONE or box["width"] < PHONE * 0.8]
    assert {"none", '""'}.isdisjoint(column for box, hidden, column in cells)


@pytest.mark.parametrize("page", ["guides/troubleshooting", "guides/zh/troubleshooting"])
def test_a_phone_shows_whole_messages_and_fixes(chromium, page):
    chromium.open(SITE / f"{page}.html", PHONE)
    texts = "[...document.querySelectorAll('article :is(p, code)')]"

    assert [] == chromium.value(
        f"{texts}.filter(text => text.getBoundingClientRect().right > {PHONE}).map(text => text.textContent)"
    )


def test_every_page_loads_offline_and_fits_a_phone(chromium):
    problems = []
    for page in PAGES:
        chromium.open(page, PHONE)
        found = chromium.console + [url for url in chromium.requests if not url.startswith(("file:", "data:"))]
        if chromium.value("document.documentElement.scrollWidth") > PHONE:
            found.append("too wide")
        problems += [f"{page.name}: {problem}" for problem in found]

    assert [] == problems


@pytest.mark.parametrize(("width", "dark"), [(DESKTOP, False), (PHONE, True)])
@pytest.mark.parametrize("page", ["index", "guides/zh/public-cloud", "reference/qos_class_filter"])
def test_contrast_and_labels(chromium, page, width, dark):
    rules = ["color-contrast", "button-name", "image-alt", "label", "link-name", "html-lang-valid"]
    chromium.open(SITE / f"{page}.html", width, dark=dark)
    chromium.value(f"{AXE}; null")
    violations = chromium.value(f"axe.run({{runOnly: {rules}, preload: false}}).then(result => result.violations)")

    assert [] == [(node["html"], node["failureSummary"]) for rule in violations for node in rule["nodes"]]


def search_results(chromium):
    chromium.until("document.querySelector('.search-summary')?.textContent")
    links = chromium.value("[...document.querySelectorAll('ul.search a')].map(link => link.getAttribute('href'))")
    return [link.partition(".html")[0] for link in links]


def test_waiting_continues_on_the_next_page(chromium):
    chromium.open(SITE / "index.html", DESKTOP)

    # The promise is never resolved, so the browser always leaves the page before it has answered.
    chromium.until("location.pathname.endsWith('search.html') || new Promise(() => location.assign('search.html'))")

    assert chromium.value("location.pathname").endswith("search.html")


def tab_to(chromium, selector):
    for _attempt in range(10):
        chromium.press("Tab", 9)
        if chromium.value(f"document.activeElement.matches('{selector}')"):
            return
    pytest.fail(f"the Tab key does not reach {selector}")


@pytest.mark.parametrize(
    ("width", "query", "found", "absent"),
    [
        (DESKTOP, "hairpins", "guides/public-cloud", "guides/qos"),
        (DESKTOP, "haproxy脑裂", "guides/zh/private-cloud", "haproxy"),
        (PHONE, "调度失败原因", "zh/why", "guides/zh/qos"),
    ],
)
def test_search_works_with_only_the_keyboard(chromium, width, query, found, absent):
    chromium.open(SITE / "index.html", width)
    if width == PHONE:
        tab_to(chromium, "#__navigation")
        chromium.press(" ", 32, " ")
    tab_to(chromium, ".sidebar-search")
    chromium.type(query)
    chromium.press("Enter", 13, "\r")

    assert {found} == {found, absent} & set(search_results(chromium))
    assert [] == chromium.console


@pytest.mark.parametrize(
    ("query", "page"),
    [
        ("pod pending", "why"),
        ("upgrade", "upgrade"),
        ("add node", "nodes"),
        ("证书过期", "zh/certificates"),
        ("扩容", "zh/nodes"),
        ("升级", "zh/upgrade"),
        ("备份", "zh/backup"),
        ("污点", "guides/zh/placing-pods"),
        ("离线安装", "zh/mirrors"),
    ],
)
def test_the_page_on_a_topic_is_among_the_first_five_results(chromium, query, page):
    chromium.open(SITE / "index.html", DESKTOP)
    tab_to(chromium, ".sidebar-search")
    chromium.type(query)
    chromium.press("Enter", 13, "\r")

    assert page in search_results(chromium)[:5]
