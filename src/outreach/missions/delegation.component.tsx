import type { VNode } from 'preact';
import { addressIn, inLang, untranslated } from '#kit/base/i18n.ts';
import { formatSiren } from '#kit/base/siren.ts';
import { scopedPath } from '#kit/context/scope.ts';
import type { Visit } from '#kit/http/visit.ts';
import { ClosedTag, Logo, NeedTags } from '#register/parts.tsx';
import { introductionRequestPath, summaryIn, withCompanies } from '#register/public.ts';
import { missionPath, missionPicturePath } from '../core/access.rules.ts';
import { cohortLinks, sectorAndTown } from '../core/display.component.tsx';
import { type Mission, organiserName } from '../core/model.rules.ts';
import { missionDates, missionPlace } from '../core/trip.messages.ts';
import { delegationWords } from './delegation.messages.ts';
import type { DelegateCard } from './delegation.queries.ts';
import { FunderLine } from './funded.component.tsx';
import { pressWords } from './messages.ts';
import { isComing } from './news.component.ts';

export interface Delegation {
  readonly visit: Visit;
  readonly mission: Mission;
  readonly cards: readonly DelegateCard[];
}

/** The request form offers no more companies than this. */
const offeredMax = 50;

/** One request goes to one territory, so companies of several have no common form. */
export function meetingAddress({ visit, mission, cards }: Delegation): string | null {
  const open = cards.filter((one) => one.listing?.takesRequests);
  const [territory, other] = new Set(open.map((one) => one.listing?.territory));
  if (!territory || other || open.length > offeredMax) return null;
  const path = withCompanies(
    `${introductionRequestPath}?mission=${mission.slug}`,
    open.map((one) => one.key),
  );
  return addressIn(visit.lang, scopedPath('territory', territory, path));
}

export function DelegationHero({ visit, mission, cards }: Delegation): VNode {
  const { lang } = visit;
  const w = inLang(delegationWords, lang);
  const { name, intro, picture } = mission;
  const meeting = meetingAddress({ visit, mission, cards });
  const path = missionPath(mission);
  return (
    <header class="delegation-hero">
      <div>
        <p class="showcase-kicker">{w.ledBy(organiserName(mission) ?? visit.site.identity.name)}</p>
        <h1 lang={untranslated(name, lang)}>{name[lang]}</h1>
        <p class="delegation-when">
          {missionPlace(mission, lang)}, <span>{missionDates(mission, lang)}</span>
        </p>
        {intro && <p lang={untranslated(intro, lang)}>{intro[lang]}</p>}
        <FunderLine visit={visit} mission={mission} />
        <p class="row no-print">
          {meeting && (
            <a class="button" data-kind={visit.site.menu && 'secondary'} href={meeting} rel="nofollow">
              {isComing(visit, mission) ? w.meet : w.meetAfter}
            </a>
          )}
          {cards.length > 0 && (
            <a href={visit.href(`${path}/livret.pdf`)} data-turbo="false">
              {w.booklet}
            </a>
          )}
          <a href={visit.href(`${path}/presse`)}>{pressWords.title[lang]}</a>
        </p>
      </div>
      {picture && (
        <figure>
          <img
            src={missionPicturePath(mission, picture)}
            width={picture.width}
            height={picture.height}
            alt={picture.alt?.[lang] ?? ''}
            lang={picture.alt ? untranslated(picture.alt, lang) : undefined}
          />
          {picture.credit && <figcaption>{picture.credit}</figcaption>}
        </figure>
      )}
    </header>
  );
}

function Card({ visit, mission, card }: Omit<Delegation, 'cards'> & { card: DelegateCard }): VNode {
  const { lang } = visit;
  const w = inLang(delegationWords, lang);
  const { actor, name, siren, logo, stand, needs, cohorts, listing } = card;
  const pitch = actor && summaryIn(actor, lang);
  const meeting = meetingAddress({ visit, mission, cards: [card] });
  const profile = scopedPath('territory', listing?.territory, `/acteurs/${card.key}`);
  return (
    <li class="champion delegate">
      <div class="logo-row">
        <Logo name={name} logo={logo} size="medium" />
        <div>
          <h3>{actor ? <a href={addressIn(lang, profile)}>{name}</a> : name}</h3>
          <p class="card-meta">
            {actor ? sectorAndTown(actor, lang) : `SIREN ${formatSiren(siren ?? '')}`}
            {actor && <ClosedTag visit={visit} of={actor} />}
          </p>
        </div>
      </div>
      {pitch && (
        <p class="champion-pitch" lang={pitch.lang === lang ? undefined : pitch.lang}>
          {pitch.text}
        </p>
      )}
      <NeedTags needs={needs} lang={lang} />
      {cohorts.length > 0 && <p class="card-meta">{cohortLinks(visit, cohorts)}</p>}
      <p class="delegate-meeting">
        {stand && <strong>{w.stand(stand)}</strong>}{' '}
        {meeting && (
          <a class="button no-print" data-kind="secondary" href={meeting} rel="nofollow">
            {isComing(visit, mission) ? w.meet : w.meetAfter}
            <span class="visually-hidden">, {name}</span>
          </a>
        )}
      </p>
    </li>
  );
}

export function DelegateCards({ visit, mission, cards }: Delegation): VNode {
  return (
    <section aria-labelledby="delegation">
      <h2 id="delegation">{delegationWords.companies[visit.lang](cards.length)}</h2>
      <ul class="champions">
        {cards.map((card) => (
          <Card key={card.key} visit={visit} mission={mission} card={card} />
        ))}
      </ul>
    </section>
  );
}
