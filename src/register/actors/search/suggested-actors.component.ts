import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { legalFormName } from '../actors/display.rules.ts';
import { closureText } from '../core/closed-tag.component.tsx';
import { registerPermissions } from '../core/permissions.ts';
import { isSizeUnknown, unknownSizeKind } from '../core/unknown-size.rules.ts';
import { teamReader } from '../core/visibility.queries.ts';
import { visibilities } from '../core/visibility.rules.ts';
import { kinds } from '../core/vocabulary.rules.ts';
import { suggestedActors } from './list.queries.ts';
import { suggestWords } from './messages.ts';
import { readFilters } from './read-filters.rules.ts';
import { type Suggestions, typedMin } from './suggestions.rules.ts';

function withNotes(text: string, notes: readonly (string | false | null)[]): string {
  const given = notes.filter(Boolean);
  return given.length === 0 ? text : `${text} (${given.join(', ')})`;
}

/** The first actors for `?q=`; none below two letters. The team also gets its team-only ones. */
export async function actorSuggestionsFor(visit: Visit): Promise<Suggestions> {
  const { lang, viewer } = visit;
  const { territory } = visit.ctx;
  const isTeam = territory && mayWithAny(viewer, registerPermissions, 'actor.edit', territory.id);
  const ctx = isTeam ? teamReader(visit.ctx) : visit.ctx;
  const w = inLang(suggestWords, lang);
  const { q } = readFilters(visit.url.searchParams).request.filters;
  const found =
    q.length < typedMin ? { total: 0, match: 'exact' as const, actors: [] } : await suggestedActors(ctx, q);
  const shown = found.actors.length;
  const said =
    shown === 0
      ? w.none
      : found.match === 'near'
        ? w.saidNear(shown)
        : w.said(shown, formatNumber(found.total, lang));
  return {
    ...{ query: q, total: found.total, match: found.match, said },
    suggestions: found.actors.map(({ slug, name, kind, commune, matched, namesake, ...actor }) => ({
      href: visit.href(`/acteurs/${slug}`),
      name,
      also: matched === null ? null : w.also(matched),
      kind: withNotes((isSizeUnknown(actor) ? unknownSizeKind.label : kinds[kind])[lang], [
        actor.isTeamOnly && visibilities.team[lang],
        closureText(visit, actor),
      ]),
      place: commune ?? w.noPlace,
      legalForm: namesake === undefined ? null : legalFormName(namesake)[lang],
    })),
  };
}
