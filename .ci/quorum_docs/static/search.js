// Adapts Sphinx's search to Chinese, and to a site that is opened from files. extension.py builds the index.
"use strict";

const HAN = /[\u4e00-\u9fff]/;

// Sphinx calls this function if it exists. A Chinese word becomes its pairs of characters.
function splitQuery(query) {
  const pairs = (word) => (word.length < 2 ? [word] : [...word.slice(1)].map((second, at) => word[at] + second));
  const segments = (text) => [...new Intl.Segmenter("zh", { granularity: "word" }).segment(text)];
  // The browser's dictionary lacks terms such as 扩容, and would split them.
  const words = (text) => (text.length === 2 ? [text] : segments(text).map((word) => word.segment));
  const runs = query.match(/[\u4e00-\u9fff]+|\w+/g) ?? [];
  return runs.flatMap((run) => (HAN.test(run) ? words(run).flatMap(pairs) : [run]));
}

document.addEventListener("DOMContentLoaded", () => {
  if (typeof Search === "undefined") return;
  // Excerpts need fetch(), which browsers deny for files.
  DOCUMENTATION_OPTIONS.SHOW_SEARCH_SUMMARY = location.protocol !== "file:";

  // Sphinx rates a word in any heading like one in the title. Here the title counts most, then the query's language.
  const query = new URLSearchParams(location.search).get("q") ?? "";
  const stems = (text) => splitQuery(text.toLowerCase()).map((word) => new Stemmer().stemWord(word));
  const wanted = stems(query);
  Scorer.score = ([page, , , , score]) => {
    const title = Search._index.titles[Search._index.docnames.indexOf(page)];
    const inTitle = wanted.filter((term) => (HAN.test(term) ? title : stems(title)).includes(term));
    const sameLanguage = HAN.test(query) === page.split("/").includes("zh");
    return score + (40 * inTitle.length) / (wanted.length || 1) + (sameLanguage ? 5 : 0);
  };

  // Sphinx treats terms of two characters as optional, but most Chinese words have that length.
  const find = Search.performTermsSearch;
  Search.performTermsSearch = (terms, excluded) => {
    const required = [...terms].filter((term) => HAN.test(term)).map((term) => find(new Set([term]), excluded));
    return find(terms, excluded).filter(([page]) => required.every((hits) => hits.some(([hit]) => hit === page)));
  };
});
