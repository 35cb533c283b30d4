"""The settings of Sphinx."""

from __future__ import annotations

from quorum_docs import GALAXY

project = html_title = "quorum.kube"
release = GALAXY["version"]
project_copyright = f"{GALAXY['authors'][0]}. Version {release}, {GALAXY['license'][0]}"

extensions = ["myst_parser", "sphinx_antsibull_ext", "sphinx_copybutton", "quorum_docs.extension"]
antsibull_ext_color_scheme = "none"
copybutton_prompt_text = "$ "
copybutton_line_continuation_character = "\\"
highlight_language = "text"
myst_heading_anchors = 4
pygments_style = pygments_dark_style = "github-dark"
smartquotes = False
suppress_warnings = ["misc.highlighting_failure"]

html_theme = "furo"
html_static_path = ["static"]
html_css_files = ["site.css"]
html_js_files = ["search.js", "tables.js"]
html_favicon = "static/logo.svg"
html_copy_source = html_use_index = html_show_sphinx = False

# Each color for the light and for the dark theme.
COLORS = {
    "brand-primary": ("#0a6660", "#5eead4"),
    "brand-content": ("#0a6660", "#5eead4"),
    "brand-visited": ("#0a6660", "#5eead4"),
    "foreground-primary": ("#17212b", "#dde4ec"),
    "foreground-secondary": ("#44515f", "#b0bcc9"),
    "foreground-muted": ("#556270", "#9aa7b5"),
    "background-primary": ("#ffffff", "#141b24"),
    "background-secondary": ("#f4f7f8", "#1a232e"),
    "background-hover": ("#e5eeee", "#232f3c"),
    "background-border": ("#dfe6e9", "#2c3947"),
    "attention": ("#92400e", "#fbbf77"),
}
html_theme_options = {
    "top_of_page_buttons": [],
    "light_css_variables": {f"color-{name}": light for name, (light, dark) in COLORS.items()},
    "dark_css_variables": {f"color-{name}": dark for name, (light, dark) in COLORS.items()},
}
