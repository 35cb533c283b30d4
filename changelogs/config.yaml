---
add_plugin_period: true
changelog_nice_yaml: true
changelog_sort: alphanumerical
changes_file: changelog.yaml
changes_format: combined
ignore_other_fragment_extensions: true
keep_fragments: false
mention_ancestor: true
new_plugins_after_name: removed_features
notesdir: fragments
output:
- file: CHANGELOG.md
  format: md
prelude_section_name: release_summary
prelude_section_title: Release Summary
sanitize_changelog: true
sections:
- - breaking_changes
  - Upgrade Steps (Breaking Changes)
- - major_changes
  - Major Changes
- - minor_changes
  - Minor Changes
- - deprecated_features
  - Deprecated Features
- - removed_features
  - Removed Features (previously deprecated)
- - security_fixes
  - Security Fixes
- - bugfixes
  - Bugfixes
- - known_issues
  - Known Issues
title: quorum.kube
trivial_section_name: trivial
use_fqcn: true
vcs: auto
