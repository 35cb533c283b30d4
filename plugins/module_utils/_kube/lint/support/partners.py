# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The search for the object of a release that a broken reference was meant for.

A reference that leads nowhere may be right, because the cluster can supply the object. After a rename or a copy,
however, the release still holds the other end of the link. The rules describe the candidates, and this search decides.
"""

from __future__ import annotations

import re
from bisect import bisect
from collections.abc import Callable, Container, Iterable, Sequence
from functools import lru_cache
from typing import NamedTuple, Optional

from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import Diagnostic
from .absence import unless_created
from .messages import did_you_mean, is_typo, namespace_fix

# How well a candidate could serve the reference.
UNFIT = "unfit"  # It lacks what the reference needs.
UNKNOWN = "unknown"
FITS = "fits"  # It has what the reference needs, but so have many objects: port 80, or the key `password`.
PROVEN = "proven"  # It has something that few objects have, such as the key `cache-password`.

# The evidence, strongest first. The last two are weak: they do not count if an operator may create the object.
TYPO, SAME_NAME, MATCH, RELATED, LEFT_OVER = range(5)

PORT = "Port"  # The kind of a container port, which no operator adds.

_MAX_CANDIDATES = 50  # on each side of a name. It keeps the cost of a search independent of the size of the input.
_MIN_STEM_LENGTH = 4
# These words say what an object is, not whose it is.
_KIND_WORD = re.compile(
    r"budget|claim|cm|config(map)?|deploy(ment)?|hpa|monitor|netpol|network(policy)?|pdb|policy|pvc|sa|secrets?"
    r"|service(account|monitor)?|statefulset|sts|svc"
)


class Candidate(NamedTuple):
    """An object or a port of the release. With `is_elsewhere`, it has another kind or namespace than the wanted one."""

    kind: str
    namespace: str
    name: str
    is_used: bool
    fit: str = UNKNOWN
    is_elsewhere: bool = False


class Wanted(NamedTuple):
    """What a reference asks for. `owner` is the name of the object that has the reference."""

    kind: str
    namespace: str
    name: str
    owner: str = ""


class Partner(NamedTuple):
    """The candidate that a reference was probably meant for."""

    candidate: Candidate
    evidence: int

    @property
    def hint(self) -> str:
        """The end of a sentence which says that an object is missing."""
        kind, namespace, name, is_used, _fit, is_elsewhere = self.candidate
        if is_elsewhere:
            return f", but {kind} {namespace}/{name} exists"
        if is_used or self.evidence == TYPO:
            return did_you_mean(name)
        return f' (did you mean "{name}", to which nothing refers?)'


def likely_partner(
    context: CheckContext, wanted: Wanted, candidates: Iterable[Candidate], is_name: bool = True
) -> Optional[Partner]:
    """Return the candidate with the strongest evidence, or None if the reference may well be right.

    Without `is_name`, the reference is a selector or a port, and `wanted.name` only describes it.
    """
    found = []
    for candidate in candidates:
        evidence = _evidence(wanted, candidate, is_name)
        if evidence is not None:
            found.append(Partner(candidate, evidence))
    if not found:
        return None
    best = min(found, key=lambda partner: partner.evidence)
    if best.evidence == LEFT_OVER and len(found) > 1:  # It looks like a collection of parts or examples.
        return None
    name = wanted.name if is_name else None
    is_weak = best.evidence >= RELATED and wanted.kind != PORT
    if is_weak and context.creators.possible_creator(wanted.kind, wanted.namespace, name):
        return None
    return best


def named_partner(
    context: CheckContext,
    wanted: Wanted,
    used: Container[tuple[str, str, str]],
    fit: Callable[[str], str] = lambda _name: UNKNOWN,
    other_kinds: Sequence[str] = (),
) -> Optional[Partner]:
    """Return the partner of a reference by name: a neighbor, or a namesake in another namespace or of `other_kinds`.

    `used` has the kind, namespace and name of what other references lead to. `fit` gets the name of a neighbor.
    """
    kind, namespace, name, _owner = wanted
    neighbors = nearby(name, context.names(kind, namespace))
    candidates = [Candidate(kind, namespace, each, (kind, namespace, each) in used, fit(each)) for each in neighbors]
    for obj in context.named(name)[:_MAX_CANDIDATES]:
        if obj.kind == kind or (obj.kind in other_kinds and obj.namespace == namespace):
            place = obj.kind, obj.namespace, name
            candidates.append(Candidate(*place, place in used, is_elsewhere=True))
    return likely_partner(context, wanted, candidates)


def unless_supplied(
    context: CheckContext, diagnostic: Diagnostic, wanted: Wanted, partner: Optional[Partner]
) -> Diagnostic:
    """Return `unless_created`, but at least a warning if the release holds the partner."""
    if partner and partner.candidate.is_elsewhere:
        user = diagnostic.target.owner if isinstance(diagnostic.target, Workload) else diagnostic.target
        other = next(obj for obj in context.named(wanted.name) if (obj.kind, obj.namespace) == partner.candidate[:2])
        fix = namespace_fix(user, other.namespace) if user.namespace == wanted.namespace else ""
        diagnostic = diagnostic._replace(fix=fix or namespace_fix(other, wanted.namespace) or diagnostic.fix)
    lowered = unless_created(context, diagnostic, wanted.kind, wanted.namespace, wanted.name)
    return diagnostic if partner and lowered.note else lowered


def nearby(name: str, sorted_names: Sequence[str]) -> Sequence[str]:
    """Return the names that a search compares with a name: all of them, unless there are very many."""
    index = bisect(sorted_names, name)
    return sorted_names[max(0, index - _MAX_CANDIDATES) : index + _MAX_CANDIDATES]


def _evidence(wanted: Wanted, candidate: Candidate, is_name: bool) -> Optional[int]:
    is_free, fit = not candidate.is_used, candidate.fit
    if candidate.is_elsewhere:
        return MATCH if is_free else None
    if is_name and is_typo(wanted.name, candidate.name):
        return TYPO
    if _is_same(wanted.name, candidate.name) and (is_free or fit != UNFIT):
        return SAME_NAME
    if fit == UNFIT:
        return None
    is_namesake = _is_same(wanted.owner, candidate.name)
    if is_namesake and not is_name:  # A Service is usually named after its workload.
        return SAME_NAME
    is_related = is_namesake or _is_related(wanted.name, candidate.name)
    if not is_name:
        is_related = is_related or _is_related(wanted.owner, candidate.name)
    if fit == PROVEN:
        return MATCH if is_free or is_related else LEFT_OVER
    if is_free and is_related:
        return MATCH if fit == FITS else RELATED
    return LEFT_OVER if is_free and fit == FITS else None


@lru_cache(maxsize=4096)
def _words(name: str) -> tuple[str, ...]:
    return tuple(word for word in re.findall(r"[a-z0-9]+", name.lower()) if not _KIND_WORD.fullmatch(word))


def _is_same(one: str, other: str) -> bool:
    """`web-app` is `webapp`, `web-app-service` and `svc-web-app`."""
    return bool(_words(one)) and "".join(_words(one)) == "".join(_words(other))


def _is_related(one: str, other: str) -> bool:
    """One name extends the other, as `shop-cache` does `cache`, and `postgresql` does `postgres`.

    A common word is not enough, because all names of a chart begin alike.
    """
    shorter, longer = sorted((_words(one), _words(other)), key=lambda words: (len(words), len("".join(words))))
    return bool(shorter) and all(any(_is_stem(word, each) for each in longer) for word in shorter)


def _is_stem(stem: str, word: str) -> bool:
    return word == stem or (len(stem) >= _MIN_STEM_LENGTH and word.startswith(stem))
