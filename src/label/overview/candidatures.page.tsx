import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { page } from '#kit/ui/page.tsx';
import { callWords } from '../call/calls/messages.ts';
import { AnnouncedCard } from '../candidature/campaign/public.page.tsx';
import { listAnnounced } from '../candidature/campaign/queries.ts';
import { eyesOf } from '../candidature/candidatures/access.page.ts';
import { openingWords } from '../candidature/candidatures/messages.ts';
import { type Candidature, listCandidatures } from '../candidature/candidatures/queries.ts';
import { StandingBadge, StateBadge } from '../candidature/candidatures/status.component.tsx';
import { AreaLink } from '../core/area-link.component.tsx';
import { labelRequestWords } from '../core/label-request.messages.ts';
import { labelWords } from '../core/messages.ts';
import { labelPermissions } from '../core/permissions.ts';
import { labelsWords } from '../held/network/messages.ts';
import { noCallSlug } from '../model/no-call.rules.ts';

/** GET /candidatures: every candidature and where it stands. */
export const showCandidatures: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(labelWords, lang);
  const candidatures = (await listCandidatures(visit.ctx, eyesOf(visit.viewer))).filter(
    (one) => !one.isExternal,
  );
  const announced = (await listAnnounced(visit.ctx)).filter(
    ({ id }) => !candidatures.some((one) => one.id === id),
  );
  // Those whose carrier nobody knows are facts read elsewhere: they have a line, not a card.
  const [ours, others] = [
    candidatures.filter((one) => one.carrier !== ''),
    candidatures.filter((one) => one.carrier === ''),
  ];
  return page(visit, {
    title: w.candidatures,
    description: w.candidaturesLead,
    heading: { lead: w.candidaturesLead },
    actions: [
      mayWithAny(visit.viewer, labelPermissions, 'candidature.open') && {
        path: '/candidatures/nouvelle',
        label: openingWords.title[lang],
        main: true,
      },
      { path: '/labels', label: labelsWords.title[lang] },
      !visit.site.menu && { path: '/appels', label: callWords.calls[lang], area: 'labels' },
    ],
    body: (
      <>
        {candidatures.length + announced.length === 0 && (
          <EmptyState title={w.noCandidature} text={w.noCandidatureHint} />
        )}
        <ul class="cards">
          {announced.map((one) => (
            <AnnouncedCard key={one.id} visit={visit} announced={one} />
          ))}
          {ours.map((one) => (
            <Card key={one.id} visit={visit} one={one} />
          ))}
        </ul>
        {others.length > 0 && (
          <section aria-labelledby="others">
            <h2 id="others">{w.otherCandidatures}</h2>
            <ul class="link-columns">
              {others.map((one) => (
                <li key={one.id}>
                  <a href={visit.href(`/candidatures/${one.slug}`)}>{one.title[lang]}</a>
                </li>
              ))}
            </ul>
          </section>
        )}
      </>
    ),
  });
};

function Card({ visit, one }: { visit: Visit; one: Candidature }): VNode {
  const { lang } = visit;
  const w = inLang(labelWords, lang);
  return (
    <li class="card">
      <h2 class="card-title">
        <a href={visit.href(`/candidatures/${one.slug}`)}>{one.title[lang]}</a>
      </h2>
      <p class="row">
        <StateBadge visit={visit} candidature={one} /> <StandingBadge visit={visit} candidature={one} />
      </p>
      {one.grantedLabel && <p>{labelRequestWords.grantedIs[lang](one.grantedLabel.name[lang])}</p>}
      <p class="card-meta">
        {w.carriedBy} {one.carrier}
      </p>
      {one.call.slug !== noCallSlug && (
        <p>
          <AreaLink visit={visit} path={`/appels/${one.call.slug}`}>
            {w.kicker(one.call.name[lang])}
          </AreaLink>
        </p>
      )}
    </li>
  );
}
