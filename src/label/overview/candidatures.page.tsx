import { inLang } from '#kit/base/i18n.ts';
import { hasArea } from '#kit/context/areas.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { callWords } from '../calls/messages.ts';
import { eyesOf } from '../candidatures/access.page.ts';
import { openingWords } from '../candidatures/messages.ts';
import { listCandidatures } from '../candidatures/queries.ts';
import { StandingBadge, StateBadge } from '../candidatures/status.component.tsx';
import { AreaLink } from '../core/area-link.component.tsx';
import { Empty } from '../core/empty.component.tsx';
import { labelWords } from '../core/messages.ts';
import { labelPermissions } from '../core/permissions.ts';
import { noCallSlug } from '../model/no-call.rules.ts';
import { labelsWords } from '../network/messages.ts';

/** GET /candidatures: every candidature and where it stands. */
export const showCandidatures: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(labelWords, lang);
  const candidatures = (await listCandidatures(visit.ctx, eyesOf(visit.viewer))).filter(
    (one) => !one.isExternal,
  );
  // Those whose carrier nobody knows are facts read elsewhere: they have a line, not a card.
  const [ours, others] = [
    candidatures.filter((one) => one.carrier !== ''),
    candidatures.filter((one) => one.carrier === ''),
  ];
  return page(visit, {
    title: w.candidatures,
    description: w.candidaturesLead,
    body: (
      <>
        <header class="page-head">
          <h1>{w.candidatures}</h1>
          <p class="lead">{w.candidaturesLead}</p>
          {hasArea(visit.ctx, 'labels') && (
            <p>
              <a href={visit.href('/labels')}>{labelsWords.title[lang]}</a>{' '}
              <a href={visit.href('/appels')}>{callWords.calls[lang]}</a>
            </p>
          )}
          {hasArea(visit.ctx, 'labels') && mayWithAny(visit.viewer, labelPermissions, 'candidature.open') && (
            <p class="page-actions">
              <a class="button" href={visit.href('/candidatures/nouvelle')}>
                {openingWords.title[lang]}
              </a>
            </p>
          )}
        </header>
        {candidatures.length === 0 && <Empty title={w.noCandidature} hint={w.noCandidatureHint} />}
        <ul class="cards">
          {ours.map((one) => (
            <li key={one.id} class="card">
              <h2 class="card-title">
                <a href={visit.href(`/candidatures/${one.slug}`)}>{one.title[lang]}</a>
              </h2>
              <p class="row">
                <StateBadge visit={visit} candidature={one} />{' '}
                <StandingBadge visit={visit} candidature={one} />
              </p>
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
          ))}
        </ul>
        {others.length > 0 && (
          <section aria-labelledby="others">
            <h2 id="others">{w.otherCandidatures}</h2>
            <ul>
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
