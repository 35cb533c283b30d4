// Gives each cell the name of its column, which site.css shows on a phone.
"use strict";

document.addEventListener("DOMContentLoaded", () => {
  for (const table of document.querySelectorAll("table.docutils:not(.ansible-option-table)")) {
    table.classList.add("stacks");
    for (const cell of table.querySelectorAll("td")) {
      cell.dataset.column = table.tHead?.rows[0].cells[cell.cellIndex].textContent.trim() ?? "";
    }
  }
});
