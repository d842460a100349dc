// What higher parts and modules offer on the team's page, to get more findings.
import type { VNode } from 'preact';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { NamedTerritory } from '#register/actors/places/territory-codes.rules.ts';

export interface FindingsOffer {
  /** The value of `act` in its form, which is sent to the team's page. */
  readonly act: string;
  /** It comes above the findings, once some are kept. */
  readonly isNextJob?: boolean;
  /** Null when there is nothing to offer. */
  draw(visit: Visit): Promise<VNode | null>;
  postOn?(page: (visit: Visit) => Promise<Response>): Screen;
}

/** Gives the new perimeter to a higher module's records that had the former one. */
export type FollowPerimeter = (
  visit: Visit,
  before: readonly NamedTerritory[],
  after: readonly NamedTerritory[],
) => Promise<void>;

const title = { fr: 'Pour obtenir plus de constats', en: 'To get more findings' } as const;

export async function offerCards(visit: Visit, offers: readonly FindingsOffer[]): Promise<VNode[]> {
  const cards: VNode[] = [];
  for (const { act, draw } of offers) {
    const content = await draw(visit);
    if (content)
      cards.push(
        <div key={act} class="panel">
          {content}
        </div>,
      );
  }
  return cards;
}

export async function drawOffers(visit: Visit, offers: readonly FindingsOffer[]): Promise<VNode | null> {
  const cards = await offerCards(visit, offers);
  if (cards.length === 0) return null;
  return (
    <section class="finding-group" aria-labelledby="plus">
      <h2 id="plus">{title[visit.lang]}</h2>
      <div class="columns">{cards}</div>
    </section>
  );
}
