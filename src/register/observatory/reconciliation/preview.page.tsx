import type { VNode } from 'preact';
import { Fragment } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { cardPage } from '#kit/ui/card-page.tsx';
import { findActors } from '#register/actors/actors/actor.queries.ts';
import { kindText, summaryIn } from '#register/actors/actors/display.rules.ts';
import type { Actor } from '#register/actors/core/actor.rules.ts';
import { sourceName } from '#register/actors/core/source-name.rules.ts';
import type { ServiceName } from '#register/actors/model/entity-types.rules.ts';
import { formatSiren } from '#sirene/public.ts';
import { type ToldUnit, unitEntity } from './entities.rules.ts';
import { viewOf } from './manifest.rules.ts';
import { reconciliationWords } from './messages.ts';
import { tellUnits } from './queries.ts';

interface Props {
  readonly name: string;
  readonly lead: VNode | string | null;
  readonly facts: readonly (readonly [string, string])[];
  readonly link: { readonly url: string; readonly label: string };
}

/** One entity in a few lines, and the way to the whole of it: in another window, since this one may be a frame. */
export function EntityCard({ name, lead, facts, link }: Props) {
  return (
    <>
      <h1>{name}</h1>
      {lead !== null && <p class="lead">{lead}</p>}
      <dl>
        {facts.map(([term, value]) => (
          <Fragment key={term}>
            <dt>{term}</dt>
            <dd>{value}</dd>
          </Fragment>
        ))}
      </dl>
      <p>
        <a href={link.url} target="_blank" rel="noopener">
          {link.label}
        </a>
      </p>
    </>
  );
}

/** GET …/preview?id=: what a candidate is, small enough to be shown beside a spreadsheet. */
export function showPreview(service: ServiceName): Screen {
  return async (visit) => {
    const id = visit.url.searchParams.get('id') ?? '';
    if (service === 'acteurs') return actorPreview(visit, found((await findActors(visit.ctx, [id])).get(id)));
    return unitPreview(visit, found((await tellUnits(visit.ctx, [id])).get(id)));
  };
}

function actorPreview(visit: Visit, actor: Actor): Response {
  const { lang, site } = visit;
  const w = inLang(reconciliationWords, lang);
  const facts = [
    [w.kind, kindText(actor, lang)],
    [w.commune, actor.commune ?? w.unknown],
    ['SIREN', actor.siren === null ? w.unknown : formatSiren(actor.siren)],
    [w.source, `${actor.source.publisher}, ${sourceName(actor.source)}`],
  ] as const;
  const summary = summaryIn(actor, lang);
  return cardPage(
    lang,
    actor.name,
    <EntityCard
      name={actor.name}
      lead={summary && <span lang={summary.lang}>{summary.text}</span>}
      facts={facts}
      link={{ url: site.publicUrl + visit.href(`/acteurs/${actor.slug}`), label: w.profile }}
    />,
  );
}

function unitPreview(visit: Visit, told: ToldUnit): Response {
  const { lang, site } = visit;
  const w = inLang(reconciliationWords, lang);
  const { unit, actor } = told;
  const entity = unitEntity(told, lang);
  const others = [...new Set([...(unit?.names ?? []), ...(actor ? [actor.name] : [])])];
  const place = unit ? [unit.postcode, unit.commune].filter(Boolean).join(' ') : (actor?.commune ?? '');
  const facts = [
    ['SIREN', formatSiren(told.siren)],
    [w.knownAs, others.filter((name) => name !== entity.name).join(', ') || w.unknown],
    [w.commune, place || w.unknown],
    [w.state, unit?.state ? w[unit.state] : w.unknown],
    ['NAF', unit?.naf ? `${unit.naf} (${unit.nafNomenclature ?? w.unknown})` : w.unknown],
  ] as const;
  return cardPage(
    lang,
    entity.name,
    <EntityCard
      name={entity.name}
      lead={unit?.diffusion === 'partial' ? w.partial : null}
      facts={facts}
      link={{ url: viewOf('siren', told.siren, site.publicUrl, lang), label: w.directory }}
    />,
  );
}
