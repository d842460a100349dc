import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { ActorLink } from '#register/actors/core/actor-link.component.tsx';
import { directoryCrumbs } from '#register/actors/core/crumbs.page.ts';
import { SectionText } from '#sirene/parts.tsx';
import { activityWords } from './activities.messages.ts';
import { type Activities, listActivities } from './activities.queries.ts';

const path = '/acteurs/activites';
const offered = ['NAFRev2', 'NAF2025'] as const;
type Offered = (typeof offered)[number];

/** GET /acteurs/activites?nomenclature=&section=: who does what by the reference, one nomenclature at a time. */
export const showActivities: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(activityWords, lang);
  const asked = visit.url.searchParams;
  const nomenclature =
    offered.find((one) => one === asked.get('nomenclature')) ?? (await defaultNomenclature(visit));
  const found = await listActivities(visit.ctx, nomenclature);
  const section = [...found.sections.keys()].find((one) => one === asked.get('section')) ?? null;
  const named = { NAFRev2: w.rev2, NAF2025: w.naf2025 };
  return page(visit, {
    title: w.title,
    crumbs: directoryCrumbs(lang),
    heading: { lead: w.lead },
    body: (
      <>
        <nav aria-label={w.nomenclatures}>
          <ul class="row">
            {offered.map((one) => (
              <li key={one}>
                <a
                  href={visit.href(`${path}?nomenclature=${one}`)}
                  aria-current={one === nomenclature ? 'page' : undefined}
                >
                  {named[one]}
                </a>
              </li>
            ))}
          </ul>
        </nav>
        <p>{w.one}</p>
        <p>{w.coverage(formatNumber(found.known, lang), formatNumber(found.listed, lang))}</p>
        {found.known === 0 ? (
          <div class="empty">
            <h2>{w.empty}</h2>
            <p>{w.emptyWhy}</p>
          </div>
        ) : (
          <Sections visit={visit} nomenclature={nomenclature} found={found} section={section} />
        )}
      </>
    ),
  });
};

/** The nomenclature in force (decree 2025-736), unless codes are known only in the other one. */
async function defaultNomenclature({ ctx }: Visit): Promise<Offered> {
  const [inForce, other] = civilDay(ctx.now()) < '2027-01-01' ? offered : (['NAF2025', 'NAFRev2'] as const);
  if ((await listActivities(ctx, inForce)).known > 0) return inForce;
  return (await listActivities(ctx, other)).known > 0 ? other : inForce;
}

interface SectionsProps {
  readonly visit: Visit;
  readonly nomenclature: Offered;
  readonly found: Activities;
  readonly section: string | null;
}

function Sections({ visit, nomenclature, found, section }: SectionsProps) {
  const { lang } = visit;
  const w = inLang(activityWords, lang);
  const shown = [...found.sections].filter(([one]) => section === null || one === section);
  return (
    <>
      <nav aria-label={w.sections}>
        <ul>
          {section !== null && (
            <li>
              <a href={visit.href(`${path}?nomenclature=${nomenclature}`)}>{w.all}</a>
            </li>
          )}
          {[...found.sections].map(([one, actors]) => (
            <li key={one}>
              {one === null ? (
                w.noSection
              ) : (
                <a
                  href={visit.href(`${path}?nomenclature=${nomenclature}&section=${one}`)}
                  aria-current={one === section ? 'page' : undefined}
                >
                  <SectionText nomenclature={nomenclature} section={one} lang={lang} />
                </a>
              )}{' '}
              ({formatNumber(actors.length, lang)})
            </li>
          ))}
        </ul>
      </nav>
      {shown.map(([one, actors]) => (
        <section key={one} class="stack" data-gap="small" aria-labelledby={`section-${one}`}>
          <h2 id={`section-${one}`}>
            {one === null ? (
              w.noSection
            ) : (
              <SectionText nomenclature={nomenclature} section={one} lang={lang} />
            )}
          </h2>
          <ul>
            {actors.map((actor) => (
              <li key={actor.slug}>
                <ActorLink visit={visit} actor={actor} /> <small class="muted">{actor.code}</small>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </>
  );
}
