// What a candidature's public page opens with. The dossier's answers and the team's accounts are private, and are not read here.

import type { VNode } from 'preact';
import { type Lang, untranslated } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Unknown } from '#kit/ui/fact.tsx';
import { listOrganisations, listPublicRoles } from '#people/public.ts';
import { campaignWords } from '../candidature/campaign/messages.ts';
import { WhereItApplies } from '../candidature/candidatures/competitors.component.tsx';
import type { OnTheMap } from '../candidature/candidatures/competitors.queries.ts';
import type { Candidature } from '../candidature/candidatures/queries.ts';
import { readSupporters } from '../candidature/letters/supporters/queries.ts';
import { labelWords } from '../core/messages.ts';
import { labelsWords } from '../held/network/messages.ts';
import { ownSiteLink } from '../held/network/own-site.component.tsx';
import { publicStates } from '../model/support-window.rules.ts';
import { caseWords } from './case.messages.ts';
import { isHeldDuring } from './public-team.rules.ts';

type PublicRoles = Awaited<ReturnType<typeof listPublicRoles>>;

const supportersNamed = 6;

interface CaseProps {
  readonly visit: Visit;
  readonly candidature: Candidature;
  readonly map: OnTheMap;
}

export function Case({ visit, candidature: { about }, map }: CaseProps): VNode | null {
  const { lang } = visit;
  const paragraphs = about[lang].split(/\n\s*\n/).filter(Boolean);
  if (paragraphs.length === 0 && !map.abroad && map.territories.length === 0) return null;
  return (
    <section class="stack" data-gap="small" aria-labelledby="case">
      <h2 id="case">{caseWords.project[lang]}</h2>
      {paragraphs.map((text, rank) => (
        <p key={text} class={rank === 0 ? 'lead' : undefined} lang={untranslated(about, lang)}>
          {text}{' '}
        </p>
      ))}
      <WhereItApplies visit={visit} map={map} />
    </section>
  );
}

/** A rehearsal is invented, so it names nobody. */
async function publicTeam(
  ctx: Ctx,
  candidature: Candidature,
  stepDates: readonly PartialDate[],
): Promise<PublicRoles> {
  if (candidature.standing === 'rehearsal') return [];
  const organisation = (await listOrganisations(ctx)).find((one) => one.id === candidature.organisationId);
  const dates = candidature.standing === 'historical' ? stepDates : [civilDay(ctx.now())];
  return (await listPublicRoles(ctx)).filter(
    (one) => one.organisation.slug === organisation?.slug && one.personName && isHeldDuring(one, dates),
  );
}

function Member({ lang, roles }: { readonly lang: Lang; readonly roles: PublicRoles }): VNode {
  return (
    <div>
      <strong>{roles[0]?.personName}</strong>
      {roles.map(({ id, title, starts, attested, source }) => (
        <p key={id} class="card-meta">
          {[title[lang], (starts ?? attested)?.slice(0, 4)].filter(Boolean).join(', ')} (
          {source.url ? (
            <a href={source.url} title={source.title}>
              {caseWords.source[lang]}
            </a>
          ) : (
            source.title
          )}
          )
        </p>
      ))}
    </div>
  );
}

export async function teamSection(
  visit: Visit,
  candidature: Candidature,
  stepDates: readonly PartialDate[],
  isAnnounced: boolean,
): Promise<VNode> {
  const { ctx, lang } = visit;
  const { id, slug, carrier, state, organisationId } = candidature;
  const people = Map.groupBy(await publicTeam(ctx, candidature, stepDates), (one) => one.personId);
  // An announcement lists them itself.
  const supporters = publicStates.includes(state) && !isAnnounced ? await readSupporters(ctx, id) : null;
  const names = supporters?.named.slice(0, supportersNamed).map((one) => one.structureName) ?? [];
  const site = await ownSiteLink(visit, organisationId);
  return (
    <section class="panel" aria-labelledby="team">
      <h2 class="panel-title" id="team">
        {caseWords.team[lang]}
      </h2>
      <p>
        {carrier === '' ? (
          <Unknown text={labelsWords.carrierUnknown[lang]} />
        ) : (
          <>
            {labelWords.carriedBy[lang]} <strong>{carrier}</strong>.
          </>
        )}
      </p>
      {[...people].map(([personId, roles]) => (
        <Member key={personId} lang={lang} roles={roles} />
      ))}
      {supporters && supporters.count > 0 && (
        <div>
          <strong>{campaignWords.supporterCount[lang](supporters.count)}</strong>
          <p class="card-meta">
            {names.join(', ')}
            {names.length > 0 && supporters.count > names.length && '…'}
          </p>
        </div>
      )}
      {(candidature.standing !== 'historical' || Boolean(supporters?.count)) && (
        <p>
          <a href={visit.href(`/candidatures/${slug}/lettres`)}>{labelWords.letters[lang]}</a>
        </p>
      )}
      {site && <p>{site}</p>}
    </section>
  );
}
