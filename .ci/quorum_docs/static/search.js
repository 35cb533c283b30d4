// Adapts Sphinx's search to Chinese, and to a site that is opened from files. extension.py builds the index.
"use strict";

const HAN = /[\u4e00-\u9fff]/;

// Sphinx calls this function if it exists. A Chinese word becomes its pairs of characters.
function splitQuery(query) {
  const pairs = (word) => (word.length < 2 ? [word] : [...word.slice(1)].map((second, at) => word[at] + second));
  const words = (text) => [...new Intl.Segmenter("zh", { granularity: "word" }).segment(text)];
  const runs = query.match(/[\u4e00-\u9fff]+|\w+/g) ?? [];
  return runs.flatMap((run) => (HAN.test(run) ? words(run).flatMap((word) => pairs(word.segment)) : [run]));
}

document.addEventListener("DOMContentLoaded", () => {
  if (typeof Search === "undefined") return;
  // Excerpts need fetch(), which browsers deny for files.
  DOCUMENTATION_OPTIONS.SHOW_SEARCH_SUMMARY = location.protocol !== "file:";

  // Sphinx treats terms of two characters as optional, but most Chinese words have that length.
  const find = Search.performTermsSearch;
  Search.performTermsSearch = (terms, excluded) => {
    const required = [...terms].filter((term) => HAN.test(term)).map((term) => find(new Set([term]), excluded));
    return find(terms, excluded).filter(([page]) => required.every((hits) => hits.some(([hit]) => hit === page)));
  };
});
